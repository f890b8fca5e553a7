package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.StopReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Enforces the memory quota, in total and per submitter. A state that exceeds the heap would crash every master, and
 * again on each restart. Limits on a single job are not enough:
 *
 * <ol>
 *   <li>20 jobs of 200,000 tasks are planned, each within the limits of one job.
 *   <li>The state fills the heap of every master.
 *   <li>Each master restarts, reads the same state, and crashes again.
 * </ol>
 *
 * <p>A plan reserves the memory of its tasks, or is refused. Retries and counters can use more, and cannot be refused.
 * They may take the state to 1.5 times the quota. A job that would take it further is evicted.
 *
 * <p>The quota is part of the state, because replicas with different heaps must refuse the same jobs.
 */
public final class StateQuota {
    /** The state reaches 1.5 times the quota, and writing a snapshot takes twice the state again. The rest is free. */
    public static final int HEAP_PER_QUOTA = 6;

    /** When the state is too large, a job may still exceed its reservation by this fraction of the quota. */
    private static final int MAX_TOLERATED = 16;

    /** The same fraction for a full state. All live jobs together then exceed their reservations by half the quota. */
    private static final int MIN_TOLERATED = 2 * Limits.LIVE_JOBS;

    private StateQuota() {}

    /** Returns the part of the quota that the live jobs of one submitter may use. */
    public static long shareOfSubmitter(ClusterState state) {
        return state.quotaBytes() - Math.min(state.quotaBytes() / 2, Limits.QUOTA_BYTES_LEFT_TO_OTHERS);
    }

    /**
     * Returns a refusal if {@code bytes} more would exceed a limit. The message starts with {@code who} and ends with
     * {@code remedy}.
     */
    static Optional<Reply> checkBytes(CommandContext context, JobSpec spec, String who, long bytes, String remedy) {
        return check(context.state(), spec, who, bytes, 0, remedy);
    }

    /**
     * Like {@link #checkBytes}, for a part of the plan of a step. It may take the memory of the job's undone steps, so
     * the caller must then call {@link #makeRoom}. Otherwise:
     *
     * <ol>
     *   <li>A step uses most of the quota, and a crash rolls its job back. The job keeps a copy of the step.
     *   <li>The job plans that step again, and fails because the two do not fit.
     * </ol>
     */
    static Optional<Reply> checkPlan(CommandContext context, Step step, long bytes, String remedy) {
        Job job = step.job();
        long alone = job.stateBytes() - job.undoneBytes() + bytes;
        if (hasSubmitterQuota(job.spec()) && alone > shareOfSubmitter(context.state())) {
            return Optional.of(CommandContext.refused(
                    Refusal.LIMIT,
                    "the plan of " + step + " needs at least " + size(alone) + " of master memory, but "
                            + size(shareOfSubmitter(context.state()))
                            + " are allowed per user: give the masters a larger heap, or " + remedy));
        }
        return check(context.state(), job.spec(), "the plan of " + step, bytes, job.undoneBytes(), remedy);
    }

    /** Releases the undone steps of a job if a limit is exceeded. They only save work if a worker returns. */
    static void makeRoom(CommandContext context, Job job) {
        if (job.undone().isPresent()
                && check(context.state(), job.spec(), "", 0, 0, "").isPresent()) {
            RecoveryDecisions.releaseUndone(context, job);
        }
    }

    private static Optional<Reply> check(
            ClusterState state, JobSpec spec, String who, long bytes, long freedBytes, String remedy) {
        String need = who + " needs " + size(bytes) + " of master memory, but ";
        String choices = "give the masters a larger heap, or " + remedy;
        long own = bytesOfSubmitter(state, spec) - freedBytes;
        if (hasSubmitterQuota(spec) && own + bytes > shareOfSubmitter(state)) {
            return Optional.of(CommandContext.refused(
                    Refusal.LIMIT,
                    need + "the live jobs of " + spec.origin().submitter() + " already use " + size(own) + " of the "
                            + size(shareOfSubmitter(state)) + " allowed per user: wait for or cancel a job, "
                            + choices));
        }
        long held = state.heldBytes() - freedBytes;
        if (held + bytes <= state.quotaBytes()) {
            return Optional.empty();
        }
        return Optional.of(CommandContext.refused(
                Refusal.LIMIT,
                need + size(held) + " of " + size(state.quotaBytes()) + " are in use: try again later, " + choices));
    }

