package dev.jangada.core.decide;

import dev.jangada.core.AttemptId;
import dev.jangada.core.Generations;
import dev.jangada.core.Limits;
import dev.jangada.core.LogFormat;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Worker;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides the commands that register, drain, resume, suspect, fence, retire and forget workers. */
final class WorkerDecisions {
    private static final int INCARNATION_LENGTH = 100;
    private static final int TEXT_LENGTH = 300;
    private static final int PATH_LENGTH = 4_096;

    private WorkerDecisions() {}

    /**
     * Registers a worker. A process that is already registered keeps its epoch, and so does a new process with the
     * outputs of that epoch. Any other gets a higher one, after the old epoch is fenced. A new process never inherits
     * the live attempts. Otherwise:
     *
     * <ol>
     *   <li>w1 crashes and restarts before the leader notices.
     *   <li>Its attempts stay live although no process runs them, and their tasks are not retried.
     * </ol>
     *
     * <p>A process that was replaced may not register again. Otherwise:
     *
     * <ol>
     *   <li>Two processes use the id w1, and the second fences the first.
     *   <li>The first registers again and fences the second, and so on. Each turn loses all attempts and outputs.
     * </ol>
     *
     * <p>A drained process stays drained. Otherwise it would register with the next leader after a failover, and take
     * tasks again.
     */
    static Reply register(CommandContext context, Command.RegisterWorker command) {
        Optional<String> problem = validate(command);
        if (problem.isPresent()) {
            return CommandContext.refused(Refusal.INVALID, problem.get());
        }
        Optional<Worker> known = context.state().worker(command.worker());
        if (known.isEmpty()) {
            return registerNew(context, command);
        }
        Worker worker = known.get();
        boolean sameProcess = worker.incarnation().equals(command.incarnation());
        if (!sameProcess && worker.wasSuperseded(command.incarnation())) {
            return CommandContext.refused(
                    Refusal.SUPERSEDED,
                    "another process has registered as worker " + command.worker()
                            + ": stop this process, or give it a different id");
        }
        long generation = Generations.of(context.position().term());
        boolean sameGeneration = Generations.of(worker.ref().epoch()) == generation;
        if (sameProcess && sameGeneration && (worker.isTrusted() || worker.isDrained())) {
            WorkerProfile profile = command.profile();
            if (!worker.profile().equals(profile)) {
                context.emit(new Event.WorkerProfileChanged(command.worker(), profile));
            }
            return new Reply.WorkerAccepted(worker.ref());
        }
        boolean hasItsDisk = sameProcess || hasOutputsOf(context.state(), worker, command);
        if (hasItsDisk && sameGeneration && worker.state().keepsOutputs()) {
            return welcomeBack(context, worker, command);
        }
        if (worker.state().keepsOutputs()) {
            LossDecisions.fence(
                    context,
                    worker,
                    WorkerLoss.of(sameProcess ? WorkerLoss.Kind.MASTERS_RECOVERED : WorkerLoss.Kind.REPLACED));
        }
        long above = Math.max(worker.ref().epoch(), Generations.termBefore(generation));
        return enroll(context, new WorkerRef(command.worker(), above + 1), command);
    }

    /**
     * Returns whether a new process has outputs of the worker's epoch. An output of an attempt that was never assigned
     * shows that the masters have lost entries. If the epoch continued nevertheless:
     *
     * <ol>
     *   <li>All masters are restored from old disks, and the workers are restarted.
     *   <li>The masters assign the same attempt id again, and the attempt finds its file already there.
     * </ol>
     */
    private static boolean hasOutputsOf(ClusterState state, Worker worker, Command.RegisterWorker command) {
        return command.keptEpoch() == worker.ref().epoch()
                && command.keptOutputs().stream()
                        .filter(output -> state.step(output.task().step()).isPresent())
                        .allMatch(output -> state.task(output.task())
                                .filter(task -> output.number() < task.started())
                                .isPresent());
    }

