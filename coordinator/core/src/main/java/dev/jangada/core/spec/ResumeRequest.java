package dev.jangada.core.spec;

import dev.jangada.core.Blob;
import java.util.List;
import java.util.Optional;

/**
 * A client's request to resume a job.
 *
 * @param token identifies the request, so that repeating it has no effect
 * @param artifacts all artifacts of the job from now on; empty to keep them
 * @param skippableRecords the new limit on skipped records; empty to keep it
 * @param fromStep the first step whose results are discarded, counted from 1 as users see it; 0 for none
 * @param keepsResults whether to keep results although the code or the inputs have changed
 * @param isDryRun whether only to report what the request would keep
 * @param workerOptions the new options for workers; unless they are empty, the arguments and artifacts are replaced too
 */
public record ResumeRequest(
        String token,
        List<String> artifacts,
        Optional<Integer> skippableRecords,
        int fromStep,
        boolean keepsResults,
        boolean isDryRun,
        List<JobSpec.Argument> arguments,
        Blob workerOptions) {
    public ResumeRequest {
        artifacts = List.copyOf(artifacts);
        arguments = List.copyOf(arguments);
    }

    public boolean replacesArguments() {
        return workerOptions.size() > 0;
    }

    /** Returns whether the request does more than let the job continue. */
    public boolean changesJob() {
        return !artifacts.isEmpty() || skippableRecords.isPresent() || fromStep != 0 || replacesArguments();
    }

    /** Returns {@code spec} with the requested changes. */
    public JobSpec applyTo(JobSpec spec) {
        List<String> jars = artifacts.isEmpty() ? spec.artifacts() : artifacts;
        JobSpec changed = replacesArguments()
                ? spec.withCode(artifacts, arguments, workerOptions)
                : spec.withCode(jars, spec.arguments(), spec.workerOptions());
        return changed.with(
                skippableRecords.map(spec.options()::withSkippableRecords).orElse(spec.options()));
    }
}
