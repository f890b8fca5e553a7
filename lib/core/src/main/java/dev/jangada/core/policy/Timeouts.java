package dev.jangada.core.policy;

import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Detects attempts without activity, and jobs that have run for longer than their submitter allows. */
public final class Timeouts {
    private Timeouts() {}

    /** The attempts to time out, without what they printed. One that waits for a slot is not silent by its own fault. */
    public static List<Command.TimeOutAttempt> timedOutAttempts(ClusterState state, AttemptActivity.Source activity) {
        List<Command.TimeOutAttempt> silent = new ArrayList<>();
        for (Worker worker : state.workers()) {
            for (Attempt attempt : worker.live()) {
                long timeoutMillis = timeoutMillis(state, attempt);
                Optional<AttemptActivity> observed = timeoutMillis == 0 ? Optional.empty() : activity.of(attempt.id());
                if (observed.isPresent()
                        && observed.get().watchedMillis() > 0
                        && observed.get().idleMillis() >= timeoutMillis) {
                    silent.add(new Command.TimeOutAttempt(
                            attempt.id(), attempt.worker(), observed.get().idleMillis(), ""));
                }
            }
        }
        return silent;
    }

    /** In ms; 0: for ever. */
    private static long timeoutMillis(ClusterState state, Attempt attempt) {
        TaskKind kind = attempt.task().id().kind();
        return kind.runsUserCode() || state.format() >= LogFormat.V8
                ? state.job(attempt.task().id().job())
                        .map(job -> job.spec().options().timeoutMillis(kind))
                        .orElse(0L)
                : 0;
    }

    /** The jobs to expire; {@code nowMillis} is the wall clock of the leader, as in the stamps of the log. */
    public static List<Command.ExpireJob> expiredJobs(ClusterState state, long nowMillis) {
        List<Command.ExpireJob> late = new ArrayList<>();
        for (Job job : state.liveJobs()) {
            long deadline = job.spec().options().deadlineMillis();
            boolean isOpen = job.state().canBeStopped(state.format());
            boolean mayExpire = isOpen && !job.steps().isLaterStep(); // a deadline is that of all steps together
            if (mayExpire && deadline > 0 && nowMillis - job.submittedMillis() >= deadline) {
                late.add(new Command.ExpireJob(job.id()));
            }
        }
        return late;
    }
}
