package dev.jangada.core.decide;

import dev.jangada.api.JobId;
import dev.jangada.core.AttemptResult;
import dev.jangada.core.Blob;
import dev.jangada.core.LogFormat;
import dev.jangada.core.NextStep;
import dev.jangada.core.Refusal;
import dev.jangada.core.Reply;
import dev.jangada.core.TaskKind;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Checkpoint;
import dev.jangada.core.state.Checkpoints;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.FailureCause;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.JobState;
import dev.jangada.core.state.Limits;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.StepsTaken;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides how a job goes from one step to the next, and back. Each step begins in the decision that ends the
 * one before: there is no moment at which a leader or a client would have to do something.
 */
final class StepDecisions {
    private StepDecisions() {}

    /** Why a plan does not fit the steps of its job; empty if it does. */
    static Optional<Reply> refusal(CommandContext turn, Job job, AttemptResult.Planned planned) {
        Job first = turn.state().firstStep(job);
        boolean publishes = first.plan().orElse(planned.plan()).publishes();
        if (planned.plan().publishes() != publishes) {
            return refused(
                    Refusal.INVALID,
                    job + (publishes ? " is a step of a job that publishes" : " has nothing to publish"));
        }
        return planned.next()
                .flatMap(next ->
                        refusal(turn, job, planned.plan().maps(), planned.plan().reduces(), next));
    }

    private static Optional<Reply> refusal(CommandContext turn, Job job, int maps, int reduces, NextStep next) {
        if (turn.format() < LogFormat.V4) {
            return refused(
                    Refusal.INVALID,
                    "the plan of " + job
                            + " names a next step, and some master is of a version that knows none: upgrade it");
        }
        if (next.from().size() > Limits.STEP_FROM_BYTES) {
            return refused(
                    Refusal.INVALID,
                    "where the next step begins is said in at most " + Limits.STEP_FROM_BYTES + " bytes, and here are "
                            + next.from().size());
        }
        List<JobId> reads = new ArrayList<>(stored(job));
        reads.addAll(reads(job));
        if (!reads.containsAll(next.keeps())
                || new LinkedHashSet<>(next.keeps()).size() < next.keeps().size()) {
            return refused(
                    Refusal.INVALID, "the plan of " + job + " keeps results of " + next.keeps() + " out of " + reads);
        }
        Set<JobId> kept = new LinkedHashSet<>(next.keeps());
        long parts = reduces > 0 ? reduces : maps;
        for (Checkpoint.Result result : results(turn, job)) {
            parts += kept.contains(result.step()) ? result.parts() : 0;
        }
        if (parts > Limits.PARTS_PER_STEP) {
            return refused(
                    Refusal.LIMIT,
                    "a step reads at most " + Limits.PARTS_PER_STEP + " parts of results, and the one after " + job
                            + " would have " + parts + ": use fewer reduces");
        }
        Job first = turn.state().firstStep(job);
        return last(first) - first.steps().checkpoints().begun() < Limits.STEPS_PER_JOB
                ? Optional.empty()
                : refused(Refusal.LIMIT, "a job has at most " + Limits.STEPS_PER_JOB + " steps");
    }

    /** All that a step may read, wherever it lies; oldest first. */
    static List<Checkpoint.Result> results(CommandContext turn, Job step) {
        Checkpoints checkpoints = turn.state().firstStep(step).steps().checkpoints();
        List<Checkpoint.Result> results = new ArrayList<>(checkpoints.resultsOf(stored(step)));
        reads(step).forEach(id -> results.add(new Checkpoint.Result(id, parts(turn, id))));
        return results;
    }

    /** How many parts a result has that lies with workers. */
    static int parts(CommandContext turn, JobId result) {
        Job step = turn.state().job(result).orElseThrow();
        return step.stage(StepResult.madeBy(step)).orElseThrow().size();
    }

    private static Optional<Reply> refused(Refusal code, String message) {
        return Optional.of(CommandContext.refused(code, message));
    }

    /** The steps whose results a step may read from the checkpoint. */
    static List<JobId> stored(Job step) {
        return step.steps().place().map(Step::stored).orElse(List.of());
    }

