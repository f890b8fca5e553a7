package dev.jangada.core.value;

import dev.jangada.core.command.HoldPolicy;
import dev.jangada.core.command.JobOrigin;
import dev.jangada.core.command.JobSpec;

/**
 * Computes a stable hash of a job spec. It distinguishes a retried submission from a conflicting one after the job is
 * forgotten.
 */
public final class SpecHash {
    private SpecHash() {}

    /** Returns the hash of {@code spec}, excluding its origin. */
    public static long of(JobSpec spec) {
        StableHash hash = new StableHash();
        addTo(hash, spec.with(JobOrigin.NONE));
        return hash.value();
    }

    public static void addTo(StableHash hash, JobSpec spec) {
        hash.add(spec.name()).add(spec.definition()).add(spec.artifacts().size());
        spec.artifacts().forEach(hash::add);
        hash.add(spec.arguments().size());
        for (JobSpec.Argument argument : spec.arguments()) {
            hash.add(argument.key()).add(argument.value());
        }
        hash.add(spec.inputs().size());
        for (JobSpec.Input input : spec.inputs()) {
            hash.add(input.path()).add(input.displayName());
        }
        hash.add(spec.output().isPresent()).add(spec.output().orElse(""));
        JobSpec.Options options = spec.options();
        hash.add(options.reducers())
                .add(options.overwrite())
                .add(options.failureBudget())
                .add(options.lossBudget());
        addNonDefaultOptions(hash, options);
        if (options.splitBytes() != 0) { // Since log format 9.
            hash.add("splits").add(options.splitBytes());
        }
        if (options.checkpointMillis() != JobSpec.Options.CHECKPOINT_MILLIS) { // Since log format 6.
            hash.add("checkpoints").add(options.checkpointMillis());
        }
        if (!options.hold().equals(HoldPolicy.DEFAULT)) { // Since log format 9.
            hash.add("hold")
                    .add(options.hold().afterMillis())
                    .add(options.hold().forMillis());
        }
        if (!spec.origin().equals(JobOrigin.NONE)) { // Since log format 7.
            hash.add(spec.origin().submitter()).add(spec.origin().labelText());
        }
        if (!spec.origin().principal().isEmpty()) { // Since log format 8.
            hash.add(spec.origin().principal()).add(spec.origin().isOperator());
        }
    }

    /** Adds nothing for default values, so that jobs forgotten before these options existed keep their hash. */
    private static void addNonDefaultOptions(StableHash hash, JobSpec.Options options) {
        JobSpec.Options fallback = JobSpec.Options.DEFAULT;
        boolean isUsual = options.speculation() == fallback.speculation()
                && options.attemptTimeoutMillis() == fallback.attemptTimeoutMillis()
                && options.deadlineMillis() == fallback.deadlineMillis()
                && options.skippableRecords() == fallback.skippableRecords();
        if (!isUsual) {
            hash.add(options.speculation()).add(options.attemptTimeoutMillis());
            hash.add(options.deadlineMillis()).add(options.skippableRecords());
        }
    }
}
