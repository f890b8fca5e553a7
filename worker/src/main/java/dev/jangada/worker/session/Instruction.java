package dev.jangada.worker.session;

import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ErrorDetail;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.MapOutputs;
import dev.jangada.protocol.v1.Welcome;

/** An action that {@link WorkerCore} asks its caller to perform. Instructions must be performed in order. */
public sealed interface Instruction {

    /**
     * The leader has accepted the worker.
     *
     * @param welcome the leader's response
     * @param isNewEpoch whether the worker starts a new epoch, with no attempts and no outputs
     */
    record Attach(Welcome welcome, boolean isNewEpoch) implements Instruction {}

    /** Register a job with the executor, or update its description. */
    record Describe(JobDescription job) implements Instruction {}

    /** Apply changes to a job's map outputs. The changes include the location of each worker that they name. */
    record UpdateMapOutputs(MapOutputs changes) implements Instruction {}

    /** Start an attempt or an upload. */
    record Start(Assignment assignment) implements Instruction {}

    /** Stop an attempt, whose outcome will not be reported, or an upload. */
    record Stop(AttemptRef attempt) implements Instruction {}

    /** Tell a waiting attempt that it holds the right to commit. */
    record GrantCommit(AttemptRef attempt) implements Instruction {}

    /** Delete the file of a committed attempt. */
    record Discard(AttemptRef output) implements Instruction {}

    /** Delete a job's files. */
    record Forget(String job) implements Instruction {}

    /** Stop all attempts and delete all files of an epoch that has ended. */
    record Abandon(long epoch) implements Instruction {}

    /**
     * Close the current stream and open another.
     *
     * @param why the reason, which may name the leader
     * @param isSameMaster whether to reconnect to the same master immediately
     */
    record Reconnect(ErrorDetail why, boolean isSameMaster) implements Instruction {}

    /** Shut down, because the cluster has permanently refused this worker. */
    record End(ErrorDetail why) implements Instruction {}
}
