package dev.jangada.core.policy;

import dev.jangada.core.WorkerId;
import dev.jangada.core.spec.JobSpec;
import java.util.stream.Stream;

/**
 * A worker's report that it cannot reach a storage location.
 *
 * @param location a bucket, a NameNode or a directory, without a trailing slash
 * @param error the result of the worker's last probe
 */
public record StorageOutage(WorkerId worker, String location, String error) {
    /** Returns whether the job has an input or its output in the location. */
    public boolean affects(JobSpec job) {
        return Stream.concat(
                        job.inputs().stream().map(input -> input.source().location()),
                        job.output().stream().map(JobSpec.Output::location))
                .anyMatch(path -> (path + "/").startsWith(location + "/"));
    }
}
