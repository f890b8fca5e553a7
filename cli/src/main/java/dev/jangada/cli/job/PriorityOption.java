package dev.jangada.cli.job;

import dev.jangada.api.Priority;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.JobPriority;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A mixin for the commands that submit a request for a job without building a {@code Job}. */
final class PriorityOption {
    @Option(names = "--priority", paramLabel = "LEVEL", description = "the job's priority: low, normal, high or urgent")
    private @Nullable Priority priority;

    /** Returns the priority for a request. It is unspecified if the option was not given. */
    JobPriority encoded() {
        return priority == null ? JobPriority.JOB_PRIORITY_UNSPECIFIED : JobRequests.encode(priority);
    }
}
