package dev.jangada.core;

/**
 * The version numbers of the replicated log.
 *
 * <p>Masters of different releases must apply the same log identically. Any change to a
 * decision, to the effect of an event or to the contents of an entry therefore needs a new format. The code must then
 * check {@link EntryPosition#format()} before it uses the new behavior. The documentation of the log format describes
 * how masters agree on a format.
 */
public final class LogFormat {
    /** The format in which every log starts. */
    public static final int FIRST = 1;

    /** Adds grants and the command that reclaims a disk. The documentation of the log format lists all changes. */
    public static final int SECOND = 2;

    private LogFormat() {}

    /**
     * Returns the newest format that this release supports. It is not a constant, so that a test of upgrades can
     * replace this class and get a release with one more format.
     */
    public static int latest() {
        return SECOND;
    }
}
