package dev.jangada.master.leader;

import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Limits;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grants;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.StateQuota;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.policy.Availability;
import dev.jangada.core.policy.DiskRelief;
import dev.jangada.core.policy.Exclusion;
import dev.jangada.core.policy.Liveness;
import dev.jangada.core.policy.OutputWait;
import dev.jangada.core.policy.Placement;
import dev.jangada.core.policy.Protection;
import dev.jangada.core.policy.QueueDepth;
import dev.jangada.core.policy.Retention;
import dev.jangada.core.policy.ShareTracker;
import dev.jangada.core.policy.SlowLinkRecovery;
import dev.jangada.core.policy.SpareFiles;
import dev.jangada.core.policy.Speculation;
import dev.jangada.core.policy.StallDetector;
import dev.jangada.core.policy.Timeouts;
import dev.jangada.core.report.LogTail;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Runs the core's scheduling, liveness and retention policies on the replicated state, the soft state and the commands
 * in flight, and returns the commands to propose.
 *
 * <p>Owned by the leader loop. The methods that take the state run under the state lock.
 */
final class Scheduler implements WorkerReports.Listener {
    /** Maximum number of log tails to save when a worker is suspected. A job keeps no more than this. */
    private static final int LOGS_KEPT = Limits.RECENT_FAILURES;

    /** Maximum number of assignments per round. If a round reaches it, another round follows. */
    static final int MAX_ASSIGNMENTS_PER_ROUND = 1_024;

    private static final int MAX_FORGOTTEN_PER_CLEANUP = 100;
    private static final int TICKS_PER_CLEANUP = 5;
    /** Attempt timeouts are seconds or longer, and checking thousands of attempts on every tick is expensive. */
    private static final int TICKS_PER_ATTEMPT_CHECK = 5;

    private static final double WEIGHT_OF_LAST_RUN = 0.1;

    private final PendingCommands pendingCommands;
    private final SoftState soft;
    private final WorkerSessions sessions;
    private final WorkerHealth health;
    private final StallDetector stalls = new StallDetector();
    private final ShareTracker shares = new ShareTracker();
    private final AttemptActivityTracker activityTracker;
    private final LongSupplier clock;
    private final LongSupplier logClock;
    private final Liveness liveness;
    private final Retention retention;
    private final OutputWait outputWait;
    /**
     * The workers that have joined or returned in the grace period of the election. They had no earlier leader to lose.
     */
    private final Set<WorkerRef> newcomers = new HashSet<>();

    private final long electionGraceUntil;
    private final long leaseMillis;
    private final long tickMillis;
    private final Map<StepId, Map<TaskKind, Double>> meanRunMillis = new HashMap<>();
    private Exclusion exclusion = Exclusion.NONE;
    /** The availability from which {@link #exclusion} was computed. */
    private Availability availability = Availability.ALL;

    /** The protections and the grants from which it was computed. */
    private Map<WorkerId, Protection> protections = Map.of();

    private Grants grants = Grants.NONE;

    private long graceUntil = Long.MIN_VALUE;
    private long cutOffUntil = Long.MIN_VALUE;
    private long lastTickMillis;
    private int ticks;

    Scheduler(
            long term,
            LeaderContext context,
            PendingCommands pendingCommands,
            SoftState soft,
            WorkerSessions sessions,
            WorkerHealth health) {
        LeaderSettings settings = context.settings();
        this.pendingCommands = pendingCommands;
        this.soft = soft;
        this.sessions = sessions;
        this.health = health;
        this.activityTracker = new AttemptActivityTracker(term, soft);
        this.clock = context.clock();
        this.logClock = context.logClock();
        this.retention = settings.retention();
        this.leaseMillis = settings.lease().toMillis();
        this.tickMillis = settings.tick().toMillis();
        this.liveness = new Liveness(leaseMillis, settings.detachedGrace().toMillis());
        this.outputWait = new OutputWait(
                settings.minOutputWait().toMillis(),
                settings.maxOutputWait().toMillis(),
                settings.electionGrace().toMillis() - leaseMillis);

        this.electionGraceUntil =
                soft.readyAtMillis() + settings.electionGrace().toMillis();
        this.lastTickMillis = soft.readyAtMillis();
    }

    /** Records a message from a worker, which shows that this leader is not cut off from all workers. */
    void heardWorker() {
        cutOffUntil = Long.MIN_VALUE;
    }

    /** Records that a worker has joined or returned in this term. */
    void joined(WorkerRef worker) {
        if (clock.getAsLong() < electionGraceUntil) {
            newcomers.add(worker);
        }
    }

