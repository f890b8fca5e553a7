package dev.jangada.protocol;

import dev.jangada.protocol.v1.JobRequest;

/**
 * Defines the built-in job that removes an output or a data set. It has no program and no map or reduce tasks: its plan
 * task checks the owner, and its publish task deletes the files. Masters treat it like any other job, so they refuse it
 * while another job writes to the same location.
 */
public final class RemovalJob {
    /** The definition by which workers recognize such a job. */
    public static final String DEFINITION = "builtin:remove";

    private RemovalJob() {}

    /**
     * Returns the request for a removal job.
     *
     * @param output the output as named by the job that wrote it: an absolute path, a URI, or the address of a data set
     */
    public static JobRequest of(String output) {
        return JobRequest.newBuilder()
                .setName("remove")
                .setDefinition(DEFINITION)
                .setSubmitter(System.getProperty("user.name", ""))
                .setOutput(output)
                .build();
    }
}
