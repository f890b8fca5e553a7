package dev.jangada.benchmarks.load;

import com.google.protobuf.ByteString;
import dev.jangada.core.command.Command;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.master.leader.JobObserver;
import dev.jangada.master.leader.LeaderContext;
import dev.jangada.master.leader.LeaderEvent;
import dev.jangada.master.leader.LeaderMeters;
import dev.jangada.master.leader.LeaderSettings;
import dev.jangada.master.leader.LeaderTerm;
import dev.jangada.master.leader.WorkerChannel;
import dev.jangada.protocol.v1.Amounts;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.MapOutcome;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.worker.session.Instruction;
import dev.jangada.worker.session.ResourcePool;
import dev.jangada.worker.session.WorkerCore;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Measures whether one core of a leader keeps many workers busy. The leader's loop, the log codec, the core and the
 * protocol of the workers are real, and run on a {@link VirtualTime}. Ratis, gRPC, TLS, the console and the pauses of
 * the garbage collector are left out. An instance serves one run, in one thread.
 */
public final class SchedulerBenchmark {
    private static final int SLOTS = 16;
    private static final long MESSAGE_NANOS = 200_000;
    private static final long HEARTBEAT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int SPLITS_PER_CHUNK = 1_000;
    private static final int EVENTS_PER_ROUND = 1_024;

    /** The length of the warm-up, and of the measurement that follows it. */
    private static final long PHASE_MILLIS = 10_000;

    /** What the tasks need. */
    public enum Needs {
        /** Only a slot. */
        PLAIN,
        /** A limit allows half as many tasks as there are slots. */
        LIMIT,
        /** The memory of a worker suffices for half of its slots. */
        MEMORY,
        /** Each task prefers the worker that caches its input. */
        CACHED
    }

    private final VirtualTime time = new VirtualTime();
    private final Queue<LeaderEvent> inbox = new ArrayDeque<>();
    private final Random random = new Random(1);
    private final long measuredFromNanos = time.actionNanos() + TimeUnit.MILLISECONDS.toNanos(PHASE_MILLIS);
    private final Needs needs;
    private final int workers;
    private final int tasks;
    private final int taskMillis;
    private boolean isAwake;
    private long slotNanos;
    private long finished;

    /** Prepares one stage of {@code tasks} tasks, whose times are uniform around the mean {@code taskMillis}. */
    public SchedulerBenchmark(Needs needs, int workers, int tasks, int taskMillis) {
        this.needs = needs;
        this.workers = workers;
        this.tasks = tasks;
        this.taskMillis = taskMillis;
    }

    /** Runs the benchmark, and returns a line with its figures. */
    public String run() {
        var context = new LeaderContext(
                VirtualReplica.MASTER,
                VirtualReplica.CLUSTER,
                "0123456789abcdef",
                LeaderSettings.DEFAULT,
                time::millis,
                time::millis,
                JobObserver.NONE,
                (code, message, cause) -> {
                    throw new IllegalStateException(message, cause);
                });
        var leader = new LeaderTerm(
                VirtualReplica.TERM, 0, new VirtualReplica(time), context, new LeaderMeters(), this::wake);
        for (int i = 0; i < workers; i++) {
            time.after(random.nextLong(HEARTBEAT_NANOS), new VirtualWorker("w" + i)::attach);
        }
        var job = new JobSpec(
                "load",
                JobSpec.Program.builtIn("noop"),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                JobSpec.Options.DEFAULT);
        time.after(
                2 * HEARTBEAT_NANOS,
                () -> wake(new LeaderEvent.CommandSubmitted(
                        new Command.SubmitJob("load", job), new CompletableFuture<>())));

        long begin = time.millis();
        runUntil(leader, begin + PHASE_MILLIS);
        long busyBefore = time.busyNanos();
        finished = 0;
        runUntil(leader, begin + 2 * PHASE_MILLIS);

        double busy = (double) (time.busyNanos() - busyBefore);
        double span = (double) TimeUnit.MILLISECONDS.toNanos(PHASE_MILLIS);
        return String.format(
                Locale.ROOT,
                "%-6s %3.0f%% of the usable slots busy, leader %3.0f%% busy, %,5.0f us per task, longest step %,d ms",
                needs.name().toLowerCase(Locale.ROOT),
                100.0 * slotNanos / usableSlots() / span,
                100 * busy / span,
                busy / 1e3 / Math.max(1, finished),
                TimeUnit.NANOSECONDS.toMillis(time.longestStepNanos()));
    }

    private int usableSlots() {
        return workers * SLOTS / (needs == Needs.LIMIT || needs == Needs.MEMORY ? 2 : 1);
    }

    private void wake(LeaderEvent event) {
        inbox.add(event);
        isAwake = true;
    }

