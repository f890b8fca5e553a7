package dev.jangada.client.internal;

import dev.jangada.api.Priority;
import dev.jangada.client.JobCancelledException;
import dev.jangada.client.JobExplanation;
import dev.jangada.client.JobFailedException;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobListener;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.internal.rpc.JobWatch;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.client.internal.shipping.JobResumption;
import dev.jangada.client.internal.shipping.Token;
import dev.jangada.protocol.v1.JobInfo;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Implements {@link JobHandle} with calls to the leader. Thread-safe. */
final class ClusterJobHandle implements JobHandle {
    private final MasterClient masters;
    private final Completions completions;
    private final String id;

    /** The token with which this client submitted the job, if it did. */
    private final @Nullable Token token;

    /** Throws if the output of the successful job is not visible on this host. */
    private final Runnable outputCheck;

    /** The loader of the job's class, if that is part of this program. */
    private final Optional<ClassLoader> classes;

    ClusterJobHandle(
            MasterClient masters,
            Completions completions,
            String id,
            @Nullable Token token,
            Runnable outputCheck,
            Optional<ClassLoader> classes) {
        this.masters = masters;
        this.completions = completions;
        this.id = id;
        this.token = token;
        this.outputCheck = outputCheck;
        this.classes = classes;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public JobStatus status() {
        return StatusDecoder.job(masters.job(id));
    }

    @Override
    public JobStatus cancel(String reason) {
        return StatusDecoder.job(masters.cancel(id, reason));
    }

    @Override
    public JobStatus pause() {
        return StatusDecoder.job(masters.pause(id));
    }

    @Override
    public JobStatus setPriority(Priority priority) {
        return StatusDecoder.job(masters.setPriority(id, priority));
    }

    @Override
    public String resume(ResumeOptions options) {
        return resume(options, false);
    }

    @Override
    public String previewResume(ResumeOptions options) {
        return resume(options, true);
    }

    private String resume(ResumeOptions options, boolean isDryRun) {
        return new JobResumption(options, Optional.empty(), isDryRun)
                .send(masters, id, new JobWatch.Options(Optional.empty(), info -> {}, notice -> {}));
    }

    @Override
    public JobExplanation explain() {
        return StatusDecoder.explanation(masters.explain(id));
    }

    @Override
    public JobStatus await() {
        return successful(follow(status -> {}, Optional.empty()));
    }

    @Override
    public JobStatus await(Duration timeout) {
        return successful(follow(status -> {}, Optional.of(timeout)));
    }

    @Override
    public CompletableFuture<JobStatus> completion() {
        return completions.of(this);
    }

    /** Returns or throws what {@link #await()} would, or returns empty if that would wait. */
    Optional<JobStatus> poll() {
        JobInfo info = masters.job(id);
        JobState state = StatusDecoder.job(info).state();
        return state.isTerminal() || state == JobState.HELD ? Optional.of(successful(info)) : Optional.empty();
    }

    /** Returns the exception for a wait that has lost the cluster. */
    NoLeaderException lost(NoLeaderException cause) {
        return token == null ? cause : token.lost(id, cause);
    }

    @Override
    public JobStatus watch(JobListener listener) {
        return checked(follow(listener, Optional.empty()));
    }

    @Override
    public JobStatus watch(JobListener listener, Duration timeout) {
        return checked(follow(listener, Optional.of(timeout)));
    }

    private JobInfo follow(JobListener listener, Optional<Duration> timeout) {
        JobWatch.Options options =
                new JobWatch.Options(timeout, info -> listener.onStatus(StatusDecoder.job(info)), listener::onNotice);
        return token == null ? masters.watch(id, options) : token.awaiting(id, () -> masters.watch(id, options));
    }

    private JobStatus checked(JobInfo info) {
        JobStatus end = StatusDecoder.job(info);
        if (end.state() == JobState.SUCCEEDED) {
            outputCheck.run();
        }
        return end;
    }

    private JobStatus successful(JobInfo info) {
        JobStatus end = checked(info);
        return switch (end.state()) {
            case FAILED, HELD ->
                throw new JobFailedException(end, JobExceptions.decode(info.getFailureException(), classes));
            case CANCELLED -> throw new JobCancelledException(end);
            default -> end;
        };
    }

    @Override
    public String toString() {
        return id;
    }
}
