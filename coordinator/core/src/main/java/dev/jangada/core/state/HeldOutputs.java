package dev.jangada.core.state;

import dev.jangada.core.Limits;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The needed outputs of one stage that only one worker has, with their sums. They are derived from the tasks. Mutable
 * and owned by the {@link Worker}.
 */
public final class HeldOutputs {
    /** It is never changed. */
    static final HeldOutputs NONE = new HeldOutputs();

    private final Set<Attempt> retried = new LinkedHashSet<>();

    /** The outputs whose upload has failed too often. They are kept apart, so that no search has to skip them. */
    private final Set<Attempt> abandoned = new LinkedHashSet<>();

    private final NavigableMap<Long, Integer> byRunMillis = new TreeMap<>();
    private long runMillis;
    private long bytes;

    HeldOutputs() {}

    public int size() {
        return retried.size() + abandoned.size();
    }

    /** Returns the outputs lazily, those that have retries left first. The order may differ between replicas. */
    public Stream<Attempt> stream() {
        return Stream.concat(retried.stream(), abandoned.stream()).peek(HeldOutputs::visit);
    }

    /** Returns the number of outputs whose upload has failed fewer than {@link Limits#UPLOAD_FAILURES} times. */
    public int sizeWithRetries() {
        return retried.size();
    }

    /** Returns the sum of the run times of the attempts. */
    public long runMillis() {
        return runMillis;
    }

    /** Returns the longest run time, or 0 if there is no output. */
    public long maxRunMillis() {
        return byRunMillis.isEmpty() ? 0 : byRunMillis.lastKey();
    }

    /** Returns the size of the run files. */
    public long bytes() {
        return bytes;
    }

    private static void visit(Attempt output) {
        output.task().stage().countVisits(1);
    }

    void add(Attempt output) {
        if (!abandoned.contains(output) && retried.add(output)) {
            count(output, 1);
            uploadFailed(output);
        }
    }

    void remove(Attempt output) {
        if (retried.remove(output) || abandoned.remove(output)) {
            count(output, -1);
        }
    }

    /** Takes note of the output's number of failed uploads. */
    void uploadFailed(Attempt output) {
        boolean hasRetries = output.uploadFailures() < Limits.UPLOAD_FAILURES;
        if ((hasRetries ? abandoned : retried).remove(output)) {
            (hasRetries ? retried : abandoned).add(output);
        }
    }

    private void count(Attempt output, int change) {
        long millis = output.statistics().runMillis();
        runMillis += change * millis;
        bytes += change * Math.min(StageTotals.MAX_COUNTED_BYTES, output.outputBytes());
        StageTotals.count(byRunMillis, millis, change);
    }

    /** Returns whether the sums are those of the outputs. It visits all outputs. */
    boolean isConsistent() {
        HeldOutputs fresh = new HeldOutputs();
        stream().forEach(fresh::add);
        return runMillis == fresh.runMillis
                && bytes == fresh.bytes
                && byRunMillis.equals(fresh.byRunMillis)
                && abandoned.equals(fresh.abandoned);
    }
}