    /** Returns the commands that depend on time: suspicions, speculative attempts, timeouts and retention. */
    List<Command> atTick(ClusterState state, long nowMillis) {
        // A late tick means that this process was paused, so the workers' silence proves nothing:
        //  1. The leader pauses for longer than a lease, and no other master takes over.
        //  2. The workers' heartbeats wait in its sockets.
        //  3. This tick runs before they are read, and could suspect healthy workers.
        long passedMillis = nowMillis - lastTickMillis;
        boolean isLate = passedMillis > Math.max(2 * tickMillis, leaseMillis / 4);
        if (isLate) {
            graceUntil = Math.max(graceUntil, nowMillis + leaseMillis);
        }
        lastTickMillis = nowMillis;
        Map<WorkerId, Liveness.LastContact> seen = contacts(state);
        // The wait continues if the silent streams are closed meanwhile.
        if (nowMillis >= cutOffUntil && liveness.isLeaderCutOff(state, seen, nowMillis)) {
            cutOffUntil = nowMillis + liveness.maxCutOffMillis();
        }
        if (nowMillis < cutOffUntil) {
            graceUntil = Math.max(graceUntil, nowMillis + leaseMillis);
        }
        List<Command> wanted = new ArrayList<>();
        for (Command.SuspectWorker overdue : liveness.overdue(state, seen, graceUntil, nowMillis)) {
            if (!isFindingTheLeader(overdue.worker(), nowMillis)) {
                wanted.add(withLogs(state, overdue));
            }
        }
        wanted.addAll(outputWait.expired(state, isLate ? 0 : passedMillis, health::isRunning, logClock.getAsLong()));
        wanted.addAll(Timeouts.expiredJobs(state, logClock.getAsLong()));
        StateQuota.jobToEvict(state).ifPresent(job -> wanted.add(new Command.EvictJob(job.id())));
        if (ticks % TICKS_PER_ATTEMPT_CHECK == 0) {
            checkAttempts(state, nowMillis, wanted);
        }
        if (ticks++ % TICKS_PER_CLEANUP == 0) {
            meanRunMillis
                    .keySet()
                    .removeIf(
                            id -> state.step(id).filter(Step::isNeededOnWorkers).isEmpty());
            retention.expired(state, logClock.getAsLong()).stream()
                    .limit(MAX_FORGOTTEN_PER_CLEANUP)
                    .forEach(wanted::add);
            forgetWorkers(state, nowMillis, wanted);
        }
        wanted.removeIf(pendingCommands::isProposed);
        return wanted;
    }

    /**
     * Returns the commands that follow from the end of workers' processes.
     *
     * @param awayMillis for how long jobs have waited for those whose outputs they may give up early
     */
    List<Command> afterExits(
            ClusterState state, Predicate<Worker> hasEnded, Map<WorkerId, Long> awayMillis, long nowMillis) {
        List<Command> wanted = new ArrayList<>();
        Liveness.ended(state, hasEnded, contacts(state), nowMillis)
                .forEach(ended -> wanted.add(withLogs(state, ended)));
        wanted.addAll(OutputWait.expiredAfterExit(state, awayMillis));
        wanted.removeIf(pendingCommands::isProposed);
        return wanted;
    }

    private Map<WorkerId, Liveness.LastContact> contacts(ClusterState state) {
        Map<WorkerId, Liveness.LastContact> seen = new HashMap<>();
        Set<WorkerId> connected = sessions.connected();
        for (Worker worker : state.workers()) {
            soft.contact(worker.id())
                    .ifPresent(contact -> seen.put(
                            worker.id(),
                            new Liveness.LastContact(contact.heardMillis(), connected.contains(worker.id()))));
        }
        return seen;
    }

    /**
     * Returns whether a worker of the previous leader may still be looking for this one. The grace period holds even
     * once the worker has been heard. Otherwise:
     *
     * <ol>
     *   <li>A worker on a busy machine sends a Hello to the new leader, and abandons it because the answer is late.
     *   <li>Its connection counts as broken, and it loses its attempts 2 s later.
     * </ol>
     */
    private boolean isFindingTheLeader(WorkerRef worker, long nowMillis) {
        return nowMillis < electionGraceUntil && !newcomers.contains(worker);
    }

    private void forgetWorkers(ClusterState state, long nowMillis, List<Command> wanted) {
        if (nowMillis
                >= Math.max(
                        graceUntil,
                        electionGraceUntil)) { // until then, a drained worker may still be searching for this leader
            Retention.departed(state, soft::isAttached, logClock.getAsLong()).stream()
                    .limit(MAX_FORGOTTEN_PER_CLEANUP)
                    .forEach(wanted::add);
        }
        soft.dropContacts(worker -> state.worker(worker).isEmpty(), nowMillis - leaseMillis);
    }

