package dev.jangada.master.monitor;

import dev.jangada.core.policy.FormatUpgrade;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.http.MonitoringEndpoints;
import dev.jangada.master.leader.CurrentLeadership;
import dev.jangada.master.leader.LeaderContext;
import dev.jangada.master.leader.LeaderSession;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.ratis.RatisNode;
import dev.jangada.master.replication.Leadership;
import dev.jangada.master.view.WorkerView;
import dev.jangada.master.view.diagnosis.ClusterDiagnosis;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Defines the metrics and the probes of a master. Those of workers and executors are shown by the leader, which hears them with the
 * heartbeats: Prometheus need not know where workers come and go. Thread-safe.
 */
public final class MasterMetrics implements MonitoringEndpoints {
    private static final long CAUGHT_UP_ENTRIES = 1_000;

    private final RatisNode replica;
    private final CurrentLeadership currentLeadership;
    private final Supplier<MasterInfo> describe;
    private final PrometheusText text = new PrometheusText();

    /** Read once for each scrape, under this object's lock. */
    private MasterInfo self = MasterInfo.getDefaultInstance();

    private List<WorkerInfo> workers = List.of();

    public MasterMetrics(
            RatisNode replica,
            CurrentLeadership currentLeadership,
            Supplier<MasterInfo> describe,
            ClusterMonitor monitor,
            JobTelemetry jobs,
            RefusalCounter refusals) {
        this.replica = replica;
        this.currentLeadership = currentLeadership;
        this.describe = describe;
        addMaster();
        addJobs(jobs);
        addWorkers();
        addMeasured();
        text.add("jangada_refused_calls_total", "Calls that this master has refused.", "reason", refusals::totals);
        text.add(
                "jangada_data_refused_calls_total",
                "Calls that workers have refused while it led.",
                "reason",
                monitor::refusedByWorkers);
        text.add("jangada_secure", "0 with --security none.", () -> self.hasCertificate() ? 1 : 0);
        text.add(
                "jangada_certificate_end_timestamp_seconds",
                "When a certificate or its CA ends.",
                "of",
                this::certificateExpiry);
        text.add(
                "jangada_problems",
                "Problems that 'jangada status' names; at the leader.",
                "kind",
                () -> monitor.problems().stream()
                        .collect(Collectors.groupingBy(
                                problem -> problem.getKind().toLowerCase(Locale.ROOT), Collectors.counting())));
    }

    private void addMaster() {
        text.add(
                "jangada_raft_is_leader",
                "1 if it leads and is ready.",
                () -> replica.leadership().leaderReady() ? 1 : 0);
        text.add(
                "jangada_raft_leader_known",
                "1 if it knows who leads.",
                () -> replica.leadership().leader().isPresent() ? 1 : 0);
        text.add(
                "jangada_masters_silent",
                "Masters that it has not heard for 20 s.",
                () -> Collections.frequency(replica.knownFormats().others(), FormatUpgrade.UNHEARD));
        text.add("jangada_raft_term", "The raft term.", () -> self.getTerm());
        text.add("jangada_raft_applied_index", "The last log entry applied.", () -> self.getAppliedIndex());
        text.add("jangada_raft_commit_index", "The last log entry committed.", () -> self.getCommitIndex());
        text.add("jangada_raft_snapshot_index", "The last log entry in a snapshot.", () -> self.getSnapshotIndex());
        text.add(
                "jangada_raft_commit_lag",
                "Log entries not known to be committed.",
                () -> Math.max(0, replica.lastIndex() - self.getCommitIndex()));
        text.add("jangada_raft_elections_total", "Elections that it has begun.", () -> self.getElections());
        text.add("jangada_raft_log_sync_p50_seconds", "Median time to sync the log.", () -> self.getSyncP50Seconds());
        text.add("jangada_raft_log_sync_p99_seconds", "Its 99th percentile.", () -> self.getSyncP99Seconds());
        text.add(
                "jangada_master_disk_free_bytes",
                "Room on its disk.",
                () -> self.getResources().getDiskFreeBytes());
        text.add(
                "jangada_master_disk_size_bytes",
                "Size of its disk.",
                () -> self.getResources().getDiskBytes());
        text.add(
                "jangada_master_heap_used_bytes",
                "Heap in use.",
                () -> self.getResources().getHeapUsedBytes());
        text.add(
                "jangada_master_heap_max_bytes",
                "Heap at most.",
                () -> self.getResources().getHeapBytes());
    }

