package dev.jangada.worker.session;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.LeaderMessage;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Report;
import dev.jangada.protocol.v1.WorkerMessage;
import dev.jangada.worker.executor.Executor;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the worker's session with the leader. One thread owns the {@link WorkerCore} and all state in this class. Other
 * threads submit events through its inbox. The session never stops searching for a leader.
 */
public final class Session implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private static final long NEVER = LeaderConnection.NEVER;

    private static final long EAGER_MILLIS = 3_000;
    private static final long SILENCE_LOG_MILLIS = 10_000;
    private static final long ROUND_JITTER_MILLIS = 20;

    /** How long a draining worker waits for assignments that the leader sent before it learned of the drain. */
    private static final long LEAVE_MILLIS = 200;

    private static final int EVENTS_PER_ITERATION = 1_000;

    private final WorkerCore core;
    private final WorkerEnvironment place;
    private final LeaderConnection connection;
    private final long startNanos = System.nanoTime();

    /** When the worker last had an attempt, by {@link System#nanoTime}. */
    private volatile long busyNanos = startNanos;

    private final LinkedBlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final Map<String, JobDescription> jobs = new LinkedHashMap<>();
    private final InboxReporter reporter;
    private final Telemetry telemetry;
    private final MountGuard mounts;
    private final LinkMeter linkMeter;
    private final InstructionRunner instructionRunner = new InstructionRunner();
    private final Thread thread = new Thread(this::run, "session");
    private volatile List<String> masters;
    private @Nullable Executor executor;
    private long executorEpoch;
    private int leaseMillis;
    private boolean isRunning = true;
    private boolean isDraining;
    private long leaveDue = NEVER;
    private long now;
    private boolean wasAttached;
    private long leaderlessSince;
    private long silenceLogDue;
    private String lastDataLoss = "";

    /** Creates a session. Call {@link #start} to run it. */
    public Session(WorkerCore core, WorkerEnvironment place, List<String> configuredMasters, Telemetry telemetry) {
        this.core = core;
        this.place = place;
        this.connection = new LeaderConnection(
                core,
                configuredMasters,
                address -> MasterLink.open(address, place.security(), new LinkEvents()),
                LeaderConnection.Backoff.of(
                        place.security().credentials().isPresent(),
                        () -> ThreadLocalRandom.current().nextLong(millis(ROUND_JITTER_MILLIS))),
                message -> message.hasHello()
                        ? telemetry.withHealth(message, place.protection())
                        : telemetry.withMetrics(message));
        this.masters = List.copyOf(configuredMasters);
        this.telemetry = telemetry;
        this.reporter = new InboxReporter(core, inbox, this::finished, telemetry::measureDiskNow);
        this.mounts = new MountGuard(telemetry.directories(), inbox::add, this::report);
        this.linkMeter = new LinkMeter(place.security());
        thread.setDaemon(true);
    }

    /** Starts searching for the leader. */
    public void start() {
        thread.start();
    }

    /**
     * Returns a future that completes when the session is closed. It fails with a {@link WorkerRefusedException} if the
     * masters permanently refuse the worker.
     */
    public CompletableFuture<Void> ended() {
        return ended;
    }

    /** Returns the addresses of all known masters. */
    public List<String> masters() {
        return masters;
    }

    /**
     * Asks the leader to assign no more tasks.
     *
     * @return a future that completes when no attempt is running and the worker's map outputs are no longer needed
     */
    public CompletableFuture<Void> drain() {
        inbox.add(() -> {
            if (!isDraining) {
                isDraining = true;
                LOG.info("worker {} drains", core.token().getWorker());
                core.drain();
            }
        });
        return drained;
    }

    /** Registers a new address of the data port, as host:port. Attempts keep running, and outputs stay valid. */
    public void advertise(String address) {
        inbox.add(() -> connection.advertise(address, now));
    }

    /** Stops all attempts and releases them to the leader. */
    public void releaseAll() {
        inbox.add(() -> {
            Executor current = executor;
            if (current != null) {
                core.running().forEach(mounts::stop);
                core.running().forEach(current::stop);
            }
        });
    }

    /** Ends the session. Running attempts are stopped and not reported. */
    @Override
    public void close() {
        inbox.add(() -> isRunning = false);
        try {
            thread.join(TimeUnit.SECONDS.toMillis(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            now = System.nanoTime() - startNanos;
            leaderlessSince = now;
            silenceLogDue = now + millis(SILENCE_LOG_MILLIS);
            while (isRunning) {
                runIteration();
            }
            leave();
            ended.complete(null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            leave();
            ended.complete(null);
        } catch (RuntimeException | Error e) {
            LOG.error("worker {}: internal error in the session", core.token().getWorker(), e);
            leave();
            ended.completeExceptionally(e);
        }
    }

    private void runIteration() throws InterruptedException {
        now = System.nanoTime() - startNanos;
        Runnable event = inbox.poll(Math.max(0, nextDue() - now), TimeUnit.NANOSECONDS);
        now = System.nanoTime() - startNanos;
        for (int i = 0; event != null && i < EVENTS_PER_ITERATION; i++) {
            event.run();
            event = inbox.poll();
        }
        if (event != null) {
            event.run();
        }
        if (isRunning) {
            if (connection.act(now) && isDraining && leaveDue == NEVER) {
                leaveDue = now + millis(LEAVE_MILLIS);
            }
            logMissingLeader();
            if (!core.running().isEmpty()) {
                busyNanos = startNanos + now;
            }
            telemetry.updateStatus(new Telemetry.SessionStatus(
                    core.isAttached(), isDraining, connection.lastError(), startNanos + now));
            if (isDraining && mayLeave()) {
                drained.complete(null);
            }
        }
    }

    /** Returns how long the worker has had no attempt, whether or not it has a leader. */
    public Duration idleTime() {
        return Duration.ofNanos(System.nanoTime() - busyNanos);
    }

    private boolean mayLeave() {
        if (core.isAttached()) {
            return core.isIdle() && now - leaveDue >= 0;
        }
        boolean isAlone =
                now - leaderlessSince >= millis(EAGER_MILLIS) && core.running().isEmpty();
        return core.isIdle() || isAlone;
    }

    private long nextDue() {
        long due = Math.min(now + millis(SILENCE_LOG_MILLIS), leaveDue > now ? leaveDue : NEVER);
        return Math.min(due, connection.dueAt());
    }

    private void logMissingLeader() {
        if (core.isAttached()) {
            return;
        }
        if (wasAttached) {
            wasAttached = false;
            leaderlessSince = now;
            silenceLogDue = now + millis(SILENCE_LOG_MILLIS);
            LOG.info(
                    "worker {} lost the leader of term {} at {}; attempts keep running",
                    core.token().getWorker(),
                    core.term(),
                    connection.lastError());
        } else if (now >= silenceLogDue) {
            silenceLogDue = now + millis(SILENCE_LOG_MILLIS);
            LOG.warn(
                    "worker {}: no leader for {} s among {}; the last answer: {}",
                    core.token().getWorker(),
                    TimeUnit.NANOSECONDS.toSeconds(now - leaderlessSince),
                    masters,
                    connection.lastError());
        }
    }

    private void received(MasterLink from, LeaderMessage message) {
        List<Instruction> instructions;
        try {
            instructions = connection.received(from, message, now);
        } catch (IllegalArgumentException e) {
            String reason = "it sent an invalid message: " + e.getMessage();
            LOG.error("worker {} disconnects from the leader: {}", core.token().getWorker(), reason);
            connection.reject(from, reason, now);
            return;
        }
        if (message.getWelcome().getDateMillis() > 0) {
            Instant date = Instant.ofEpochMilli(message.getWelcome().getDateMillis());
            place.security().credentials().ifPresent(own -> own.setClusterDate(date));
        }
        if (message.hasWelcome() || message.getRevokedCount() > 0) {
            place.revoke(message.getRevokedMap());
        }
        if (message.getMastersCount() > 0 || message.hasWelcome()) {
            masters = connection.masters();
        }
        instructions.forEach(instructionRunner::run);
    }

    private void finished(Outcome outcome) {
        if (core.isUploading(outcome.getAttempt())) {
            core.finished(outcome).forEach(instructionRunner::start);
        } else {
            // A stopped attempt must end at once, even if a mount hangs.
            boolean isWanted = core.holds(outcome.getAttempt());
            mounts.finished(outcome, isWanted ? jobs.get(outcome.getAttempt().getJob()) : null);
        }
    }

    private void report(Outcome outcome) {
        telemetry.finished(outcome, jobs.get(outcome.getAttempt().getJob()));
        core.finished(outcome).forEach(instructionRunner::start);
    }

    private void leave() {
        connection.close();
        Executor current = executor;
        if (current != null) {
            place.keepOutputs();
            current.close();
        }
    }

    private static long millis(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Passes the callbacks of gRPC's threads to the session's thread. */
    private final class LinkEvents implements MasterLink.Listener {

        @Override
        public void message(MasterLink from, LeaderMessage message) {
            Consumer<Report.Builder> reply = report -> inbox.add(() ->
                    from.offer(WorkerMessage.newBuilder().setReport(report).build()));
            if (message.getPong()) {
                telemetry.receivedStamp(message.getStampMillis());
            }
            if (message.getMeasureLink()) {
                linkMeter.measure(
                        masters, speed -> reply.accept(Report.newBuilder().setLinkKilobitsPerSecond(speed)));
            } else if (message.hasInspection()) {
                Future<?> unused = place.inspect(message.getInspection())
                        .thenAccept(answer -> reply.accept(Report.newBuilder().setInspectionAnswer(answer)));
            } else if (!telemetry.answer(message, reply)) {
                inbox.add(() -> received(from, message));
            }
        }

        @Override
        public void ready(MasterLink from) {
            inbox.add(() -> {
                // This only wakes the loop, which then sends.
            });
        }

        @Override
        public void closed(MasterLink from, ErrorDetail reason) {
            inbox.add(() -> connection.closed(from, reason, now).forEach(instructionRunner::run));
        }
    }

    /** Performs the core's instructions. */
    private final class InstructionRunner {

        void run(Instruction instruction) {
            if (instruction instanceof Instruction.Attach attach) {
                attach(attach);
            } else if (instruction instanceof Instruction.Describe describe) {
                describe(describe);
            } else if (instruction instanceof Instruction.UpdateMapOutputs update) {
                current().mapOutputs(update.changes());
            } else if (instruction instanceof Instruction.Start start) {
                start(start.assignment());
            } else if (instruction instanceof Instruction.Stop stop) {
                stop(stop);
            } else if (instruction instanceof Instruction.GrantCommit grant) {
                current().grantCommit(grant.attempt());
            } else if (instruction instanceof Instruction.Discard discard) {
                place.discard(executorEpoch, discard.output());
            } else if (instruction instanceof Instruction.Forget forget) {
                forget(forget);
            } else if (instruction instanceof Instruction.Abandon abandon) {
                abandon(abandon);
            } else if (instruction instanceof Instruction.Reconnect reconnect) {
                reconnect(reconnect);
            } else {
                end((Instruction.End) instruction);
            }
        }

        private void attach(Instruction.Attach attach) {
            String relay = attach.welcome().getRelayedBy();
            String address = masters.get(0) + (relay.isEmpty() ? "" : " (relayed by " + relay + ")");
            wasAttached = true;
            leaseMillis = attach.welcome().getLeaseMillis();
            LOG.info(
                    "worker {} attached to leader {} at {}, term {}, epoch {}, after {} ms without one",
                    core.token().getWorker(),
                    attach.welcome().getLeaderId(),
                    address,
                    core.term(),
                    core.token().getEpoch(),
                    TimeUnit.NANOSECONDS.toMillis(now - leaderlessSince));
            if (attach.isNewEpoch()) {
                begin();
            }
        }

        private void begin() {
            try {
                executor = place.begin(core.token(), core.clusterId(), reporter);
                executorEpoch = core.token().getEpoch();
            } catch (IOException e) {
                isRunning = false;
                ended.completeExceptionally(e);
            }
        }

        private void describe(Instruction.Describe describe) {
            if (jobs.put(describe.job().getJob(), describe.job()) == null) {
                telemetry.began(describe.job());
            }
            place.keepArtifactsOf(jobs.values());
            telemetry.watchStorageOf(jobs.values());
            current()
                    .describe(describe.job().toBuilder()
                            .setLeaseMillis(leaseMillis)
                            .build());
        }

        private void start(Assignment assignment) {
            mounts.start(
                    assignment.getAttempt(),
                    jobs.get(assignment.getAttempt().getJob()),
                    () -> current().start(assignment));
        }

        private void stop(Instruction.Stop stop) {
            mounts.stop(stop.attempt());
            current().stop(stop.attempt());
        }

        private Executor current() {
            Executor current = executor;
            if (current == null) {
                throw new IllegalStateException("the leader assigned work before it welcomed the worker");
            }
            return current;
        }

        private void forget(Instruction.Forget forget) {
            jobs.remove(forget.job());
            place.forget(executorEpoch, forget.job(), current().closeJob(forget.job()));
            place.keepArtifactsOf(jobs.values());
            telemetry.watchStorageOf(jobs.values());
        }

        private void abandon(Instruction.Abandon abandon) {
            LOG.warn(
                    "worker {}: epoch {} has ended; stopping all attempts and deleting their files",
                    core.token().getWorker(),
                    abandon.epoch());
            jobs.clear();
            mounts.clear();
            telemetry.watchStorageOf(jobs.values());
            place.abandon(abandon.epoch(), executor);
            executor = null;
        }

        private void reconnect(Instruction.Reconnect reconnect) {
            if (reconnect.why().getCode() == ErrorCode.DATA_LOSS
                    && !connection.lastError().equals(lastDataLoss)) {
                lastDataLoss = connection.lastError();
                LOG.error(
                        "worker {} keeps its outputs and looks for a leader with a complete log. DATA LOSS at {}",
                        core.token().getWorker(),
                        lastDataLoss);
            }
        }

        private void end(Instruction.End end) {
            isRunning = false;
            ended.completeExceptionally(WorkerRefusedException.of(core.token().getWorker(), end.why()));
        }
    }
}
