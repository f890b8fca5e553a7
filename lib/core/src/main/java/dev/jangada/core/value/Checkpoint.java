package dev.jangada.core.value;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.Limits;
import java.util.List;

/**
 * Holds all that a job needs to go on from the end of a step. The parts of the results lie in the job's staging area.
 *
 * @param from where in the job's definition the next step begins
 * @param results all that this step may read, oldest first
 * @param lastCounters those of the step before it alone, by which a loop may end
 * @param counters the sums over all steps before it
 * @param skips how many records those have left out
 * @param steps how many they are
 * @param round the round of a loop that the last of them belongs to, from 1; 0 if to none
 */
public record Checkpoint(
        Blob from,
        List<Result> results,
        CounterSet lastCounters,
        CounterSet counters,
        int skips,
        int steps,
        int round) {

    /** What a result takes in a master's memory, roughly. */
    private static final long RESULT_BYTES = 128;

    public Checkpoint {
        results = List.copyOf(results);
    }

    /** Names the result of a step, and says how many parts it has. */
    public record Result(JobId step, int parts) {}

    /** The steps whose results it has, oldest first. */
    public List<JobId> ids() {
        return results.stream().map(Result::step).toList();
    }

    /** What it counts for {@link Limits#STATE_BYTES}. */
    public long bytes() {
        return from.size() + RESULT_BYTES * results.size();
    }

    void addTo(StableHash hash) {
        hash.add(from).add(skips).add(steps).add(round).add(results.size());
        results.forEach(result -> hash.add(result.step().value()).add(result.parts()));
        for (CounterSet set : List.of(lastCounters, counters)) {
            hash.add(set.values().size());
            set.values().forEach((name, sum) -> hash.add(name).add(sum));
        }
    }
}
