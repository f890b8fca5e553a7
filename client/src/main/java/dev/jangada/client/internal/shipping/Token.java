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
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The idempotency token of a submission. A submission with a token that already has a job attaches to that job.
 *
 * @param text the user's token, or a random one
 * @param isGiven whether the user chose the token, so that it may have been used before and may be used again
 * @param retriesFailed whether a failed job of the token is run again, and a held one is resumed
 * @param onStale what happens if the inputs of the token's job have changed, or its output is gone or replaced
 */
public record Token(String text, boolean isGiven, boolean retriesFailed, OnStale onStale) {

    /** What a submission does about a stale result. */
    public enum OnStale {
        /** It is refused. */
        REFUSE,
        /** It reports the earlier success. */
        ACCEPT,
        /** It submits a new job, which may replace the output of the token's earlier one. */
        RERUN
    }

    /** Returns the user's token, or else a random one. */
    public static Token of(Optional<String> given, boolean retriesFailed, OnStale onStale) {
        return new Token(
                given.orElseGet(() -> UUID.randomUUID().toString()), given.isPresent(), retriesFailed, onStale);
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
        return attachOr(masters, fingerprint, true, notices, found -> {
            JobSubmission ready = prepare.get();
            JobRequest.Builder request = ready.request().toBuilder().setFingerprint(fingerprint);
            if (onStale == OnStale.RERUN && !found.getLastSuccess().isEmpty()) {
                JobInfo earlier = masters.job(found.getLastSuccess());
                new EarlierResult(masters, earlier, found, false).allowReplacing(request);
            }
            return masters.submit(text, found.getNextRetry(), request.build(), ready.artifacts());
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
                found -> masters.rerun(request.toBuilder()
                        .setToken(text)
                        .setRetry(found.getNextRetry())
                        .build()));
    }

    /**
     * Returns the job of this token, or else the result of {@code submit}, which gets what the lookup has found. The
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
            Function<FindJobResponse, String> submit) {
        FindJobResponse found = isGiven ? masters.find(text) : FindJobResponse.getDefaultInstance();
        String id = found.getJob();
        if (id.isEmpty()) {
            return submit.apply(found);
        }
        if (!retriesFailed && onStale != OnStale.RERUN) {
            requireSame(found, fingerprint);
        }
        JobInfo job = awaiting(id, () -> masters.job(id));
        // The job may have been planned, or have succeeded, after the first lookup.
        FindJobResponse now = awaiting(id, () -> masters.find(text));
        if (!now.getJob().equals(id)) {
            return attachOr(masters, fingerprint, uploadsInputs, notices, submit);
        }
        EarlierResult earlier = new EarlierResult(masters, job, now, uploadsInputs);
        Optional<String> reason = awaiting(id, () -> whyReplaced(job, now.getFingerprint() != fingerprint, earlier));
        if (reason.isPresent()) {
            notices.accept(id + " has this token and " + reason.get());
            String successor = submit.apply(now);
            if (job.getState() == JobPhase.HELD && job.getOutput().getFiles().getTablesCount() > 0) {
                masters.cancel(id, "replaced by " + successor); // The masters end only one that has the whole output.
            }
            return successor;
        }
        requireSame(found, fingerprint);
        notices.accept("attaching to " + id + ", which was submitted with the same token");
        if (job.getState() == JobPhase.SUCCEEDED && onStale == OnStale.REFUSE) {
            awaiting(id, earlier::requireCurrent);
        } else if (job.getState() == JobPhase.HELD && retriesFailed) {
            JobWatch.Options wait = new JobWatch.Options(Optional.empty(), info -> {}, notices);
            notices.accept(id + " is resumed and keeps " + JobResumption.UNCHANGED.send(masters, id, wait));
        }
        return id;
    }

    /** Returns why a new job takes the place of the token's job, or empty if the submission attaches to that. */
    private Optional<String> whyReplaced(JobInfo job, boolean differs, EarlierResult earlier) {
        boolean hasFailed = job.getState() == JobPhase.FAILED || job.getState() == JobPhase.HELD;
        boolean reruns = onStale == OnStale.RERUN;
        if (job.getState() == JobPhase.FAILED && retriesFailed) {
            return Optional.of("has failed, so a new job is submitted");
        } else if (hasFailed && differs && (retriesFailed || reruns)) {
            return Optional.of("has failed. This job differs from it, and takes its place");
        } else if (hasFailed && reruns && earlier.haveInputsChanged()) {
            return Optional.of("has failed. Its inputs have changed since, so a new job is submitted");
        } else if (job.getState() == JobPhase.SUCCEEDED && reruns) {
            return (differs ? Optional.of("this job differs from it") : earlier.staleness())
                    .map(problem -> "has succeeded, but " + problem + ", so a new job is submitted");
        }
        return Optional.empty();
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
