package dev.jangada.simulator.schedule;

import dev.jangada.core.command.JobOrigin;
import dev.jangada.core.command.JobSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A job of a schedule.
 *
 * @param number its number in the schedule; its name is "job" and this number
 * @param kind what it computes, and whether it can succeed
 * @param maps how many splits its input has
 * @param reduces how many reduces; 0 for those that make parts by maps
 * @param submitAt when its client wants it, in µs
 * @param cancelAt when its client cancels it, in µs; 0: never
 * @param publishes whether it has an output
 * @param limits how patient it is
 * @param steps how many steps it takes, from 1 on
 * @param checkpointMillis after how much work it writes a checkpoint; 0: never
 */
public record SimJobPlan(
        int number,
        Kind kind,
        int maps,
        int reduces,
        long submitAt,
        long cancelAt,
        boolean publishes,
        Limits limits,
        int steps,
        long checkpointMillis) {
    /**
     * The job's options of these names.
     *
     * @param failureBudget see {@link JobSpec.Options}
     * @param lossBudget see there
     * @param speculation see there
     * @param attemptTimeoutMillis see there
     * @param deadlineMillis see there
     * @param skippableRecords see there
     */
    public record Limits(
            int failureBudget,
            int lossBudget,
            boolean speculation,
            long attemptTimeoutMillis,
            long deadlineMillis,
            int skippableRecords) {}

    /** Names the kind of program that a job runs. */
    public enum Kind {
        /** Counts words, with a combiner. */
        COUNT,
        /** Collects the values of each key, without one. */
        COLLECT,
        /** Maps that make parts. */
        MAP_ONLY,
        /** Deals records to keys at random, anew in each attempt. */
        SHUFFLE,
        /** User code throws at the first record of the last map, always. */
        POISONED,
        /** A failure that no other attempt can mend. */
        HOPELESS
    }

    /** Whether a step, counted from 1, has maps; the reduces of the others read results themselves. */
    public boolean hasMaps(int step) {
        return step == 1 || reduces == 0 || step % 2 == 1;
    }

    /** Whether the last step reads the result of the first one, too, which has to be kept for it. */
    public boolean keepsFirst() {
        return steps == 4 || steps > 5;
    }

    SimJobPlan withSteps(int more) {
        return new SimJobPlan(
                number, kind, maps, reduces, submitAt, cancelAt, publishes, limits, more, checkpointMillis);
    }

    SimJobPlan checkpointEvery(long millis) {
        return new SimJobPlan(number, kind, maps, reduces, submitAt, cancelAt, publishes, limits, steps, millis);
    }

    public String name() {
        return "job" + number;
    }

    public String token() {
        return "token-" + number;
    }

    public boolean isDeterministic() {
        return kind != Kind.SHUFFLE;
    }

    /** What its client asks for. */
    public JobSpec spec() {
        return new JobSpec(
                name(),
                "sim:" + kind,
                List.of(),
                List.of(new JobSpec.Argument("reduces", Integer.toString(reduces))),
                List.of(new JobSpec.Input("/in/" + number, "in")),
                publishes ? Optional.of("/out/" + number) : Optional.empty(),
                new JobSpec.Options(
                        reduces,
                        false,
                        limits.failureBudget,
                        limits.lossBudget,
                        limits.speculation,
                        limits.attemptTimeoutMillis,
                        limits.deadlineMillis,
                        limits.skippableRecords,
                        checkpointMillis),
                new JobOrigin("user" + (number + maps) % 3, new TreeMap<>()));
    }

    /** Whether its poisoned record may be left out, so that it can succeed. */
    boolean skips() {
        return kind == Kind.POISONED && limits.skippableRecords > 0;
    }

    /** Whether it can succeed at all. */
    public boolean canSucceed() {
        return maps == 0 || skips() || (kind != Kind.POISONED && kind != Kind.HOPELESS);
    }
}
