package dev.jangada.master.grpc.service;

import dev.jangada.common.SecretNames;
import dev.jangada.core.Limits;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.WorkerOptions;
import java.util.Optional;

/**
 * Checks the options for workers before a submission enters the log, so that its client learns of a mistake at once.
 * The core bounds only their size. An option that this release does not know passes unchecked.
 */
final class WorkerOptionLimits {
    private WorkerOptionLimits() {}

    static void check(JobRequest job) throws MalformedMessageException {
        WorkerOptions options;
        try {
            options = JobRequests.workerOptions(job);
        } catch (IllegalArgumentException e) {
            throw new MalformedMessageException(String.valueOf(e.getMessage()));
        }
        long reducers = Integer.toUnsignedLong(options.getReducers());
        checkRange("the number of reducers", reducers, Limits.REDUCES_PER_JOB, "--reduce-tasks");
        checkRange("the split size", options.getSplitBytes(), Long.MAX_VALUE, "--split-size");
        long others = (options.getShipsFiles() ? 1 : 0) + Integer.toUnsignedLong(options.getUploadArtifacts());
        checkRange("the number of artifacts that are not jars", others, job.getArtifactsCount(), "worker_options");
        Optional<String> reason = SecretNames.rejectionReason(options.getSecretsList());
        if (reason.isPresent()) {
            throw new MalformedMessageException(reason.get());
        }
    }

    private static void checkRange(String what, long unsigned, long max, String option)
            throws MalformedMessageException {
        if (unsigned < 0 || unsigned > max) {
            throw new MalformedMessageException(what + " is " + Long.toUnsignedString(unsigned) + ": it must be 0 to "
                    + max + "; change " + option);
        }
    }
}
