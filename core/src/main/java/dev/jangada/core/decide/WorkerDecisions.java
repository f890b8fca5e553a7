package dev.jangada.core.decide;

import dev.jangada.core.Command;
import dev.jangada.core.Generations;
import dev.jangada.core.LogFormat;
import dev.jangada.core.Refusal;
import dev.jangada.core.Reply;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerProfile;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.Limits;
import dev.jangada.core.state.Worker;
import dev.jangada.core.state.WorkerState;
import java.util.Comparator;
import java.util.Optional;

/** Workers that come, are drained, are fenced and go. */
final class WorkerDecisions {
    private static final int INCARNATION_LENGTH = 100;
    private static final int TEXT_LENGTH = 300;
    private static final int PATH_LENGTH = 4_096;

    private WorkerDecisions() {}

    static Reply register(CommandContext turn, Command.RegisterWorker command) {
        Optional<String> wrong = wrong(command);
        if (wrong.isPresent()) {
            return CommandContext.refused(Refusal.INVALID, wrong.get());
        }
        Optional<Worker> known = turn.state().worker(command.worker());
        if (known.isEmpty()) {
            return registerNew(turn, command);
        }
        Worker worker = known.get();
        boolean sameProcess = worker.incarnation().equals(command.incarnation());
        if (!sameProcess && worker.wasSuperseded(command.incarnation())) {
            return CommandContext.refused(
                    Refusal.SUPERSEDED,
                    "another process has registered as worker " + command.worker()
                            + " since: stop this one, or give it an id of its own");
        }
        long generation = Generations.of(turn.stamp().term());
        boolean sameGeneration = Generations.of(worker.ref().epoch()) == generation;
        if (sameProcess && sameGeneration && (worker.isTrusted() || worker.isDrained())) {
            if (!worker.profile().equals(command.profile())) {
                turn.emit(new Event.WorkerProfileChanged(command.worker(), command.profile()));
            }
            return new Reply.WorkerAccepted(worker.ref());
        }
        if (worker.isTrusted()) {
            Losses.fence(
                    turn,
                    worker,
                    sameProcess
                            ? "it registered again after the masters were recovered from a loss of data"
                            : "a new process registered as worker " + command.worker());
        }
        long above = Math.max(worker.ref().epoch(), Generations.termBefore(generation));
        return enroll(turn, new WorkerRef(command.worker(), above + 1), command);
    }

    /** The id may be that of a forgotten worker, so its epoch starts above all that were forgotten. */
    private static Reply registerNew(CommandContext turn, Command.RegisterWorker command) {
        ClusterState state = turn.state();
        if (state.workers().size() >= Limits.WORKERS) {
            Optional<Worker> departed = turn.format() >= LogFormat.V8 ? firstToForget(state) : Optional.empty();
            if (departed.isEmpty()) {
                String advice = turn.format() >= LogFormat.V8
                        ? " workers are running already: stop one before you start another"
                        : " worker ids are known already: start workers under ids used before";
                return CommandContext.refused(Refusal.LIMIT, Limits.WORKERS + advice);
            }
            turn.emit(new Event.WorkerForgotten(departed.get().ref()));
        }
        long generation = Generations.of(turn.stamp().term());
        long floor = Math.max(state.forgottenEpoch(), Generations.termBefore(generation));
        return enroll(turn, new WorkerRef(command.worker(), floor + 1), command);
    }

    /** The worker that left first. Drained workers come last, because their processes may still run. */
    private static Optional<Worker> firstToForget(ClusterState state) {
        return state.workers().stream()
                .filter(worker -> !worker.isTrusted())
                .min(Comparator.comparing(Worker::isDrained).thenComparingLong(Worker::sinceMillis));
    }

    private static Reply enroll(CommandContext turn, WorkerRef ref, Command.RegisterWorker command) {
        turn.emit(new Event.WorkerRegistered(ref, command.incarnation(), command.profile()));
        return new Reply.WorkerAccepted(ref);
    }

    private static Optional<String> wrong(Command.RegisterWorker command) {
        WorkerProfile profile = command.profile();
        if (command.incarnation().isEmpty() || command.incarnation().length() > INCARNATION_LENGTH) {
            return Optional.of("a worker's incarnation has 1 to " + INCARNATION_LENGTH + " characters");
        }
        if (profile.slots() > Limits.SLOTS) {
            return Optional.of("a worker has at most " + Limits.SLOTS + " slots, this one " + profile.slots());
        }
        boolean bounded = profile.address().length() <= TEXT_LENGTH
                && profile.machine().length() <= TEXT_LENGTH
                && profile.version().length() <= TEXT_LENGTH
                && profile.directory().length() <= PATH_LENGTH;
        return bounded ? Optional.empty() : Optional.of("what the worker says of itself is too long");
    }

