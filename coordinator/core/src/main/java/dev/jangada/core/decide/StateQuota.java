package dev.jangada.core.decide;

import dev.jangada.core.Limits;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Job;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Enforces the limits on the size of the replicated state, in total and per submitter. A state that exceeds the heap
 * would crash every master, and again on each restart.
 *
 * <p>Limits on a single job are not enough:
 *
 * <ol>
 *   <li>312 jobs are submitted with 0.6 MB of input names each, all within the limits of one job.
 *   <li>The state fills the heap of every master.
 *   <li>Each master restarts, reads the same state, and crashes again.
 * </ol>
 *
 * <p>The limits are constants, because replicas with different heaps must refuse the same jobs.
 */
final class StateQuota {
    private StateQuota() {}

    /**
     * Returns a refusal if {@code bytes} more would exceed a limit. The message starts with {@code who} and ends with
     * {@code remedy}.
     */
    static Optional<Reply> checkBytes(CommandContext context, JobSpec spec, String who, long bytes, String remedy) {
        long own = liveOfSubmitter(context, spec).mapToLong(Job::stateBytes).sum();
        if (hasSubmitterQuota(spec) && own + bytes > Limits.STATE_BYTES_PER_SUBMITTER) {
            return Optional.of(CommandContext.refused(
                    Refusal.LIMIT,
                    who + " needs " + kibibytes(bytes) + " of master memory, but the live jobs of "
                            + spec.origin().submitter() + " already use " + kibibytes(own) + " of the "
                            + kibibytes(Limits.STATE_BYTES_PER_SUBMITTER)
                            + " allowed per user: wait for or cancel a job, or " + remedy));
        }
        long held = context.state().stateBytes();
        if (held + bytes <= Limits.STATE_BYTES) {
            return Optional.empty();
        }
        return Optional.of(CommandContext.refused(
                Refusal.LIMIT,
                who + " needs " + kibibytes(bytes) + " of master memory, but " + kibibytes(held) + " of "
                        + kibibytes(Limits.STATE_BYTES)
                        + " are used by other jobs, including recently finished ones: try again later,"
                        + " or " + remedy));
    }

    /** Returns a refusal if the submitter of {@code spec} already has the maximum number of live jobs. */
    static Optional<Reply> checkLiveJobs(CommandContext context, JobSpec spec) {
        long live = liveOfSubmitter(context, spec).count();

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

    private static Stream<Job> liveOfSubmitter(CommandContext context, JobSpec spec) {
        String submitter = spec.origin().submitter();
        return context.state().liveJobs().stream()
                .filter(job -> job.spec().origin().submitter().equals(submitter));
    }

    private static String kibibytes(long bytes) {
        return (bytes + 1023) / 1024 + " KiB";
    }
}
