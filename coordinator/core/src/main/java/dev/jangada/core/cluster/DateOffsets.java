package dev.jangada.core.cluster;

import java.util.ArrayList;
import java.util.List;

/**
 * Converts log time to dates. Every time in the state is log time, which counts only elapsed time. It falls behind the
 * date while no master runs, and it ignores a clock that is set. Dates are only shown, and never end or delete
 * anything.
 *
 * @param changes the changes of the difference between date and log time, oldest first
 */
public record DateOffsets(List<Change> changes) {

    /** The offsets of a cluster whose log time has always equalled the date. */
    public static final DateOffsets NONE = new DateOffsets(List.of(new Change(0, 0)));

    /** The maximum number of changes. Earlier times get the oldest offset that is kept. */
    public static final int MAX_CHANGES = 1_000;

    /** Dates from wrong clocks are repaired if the clocks are corrected within this time. */
    private static final long REPAIR_MILLIS = 24 * 3_600_000L;

    /** Correct clocks drift, so a correct offset may be this much less than an earlier one. */
    private static final long DRIFT_MILLIS = 60_000;

    /** From the log time {@code sinceMillis} on, the date is the log time plus {@code offsetMillis}. */
    public record Change(long sinceMillis, long offsetMillis) {}

    public DateOffsets {
        changes = List.copyOf(changes);
    }

    /** Returns the date of a log time, in milliseconds since the Unix epoch. The time 0 means "never", and stays 0. */
    public long date(long logMillis) {
        return logMillis == 0 ? 0 : logMillis + offsetAt(logMillis);
    }

    /** Returns the date minus the log time, at a log time. */
    public long offsetAt(long logMillis) {
        return changes.get(indexAt(logMillis)).offsetMillis();
    }

    /** Returns the offset that applies now. */
    public long latest() {
        return offsetAt(Long.MAX_VALUE);
    }

    private int indexAt(long logMillis) {
        int index = changes.size() - 1;
        while (index > 0 && changes.get(index).sinceMillis() > logMillis) {
            index--;
        }
        return index;
    }

    /**
     * Returns a copy with one more change, and without the recent changes that it shows to be wrong.
     *
     * <p>A correct offset never decreases, because log time is never faster than real time. The greatest recent offset
     * that does not exceed the new one is therefore taken as the last correct one. The later ones came from clocks that
     * were ahead or behind.
     */
    public DateOffsets with(Change next) {
        int correct = changes.size() - 1;
        long greatest = Long.MIN_VALUE;
        for (int i = indexAt(next.sinceMillis() - REPAIR_MILLIS); i < changes.size(); i++) {
            long offset = changes.get(i).offsetMillis();
            if (offset <= next.offsetMillis() + DRIFT_MILLIS && offset + DRIFT_MILLIS >= greatest) {
                correct = i;
                greatest = offset;
            }
        }
        List<Change> kept = new ArrayList<>(changes.subList(Math.max(0, correct + 2 - MAX_CHANGES), correct + 1));
        kept.add(next);
        return new DateOffsets(kept);
    }
}
