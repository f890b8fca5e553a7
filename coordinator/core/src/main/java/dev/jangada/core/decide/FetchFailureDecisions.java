package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.retry.FetchFailure;
import dev.jangada.core.retry.RecordedFailure;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a failed fetch is the fault of the reader or of the worker that holds the output.
 *
 * <p>A missing or corrupt output is lost immediately. An unreachable holder keeps its outputs until a second worker
 * also fails to reach it, or until no other worker is left to try. It then loses all of its outputs for the step. No
 * second report is needed if the leader knows that the link is down.
 *
 * <p>A reader is blamed instead if it is the only worker that cannot reach several holders.
 */
final class FetchFailureDecisions {
    /** A reader is blamed once it is the only worker that cannot reach this many holders. */
    private static final int MIN_HOLDERS_TO_BLAME_READER = 2;

    /** The number of reporting workers that a cause names. */
    private static final int MAX_REPORTERS_IN_CAUSE = 8;

    private FetchFailureDecisions() {}

    static Reply report(CommandContext context, Command.ReportOutputLost command) {
        if (CheckpointDecisions.concernsCheckpoint(context, command)) {
            return CheckpointDecisions.unreadable(context, command);
        }
        TaskId reader = command.reader().task();
        TaskId map = command.lost().task();
        boolean isOfItsStep = reader.kind() == TaskKind.REDUCE
                && map.kind() == TaskKind.MAP
                && map.step().equals(reader.step());
        if (!isOfItsStep && !mayReadResult(context, reader, map)) {
            return CommandContext.refused(
                    Refusal.INVALID,
                    command.reader() + " cannot read " + command.lost()
                            + ": it is neither a map output for that reduce nor an input of its step");
        }
        return AttemptDecisions.withOwnedAttempt(
                context,
                command.reader(),
                command.worker(),
                attempt -> attempt.isLive() || outlivesReader(context, command, attempt)
                        ? report(context, command, attempt)
                        : AttemptDecisions.notLive(context, attempt));
    }

    /**
     * Returns whether a report of a cut still counts although its reduce was stopped. The leader reports all holders
     * behind a cut in the name of one reduce. If the later reports did not count:
     *
     * <ol>
     *   <li>The first report loses a nondeterministic output, and so stops every reduce.
     *   <li>The other holders keep their outputs, and the next reduce waits for one of them until it times out.
     *   <li>This repeats for each holder.
     * </ol>
     */
    private static boolean outlivesReader(CommandContext context, Command.ReportOutputLost command, Attempt reader) {
        Job job = context.job(reader.id().task());
        return context.format() >= LogFormat.SECOND
                && command.errorKind() == FetchErrorKind.CUT_OFF
                && reader.endCause()
                        .filter(Cause.ConsumedLostOutput.class::isInstance)
                        .isPresent()
                && reader.task().attempts().getLast().equals(reader)
                && job.state() == JobState.RUNNING
                && !job.isSuspended()
                && job.currentStep().id().equals(command.lost().task().step());
    }

    /** Returns whether {@code part} belongs to the result of an earlier step that the reader's step may read. */
    private static boolean mayReadResult(CommandContext context, TaskId reader, TaskId part) {
        return context.state()
                .step(reader.step())
                .filter(step -> step.spec().reads().contains(part.step()))
                .flatMap(step -> context.state().step(part.step()))
                .filter(result -> StepResult.producerKind(result) == part.kind())
                .isPresent();
    }

    private static Reply report(CommandContext context, Command.ReportOutputLost command, Attempt reader) {
        Step step = context.step(command.lost().task());
        Optional<Attempt> found = context.state().attempt(command.lost());
        if (found.isEmpty()) {
            return AttemptDecisions.unknown(command.lost());
        }
        Attempt output = found.get();
        if (output.state() == AttemptState.OUTPUT_LOST) {
            return CommandContext.accepted();
        }
        if (!output.keepsRunFile()) {
            return CommandContext.refused(
                    Refusal.NOT_LIVE, output + " is " + output.state() + ": it has no output to lose");
        }
        if (!output.isStored() && command.errorKind() != FetchErrorKind.CORRUPT && wasAway(context, output, reader)) {
            return CommandContext.accepted();
        }
        boolean isUnreachable =
                command.errorKind() == FetchErrorKind.UNREACHABLE || command.errorKind() == FetchErrorKind.CUT_OFF;
        String error = Limits.truncate(command.error(), Limits.REASON_LENGTH);
        WorkerRef holder = output.worker();
        if (isUnreachable && output.isStored()) {
            storageUnreachable(context, step, reader, output, error);
        } else if (command.errorKind() == FetchErrorKind.UNREACHABLE) {
            unreachable(context, step, reader, holder, error);
        } else if (command.errorKind() == FetchErrorKind.SLOW_LINK) {
            loseHolder(context, step, holder, new Cause.HolderLinkSlow(holder, command.fetchMillis()));
        } else if (command.errorKind() == FetchErrorKind.CUT_OFF) {
            loseHolder(context, step, holder, new Cause.HolderCutOff(holder, reader.id(), reader.worker(), error));
        } else {
            LossDecisions.outputLost(
                    context, step, output, new Cause.FetchFailed(holder, reader.id(), reader.worker(), error));
        }
        return CommandContext.accepted();
    }