    /** A process that was only suspected still has all of its outputs. A new one has those that it offers. */
    private static Reply welcomeBack(CommandContext context, Worker worker, Command.RegisterWorker command) {
        boolean sameProcess = worker.incarnation().equals(command.incarnation());
        Set<AttemptId> offered = new TreeSet<>(command.keptOutputs());
        if (worker.isTrusted()) {
            LossDecisions.suspect(context, worker, WorkerLoss.of(WorkerLoss.Kind.RESTARTED), List.of());
        } else if (sameProcess) {
            WorkerDeaths.retract(context, worker);
        }
        context.emit(new Event.WorkerReturned(worker.ref(), command.incarnation(), command.profile()));
        RecoveryDecisions.returned(context, worker, output -> sameProcess || offered.contains(output.id()));
        return new Reply.WorkerAccepted(worker.ref());
    }

    /**
     * The id may have belonged to a forgotten worker, so the epoch starts above all forgotten epochs.
     *
     * <p>Otherwise:
     *
     * <ol>
     *   <li>w1 is fenced in epoch 1 and forgotten.
     *   <li>A new process registers as w1 and gets epoch 1.
     *   <li>The old process was only paused, and its reports are accepted as those of the new one.
     * </ol>
     */
    private static Reply registerNew(CommandContext context, Command.RegisterWorker command) {
        ClusterState state = context.state();
        if (state.workers().size() >= Limits.WORKERS) {
            Optional<Worker> departed = firstToForget(state);
            if (departed.isEmpty()) {
                return CommandContext.refused(
                        Refusal.LIMIT,
                        Limits.WORKERS + " workers are already running: stop one before you start another");
            }
            if (departed.get().isSuspected()) {
                LossDecisions.fence(context, departed.get(), WorkerLoss.of(WorkerLoss.Kind.EVICTED));
            }
            context.emit(new Event.WorkerForgotten(departed.get().ref()));
        }
        long generation = Generations.of(context.position().term());
        long floor = Math.max(state.forgottenEpoch(), Generations.termBefore(generation));
        return enroll(context, new WorkerRef(command.worker(), floor + 1), command);
    }

    /**
     * Returns the worker that left first. Drained and suspected workers come last, because their processes may still be
     * running.
     */
    private static Optional<Worker> firstToForget(ClusterState state) {
        return state.workers().stream()
                .filter(worker -> !worker.isTrusted())
                .min(Comparator.comparing(Worker::isSuspected)
                        .thenComparing(Worker::isDrained)
                        .thenComparingLong(Worker::sinceMillis));
    }

    private static Reply enroll(CommandContext context, WorkerRef ref, Command.RegisterWorker command) {
        context.emit(new Event.WorkerRegistered(ref, command.incarnation(), command.profile()));
        return new Reply.WorkerAccepted(ref);
    }

    private static Optional<String> validate(Command.RegisterWorker command) {
        WorkerProfile profile = command.profile();
        if (command.incarnation().isEmpty() || command.incarnation().length() > INCARNATION_LENGTH) {
            return Optional.of("a worker's incarnation must have 1 to " + INCARNATION_LENGTH + " characters");
        }
        if (profile.slots() > Limits.SLOTS) {
            return Optional.of("a worker may have at most " + Limits.SLOTS + " slots, but has " + profile.slots());
        }
        if (command.keptOutputs().size() > Limits.OFFERED_OUTPUTS) {
            return Optional.of("a worker may offer at most " + Limits.OFFERED_OUTPUTS + " outputs");
        }
        boolean bounded = profile.address().length() <= TEXT_LENGTH
                && profile.hostId().length() <= TEXT_LENGTH
                && profile.version().length() <= TEXT_LENGTH
                && profile.directory().length() <= PATH_LENGTH;
        return bounded
                ? Optional.empty()
                : Optional.of("the worker's address, host id, version or directory is too long");
    }

    static Reply drain(CommandContext context, Command.DrainWorker command) {
        Optional<Worker> found = context.state().worker(command.worker());
        if (found.isEmpty()) {
            return unknown(command.worker());
        }
        return switch (found.get().state()) {
            case ACTIVE -> {
                String user = context.format() >= LogFormat.SECOND ? command.user() : "";
                context.emit(new Event.WorkerDraining(command.worker(), Limits.truncate(user, Limits.SUBJECT_LENGTH)));
                yield CommandContext.accepted();
            }
            case DRAINING -> CommandContext.accepted();
            case SUSPECTED, FENCED, GONE ->
                CommandContext.refused(
                        Refusal.WRONG_STATE,
                        "worker " + command.worker() + " is " + found.get().state() + ": there is nothing to drain");
        };
    }

