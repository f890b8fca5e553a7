package dev.jangada.core.value;

import dev.jangada.core.command.PoisonRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restricts the next attempts of a task by the failures of former ones.
 *
 * @param runsAlone whether it is suspected to end the process that it runs in, and so gets one of its own
 * @param skips the records that its attempts leave out, in the order in which that was decided
 * @param failedAt the record that its last failure with a known record was at, unless it is skipped since
 * @param consecutiveFailures how many failures in a row were at that record
 */
public record RetryRestrictions(
        boolean runsAlone, List<PoisonRecord> skips, Optional<PoisonRecord> failedAt, int consecutiveFailures) {
    /** Of a task that nothing is known against. */
    public static final RetryRestrictions NONE = new RetryRestrictions(false, List.of(), Optional.empty(), 0);

    public RetryRestrictions {
        skips = List.copyOf(skips);
    }

    public RetryRestrictions withRunsAlone(boolean alone) {
        return new RetryRestrictions(alone, skips, failedAt, consecutiveFailures);
    }

    /** After another failure, at {@code record}. */
    public RetryRestrictions afterFailureAt(PoisonRecord record) {
        boolean again = failedAt.isPresent() && failedAt.get().position() == record.position();
        return new RetryRestrictions(runsAlone, skips, Optional.of(record), again ? consecutiveFailures + 1 : 1);
    }

    /** The record of the last failures is left out from now on. */
    public RetryRestrictions withSkipped(PoisonRecord record) {
        List<PoisonRecord> more = new ArrayList<>(skips);
        more.add(record);
        return new RetryRestrictions(runsAlone, more, Optional.empty(), 0);
    }

    /** Adds nothing when there is nothing, so that states from before it was kept have the same hash. */
    public void addTo(StableHash hash) {
        if (equals(NONE)) {
            return;
        }
        hash.add(runsAlone).add(consecutiveFailures).add(skips.size());
        skips.forEach(record -> hash.add(record.position()).add(record.where()));
        failedAt.ifPresent(record -> hash.add(record.position()).add(record.where()));
    }
}
