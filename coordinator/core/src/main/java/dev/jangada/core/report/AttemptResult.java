package dev.jangada.core.report;

import dev.jangada.api.Resources;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import java.util.List;
import java.util.Optional;

/** The result of a successful attempt. Each kind of task has its own result type. */
public sealed interface AttemptResult {
    /** Returns the attempt's counters. They are empty for ABORT tasks. */
    default CounterSet counters() {
        return CounterSet.EMPTY;
    }

    /** Returns the size of the pairs that the attempt wrote for a shuffle. */
    default ShuffleSize shuffled() {
        return ShuffleSize.NONE;
    }

    /**
     * The result of a PLAN task. The splits are sent beforehand with {@link Command.AddSplits}.
     *
     * @param next the step that follows this one; empty if this is the last step
     */
    record Planned(PlanSummary plan, Optional<NextStep> next, CounterSet counters) implements AttemptResult {}

    /**
     * The result of a MAP task: either a run file on the worker or a part of the job's output. A map of a runtime job
     * may write a part beside its run file.
     *
     * @param outputBytes the length of the run file; 0 if the task wrote only a part
     * @param checksum the checksum of the run file, or 0 if the outputs of attempts are not compared
     */
    record Mapped(
            CounterSet counters, long outputBytes, Optional<PartMetadata> part, ShuffleSize shuffled, int checksum)
            implements AttemptResult {}

    /**
     * The result of a REDUCE task in a job's last step.
     *
     * @param consumedVersion the version of the map outputs that the attempt read
     */
    record Reduced(CounterSet counters, PartMetadata part, long consumedVersion) implements AttemptResult {}

    /**
     * The result of a REDUCE task in an intermediate step. The worker keeps it as a run file for later steps. The task
     * of a tentative plan commits this result, without a file, to ask for ordinary steps.
     *
     * @param outputBytes the length of the run file
     * @param consumedVersion the version of the map outputs that the attempt read
     */
    record Intermediate(CounterSet counters, long outputBytes, long consumedVersion, ShuffleSize shuffled)
            implements AttemptResult {}

    /**
     * The result of an ABORT task. After it, no attempt can publish the output.
     *
     * @param isPublished whether a PUBLISH attempt had already published the output
     */
    record Cleaned(boolean isPublished) implements AttemptResult {}

    /**
     * The result of a PUBLISH task. It is also the result of an ABORT task that cannot tell whether the job has
     * published, as in a runtime job without an output.
     *
     * @param counters what the publication has done to the partitions of a table
     */
    record Done(CounterSet counters) implements AttemptResult {
        /** Creates a result without counters. */
        public Done() {
            this(CounterSet.EMPTY);
        }
    }

    /**
     * The result of a CHECK task, from which the core decides what a resumed job keeps.
     *
     * @param inputs describes the code and the inputs of the job from now on; only workers interpret it
     * @param freshInputs takes the place of {@code inputs} if the job starts again
     * @param changes the differences from what the finished work has used
     * @param needs replaces the needs in the plan of the current step
     * @param notice how the files at the job's input paths differ from its listing
     * @param successor replaces what follows the current step, if the job keeps that step
     * @param caveat a clause that says why the kept steps may differ from those of a fresh run, or an empty string
     */
    record Checked(
            Blob inputs,
            Blob freshInputs,
            List<Change> changes,
            List<Resources> needs,
            InputNotice notice,
            Optional<Successor> successor,
            String caveat)
            implements AttemptResult {
        /** The maximum number of changes in a result. */
        public static final int MAX_CHANGES = 16;

        public Checked {
            changes = List.copyOf(changes);
        }

        /**
         * What follows the current step in the new program.
         *
         * @param next empty if the current step is now the last
         */
        public record Successor(Optional<NextStep> next) {}

        /**
         * A difference that can alter the results of a step, and so those of all later steps.
         *
         * @param step the first step that it affects, counted from 1 as users see it
         * @param isOfReduces whether that step is the current one, and its plan and its map outputs are not affected
         * @param isIncompatible whether old and new results do not fit together, as with a changed key or type
         * @param reason a clause, such as "the code of map (Report.java:12) has changed"
         */
        public record Change(int step, boolean isOfReduces, boolean isIncompatible, String reason) {}
    }
}
