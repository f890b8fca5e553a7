package dev.jangada.core.retry;

import dev.jangada.core.report.PoisonRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The restrictions that earlier failures put on a task's next attempts.
 *
 * @param runsAlone whether the task gets a process of its own, because it died with a shared executor
 * @param skips the records to skip, in the order in which they were added
 * @param failedAt the record of the last failure that named one, unless that record is now skipped
 * @param consecutiveFailures the number of consecutive failures on that record
 */
public record RetryRestrictions(
        boolean runsAlone, List<PoisonRecord> skips, Optional<PoisonRecord> failedAt, int consecutiveFailures) {
    /** No restrictions. */
    public static final RetryRestrictions NONE = new RetryRestrictions(false, List.of(), Optional.empty(), 0);

    public RetryRestrictions {
        skips = List.copyOf(skips);
    }

    public RetryRestrictions withRunsAlone(boolean alone) {
        return new RetryRestrictions(alone, skips, failedAt, consecutiveFailures);
    }

    /** Returns a copy that counts one more failure on {@code record}. */
    public RetryRestrictions afterFailureAt(PoisonRecord record) {
        boolean again = failedAt.isPresent() && failedAt.get().position() == record.position();
        return new RetryRestrictions(runsAlone, skips, Optional.of(record), again ? consecutiveFailures + 1 : 1);
    }

    /** Returns a copy that skips {@code record}. */
    public RetryRestrictions withSkipped(PoisonRecord record) {
        List<PoisonRecord> more = new ArrayList<>(skips);
        more.add(record);
        return new RetryRestrictions(runsAlone, more, Optional.empty(), 0);
    }

    /** Returns a copy for a task that has committed, and is thus cleared of killing executors. */
    public RetryRestrictions afterCommit() {
        return runsAlone ? withRunsAlone(false) : this;
    }
}