    private void checkAttempts(ClusterState state, long nowMillis, List<Command> wanted) {
        activityTracker.update(state, nowMillis);
        for (Command.TimeOutAttempt silent : Timeouts.timedOutAttempts(state, activityTracker)) {
            String log = soft.log(silent.attempt());
            wanted.add(new Command.TimeOutAttempt(silent.attempt(), silent.worker(), silent.silentMillis(), log));
        }
        soft.stalled(stalls.findStalls(state, nowMillis));
        health.update(state);
        updateExclusion(state);
        freeDiskSpace(state, wanted);
        exclusion.releases(state).stream()
                .filter(release -> !pendingCommands.isEnding(release.attempt()))
                .limit(MAX_ASSIGNMENTS_PER_ROUND)
                .forEach(wanted::add);
        SlowLinkRecovery.commands(state, exclusion, activityTracker).stream()
                .filter(command -> !(command instanceof Command.ReleaseAttempt release
                        && pendingCommands.isEnding(release.attempt())))
                .limit(MAX_ASSIGNMENTS_PER_ROUND)
                .forEach(wanted::add);
        if (!soft.isSchedulingStopped()) {
            wanted.addAll(speculate(state));
        }
    }

    private void freeDiskSpace(ClusterState state, List<Command> wanted) {
        DiskRelief.Advice advice = health.relief(state);
        Map<WorkerId, List<AttemptId>> spare = SpareFiles.on(state, advice.shortOfSpace());
        for (WorkerSession session : sessions.registered()) {
            WorkerId worker = session.worker();
            session.freeSpace(state, advice.shortOfSpace().contains(worker), spare.getOrDefault(worker, List.of()));
        }
        if (!soft.isSchedulingStopped()) {
            advice.reclaim().ifPresent(wanted::add);
        }
    }

    private void updateExclusion(ClusterState state) {
        availability = health.availability(state);
        protections = soft.protections();
        grants = state.grants();
        exclusion = Exclusion.of(state, logClock.getAsLong(), availability, protections);
    }

    /** A worker that ignores grants must get no restricted job, not even until the next check of attempts. */
    @SuppressWarnings("ReferenceEquality") // Both are replaced when they change.
    private boolean isProtectionOutdated(ClusterState state) {
        return (protections != soft.protections() || grants != state.grants())
                && state.liveJobs().stream().anyMatch(job -> state.rightsOf(job).isPresent());
    }

    /** Adds the last reported log tails of the worker's attempts to a suspicion. */
    private Command withLogs(ClusterState state, Command.SuspectWorker suspicion) {
        List<LogTail> logs = new ArrayList<>();
        state.trusted(suspicion.worker()).ifPresent(known -> {
            for (Attempt attempt : known.liveById()) {
                String text = soft.log(attempt.id());
                if (!text.isEmpty() && logs.size() < LOGS_KEPT) {
                    logs.add(new LogTail(attempt.id(), text));
                }
            }
        });
        return new Command.SuspectWorker(suspicion.worker(), suspicion.reason(), logs);
    }

    /** Returns speculative assignments. They use only free slots and are never queued. */
    private List<Command.AssignAttempt> speculate(ClusterState state) {
        List<Placement.FreeCapacity> spare = new ArrayList<>();
        for (WorkerSession session : sessions.registered()) {
            WorkerRef ref = session.ref().orElseThrow();
            Optional<Worker> worker = state.trusted(ref).filter(known -> known.state() == WorkerState.ACTIVE);
            if (worker.isPresent()) {
                int free = worker.get().profile().slots() - pendingCommands.heldBy(worker.get(), state);
                spare.add(new Placement.FreeCapacity(ref, Math.max(0, free)));
            }
        }
        int waiting = readyTasks(state, stage -> state.needs(stage.id(0)).equals(Resources.NONE));
        return Speculation.speculativeAttempts(
                        state, spare, waiting, activityTracker, pendingCommands.assigning(), exclusion)
                .stream()
                .filter(assign -> state.isAssignable(
                        state.job(assign.task().job()).orElseThrow(),
                        assign.task().kind()))
                .toList();
    }

    private static int readyTasks(ClusterState state, Predicate<Stage> counts) {
        int ready = 0;
        for (Job job : state.liveJobs()) {
            for (Stage stage : job.stages()) {
                ready += state.isAssignable(job, stage.kind()) && counts.test(stage) ? stage.count(TaskState.READY) : 0;
            }
        }
        return ready;
    }

