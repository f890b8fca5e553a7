package dev.jangada.console.monitor;

import dev.jangada.console.http.MonitoringEndpoints;
import dev.jangada.console.view.diagnosis.ClusterDiagnosis;
import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.leader.CurrentLeadership;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.replication.LogClock;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.master.view.WorkerView;
import dev.jangada.protocol.HealthProbe;
import dev.jangada.protocol.RefusalCounter;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.WorkerInfo;
import dev.jangada.protocol.v1.WorkerMetrics;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Defines the metrics and health probes of a master. Thread-safe.
 *
 * <p>The leader also exports the metrics of workers and executors, which arrive with heartbeats. Prometheus therefore
 * does not have to discover workers.
 */
public final class MasterMetrics implements MonitoringEndpoints {
    private final ReplicatedCore replica;
    private final LongSupplier lastLogIndex;
    private final CurrentLeadership currentLeadership;
    private final Supplier<MasterInfo> describe;
    private final PrometheusText text = new PrometheusText();

    /** Refreshed once per scrape, under this object's lock. */
    private MasterInfo self = MasterInfo.getDefaultInstance();

    private List<WorkerInfo> workers = List.of();

    public MasterMetrics(
            ReplicatedCore replica,
            LongSupplier lastLogIndex,
            CurrentLeadership currentLeadership,
            Supplier<MasterInfo> describe,
            ClusterMonitor monitor,
            JobTelemetry jobs,
            RefusalCounter refusals) {
        this.replica = replica;
        this.lastLogIndex = lastLogIndex;
        this.currentLeadership = currentLeadership;
        this.describe = describe;
        addRaft();
        addMachine();
        addJobs(jobs);
        addWorkers();
        addMeasured();
        text.add("jangada_refused_calls_total", "Calls that this master refused.", "reason", refusals::totals);
        text.add(
                "jangada_data_refused_calls_total",
                "Calls that workers' data ports refused while this master was the leader.",
                "reason",
                monitor::refusedByWorkers);
        text.add(
                "jangada_secure",
                "1 if this master uses certificates, 0 with --security none.",
                () -> self.hasCertificate() ? 1 : 0);
        text.add(
                "jangada_certificate_expiry_timestamp_seconds",
                "Unix time at which a master's or worker's certificate, or its CA, expires.",
                "of",
                this::certificateExpiry);
        text.add(
                "jangada_clock_offset_seconds",
                "How far the clock of a master or worker is ahead of the median of all nodes. Leader only.",
                "of",
                () -> clockOffsets(monitor.masters()));
        text.add(
                "jangada_problems",
                "Current problems that 'jangada status' reports. Leader only.",
                "kind",
                () -> monitor.problems().stream()
                        .collect(Collectors.groupingBy(
                                problem -> problem.getKind().toLowerCase(Locale.ROOT), Collectors.counting())));
    }

    /** Returns the definitions of all metrics, for the reference documentation. */
    List<PrometheusText.Definition> definitions() {
        return text.definitions();
    }

    private void addRaft() {
        text.add(
                "jangada_raft_is_leader",
                "1 if this master is the leader and ready to serve, otherwise 0.",
                () -> replica.leadership().leaderReady() ? 1 : 0);
        text.add(
                "jangada_raft_leader_known",
                "1 if this master knows the current leader, otherwise 0.",
                () -> replica.leadership().leader().isPresent() ? 1 : 0);
        text.add(
                "jangada_masters_silent",
                "Other masters that this master has not heard from for 20 seconds.",
                () -> Collections.frequency(replica.knownFormats().others(), FormatUpgrade.UNHEARD));
        text.add("jangada_raft_term", "Current Raft term.", () -> self.getTerm());
        text.add(
                "jangada_raft_applied_index",
                "Index of the last log entry that this master applied.",
                () -> self.getAppliedIndex());
        text.add(
                "jangada_raft_commit_index",
                "Index of the last log entry known to be committed.",
                () -> self.getCommitIndex());
        text.add(
                "jangada_raft_snapshot_index",
                "Index of the last log entry covered by a snapshot.",
                () -> self.getSnapshotIndex());
        text.add(
                "jangada_raft_commit_lag",
                "Entries in this master's log that are not yet known to be committed.",
                () -> Math.max(0, lastLogIndex.getAsLong() - self.getCommitIndex()));
        text.add("jangada_raft_elections_total", "Elections that this master has started.", () -> self.getElections());
        text.add(
                "jangada_raft_log_sync_p50_seconds",
                "Median time to sync the Raft log to disk.",
                () -> self.getSyncP50Seconds());
        text.add(
                "jangada_raft_log_sync_p99_seconds",
                "99th percentile of the time to sync the Raft log to disk.",
                () -> self.getSyncP99Seconds());
    }