    /**
     * Returns whether the holder of an output is suspected, or has returned since the reader was assigned. The failed
     * fetch then says nothing about the output. If the report counted:
     *
     * <ol>
     *   <li>w1 restarts, and the reduces fail to reach it.
     *   <li>w1 returns with all of its outputs.
     *   <li>The reports of the reduces arrive, and the outputs are computed again.
     * </ol>
     */
    private static boolean wasAway(CommandContext context, Attempt output, Attempt reader) {
        return context.state()
                .holder(output.worker())
                .filter(holder -> holder.isSuspected()
                        || (holder.state() == WorkerState.ACTIVE && holder.sinceMillis() > reader.assignedMillis()))
                .isPresent();
    }

    /**
     * No worker is blamed if a stored output cannot be reached. After a few tries, the stored outputs of its holder are
     * recomputed together, because one at a time would exhaust the reader's loss budget.
     */
    private static void storageUnreachable(
            CommandContext context, Step step, Attempt reader, Attempt output, String error) {
        if (CheckpointDecisions.mayReadAgain(reader)) {
            return;
        }
        Cause cause = new Cause.StoredCopyUnreadable(reader.id(), error);
        if (step.isResultNeeded()) {
            LossDecisions.outputLost(context, step, output, cause);
        } else {
            LossDecisions.outputsLost(
                    context, step, output.worker(), LossDecisions.outputsOf(step, output.worker(), true), cause);
        }
    }

    /**
     * {@code step} is the one that produced the output: the reader's own step or an earlier one.
     *
     * <p>One report is not enough while another worker can try. Otherwise:
     *
     * <ol>
     *   <li>The network of w1 fails, except for its connection to the leader.
     *   <li>A reduce on w1 reports each holder in turn, and the healthy outputs of all of them are recomputed.
     *   <li>This repeats with each reduce on w1, until a map has exhausted its loss budget.
     * </ol>
     */
    private static void unreachable(CommandContext context, Step step, Attempt reader, WorkerRef holder, String error) {
        Step reading = context.step(reader.id().task());
        context.emit(new Event.HolderUnreachable(reading.id(), reader.worker(), holder));
        List<WorkerRef> reporters = reporters(reading, holder);
        boolean isAgreed = reporters.size() > 1;
        if (!isAgreed && canRetryElsewhere(context, reader)) {
            return;
        }
        List<WorkerRef> named =
                isAgreed ? reporters.stream().limit(MAX_REPORTERS_IN_CAUSE).toList() : List.of(reader.worker());
        loseHolder(context, step, holder, new Cause.HolderUnreachable(holder, named, reader.id(), error));
    }

    /**
     * Loses all of the step's outputs that exist only on {@code holder}. If only the reported one were lost, a reduce
     * would fail once for each of the others, and could exhaust its loss budget on a single holder.
     */
    private static void loseHolder(CommandContext context, Step step, WorkerRef holder, Cause cause) {
        LossDecisions.resultsLost(context, step, LossDecisions.existsOnlyOn(holder), cause);
        if (step.state() == StepState.RUNNING) {
            LossDecisions.outputsLost(context, step, holder, LossDecisions.outputsOn(step, holder), cause);
        }
    }

    /** Returns the workers that could not reach the holder, except those that are blamed themselves. */
    private static List<WorkerRef> reporters(Step step, WorkerRef holder) {
        List<WorkerRef> reporters = new ArrayList<>();
        for (FetchFailure failure : step.fetchFailures()) {
            if (failure.holder().equals(holder)
                    && unreachableOnlyFrom(step, failure.reader()).size() < MIN_HOLDERS_TO_BLAME_READER) {
                reporters.add(failure.reader());
            }
        }
        return reporters;
    }

    /** Returns the holders that only this reader has failed to reach. */
    private static Set<WorkerRef> unreachableOnlyFrom(Step step, WorkerRef reader) {
        Set<WorkerRef> missed = new LinkedHashSet<>();
        for (FetchFailure failure : step.fetchFailures()) {
            if (failure.reader().equals(reader)) {
                missed.add(failure.holder());
            }
        }
        for (FetchFailure failure : step.fetchFailures()) {
            if (!failure.reader().equals(reader)) {
                missed.remove(failure.holder());
            }
        }
        return missed;
    }

    /** Returns whether there is another active worker on which the reader's task has not failed yet. */
    private static boolean canRetryElsewhere(CommandContext context, Attempt reader) {
        for (Worker worker : context.state().workers()) {
            if (worker.state() == WorkerState.ACTIVE
                    && !worker.id().equals(reader.worker().worker())
                    && !reader.task().hasFailedOn(worker.id())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Turns a fetch failure into an environment failure if the reader itself is to blame.
     *
     * <p>Otherwise nothing would mark the faulty worker as the cause, and the reduces that it takes would keep failing.
     */
    static RecordedFailure reclassify(CommandContext context, Attempt reader, RecordedFailure failure) {
        if (failure.kind() != Failure.Kind.FETCH) {
            return failure;
        }
        Step step = context.step(reader.id().task());
        Set<WorkerRef> missed = unreachableOnlyFrom(step, reader.worker());
        if (missed.size() < MIN_HOLDERS_TO_BLAME_READER) {
            return failure;
        }
        Cause cause = new Cause.ReaderAtFault(
                reader.worker(), missed.size(), failure.cause().error());
        return new RecordedFailure(Failure.Kind.ENVIRONMENT, cause, failure.logTail());
    }
}
