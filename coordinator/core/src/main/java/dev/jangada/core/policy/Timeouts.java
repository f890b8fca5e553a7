package dev.jangada.core.policy;

import dev.jangada.core.TaskKind;
import dev.jangada.core.command.Command;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds attempts that have exceeded their timeout and jobs that have exceeded their deadline. */
public final class Timeouts {
    private Timeouts() {}

    /**
     * Returns commands that time out idle attempts, with empty log tails. Attempts that are waiting for a slot never
     * time out.
     */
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

    /** Returns the attempt's timeout, or 0 if it has none. */
    private static long timeoutMillis(ClusterState state, Attempt attempt) {
        TaskKind kind = attempt.task().id().kind();
        return state.job(attempt.task().id().job())
                .map(job -> job.spec().options().timeoutMillis(kind))
                .orElse(0L);
    }

    /** Returns commands that expire overdue jobs. {@code nowMillis} is the log time. */
    public static List<Command.ExpireJob> expiredJobs(ClusterState state, long nowMillis) {
        List<Command.ExpireJob> late = new ArrayList<>();
        for (Job job : state.liveJobs()) {
            long deadline = job.spec().options().deadlineMillis();
            boolean mayExpire = job.state().canBeStopped();
            boolean isHoldOver =
                    job.heldUntilMillis().filter(end -> nowMillis >= end).isPresent();
            if (isHoldOver || (mayExpire && deadline > 0 && nowMillis - job.submittedMillis() >= deadline)) {
                late.add(new Command.ExpireJob(job.id()));
            }
        }
        return late;
    }
}