    private void addMachine() {
        text.add(
                "jangada_master_disk_wait_seconds",
                "How long writes have typically waited for the master's disk in the last ten seconds.",
                () -> self.getDiskWaitMillis() / 1000.0);
        text.add(
                "jangada_master_disk_stall_seconds",
                "Age of the oldest unfinished write to the master's disk.",
                () -> self.getDiskStallMillis() / 1000.0);
        text.add(
                "jangada_master_disk_free_bytes",
                "Free space on the master's disk.",
                () -> self.getResources().getDiskFreeBytes());
        text.add(
                "jangada_master_disk_size_bytes",
                "Total size of the master's disk.",
                () -> self.getResources().getDiskBytes());
        text.add(
                "jangada_master_heap_used_bytes",
                "Heap memory that the master is using.",
                () -> self.getResources().getHeapUsedBytes());
        text.add(
                "jangada_master_heap_max_bytes",
                "Maximum heap size of the master.",
                () -> self.getResources().getHeapBytes());
    }

    private void addJobs(JobTelemetry jobs) {
        text.add(
                "jangada_leader_commands_total",
                "Commands, including refused ones, that this master decided as the leader.",
                () -> currentLeadership.meters().commands().getCount());
        text.add(
                "jangada_leader_assignments_total",
                "Task attempts that this master assigned as the leader.",
                () -> currentLeadership.meters().assignments().getCount());
        text.add(
                "jangada_leader_waiting_commands",
                "Requests that are waiting for the leader's decision.",
                () -> currentLeadership
                        .session()
                        .map(LeaderSession::waitingCommands)
                        .orElse(0));
        text.add(
                "jangada_jobs_live",
                "Jobs that have not ended.",
                () -> replica.read(state -> state.liveJobs().size()));
        text.add(
                "jangada_state_held_bytes",
                "Estimated heap memory that jobs use or have reserved in each master.",
                () -> replica.read(ClusterState::heldBytes));
        text.add(
                "jangada_state_quota_bytes",
                "Heap memory that jobs may reserve in each master.",
                () -> replica.read(ClusterState::quotaBytes));
        text.add(
                "jangada_jobs_submitted_total",
                "Jobs that the cluster has accepted since it was created.",
                () -> replica.read(ClusterState::jobsSubmitted));
        text.add(
                "jangada_tasks_ready",
                "Tasks that are waiting for a slot.",
                () -> replica.read(ClusterDiagnosis::readyTasks));
        text.add(
                "jangada_tasks_runnable",
                "Tasks that are running or waiting for a slot. Scale the workers on this metric.",
                () -> replica.read(ClusterDiagnosis::runnableTasks));
        text.add(
                "jangada_attempts_live",
                "Task attempts that are assigned or running.",
                () -> workers.stream().mapToLong(WorkerInfo::getLiveAttempts).sum());
        text.add("jangada_jobs_ended_total", "Jobs that ended while this master was the leader.", "state", jobs::ended);
        text.add(
                "jangada_job_first_task_seconds",
                "Time from job submission to the first task, while this master was the leader.",
                jobs.firstTask(),
                jobs::firstTaskSeconds);
    }

    private void addWorkers() {
        text.add(
                "jangada_workers_attached",
                "Workers that have an open session with this master.",
                () -> workers.stream().filter(WorkerInfo::getAttached).count());
        text.add(
                "jangada_workers_trusted",
                "Active and draining workers, which may commit task results.",
                () -> inState("ACTIVE") + inState("DRAINING"));
        text.add("jangada_workers_active", "Workers that accept new tasks.", () -> inState("ACTIVE"));
        ofWorker(
                "jangada_worker_lost",
                "1 from when the worker is lost until it returns, for at least ten minutes."
                        + " A preemptible worker is expected to vanish, and has 0.",
                worker -> needsRestart(worker) ? 1 : 0);
        ofWorker(
                "jangada_worker_recent_losses",
                "Number of times the worker was lost in the last 15 minutes.",
                worker -> worker.getRecentLosses());
        ofWorker(
                "jangada_worker_slots",
                "Task slots of the worker; 0 unless it is active.",
                worker ->
                        worker.getState().equals("ACTIVE") ? worker.getDetails().getSlots() : 0);
        ofWorker(
                "jangada_worker_slots_busy",
                "Slots of the worker that are occupied by an attempt.",
                worker -> Math.min(worker.getLiveAttempts(), worker.getDetails().getSlots()));
    }

    static boolean needsRestart(WorkerInfo worker) {
        return worker.getState().equals("SUSPECTED") && !worker.getDetails().getPreemptible();
    }

