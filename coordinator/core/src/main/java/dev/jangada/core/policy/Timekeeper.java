package dev.jangada.core.policy;

import dev.jangada.core.command.Command;
import dev.jangada.core.state.ClusterState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when a leader records the time in the log. Use one instance for each term. Not replicated and not
 * thread-safe.
 */
public final class Timekeeper {

    /**
     * The longest time without a log entry. Without such entries, the time of a quiet cluster would be lost when all
     * masters restart, and a hold or the retention of a job might never end.
     */
    public static final long INTERVAL_MILLIS = 60_000;

    /** A smaller error of the date is not corrected. */
    private static final long TOLERANCE_MILLIS = 1_000;

    /** The pause between proposals, which lets the previous one be applied. */
    private static final long PAUSE_MILLIS = 1_000;

    private final long termBeganMillis;
    private boolean isDateConfirmed;
    private long nextMillis;

    /** Starts a term at the log time {@code nowMillis}. */
    public Timekeeper(long nowMillis) {
        this.termBeganMillis = nowMillis;
    }

    /**
     * Returns the command to propose at the log time {@code nowMillis}, if any.
     *
     * @param agreedDateMillis the date on which a majority of the masters agree, if they do
     */
    public Optional<Command.RecordTime> due(ClusterState state, long nowMillis, OptionalLong agreedDateMillis) {
        if (nowMillis < nextMillis) {
            return Optional.empty();
        }
        long offset = state.dates().latest();
        long measured = agreedDateMillis.orElse(nowMillis + offset) - nowMillis;
        boolean isWrong = Math.abs(measured - offset) > TOLERANCE_MILLIS;
        // An error that a term begins with arose before it, normally in an outage. It thus applies to the whole term.
        long since = isDateConfirmed ? nowMillis : termBeganMillis;
        isDateConfirmed |= agreedDateMillis.isPresent();
        if (!isWrong && nowMillis - Math.max(state.timeMillis(), termBeganMillis) < INTERVAL_MILLIS) {
            return Optional.empty();
        }
        nextMillis = nowMillis + PAUSE_MILLIS;
        return Optional.of(new Command.RecordTime(isWrong ? measured : offset, since));
    }
}
