package dev.jangada.benchmarks.load;

import dev.jangada.common.DaemonThreads;
import dev.jangada.engine.task.Counter;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.MapOutcome;
import dev.jangada.protocol.v1.MeasuredSize;
import dev.jangada.protocol.v1.Nothing;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.ReduceOutcome;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.security.Security;
import dev.jangada.worker.session.Instruction;
import dev.jangada.worker.session.ResourcePool;
import dev.jangada.worker.session.WorkerCore;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A worker that speaks the real protocol but executes nothing. Attempts finish immediately, except reduce attempts,
 * which wait for the {@link Fleet}. Thread-safe; called by gRPC threads and the fleet's timer.
 */
final class SimulatedWorker {
    private static final long SPLIT_BYTES = 64L << 20;

    /** The masters choose the reduce tasks from the reported sizes. This one gives each partition its own task. */
    private static final long SHUFFLED_BYTES = 512L << 20;

    private final WorkerCore core;
    private final int number;
    private final Security security;
    private final Fleet fleet;
    private final Map<String, JobDescription> jobs = new HashMap<>();
    private final Map<String, Long> versions = new HashMap<>();
    private final List<AttemptRef> held = new ArrayList<>();
    private @Nullable Stream stream;
    private boolean isAttached;

    SimulatedWorker(int number, WorkerCore.Identity self, Security security, Fleet fleet) {
        this.number = number;
        this.security = security;
        this.core = new WorkerCore(self, "", new ResourcePool(Map.of(), List.of(), Map.of()));
        this.fleet = fleet;
    }

    /** Opens a session with {@code master} and abandons any earlier session. */
    synchronized void connect(Fleet.Master master) {
        leave();
        Stream next = new Stream();
        stream = next;
        WorkerMessage hello = core.hello();
        master.open(number, security, next);
        next.send(hello);
    }

    synchronized void beat() {
        core.heartbeat().ifPresent(this::send);
    }

    /** Finishes the reduce attempts that were held back. */
    synchronized void finishHeld() {
        List<AttemptRef> all = List.copyOf(held);
        held.clear();
        all.forEach(this::finish);
        report();
    }

    synchronized void leave() {
        Stream old = stream;
        stream = null;
        if (old != null) {
            old.cancel();
        }
        core.streamLost();
        setAttached(false);
    }

    private void setAttached(boolean now) {
        if (now != isAttached) {
            isAttached = now;
            fleet.attached(now);
        }
    }

    private synchronized void received(Stream from, LeaderMessage message) {
        if (from.equals(stream)) {
            core.receive(message).forEach(this::perform);
            report();
        }
    }

    private synchronized void closed(Stream from, Throwable why) {
        if (from.equals(stream)) {
            leave();
            fleet.connectAgain(
                    this,
                    Errors.detailOf(why)
                            .map(detail -> detail.getLeaderAddress())
                            .orElse(""));
        }
    }

    private void report() {
        while (core.hasUpdates()) {
            core.nextReport().ifPresent(this::send);
        }
    }

    private void send(WorkerMessage message) {
        Stream current = stream;
        if (current != null) {
            current.send(message);
        }
    }

    private void finish(AttemptRef attempt) {
        if (!jobs.containsKey(attempt.getJob())) {
            return; // The job has ended.
        }
        core.finished(outcome(attempt, versions.getOrDefault(attempt.getJob(), 0L)))
                .forEach(next -> finish(next.getAttempt()));
    }

    /** Plans in another thread, so that the heartbeats continue. */
    private void plan(JobDescription job, Assignment assignment) {
        DaemonThreads.start("planner", () -> planned(fleet.planner().plan(job, assignment)));
    }

    private synchronized void planned(RealPlanner.Result plan) {
        plan.chunks().forEach(core::planned);
        core.finished(plan.outcome()).forEach(next -> finish(next.getAttempt()));
        report();
    }

