package dev.jangada.worker.session;

import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Inspection;
import dev.jangada.protocol.v1.InspectionAnswer;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Protection;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.security.Security;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.executor.Executor;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Gives the session access to executors and local files. Called on the session's thread, so methods must not block. */
public interface WorkerEnvironment {

    /**
     * Starts an epoch: records the cluster id and creates the epoch's executor.
     *
     * @throws IOException if the cluster id cannot be recorded, in which case the worker must not run tasks
     */
    Executor begin(WorkerToken self, String clusterId, AttemptListener listener) throws IOException;

    /** Ends an epoch: closes its executor, if this process has one, and deletes its files. */
    void abandon(long epoch, @Nullable Executor executor);

    /** Saves the outputs for the next process, before the executor is closed at shutdown. May block. */
    void keepOutputs();

    /**
     * Deletes the files of a job that has ended.
     *
     * @param closed completes when no attempt of the job is running
     */
    void forget(long epoch, String job, CompletableFuture<Void> closed);

    /** Deletes the file of a committed attempt. */
    void discard(long epoch, AttemptRef output);

    /** Sets the current jobs. Artifacts that none of them needs may be deleted. */
    void keepArtifactsOf(Collection<JobDescription> jobs);

    /** Answers a query for a profile, a thread dump or data. The future completes within 11 seconds and never fails. */
    CompletableFuture<InspectionAnswer> inspect(Inspection query);

    /** Returns the credentials with which the worker authenticates to the masters. */
    Security security();

    /** Returns what the worker enforces for jobs that grants restrict. */
    Protection protection();

    /** Makes the data port refuse the certificates that each worker or pool got before a time. */
    void revoke(Map<String, Long> issuedBeforeMillis);
}