    /** Returns assignments of ready tasks to those of {@code workers} that are attached. */
    List<Command> place(ClusterState state, Collection<WorkerId> workers) {
        if (readyTasks(state, stage -> true) == 0) {
            return List.of();
        }
        if (!health.availability(state).unavailable().equals(availability.unavailable())
                || exclusion.isOutdated(state)
                || isProtectionOutdated(state)) {
            updateExclusion(state);
        }
        List<Placement.FreeCapacity> open = new ArrayList<>();
        double runMillis = runMillisOfReady(state);
        for (WorkerId id : workers) {
            Worker worker = sessions.of(id)
                    .flatMap(WorkerSession::ref)
                    .flatMap(state::trusted)
                    .orElse(null);
            if (worker == null) {
                continue;
            }
            int places = QueueDepth.capacity(worker.profile().slots(), runMillis);
            int free = places - pendingCommands.heldBy(worker, state);
            if (free > 0) {
                open.add(new Placement.FreeCapacity(worker.ref(), free));
            }
        }
        if (open.isEmpty()) {
            return List.of();
        }
        Set<TaskId> withheld = withheld(state);
        int limit = MAX_ASSIGNMENTS_PER_ROUND;
        long now = logClock.getAsLong();
        return List.copyOf(
                soft.isSchedulingStopped()
                        ? Placement.assignCleanups(state, open, withheld, limit, now, exclusion, shares(state))
                        : Placement.assign(state, open, withheld, limit, now, exclusion, shares(state)));
    }

    /** Returns assignments that stop other attempts. Call it once per tick, when no free capacity is left to use. */
    List<Command> preempt(ClusterState state) {
        if (soft.isSchedulingStopped()) {
            return List.of();
        }
        List<WorkerRef> workers = sessions.registered().stream()
                .map(session -> session.ref().orElseThrow())
                .toList();
        return List.copyOf(Placement.preempt(
                state,
                workers,
                withheld(state),
                MAX_ASSIGNMENTS_PER_ROUND,
                logClock.getAsLong(),
                exclusion,
                shares(state)));
    }

    private ShareTracker shares(ClusterState state) {
        shares.update(state, pendingCommands.assigning(), pendingCommands.endingOrPreempted(), clock.getAsLong());
        return shares;
    }

    /**
     * Returns the tasks that must not be assigned now. A job's cleanup waits until its uploads have stopped. Otherwise:
     *
     * <ol>
     *   <li>A worker is uploading a map output when the job is cancelled.
     *   <li>The abort task deletes the job's temporary files.
     *   <li>The upload then creates its file, which stays behind.
     * </ol>
     */
    private Set<TaskId> withheld(ClusterState state) {
        Set<TaskId> tasks = new HashSet<>();
        for (Job job : state.liveJobs()) {
            boolean isEnding = job.state() == JobState.PUBLISHING || job.state().isStopping();
            if (isEnding
                    && sessions.registered().stream()
                            .anyMatch(session -> session.uploads().isWritingTo(job.id()))) {
                tasks.add(new TaskId(job.id(), job.state().isStopping() ? TaskKind.ABORT : TaskKind.PUBLISH, 0));
            }
        }
        if (tasks.isEmpty()) {
            return pendingCommands.assigning();
        }
        tasks.addAll(pendingCommands.assigning());
        return tasks;
    }

    @Override
    public void progressed(AttemptId attempt, double fraction) {
        activityTracker.recordProgress(attempt, fraction, clock.getAsLong());
    }

    @Override
    public void ran(AttemptId attempt, long runMillis) {
        meanRunMillis
                .computeIfAbsent(attempt.task().step(), step -> new HashMap<>())
                .merge(
                        attempt.task().kind(),
                        (double) runMillis,
                        (mean, last) -> mean + WEIGHT_OF_LAST_RUN * (last - mean));
    }

    /**
     * Returns the longest mean run time among the stages with ready tasks. Returns NaN if any mean is unknown, because
     * queueing tasks that turn out to be long is harmful.
     */
    private double runMillisOfReady(ClusterState state) {
        double longest = 0;
        for (Job job : state.liveJobs()) {
            for (Stage stage : job.stages()) {
                if (stage.count(TaskState.READY) > 0 && state.isAssignable(job, stage.kind())) {
                    Map<TaskKind, Double> means = meanRunMillis.getOrDefault(stage.step(), Map.of());
                    longest = Math.max(longest, means.getOrDefault(stage.kind(), Double.NaN));
                }
            }
        }
        return longest;
    }
}