    private void addJobs(JobTelemetry jobs) {
        text.add(
                "jangada_leader_commands_total",
                "Commands decided as leader.",
                () -> currentLeadership.meters().commands().getCount());
        text.add(
                "jangada_leader_assignments_total",
                "Attempts assigned as leader.",
                () -> currentLeadership.meters().assignments().getCount());
        text.add(
                "jangada_leader_waiting_commands",
                "Requests that wait for a decision.",
                () -> currentLeadership
                        .session()
                        .map(LeaderSession::waitingCommands)
                        .orElse(0));
        text.add("jangada_jobs_live", "Jobs that have not ended.", () -> replica.read(ClusterState::liveSubmitted));
        text.add(
                "jangada_jobs_submitted_total", "Jobs ever accepted.", () -> replica.read(ClusterState::jobsSubmitted));
        text.add(
                "jangada_tasks_ready", "Tasks that wait for a slot.", () -> replica.read(ClusterDiagnosis::readyTasks));
        text.add(
                "jangada_attempts_live",
                "Attempts assigned and not ended.",
                () -> workers.stream().mapToLong(WorkerInfo::getLiveAttempts).sum());
        text.add("jangada_jobs_ended_total", "Jobs that have ended while it led.", "state", jobs::ended);
        text.add(
                "jangada_job_first_task_seconds",
                "Time from submit to the first task, while it led.",
                jobs.firstTask(),
                jobs::firstTaskSeconds);
    }

    private void addWorkers() {
        text.add(
                "jangada_workers_attached",
                "Workers with a session.",
                () -> workers.stream().filter(WorkerInfo::getAttached).count());
        text.add("jangada_workers_trusted", "Workers that may commit.", () -> inState("ACTIVE") + inState("DRAINING"));
        text.add("jangada_workers_active", "Workers that take tasks.", () -> inState("ACTIVE"));
        ofWorker(
                "jangada_worker_lost",
                "1 for ten minutes after its loss, unless it is back.",
                worker -> worker.getState().equals("FENCED") ? 1 : 0);
        ofWorker(
                "jangada_worker_recent_losses",
                "How often it was lost in 15 minutes.",
                worker -> worker.getRecentLosses());
        ofWorker(
                "jangada_worker_slots",
                "Its slots, if it takes tasks.",
                worker ->
                        worker.getState().equals("ACTIVE") ? worker.getDetails().getSlots() : 0);
        ofWorker(
                "jangada_worker_slots_busy",
                "Slots that have an attempt.",
                worker -> Math.min(worker.getLiveAttempts(), worker.getDetails().getSlots()));
    }

    private void addMeasured() {
        measured(
                "jangada_worker_disk_free_bytes",
                "Room on its disk.",
                of -> of.getResources().getDiskFreeBytes());
        measured(
                "jangada_worker_disk_size_bytes",
                "Size of its disk.",
                of -> of.getResources().getDiskBytes());
        measured(
                "jangada_worker_heap_used_bytes",
                "Heap in use.",
                of -> of.getResources().getHeapUsedBytes());
        measured(
                "jangada_worker_heap_max_bytes",
                "Heap at most.",
                of -> of.getResources().getHeapBytes());
        measured("jangada_worker_executors", "JVMs for the code of jobs.", WorkerMetrics::getExecutors);
        measured(
                "jangada_executor_heap_used_bytes",
                "Heap of the fullest one.",
                WorkerMetrics::getExecutorHeapUsedBytes);
        measured("jangada_executor_heap_max_bytes", "Heap of each at most.", WorkerMetrics::getExecutorHeapBytes);
        measured(
                "jangada_worker_shuffle_served_bytes_total",
                "Sent by its data port.",
                WorkerMetrics::getShuffleServedBytes);
        measured("jangada_worker_shuffle_read_bytes_total", "Read by its reduces.", WorkerMetrics::getShuffleReadBytes);
        measured(
                "jangada_worker_spilled_bytes_total", "Written to run files by sorts.", WorkerMetrics::getSpilledBytes);
        measured(
                "jangada_worker_attempts_succeeded_total",
                "Attempts with a result.",
                WorkerMetrics::getAttemptsSucceeded);
        measured("jangada_worker_attempts_failed_total", "Attempts that failed.", WorkerMetrics::getAttemptsFailed);
    }

    private Map<String, Long> certificateExpiry() {
        Map<String, Long> ends = new TreeMap<>();
        ends.put("master/" + self.getId(), self.getCertificate().getEndsAtMillis() / 1000);
        workers.forEach(worker -> ends.put(
                "worker/" + worker.getId(), worker.getMetrics().getCertificate().getEndsAtMillis() / 1000));
        ends.values().removeIf(end -> end == 0);
        return ends;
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
        workers = replica.read(
                state -> WorkerView.all(state, soft, LeaderContext.monotonicMillis(), System.currentTimeMillis()));
        return text.render();
    }

    @Override
    public HealthProbe liveness() {
        return new HealthProbe()
                .check("raft", replica.leadership().alive(), "its replica works", "its replica is closed: see its log");
    }

    @Override
    public HealthProbe readiness() {
        Leadership here = replica.leadership();
        long behind = here.commitIndex() - here.appliedIndex();
        return liveness()
                .check(
                        "leader",
                        here.leader().isPresent(),
                        here.leader().map(leader -> leader.id()).orElse(""),
                        "none is known: a majority is down, or this master is cut off")
                .check("log", behind <= CAUGHT_UP_ENTRIES, "applied", behind + " entries are still to be applied")
                .disk(describe.get().getResources());
    }
}