    private void addMeasured() {
        measured(
                "jangada_worker_disk_free_bytes",
                "Free space on the worker's disk.",
                of -> of.getResources().getDiskFreeBytes());
        measured(
                "jangada_worker_disk_size_bytes",
                "Total size of the worker's disk.",
                of -> of.getResources().getDiskBytes());
        measured(
                "jangada_worker_heap_used_bytes",
                "Heap memory that the worker process is using.",
                of -> of.getResources().getHeapUsedBytes());
        measured(
                "jangada_worker_heap_max_bytes",
                "Maximum heap size of the worker process.",
                of -> of.getResources().getHeapBytes());
        measured(
                "jangada_worker_executors",
                "Executor JVMs, which run job code, on the worker.",
                WorkerMetrics::getExecutors);
        measured(
                "jangada_executor_heap_used_bytes",
                "Highest heap use among the worker's executors.",
                WorkerMetrics::getExecutorHeapUsedBytes);
        measured(
                "jangada_executor_heap_max_bytes",
                "Maximum heap size of each executor on the worker.",
                WorkerMetrics::getExecutorHeapBytes);
        measured(
                "jangada_worker_shuffle_served_bytes_total",
                "Shuffle data that the worker's data port has sent.",
                WorkerMetrics::getShuffleServedBytes);
        measured(
                "jangada_worker_shuffle_read_bytes_total",
                "Shuffle data that the worker's reduce tasks have read.",
                WorkerMetrics::getShuffleReadBytes);
        measured(
                "jangada_worker_spilled_bytes_total",
                "Data that the worker's tasks have spilled to disk while sorting.",
                WorkerMetrics::getSpilledBytes);
        measured(
                "jangada_worker_attempts_succeeded_total",
                "Task attempts that succeeded on the worker.",
                WorkerMetrics::getAttemptsSucceeded);
        measured(
                "jangada_worker_attempts_failed_total",
                "Task attempts that failed on the worker.",
                WorkerMetrics::getAttemptsFailed);
    }

    private Map<String, Long> certificateExpiry() {
        Map<String, Long> ends = new TreeMap<>();
        ends.put("master/" + self.getId(), self.getCertificate().getExpiresAtMillis() / 1000);
        workers.forEach(worker -> ends.put(
                "worker/" + worker.getId(), worker.getMetrics().getCertificate().getExpiresAtMillis() / 1000));
        ends.values().removeIf(end -> end == 0);
        return ends;
    }

    private Map<String, Double> clockOffsets(List<MasterInfo> masters) {
        Map<String, Double> seconds = new TreeMap<>();
        currentLeadership
                .session()
                .ifPresent(leader -> leader.soft()
                        .clockErrors(masters)
                        .forEach((node, millis) -> seconds.put(node, millis / 1000.0)));
        return seconds;
    }

    private long inState(String state) {
        return workers.stream()
                .filter(worker -> worker.getState().equals(state))
                .count();
    }

    private void ofWorker(String name, String help, Function<WorkerInfo, Number> value) {
        byWorker(name, help, worker -> currentLeadership.session().isPresent(), value);
    }

    private void measured(String name, String help, Function<WorkerMetrics, Number> value) {
        byWorker(name, help, WorkerInfo::hasMetrics, value.compose(WorkerInfo::getMetrics));
    }

    private void byWorker(String name, String help, Predicate<WorkerInfo> isShown, Function<WorkerInfo, Number> value) {
        text.add(
                name,
                help,
                "worker",
                () -> workers.stream()
                        .filter(worker -> !worker.getState().equals("GONE"))
                        .filter(isShown)
                        .collect(Collectors.toMap(WorkerInfo::getId, value)));
    }

    @Override
    public synchronized byte[] metrics() throws IOException {
        self = describe.get();
        SoftState soft = currentLeadership.session().map(LeaderSession::soft).orElse(SoftState.none());
        workers = replica.read(state -> WorkerView.all(state, soft, LogClock.monotonicMillis(), soft.nowMillis(state)));
        return text.render();
    }

    @Override
    public HealthProbe liveness() {
        return new HealthProbe()
                .check(
                        "raft",
                        replica.leadership().alive(),
                        "the replica is running",
                        "the replica is closed: see the master's log");
    }

    @Override
    public HealthProbe readiness() {
        Leadership here = replica.leadership();
        MasterInfo own = describe.get();
        return liveness()
                .check(
                        "leader",
                        here.leader().isPresent(),
                        here.leader().map(leader -> leader.id()).orElse(""),
                        "no leader is known: a majority is down, or this master is cut off")
                .check("log", here.caughtUp(), "applied", "this master has not caught up with the leader")
                .disk(own.getResources())
                .writes(own.getDiskStallMillis());
    }
}
