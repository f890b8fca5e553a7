package dev.jangada.core.decide;

import dev.jangada.api.Priority;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Counts the slots of each user, and defines which job may take a slot from which. The preemption policy proposes by
 * these rules, and the core checks them again. An instance serves one decision or one round of a policy.
 */
public final class FairShares {
    private final Map<Share, Integer> slots = new LinkedHashMap<>();

    /**
     * The jobs of one user in one tier. A higher tier goes first, and the users in a tier get equal numbers of slots.
     *
     * <p>Normal and high jobs are in the same tier. Otherwise any user could starve the others by asking for it.
     */
    public record Share(Priority tier, String submitter) {
        public static Share of(Job job) {
            Priority priority = priority(job);
            return new Share(
                    priority == Priority.HIGH ? Priority.NORMAL : priority,
                    job.spec().origin().submitter());
        }
    }

    /** Counts the slots of all live jobs. {@code held} returns the number of slots of one job. */
    public FairShares(ClusterState state, ToIntFunction<Job> held) {
        state.liveJobs().forEach(job -> add(job, held.applyAsInt(job)));
    }

    /**
     * Returns the priority with which a job is scheduled. A low job publishes and cleans up as a normal one, or it
     * could not even be cancelled while the cluster is busy.
     */
    public static Priority priority(Job job) {
        Priority given = job.spec().origin().priority();
        return given == Priority.LOW && isEnding(job) ? Priority.NORMAL : given;
    }

    /** Returns whether a live job only has to publish or to clean up. */
    public static boolean isEnding(Job job) {
        return job.state() == JobState.PUBLISHING || job.state().isStopping();
    }

    /** Returns the number of slots of the share that {@code job} belongs to. */
    public int slots(Job job) {
        return slots.getOrDefault(Share.of(job), 0);
    }

    /** Counts slots that a job gains, or loses if {@code change} is negative. */
    public void add(Job job, int change) {
        slots.merge(Share.of(job), change, Integer::sum);
    }

    /**
     * Returns whether {@code waiting} may take a slot from {@code holder}.
     *
     * <p>Between equal users, the holder must have at least two slots more. Otherwise:
     *
     * <ol>
     *   <li>Two users share three slots. The user with one slot takes a second from the other.
     *   <li>The other user now has one slot, and takes it back.
     *   <li>The attempts in that slot never finish.
     * </ol>
     */
    public boolean mayTake(Job waiting, Job holder) {
        return areEqualUsers(Share.of(waiting), Share.of(holder))
                ? slots(holder) >= slots(waiting) + 2
                : priority(waiting).compareTo(priority(holder)) > 0;
    }

    private static boolean areEqualUsers(Share one, Share other) {
        return one.tier() == other.tier() && !one.equals(other);
    }

    /** Returns why {@code waiting} may take a slot from {@code holder}. */
    Cause reason(Job waiting, Job holder) {
        Share own = Share.of(waiting);
        Share other = Share.of(holder);
        return areEqualUsers(own, other)
                ? new Cause.PreemptedByShare(
                        waiting.id(), own.submitter(), slots(waiting), other.submitter(), slots(holder))
                : new Cause.PreemptedByPriority(waiting.id(), priority(waiting));
    }

    /** Returns why a live attempt of {@code holder} must not be stopped for {@code waiting}, or empty if it may. */
    public static Optional<String> protection(Attempt attempt, Job holder, Job waiting) {
        TaskKind kind = attempt.task().kind();
        // Such an attempt is changing the output. A second attempt would start in the middle of that change.
        if (!kind.runsUserCode() || attempt.holdsCommitRight()) {
            return Optional.of("it is publishing, committing or cleaning up");
        }
        // The task's other attempt has spent the budget. To stop this one would fail the job, or exceed the budget.
        if (RetryBudgets.checkExhausted(holder, kind, attempt, new Cause.JobStopped())
                .isPresent()) {
            return Optional.of("it is the last attempt that its task may have");
        }
        // An embedded job with one attempt keeps its classes when a task runs again: the static state of a first
        // attempt could change the output of a second. Against other users this is no protection, or all would use it.
        boolean isSameUser =
                Share.of(holder).submitter().equals(Share.of(waiting).submitter());
        return isSameUser && RetryBudgets.failureBudget(holder, kind) == 1
                ? Optional.of("its job allows only one attempt of a task")
                : Optional.empty();
    }
}
