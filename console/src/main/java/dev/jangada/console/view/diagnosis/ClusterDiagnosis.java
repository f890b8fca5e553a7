package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Handovers;
import dev.jangada.console.view.Problems;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.replication.NodeClocks;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.ResponseHeader;
import dev.jangada.protocol.v1.Severity;
import dev.jangada.protocol.v1.StatusResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Computes the cluster's status: an overall summary, the current problems with suggested fixes, and the effect of
 * losing one more master or worker.
 */
public final class ClusterDiagnosis {
    private static final int PROBLEMS_SHOWN = 50;
    private static final int JOBS_NAMED = 5;
    private static final int JOBS_LOOKED_AT = 20;
    private static final long RECENT_MILLIS = 3_600_000;

    private ClusterDiagnosis() {}

    /**
     * Returns the status at the log time {@code nowMillis}. {@code header} names the responding master and says whether
     * its state may be stale.
     */
    public static StatusResponse of(
            ResponseHeader header, ClusterState state, SoftState soft, List<MasterInfo> masters, long nowMillis) {
        MasterProblems group = new MasterProblems(masters);
        List<Problem> problems = new ArrayList<>(SharedCauses.merge(problems(state, soft, masters, nowMillis), state));
        Optional<Problem> handover = Handovers.pending(state.journal(), nowMillis)
                .filter(request -> header.getStale())
                .flatMap(request -> group.handover(request, header.getMaster()));
        if (handover.isPresent()) {
            problems.add(handover.get());
        } else if (header.getStale()) {
            problems.removeIf(group::isPartOfNoLeader);
            problems.add(0, group.noLeader(header.getMaster()));
        }
        List<Worker> active = state.workers().stream()
                .filter(worker -> worker.state() == WorkerState.ACTIVE)
                .toList();
        StatusResponse.Builder status = StatusResponse.newBuilder()
                .setHeader(header)
                .addAllMasters(masters)
                .addAllProblems(problems.subList(0, Math.min(problems.size(), PROBLEMS_SHOWN)))
                .addMargins(group.margin())
                .addAllWarnings(SecurityProblems.warnings(state, soft, masters))
                .setWorkers(active.size())
                .setSlots(active.stream()
                        .mapToInt(worker -> worker.profile().slots())
                        .sum())
                .setBusySlots(active.stream()
                        .mapToInt(worker ->
                                Math.min(worker.live().size(), worker.profile().slots()))
                        .sum())
                .setLiveJobs(state.liveJobs().size())
                .setReadyTasks(readyTasks(state))
                .setLastEvent(state.journal().lastSequence());
        WorkerProblems.margin(active).ifPresent(status::addMargins);
        boolean isHealthy = problems.isEmpty() || problems.get(0).getSeverity() == Severity.NOTICE;
        return status.setSummary(isHealthy ? handover.orElseGet(() -> healthy(status)) : problems.get(0))
                .build();
    }

    /** Returns the number of tasks, in all jobs, that are waiting for a slot. */
    public static long readyTasks(ClusterState state) {
        return state.liveJobs().stream()
                .flatMap(job -> job.stages().stream().filter(stage -> state.isAssignable(job, stage.kind())))
                .mapToLong(stage -> stage.count(TaskState.READY))
                .sum();
    }

    /** Returns the number of slots that the jobs could use now. It does not depend on the number of workers. */
    public static long runnableTasks(ClusterState state) {
        long running = state.liveJobs().stream()
                .flatMap(job -> job.stages().stream())
                .mapToLong(stage -> stage.count(TaskState.RUNNING))
                .sum();
        return running + readyTasks(state);
    }

    private static Problem healthy(StatusResponse.Builder status) {
        long jobs = status.getProblemsList().stream()
                .map(Problem::getSubject)
                .filter(subject -> subject.startsWith("job/"))
                .distinct()
                .count();
        return Problems.healthy(
                "",
                "The cluster is healthy: " + Phrases.count(status.getMastersCount(), "master") + ", "
                        + Phrases.count(status.getWorkers(), "worker") + ", " + status.getBusySlots() + " of "
                        + Phrases.count(status.getSlots(), "slot") + " busy"
                        + (jobs == 0
                                ? "."
                                : jobs == 1 ? "; 1 job needs attention." : "; several jobs need attention."));
    }