    /**
     * A drained worker can continue in its epoch, which is still valid and holds no outputs. A fenced worker cannot.
     */
    static Reply resume(CommandContext context, Command.ResumeWorker command) {
        Optional<Worker> found = context.state().worker(command.worker());
        if (found.isEmpty()) {
            return unknown(command.worker());
        }
        Worker worker = found.get();
        if (worker.state() == WorkerState.DRAINING || worker.isDrained()) {
            context.emit(new Event.WorkerResumed(worker.id()));
        }
        return worker.isTrusted()
                ? CommandContext.accepted()
                : CommandContext.refused(
                        Refusal.WRONG_STATE, "worker " + worker.id() + " is " + worker.state() + ": restart it");
    }

    static Reply suspect(CommandContext context, Command.SuspectWorker command) {
        WorkerRef ref = command.worker();
        Optional<Worker> worker = context.state().trusted(ref);
        if (worker.isEmpty()) {
            return context.state().worker(ref.worker()).isEmpty() ? unknown(ref.worker()) : stale(ref);
        }
        LossDecisions.suspect(context, worker.get(), command.reason(), command.logs());
        return CommandContext.accepted();
    }

    static Reply fence(CommandContext context, Command.FenceWorker command) {
        WorkerRef ref = command.worker();
        if (context.state().worker(ref.worker()).isEmpty()) {
            return unknown(ref.worker());
        }
        Optional<Worker> worker = context.state().holder(ref);
        if (worker.isEmpty()) {
            return stale(ref);
        }
        LossDecisions.fence(context, worker.get(), command.reason());
        return CommandContext.accepted();
    }

    /**
     * Retires a fenced worker, or a draining one that is no longer needed. If needed outputs did not count:
     *
     * <ol>
     *   <li>The last attempt on a draining worker commits a map output, and the worker is retired and exits.
     *   <li>The map stays committed, and the reduces fail to fetch its output.
     * </ol>
     */
    static Reply retire(CommandContext context, Command.RetireWorker command) {
        Optional<Worker> found = context.state().worker(command.worker());
        if (found.isEmpty()) {
            return unknown(command.worker());
        }
        Worker worker = found.get();
        return switch (worker.state()) {
            case ACTIVE ->
                CommandContext.refused(Refusal.WRONG_STATE, "worker " + worker.id() + " is ACTIVE: drain it first");
            case DRAINING ->
                worker.live().isEmpty() && worker.neededOutputs() == 0
                        ? retire(context, worker)
                        : CommandContext.refused(
                                Refusal.WRONG_STATE,
                                "worker " + worker.id() + " is still needed for "
                                        + worker.live().size() + " live attempts and " + worker.neededOutputs()
                                        + " map outputs");
            case SUSPECTED ->
                CommandContext.refused(Refusal.WRONG_STATE, "worker " + worker.id() + " is SUSPECTED, and may return");
            case FENCED -> retire(context, worker);
            case GONE -> CommandContext.accepted();
        };
    }

    private static Reply retire(CommandContext context, Worker worker) {
        RecoveryDecisions.releaseUndoneOn(context, worker.ref());
        context.emit(new Event.WorkerRetired(worker.id()));
        return CommandContext.accepted();
    }

    static Reply forget(CommandContext context, Command.ForgetWorker command) {
        WorkerRef ref = command.worker();
        Optional<Worker> found = context.state().worker(ref.worker());
        if (found.isEmpty()) {
            return unknown(ref.worker());
        }
        if (found.get().state().keepsOutputs() || !found.get().ref().equals(ref)) {
            return CommandContext.refused(
                    Refusal.WRONG_STATE,
                    ref + " cannot be forgotten: " + found.get() + " is "
                            + found.get().state());
        }
        context.emit(new Event.WorkerForgotten(ref));
        return CommandContext.accepted();
    }

    static Reply unknown(WorkerId worker) {
        return CommandContext.refused(
                Refusal.UNKNOWN_WORKER, "there is no worker " + worker + ": it must register first");
    }

    static Reply stale(WorkerRef worker) {
        return CommandContext.refused(
                Refusal.STALE_EPOCH,
                worker + " was fenced or replaced: its attempts and outputs are invalid, and it must register again");
    }
}
