package dev.jangada.client.internal.shipping;

import dev.jangada.client.NoLeaderException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.common.ShellWords;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.FindJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobPriority;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.RerunJobRequest;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * The idempotency token of a submission. A submission with a token that already has a job attaches to that job.
 *
 * @param text the user's token, or a random one
 * @param isGiven whether the user chose the token, so that it may have been used before and may be used again
 * @param retriesFailed whether a failed job of the token is run again, and a held one is resumed
 * @param acceptsStale whether a job's success counts even if its inputs have changed or its output is gone or replaced
 */
public record Token(String text, boolean isGiven, boolean retriesFailed, boolean acceptsStale) {

    /** Returns the user's token, or else a random one. */
    public static Token of(Optional<String> given, boolean retriesFailed, boolean acceptsStale) {
        return new Token(
                given.orElseGet(() -> UUID.randomUUID().toString()), given.isPresent(), retriesFailed, acceptsStale);
    }

    /**
     * Submits a job, or attaches to the job of this token.
     *
     * @param fingerprint identifies what the user asked for, and is the same in each retry
     * @param prepare checks the job's paths and adds its uploads; it is not called for a job that exists
     * @return the job's id
     */
    public String submit(
            MasterClient masters, long fingerprint, Supplier<JobSubmission> prepare, Consumer<String> notices) {
        return attachOr(masters, fingerprint, true, notices, retry -> {
            JobSubmission ready = prepare.get();
            return masters.submit(
                    text,
                    retry,
                    ready.request().toBuilder().setFingerprint(fingerprint).build(),
                    ready.artifacts());
        });
    }

    /** Submits the job that removes an output or a data set, or attaches to it. Returns its id. */
    public String submitRemoval(
            MasterClient masters, OutputTarget location, JobPriority priority, Consumer<String> notices) {
        JobRequest request =
                JobRequests.removal(location).toBuilder().setPriority(priority).build();
        Supplier<JobSubmission> checked =
                () -> new JobSubmission(SharedPathCheck.checkRemoval(masters, request), Map.of(), Optional.empty());
        return submit(masters, JobRequests.fingerprint(request), checked, notices);
    }

    /** Submits a job again, or attaches to the job that does. It reads the uploads of the first job. Returns its id. */
    public String rerun(MasterClient masters, RerunJobRequest request, Consumer<String> notices) {
        return attachOr(
                masters,
                JobRequests.fingerprint(request),
                false,
                notices,
                retry -> masters.rerun(
                        request.toBuilder().setToken(text).setRetry(retry).build()));
    }

    /**
     * Returns the job of this token, or else the result of {@code submit}, which receives the number of the retry. The
     * lookup comes before the checks of paths, because the first job may have changed those paths. It is not needed for
     * safety: if two calls both find nothing, they submit the same token and retry, and the masters create one job.
     *
     * @param uploadsInputs whether a new job would upload the files that this host has now
     * @throws RefusedException if the token belongs to a different job, or to one whose result is stale
     */
    private String attachOr(
            MasterClient masters,
            long fingerprint,
            boolean uploadsInputs,
            Consumer<String> notices,
            IntFunction<String> submit) {
        FindJobResponse found = isGiven ? masters.find(text) : FindJobResponse.getDefaultInstance();
        String id = found.getJob();
        if (id.isEmpty()) {
            return submit.apply(0);
        }
        if (!retriesFailed) {
            requireSame(found, fingerprint);
        }
        JobInfo job = awaiting(id, () -> masters.job(id));
        JobPhase state = retriesFailed ? job.getState() : JobPhase.SUBMITTED;
        if (state == JobPhase.FAILED) {
            notices.accept(id + " has this token and has failed, so a new job is submitted");
            return submit.apply(found.getNextRetry());
        }
        if (state == JobPhase.HELD && found.getFingerprint() != fingerprint) {
            notices.accept(id + " has this token and has failed. This job differs from it, and takes its place");
            return submit.apply(found.getNextRetry());
        }
        requireSame(found, fingerprint);
        notices.accept("attaching to " + id + ", which was submitted with the same token");
        if (job.getState() == JobPhase.SUCCEEDED && !acceptsStale) {
            // The job may have been planned after the first lookup.
            awaiting(id, () -> new EarlierResult(masters, job, masters.find(text), uploadsInputs).requireCurrent());
        } else if (state == JobPhase.HELD) {
            JobWatch.Options wait = new JobWatch.Options(Optional.empty(), info -> {}, notices);
            notices.accept(id + " is resumed and keeps " + JobResumption.UNCHANGED.send(masters, id, wait));
        }
        return id;
    }

    /**
     * Refuses to attach to a different job, whose result the caller would take for its own.
     *
     * @throws RefusedException if the job has another fingerprint
     */
    private static void requireSame(FindJobResponse found, long fingerprint) {
        if (found.getFingerprint() != fingerprint) {
            throw new RefusedException(
                    RefusedException.Reason.TOKEN_CONFLICT,
                    "this token was used to submit " + found.getJob() + ", which is a different job: use a new token,"
                            + " or submit exactly the same job again. Changed code, or a different argument, path or"
                            + " option, makes it a different job",
                    null);
        }
    }

    /** Waits for a job that this token has submitted. If the wait loses the cluster, the outcome is unknown. */
    public <T> T awaiting(String job, Supplier<T> wait) {
        try {
            return wait.get();
        } catch (NoLeaderException e) {
            throw lost(job, e);
        }
    }

    /** Returns the exception for a client that has lost the cluster after this token's job was accepted. */
    public NoLeaderException lost(String job, NoLeaderException cause) {
        return new NoLeaderException(
                cause,
                job + " was accepted, and does not depend on this client. To get its result, run jangada jobs watch "
                        + job + ", or submit it again with --token " + ShellWords.quote(text),
                text);
    }
}
