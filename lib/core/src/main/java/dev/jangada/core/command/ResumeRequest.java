package dev.jangada.core.command;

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
 */
public record ResumeRequest(
        String token,
        List<String> artifacts,
        Optional<Integer> skippableRecords,
        int fromStep,
        boolean keepsResults,
        boolean isDryRun) {
    public ResumeRequest {
        artifacts = List.copyOf(artifacts);
    }

    /** Returns whether the request does more than let the job continue. */
    public boolean changesJob() {
        return !artifacts.isEmpty() || skippableRecords.isPresent() || fromStep != 0;
    }

    /** Returns {@code spec} with the requested changes. */
    public JobSpec applyTo(JobSpec spec) {
        return spec.withArtifacts(artifacts.isEmpty() ? spec.artifacts() : artifacts)
                .with(skippableRecords.map(spec.options()::withSkippableRecords).orElse(spec.options()));
    }
}