    /** The steps whose results a step may read from workers. */
    private static List<JobId> reads(Job step) {
        return step.steps().place().map(Step::reads).orElse(List.of());
    }

    /** Every task of {@code done} is committed, and {@code next} follows. */
    static void goOn(CommandContext turn, Job done, NextStep next) {
        turn.emit(new Event.JobMoved(done.id(), JobState.STEPPING, Optional.empty()));
        List<JobId> kept = new ArrayList<>();
        for (JobId earlier : reads(done)) {
            if (next.keeps().contains(earlier)) {
                kept.add(earlier);
            } else {
                turn.emit(new Event.ResultReleased(earlier));
            }
        }
        kept.add(done.id());
        List<JobId> stored =
                stored(done).stream().filter(next.keeps()::contains).toList();
        Job first = turn.state().firstStep(done);
        if (CheckpointDecisions.isDue(turn, first)) {
            CheckpointDecisions.begin(
                    turn, done, new Step(first.id(), last(first) + 1, next.from(), kept, stored, true));
        } else {
            begin(turn, first, next.from(), kept, stored);
        }
    }

    /** Begins a step that computes. */
    static void begin(CommandContext turn, Job first, Blob from, List<JobId> reads, List<JobId> stored) {
        int number = last(first) + 1;
        turn.emit(new Event.StepBegan(new Step(first.id(), number, from, reads, stored, false)));
    }

    private static int last(Job first) {
        return first.steps().taken().map(StepsTaken::last).orElse(1);
    }

    /** Nobody needs any more what {@code step} was given to read. */
    static void releaseReads(CommandContext turn, Job step) {
        for (JobId result : reads(step)) {
            turn.emit(new Event.ResultReleased(result));
        }
    }

    /** Stops the live step of {@code first}, if there is one. Later steps leave nothing that would have to be cleaned up. */
    static void stopLive(CommandContext turn, Job first, JobState to, FailureCause verdict) {
        Optional<Job> live =
                turn.state().lastStep(first).filter(step -> step.state().isWorking());
        if (live.isPresent()) {
            JobTermination.takeDown(turn, live.get(), to, verdict);
            JobTermination.finish(turn, live.get());
            releaseReads(turn, live.get());
        }
    }

    /**
     * A result is lost that the live step may read. What made the result is gone, too, so the job goes back to its
     * checkpoint, or to its beginning if it has none. All steps since then are undone.
     *
     * @param lost one of the attempts that made it; of a checkpoint, the one that could not read it
     */
    static void goBack(CommandContext turn, Attempt lost, String cause) {
        Job first =
                turn.state().firstStep(turn.state().job(lost.id().task().job()).orElseThrow());
        Job undone = turn.state().lastStep(first).orElseThrow();
        stopLive(
                turn,
                first,
                JobState.CANCELLING,
                FailureCause.cancelled("a result that it may read is lost: " + cause));
        turn.emit(new Event.StepsUndone(first.id(), cause));
        int times = rollbacksCharged(turn, first);
        if (times >= Budgets.losses(first, TaskKind.PLAN)) {
            FailureCause verdict = Budgets.verdict(FailureCause.Kind.RESULTS_LOST, lost, times, cause);
            JobTermination.stop(turn, first, JobState.FAILING, verdict);
            return;
        }
        turn.emit(new Event.JobForgotten(undone.id()));
        Optional<Checkpoint> to = first.steps().checkpoints().latest();
        Blob from = to.map(Checkpoint::from).orElse(Blob.EMPTY);
        begin(turn, first, from, List.of(), to.map(Checkpoint::ids).orElse(List.of()));
    }

    /**
     * How many rollbacks count against the loss budget. A checkpoint is progress, so those before it do not count. All
     * count again when the checkpoint is lost; otherwise storage that damages every checkpoint would keep the job alive.
     */
    private static int rollbacksCharged(CommandContext turn, Job first) {
        Checkpoints checkpoints = first.steps().checkpoints();
        return turn.format() >= LogFormat.V8 && checkpoints.latest().isPresent()
                ? checkpoints.rollbacks()
                : first.steps().taken().map(StepsTaken::undone).orElseThrow();
    }
}
