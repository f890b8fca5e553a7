package dev.jangada.worker.executor.process;

import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.worker.job.JobLoader;
import java.util.Optional;

/**
 * Identifies the jobs that may run in the same child JVM, one after the other. Built-in jobs form one group. The jobs of
 * one user that ask for reuse form another. A child never changes its group, so user code never meets another user's data.
 *
 * @param principal the user according to the certificate, or an empty string on a cluster without certificates
 * @param submitter the user's name
 */
record ReuseGroup(boolean isBuiltIn, String principal, String submitter) {
    private static final ReuseGroup BUILT_IN = new ReuseGroup(true, "", "");

    /** Returns the group of a job, or empty if it needs a JVM of its own. */
    static Optional<ReuseGroup> of(JobRequest request) {
        if (JobLoader.isBuiltIn(request)) {
            return Optional.of(BUILT_IN);
        }
        return JobRequests.workerOptions(request).getReuseExecutors()
                ? Optional.of(new ReuseGroup(false, request.getPrincipal(), request.getSubmitter()))
                : Optional.empty();
    }
}
