package dev.jangada.core;

/**
 * Numbers the meanings that a log can have. A change of what the core decides for the same command, of what an event does
 * to the state, or of what may stand in an entry belongs to the format of the next release, and asks
 * {@link EntryPosition#format()} whether it holds already; so masters of two versions decide the same log alike.
 * docs/internals/formats/log.md says how masters agree on a format.
 */
public final class LogFormat {
    /** What every log begins with; format 1 had less to say, and means the same. */
    public static final int FIRST = 2;

    /** Masters agree on the format. */
    public static final int V3 = 3;

    /** Jobs go on in steps. */
    public static final int V4 = 4;

    /** Jobs remember what happened in their steps, and what each does. */
    public static final int V5 = 5;

    /** Jobs write checkpoints, and go back to them. */
    public static final int V6 = 6;

    /** The state has a journal and slot times; jobs have submitters and labels; drained workers can be resumed. */
    public static final int V7 = 7;

    /** Bounds the cost of failures on separate hosts. docs/internals/formats/log.md lists the changes. */
    public static final int V8 = 8;

    /** The latest format that this version knows. */
    public static final int LATEST = V8;

    private LogFormat() {}
}