    static Reply set(CommandContext context, Command.SetQuota command) {
        if (command.bytes() < Limits.MIN_QUOTA_BYTES || command.bytes() > Limits.MAX_QUOTA_BYTES) {
            return CommandContext.refused(
                    Refusal.INVALID,
                    "the memory quota must be from " + size(Limits.MIN_QUOTA_BYTES) + " to "
                            + size(Limits.MAX_QUOTA_BYTES));
        }
        if (command.bytes() != context.state().quotaBytes()) {
            context.emit(new Event.QuotaChanged(command.bytes()));
        }
        return CommandContext.accepted();
    }

    /**
     * Returns the running job that has exceeded its reservation by most, if the masters can no longer afford that. They
     * cannot once the state is above 1.25 times the quota, or once the job's submitter has taken half of what belongs
     * to the others. Jobs with a few retries are spared, so the job that caused the shortage pays for it.
     */
    public static Optional<Job> jobToEvict(ClusterState state) {
        long quota = state.quotaBytes();
        List<Job> grown = state.liveJobs().stream()
                .filter(job -> job.state().isWorking() && !job.isSuspended())
                .filter(job -> job.unreservedBytes() > quota / MIN_TOLERATED)
                .toList();
        if (grown.isEmpty()) {
            return Optional.empty();
        }
        long held = state.heldBytes();
        long tolerated = Math.min(quota / MAX_TOLERATED, (quota + quota / 2 - held) / 4);
        long submitterLimit = (shareOfSubmitter(state) + quota) / 2;
        return grown.stream()
                .filter(job -> job.unreservedBytes() > tolerated)
                .filter(job -> held > quota + quota / 4
                        || (hasSubmitterQuota(job.spec()) && bytesOfSubmitter(state, job.spec()) > submitterLimit))
                .max(Comparator.comparingLong(Job::unreservedBytes));
    }

    /** An evicted job is not held, because it would keep its memory. */
    static Reply evict(CommandContext context, Command.EvictJob command) {
        return JobDecisions.withJob(context, command.job(), job -> {
            if (!jobToEvict(context.state()).equals(Optional.of(job))) {
                return CommandContext.refused(Refusal.WRONG_STATE, job + " has not outgrown the memory quota");
            }
            StopReason reason =
                    new StopReason.OverQuota(job.stateBytes(), context.state().quotaBytes());
            JobTermination.stop(context, job, JobState.FAILING, FailureCause.of(reason));
            return CommandContext.accepted();
        });
    }

    /** Returns a refusal if the submitter of {@code spec} already has the maximum number of live jobs. */
    static Optional<Reply> checkLiveJobs(CommandContext context, JobSpec spec) {
        long live = liveOfSubmitter(context.state(), spec).count();

        return hasSubmitterQuota(spec) && live >= Limits.LIVE_JOBS_PER_SUBMITTER
                ? Optional.of(CommandContext.refused(
                        Refusal.LIMIT,
                        spec.origin().submitter() + " has " + live
                                + " live jobs, which is the limit per user: wait until one of them ends,"
                                + " or cancel one"))
                : Optional.empty();
    }

    private static boolean hasSubmitterQuota(JobSpec spec) {
        return !spec.origin().submitter().isEmpty();
    }

    private static long bytesOfSubmitter(ClusterState state, JobSpec spec) {
        return liveOfSubmitter(state, spec).mapToLong(Job::stateBytes).sum();
    }

    private static Stream<Job> liveOfSubmitter(ClusterState state, JobSpec spec) {
        String submitter = spec.origin().submitter();
        return state.liveJobs().stream()
                .filter(job -> job.spec().origin().submitter().equals(submitter));
    }

    /** Rounds up, to a unit that leaves at least two digits. */
    private static String size(long bytes) {
        long kibibytes = (bytes + 1023) / 1024;
        return kibibytes < 10 * 1024 ? kibibytes + " KiB" : (kibibytes + 1023) / 1024 + " MiB";
    }
}
