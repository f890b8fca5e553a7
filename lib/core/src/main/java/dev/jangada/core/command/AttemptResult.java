package dev.jangada.core.command;

import dev.jangada.core.CounterSet;
import java.util.Optional;

/** Holds the result of a successful attempt; one shape for each kind of task. */
public sealed interface AttemptResult {
    /** The counters of the attempt; empty for PUBLISH and ABORT. */
    default CounterSet counters() {
        return CounterSet.EMPTY;
    }

    /** Calls the method of {@code visitor} for this kind of result. */
    <R> R accept(Visitor<R> visitor);

    /**
     * PLAN: the splits came before, by {@link Command.AddSplits}.
     *
     * @param next where the job goes on after this step; empty if it is the last, or the only one
     */
    record Planned(PlanSummary plan, Optional<NextStep> next, CounterSet counters) implements AttemptResult {
        /** Nothing was counted. */
        public Planned(PlanSummary plan, Optional<NextStep> next) {
            this(plan, next, CounterSet.EMPTY);
        }

        /** Of the last step. */
        public Planned(PlanSummary plan) {
            this(plan, Optional.empty());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.planned(this);
        }
    }

    /**
     * MAP: either a run file kept by the worker (no part), or an output part.
     *
     * @param outputBytes length of the run file; 0 with a part
     */
    record Mapped(CounterSet counters, long outputBytes, Optional<PartMetadata> part) implements AttemptResult {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.mapped(this);
        }
    }

    /**
     * REDUCE.
     *
     * @param consumedVersion the version of the job's map outputs that it read
     */
    record Reduced(CounterSet counters, PartMetadata part, long consumedVersion) implements AttemptResult {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.reduced(this);
        }
    }

    /**
     * REDUCE of a step after which the job goes on: a run file kept by the worker, part of the step's result.
     *
     * @param outputBytes length of the run file
     * @param consumedVersion the version of the step's map outputs that it read
     */
    record Kept(CounterSet counters, long outputBytes, long consumedVersion) implements AttemptResult {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.kept(this);
        }
    }

    /**
     * ABORT: no attempt can publish the output any more. Means the same as {@link Done} before log format 8.
     *
     * @param isPublished whether a PUBLISH attempt had published it
     */
    record Cleaned(boolean isPublished) implements AttemptResult {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.cleaned(this);
        }
    }

    /** PUBLISH; or ABORT, by a worker of an older version that does not say whether the output is published. */
    record Done() implements AttemptResult {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.done(this);
        }
    }

    /** Handles each kind of result. */
    interface Visitor<R> {
        R planned(Planned result);

        R mapped(Mapped result);

        R reduced(Reduced result);

        R kept(Kept result);

        R cleaned(Cleaned result);

        R done(Done result);
    }
}