    /** Imitates the loop of {@code LeaderSession}, which a heartbeat does not wake. */
    private void runUntil(LeaderTerm leader, long endMillis) {
        while (time.millis() < endMillis) {
            time.runActions(isAwake ? 0 : leader.dueInMillis());
            if (isAwake || leader.dueInMillis() <= 0) {
                time.step(() -> {
                    for (int i = 0; i < EVENTS_PER_ROUND && !inbox.isEmpty(); i++) {
                        leader.take(inbox.remove());
                    }
                    isAwake = !inbox.isEmpty();
                    leader.act();
                });
            }
        }
    }

    private final class VirtualWorker implements WorkerChannel {
        private final WorkerCore core;

        VirtualWorker(String id) {
            Map<String, Long> amounts = Map.of("memory", (long) SLOTS << 30);
            WorkerDetails details = WorkerDetails.newBuilder()
                    .setAddress(id + ".example:7100")
                    .setHostId(id)
                    .setDirectory("/var/lib/jangada")
                    .setSlots(SLOTS)
                    .setVersion("simulated")
                    .setResources(Amounts.newBuilder().putAllAmounts(amounts))
                    .build();
            core = new WorkerCore(
                    new WorkerCore.Identity(id, id, details), "", new ResourcePool(amounts, List.of(), Map.of()));
        }

        void attach() {
            wake(new LeaderEvent.HelloReceived(this, core.hello().getHello()));
            time.after(HEARTBEAT_NANOS, this::beat);
        }

        private void beat() {
            core.running().forEach(core::alive);
            core.heartbeat().map(this::received).ifPresent(inbox::add);
            time.after(HEARTBEAT_NANOS, this::beat);
        }

        private LeaderEvent received(WorkerMessage message) {
            return new LeaderEvent.ReportReceived(this, message.getReport());
        }

        private void report() {
            time.after(MESSAGE_NANOS, () -> {
                while (core.hasUpdates()) {
                    core.nextReport().ifPresent(message -> wake(received(message)));
                }
            });
        }

        private void start(Assignment assignment) {
            AttemptRef attempt = assignment.getAttempt();
            core.started(attempt);
            boolean isPlan = attempt.getStage() == TaskStage.PLAN;
            long nanos = isPlan ? 0 : random.nextLong(2 * TimeUnit.MILLISECONDS.toNanos(taskMillis));
            long from = time.actionNanos() - measuredFromNanos;
            slotNanos += Math.max(
                    0, Math.min(from + nanos, TimeUnit.MILLISECONDS.toNanos(PHASE_MILLIS)) - Math.max(from, 0));
            Outcome.Builder outcome =
                    Outcome.newBuilder().setAttempt(attempt).setRunMillis(TimeUnit.NANOSECONDS.toMillis(nanos));
            AttemptOutcome.Builder result = outcome.getCommittedBuilder();
            if (isPlan) {
                result.setPlanned(plan(attempt));
            } else {
                result.setMapped(MapOutcome.getDefaultInstance());
                List.of("map.input.records", "map.input.bytes", "map.output.records", "map.output.bytes")
                        .forEach(counter -> result.putCounters(counter, 1_000));
            }
            time.after(nanos, () -> {
                finished++;
                core.finished(outcome.build()).forEach(this::start);
                report();
            });
        }

        private Plan plan(AttemptRef attempt) {
            for (int first = 0; first < tasks; first += SPLITS_PER_CHUNK) {
                PlanChunk.Builder chunk =
                        PlanChunk.newBuilder().setAttempt(attempt).setFirstIndex(first);
                for (int i = first; i < Math.min(tasks, first + SPLITS_PER_CHUNK); i++) {
                    chunk.addSplits(ByteString.copyFromUtf8(String.valueOf(i)));
                    if (needs == Needs.CACHED) {
                        chunk.addAffinitiesBuilder().setCacheKey(random.nextLong());
                    }
                }
                core.planned(chunk.build());
            }
            Plan.Builder plan = Plan.newBuilder().setMaps(tasks).setDeterministic(true);
            if (needs == Needs.LIMIT) {
                plan.addNeedsBuilder().setMaxTasks(usableSlots());
            } else if (needs == Needs.MEMORY) {
                plan.addNeedsBuilder().putAmounts("memory", 2L << 30);
            }
            return plan.build();
        }

        @Override
        public void send(LeaderMessage message) {
            time.afterStep(MESSAGE_NANOS, () -> {
                for (Instruction instruction : core.receive(message)) {
                    if (instruction instanceof Instruction.Start start) {
                        start(start.assignment());
                    }
                }
                report();
            });
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void receiveNext() {
            // Reports are not held back.
        }

        @Override
        public void refuse(ErrorDetail why) {
            throw new IllegalStateException("the leader has refused a worker: " + why.getMessage());
        }

        @Override
        public void end() {
            throw new IllegalStateException("the leader has taken a healthy worker for dead");
        }
    }
}