    /** Carries out an instruction of the worker core, without executors. */
    private void perform(Instruction instruction) {
        if (instruction instanceof Instruction.Attach) {
            setAttached(true);
        } else if (instruction instanceof Instruction.Describe describe) {
            jobs.put(describe.job().getJob(), describe.job());
        } else if (instruction instanceof Instruction.UpdateMapOutputs learn) {
            versions.put(learn.changes().getJob(), learn.changes().getToVersion());
        } else if (instruction instanceof Instruction.Start start) {
            start(start);
        } else if (instruction instanceof Instruction.Stop stop) {
            held.remove(stop.attempt());
            core.finished(Outcome.newBuilder()
                    .setAttempt(stop.attempt())
                    .setReleased("stopped")
                    .build());
        } else if (instruction instanceof Instruction.Forget forget) {
            jobs.remove(forget.job());
            versions.remove(forget.job());
        } else if (instruction instanceof Instruction.Abandon) {
            jobs.clear();
            versions.clear();
            held.clear();
        } else if (instruction instanceof Instruction.Reconnect reconnect) {
            leave();
            fleet.connectAgain(this, reconnect.why().getLeaderAddress());
        } else if (instruction instanceof Instruction.End end) {
            throw new IllegalStateException(
                    "the masters rejected a simulated worker: " + end.why().getMessage());
        }
        // These attempts never ask for the right to commit.
    }

    private void start(Instruction.Start start) {
        AttemptRef attempt = start.assignment().getAttempt();
        core.started(attempt);
        fleet.started(attempt);
        if (attempt.getStage() == TaskStage.REDUCE && fleet.holdsReduces()) {
            held.add(attempt);
        } else if (attempt.getStage() == TaskStage.PLAN) {
            plan(Objects.requireNonNull(jobs.get(attempt.getJob())), start.assignment());
        } else {
            finish(attempt);
        }
    }

    private final class Stream implements ClientResponseObserver<WorkerMessage, LeaderMessage> {
        private @Nullable ClientCallStreamObserver<WorkerMessage> requests;

        @Override
        public void beforeStart(ClientCallStreamObserver<WorkerMessage> call) {
            requests = call;
        }

        private void send(WorkerMessage message) {
            if (requests != null) {
                requests.onNext(message);
            }
        }

        private void cancel() {
            if (requests != null) {
                requests.cancel("the worker is reconnecting", null);
            }
        }

        @Override
        public void onNext(LeaderMessage message) {
            received(this, message);
        }

        @Override
        public void onError(Throwable why) {
            closed(this, why);
        }

        @Override
        public void onCompleted() {
            closed(this, Errors.exception(ErrorCode.NOT_READY, "it ended the session"));
        }
    }

    /**
     * Fabricates the outcome of an attempt other than a plan task, as if it had read the map outputs at
     * {@code version}. The outcome is as large as that of a real job.
     */
    private static Outcome outcome(AttemptRef attempt, long version) {
        return Outcome.newBuilder()
                .setAttempt(attempt)
                .setCommitted(result(attempt, version))
                .build();
    }

    private static AttemptOutcome result(AttemptRef attempt, long version) {
        AttemptOutcome.Builder result = AttemptOutcome.newBuilder();
        int index = attempt.getIndex();
        if (attempt.getStage() == TaskStage.MAP) {
            count(result, index, Counter.MAP_INPUT_RECORDS, Counter.SPILLED_BYTES);
            return result.setMapped(MapOutcome.newBuilder().setOutputBytes(SPLIT_BYTES / 2 + index))
                    .setShuffled(MeasuredSize.newBuilder().setBytes(SHUFFLED_BYTES))
                    .build();
        }
        if (attempt.getStage() == TaskStage.REDUCE) {
            count(result, index, Counter.SHUFFLE_BYTES, Counter.OUTPUT_BYTES);
            Part part = Part.newBuilder()
                    .setName(String.format(Locale.ROOT, "part-r-%05d", index))
                    .setRecords(1_000_000L + index)
                    .setBytes(SPLIT_BYTES)
                    .setCrc32C(index)
                    .build();
            return result.setReduced(ReduceOutcome.newBuilder().setPart(part).setConsumedVersion(version))
                    .build();
        }
        return result.setDone(Nothing.getDefaultInstance()).build();
    }

    /** Adds a value for each counter between {@code from} and {@code to}. */
    private static void count(AttemptOutcome.Builder result, int index, Counter from, Counter to) {
        for (Counter counter : Counter.values()) {
            if (counter.compareTo(from) >= 0 && counter.compareTo(to) <= 0 && counter != Counter.RECORDS_SKIPPED) {
                result.putCounters(counter.label(), 1_000_000L + index);
            }
        }
    }
}
