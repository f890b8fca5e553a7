package dev.jangada.simulator.schedule;

import dev.jangada.core.Blob;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A job in a schedule.
 *
 * @param number the job's number in the schedule, which is also part of its name
 * @param kind the program that the job runs
 * @param maps the number of input splits
 * @param reduces the number of reduce tasks; 0 for a map-only job
 * @param submitAt when the client submits the job, in microseconds
 * @param cancelAt when the client cancels the job, in microseconds; 0 for never
 * @param publishes whether the job has an output
 * @param limits its retry budgets and timeouts
 * @param steps the number of steps; at least 1
 * @param checkpointMillis the checkpoint interval; 0 disables checkpoints
 * @param isRuntime whether it is a runtime job, whose attempts ask for the right to commit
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
        long checkpointMillis,
        boolean isRuntime) {
    /** The job's values for the components of {@link JobSpec.Options} with the same names. */
    public record Limits(
            int failureBudget,
            int lossBudget,
            boolean speculation,
            long attemptTimeoutMillis,
            long deadlineMillis,
            int skippableRecords) {}

    /** The program that a job runs. */
    public enum Kind {
        /** Counts words, with a combiner. */
        COUNT,
        /** Collects the values of each key, without a combiner. */
        COLLECT,
        /** Has no reduce stage. */
        MAP_ONLY,
        /** Assigns random keys, which differ in each attempt. */
        SHUFFLE,
        /** Always throws on the first record of the last map. */
        POISONED,
        /** Has a permanent failure in the last map. */
        HOPELESS
    }

    /**
     * Returns whether a step, numbered from 1, has map tasks. In the other steps, the reduces read the previous result
     * directly.
     */
    public boolean hasMaps(int step) {
        return step == 1 || reduces == 0 || step % 2 == 1;
    }

    /** Returns whether the last step also reads the first step's result, which must therefore be kept. */
    public boolean keepsFirst() {
        return steps == 4 || steps > 5;
    }

    SimJobPlan withSteps(int more) {
        return new SimJobPlan(
                number, kind, maps, reduces, submitAt, cancelAt, publishes, limits, more, checkpointMillis, isRuntime);
    }

    SimJobPlan checkpointEvery(long millis) {
        return new SimJobPlan(
                number, kind, maps, reduces, submitAt, cancelAt, publishes, limits, steps, millis, isRuntime);
    }

    SimJobPlan asRuntimeJob() {
        return new SimJobPlan(number, kind, maps, reduces, submitAt, cancelAt, publishes, limits, 1, 0, true);
    }

    /** Returns whether an attempt of a map writes a side file. This differs between the attempts of one task. */
    public boolean hasSideFile(int map, int attempt) {
        return isRuntime && publishes && reduces > 0 && (map + attempt) % 3 != 1;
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

    /** Returns the spec that the client submits. */
    public JobSpec spec() {
        return new JobSpec(
                name(),
                isRuntime ? new JobSpec.Program.Plugin("sim:" + kind) : new JobSpec.Program.UserClass("sim:" + kind),
                List.of(),
                List.of(new JobSpec.Argument("reduces", Integer.toString(reduces))),
                List.of(new JobSpec.Input("/in/" + number, "in")),
                publishes ? Optional.of(JobSpec.Output.files("/out/" + number)) : Optional.empty(),
                new JobSpec.Options(
                        limits.failureBudget,
                        limits.lossBudget,
                        limits.speculation,
                        limits.attemptTimeoutMillis,
                        limits.deadlineMillis,
                        limits.skippableRecords,
                        checkpointMillis,
                        HoldPolicy.DEFAULT),
                Blob.EMPTY,
                new JobOrigin("user" + (number + maps) % 3, new TreeMap<>()));
    }

    /** Returns whether the job may skip its bad record. */
    boolean skips() {
        return kind == Kind.POISONED && limits.skippableRecords > 0;
    }

    /** Returns whether the job can succeed. */
    public boolean canSucceed() {
        return maps == 0 || skips() || (kind != Kind.POISONED && kind != Kind.HOPELESS);
    }
}
