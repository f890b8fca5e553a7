package dev.jangada.console.view.diagnosis;

import dev.jangada.core.Limits;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the problems that arise when jobs endanger the cluster. */
final class ContainmentProblems {
    /** The memory quota is reported from this use, which leaves time to act before jobs are refused. */
    private static final int QUOTA_WARNING_PERCENT = 80;

    private static final int JOBS_NAMED = 5;

    private ContainmentProblems() {}

    static List<Problem> all(ClusterState state, SoftState soft) {
        List<Problem> problems = new ArrayList<>();
        if (soft.isSchedulingStopped()) {
            problems.add(Problem.newBuilder()
                    .setSeverity(Severity.DEGRADED)
                    .setKind("SCHEDULING_STOPPED")
                    .setSubject("master")
                    .setMessage("No tasks are assigned, because the leader was started with --stop-scheduling.")
                    .setRemedy("Cancel the jobs that must not run, and restart the masters without that option:")
                    .setCommand("jangada jobs list")
                    .build());
        }
        quota(state).ifPresent(problems::add);
        state.liveJobs().stream()
                .flatMap(job -> suspect(job).stream())
                .limit(JOBS_NAMED)
                .forEach(problems::add);
        return problems;
    }

    private static Optional<Problem> quota(ClusterState state) {
        long held = state.heldBytes();
        if (100 * held < QUOTA_WARNING_PERCENT * state.quotaBytes()) {
            return Optional.empty();
        }
        return state.liveJobs().stream()
                .max(Comparator.comparingLong(Job::stateBytes))
                .map(largest -> Problem.newBuilder()
                        .setSeverity(Severity.DEGRADED)
                        .setKind("MASTER_MEMORY")
                        .setSubject("master")
                        .setMessage("Jobs use " + (held >> 20) + " of the " + (state.quotaBytes() >> 20)
                                + " MiB that the masters have for them. " + Phrases.job(largest) + " has "
                                + (largest.stateBytes() >> 20) + " MiB.")
                        .setRemedy("Jobs and steps that do not fit are refused. Give every master a larger heap with"
                                + " JANGADA_JAVA_OPTS, or wait for or cancel a job:")
                        .setCommand("jangada jobs list")
                        .build());
    }

    /** Returns a notice if a running job has a task that may be killing workers. */
    static Optional<Problem> suspect(Job job) {
        if (!job.state().isWorking() || job.isSuspended()) {
            return Optional.empty();
        }
        return job.suspects().stream()
                .max(Comparator.comparingInt(task -> job.deaths(task).deaths()))
                .map(task -> Problem.newBuilder()
                        .setSeverity(Severity.NOTICE)
                        .setKind("TASK_SUSPECTED")
                        .setSubject("job/" + job)
                        .setMessage("Task " + task + " was running at "
                                + job.deaths(task).deaths()
                                + " deaths of workers, so it now gets a worker of its own.")
                        .setRemedy("Its job fails at " + Limits.DEATHS_PER_TASK + " deaths. For details:")
                        .setCommand("jangada jobs explain " + job)
                        .build());
    }

    /** Returns the log times at which workers were lost to a task that is known to kill them. */
    static Set<Long> timesOfKills(ClusterState state) {
        return state.jobs().stream()
                .flatMap(job -> job.suspects().stream()
                        .filter(task -> job.deaths(task).killsWorkers())
                        .flatMap(task -> job.task(task).stream()))
                .flatMap(task -> task.attempts().stream())
                .filter(attempt -> attempt.state() == AttemptState.LOST)
                .map(Attempt::endedMillis)
                .collect(Collectors.toSet());
    }
}