    static Reply drain(CommandContext turn, Command.DrainWorker command) {
        Optional<Worker> found = turn.state().worker(command.worker());
        if (found.isEmpty()) {
            return unknown(command.worker());
        }
        return switch (found.get().state()) {
            case ACTIVE -> {
                turn.emit(new Event.WorkerDraining(command.worker()));
                yield CommandContext.accepted();
            }
            case DRAINING -> CommandContext.accepted();
            case FENCED, GONE ->
                CommandContext.refused(
                        Refusal.WRONG_STATE,
                        "worker " + command.worker() + " is " + found.get().state() + ": there is nothing to drain");
        };
    }

    /** The epoch of a drained worker was never void, and holds nothing: it can go on. That of a fenced one can't. */
    static Reply resume(CommandContext turn, Command.ResumeWorker command) {
        if (turn.format() < LogFormat.V7) {
            return ClusterDecisions.notYet("resuming a worker");
        }
        Optional<Worker> found = turn.state().worker(command.worker());
        if (found.isEmpty()) {
            return unknown(command.worker());
        }
        Worker worker = found.get();
        if (worker.state() == WorkerState.DRAINING || worker.isDrained()) {
            turn.emit(new Event.WorkerResumed(worker.id()));
        }
        return worker.isTrusted()
                ? CommandContext.accepted()
                : CommandContext.refused(
                        Refusal.WRONG_STATE, "worker " + worker.id() + " is " + worker.state() + ": start it again");
    }

    static Reply fence(CommandContext turn, Command.FenceWorker command) {
        WorkerRef ref = command.worker();
        if (turn.state().worker(ref.worker()).isEmpty()) {
            return unknown(ref.worker());
        }
        Optional<Worker> worker = turn.state().trusted(ref);
        if (worker.isEmpty()) {
            return stale(ref);
        }
        Losses.fence(turn, worker.get(), Limits.cut(command.reason(), Limits.REASON_LENGTH), command.logs());
        return CommandContext.accepted();
    }

    static Reply retire(CommandContext turn, Command.RetireWorker command) {
        Optional<Worker> found = turn.state().worker(command.worker());
        if (found.isEmpty()) {
            return unknown(command.worker());
        }
        Worker worker = found.get();
        return switch (worker.state()) {
            case ACTIVE ->
                CommandContext.refused(Refusal.WRONG_STATE, "worker " + worker.id() + " is ACTIVE: drain it first");
            case DRAINING ->
                worker.live().isEmpty() && worker.neededOutputs() == 0
                        ? retire(turn, worker)
                        : CommandContext.refused(
                                Refusal.WRONG_STATE,
                                "worker " + worker.id() + " is still needed for "
                                        + worker.live().size() + " live attempts and " + worker.neededOutputs()
                                        + " map outputs");
            case FENCED -> retire(turn, worker);
            case GONE -> CommandContext.accepted();
        };
    }

    private static Reply retire(CommandContext turn, Worker worker) {
        turn.emit(new Event.WorkerRetired(worker.id()));
        return CommandContext.accepted();
    }

    static Reply forget(CommandContext turn, Command.ForgetWorker command) {
        if (turn.format() < LogFormat.V8) {
            return ClusterDecisions.notYet("forgetting a worker");
        }
        WorkerRef ref = command.worker();
        Optional<Worker> found = turn.state().worker(ref.worker());
        if (found.isEmpty()) {
            return unknown(ref.worker());
        }
        if (found.get().isTrusted() || !found.get().ref().equals(ref)) {
            return CommandContext.refused(
                    Refusal.WRONG_STATE,
                    ref + " is not forgotten: " + found.get() + " is "
                            + found.get().state());
        }
        turn.emit(new Event.WorkerForgotten(ref));
        return CommandContext.accepted();
    }

    static Reply unknown(WorkerId worker) {
        return CommandContext.refused(
                Refusal.UNKNOWN_WORKER, "there is no worker " + worker + ": it must register first");
    }

    static Reply stale(WorkerRef worker) {
        return CommandContext.refused(
                Refusal.STALE_EPOCH, worker + " is fenced or replaced: what it holds is void, it must register again");
    }
}