    /** Returns the current problems, most severe first. Only a few job problems of each kind are included. */
    public static List<Problem> problems(ClusterState state, SoftState soft, List<MasterInfo> masters, long nowMillis) {
        List<Problem> problems = new MasterProblems(masters).all();
        problems.addAll(WorkerProblems.all(state, soft, masters, nowMillis));
        problems.addAll(ConnectivityProblems.all(state, soft, masters));
        problems.addAll(SecurityProblems.problems(state, soft, masters));
        problems.addAll(ContainmentProblems.all(state, soft));
        problems.addAll(clockProblems(soft.clockErrors(masters)));
        List<Job> recent = state.jobs().stream()
                .filter(job -> !job.isEnded() || nowMillis - job.endedMillis() < RECENT_MILLIS)
                .collect(Collectors.toCollection(ArrayList::new));
        WaitReasons waiting = new WaitReasons(state, soft, nowMillis);
        recent.stream()
                .flatMap(job -> waiting.problem(job).stream())
                .limit(JOBS_NAMED)
                .forEach(problems::add);
        recent.sort(Comparator.comparingLong((Job job) -> job.isEnded() ? job.endedMillis() : Long.MAX_VALUE)
                .reversed());
        unrepaired(recent).stream()
                .flatMap(job -> JobDiagnosis.failure(job).stream())
                .limit(JOBS_NAMED)
                .forEach(problems::add);
        recent.stream()
                .limit(JOBS_LOOKED_AT)
                .flatMap(job -> Skew.problem(job, state, soft).stream())
                .limit(JOBS_NAMED)
                .forEach(problems::add);
        problems.sort(Comparator.comparingInt(Problem::getSeverityValue).reversed());
        return problems;
    }

    /**
     * Leaves out the jobs whose output directory a later job has written. The latest jobs must come first. Data sets
     * do not count, because one append does not make up for another.
     */
    private static List<Job> unrepaired(List<Job> recent) {
        Set<String> written = new HashSet<>();
        List<Job> unrepaired = new ArrayList<>();
        for (Job job : recent) {
            Optional<String> output = job.spec()
                    .output()
                    .filter(place -> place instanceof JobSpec.Output.Files && !place.isShared())
                    .map(JobSpec.Output::describe);
            if (job.state() == JobState.SUCCEEDED) {
                output.ifPresent(written::add);
            } else if (output.filter(written::contains).isEmpty()) {
                unrepaired.add(job);
            }
        }
        return unrepaired;
    }

    /**
     * Reports the masters and workers whose clocks disagree with the majority.
     * {@code errors} has the milliseconds by which each node is ahead of the median, by event subject.
     */
    private static List<Problem> clockProblems(Map<String, Long> errors) {
        List<String> wrong = errors.keySet().stream()
                .filter(node -> Math.abs(errors.getOrDefault(node, 0L)) > NodeClocks.TOLERANCE_MILLIS)
                .toList();
        int agreeing = errors.size() - wrong.size();
        String others =
                " the clock" + (agreeing == 1 ? "" : "s") + " of " + agreeing + " of the " + errors.size() + " nodes"
                        + (2 * agreeing > errors.size() ? "." : ". No majority agrees, so either side may be wrong.");
        return wrong.stream()
                .map(node -> {
                    long error = errors.getOrDefault(node, 0L);
                    return Problems.of(
                            EventKind.CLOCK_WRONG,
                            node,
                            "The clock of " + node.replace('/', ' ') + " is " + Phrases.duration(Math.abs(error))
                                    + (error > 0 ? " ahead of" : " behind") + others,
                            "Deadlines, holds and retention are not affected, but certificates and S3 need the right"
                                    + " time. On its host, run:",
                            "timedatectl set-ntp true");
                })
                .toList();
    }
}
