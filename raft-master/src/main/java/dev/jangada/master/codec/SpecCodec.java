package dev.jangada.master.codec;

import dev.jangada.core.Limits;
import dev.jangada.core.command.HoldPolicy;
import dev.jangada.core.command.JobOrigin;
import dev.jangada.core.command.JobSpec;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.JobRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Converts job specifications to and from protobuf. Size limits are not checked here. */
public final class SpecCodec {
    private SpecCodec() {}

    public static JobRequest encode(JobSpec spec) {
        JobRequest.Builder request = JobRequest.newBuilder()
                .setName(spec.name())
                .setDefinition(spec.definition())
                .addAllArtifacts(spec.artifacts())
                .setOptions(encode(spec.options()))
                .setSubmitter(spec.origin().submitter())
                .setPrincipal(spec.origin().principal())
                .setOperator(spec.origin().isOperator())
                .putAllLabels(spec.origin().labels());
        for (JobSpec.Argument argument : spec.arguments()) {
            request.addArguments(Argument.newBuilder().setKey(argument.key()).setValue(argument.value()));
        }
        for (JobSpec.Input input : spec.inputs()) {
            request.addInputs(InputPath.newBuilder().setPath(input.path()).setDisplayName(input.displayName()));
        }
        spec.output().ifPresent(request::setOutput);
        return request.build();
    }

    public static JobSpec decode(JobRequest request) throws MalformedMessageException {
        List<JobSpec.Argument> arguments = new ArrayList<>(request.getArgumentsCount());
        for (Argument argument : request.getArgumentsList()) {
            arguments.add(new JobSpec.Argument(argument.getKey(), argument.getValue()));
        }
        List<JobSpec.Input> inputs = new ArrayList<>(request.getInputsCount());
        for (InputPath input : request.getInputsList()) {
            inputs.add(new JobSpec.Input(input.getPath(), input.getDisplayName()));
        }
        JobSpec.Options options = decode(request.getOptions());
        return MalformedMessageException.checked(
                "job",
                () -> new JobSpec(
                        request.getName(),
                        request.getDefinition(),
                        request.getArtifactsList(),
                        arguments,
                        inputs,
                        request.hasOutput() ? Optional.of(request.getOutput()) : Optional.empty(),
                        options,
                        new JobOrigin(
                                request.getSubmitter(),
                                new TreeMap<>(request.getLabelsMap()),
                                request.getPrincipal(),
                                request.getOperator())));
    }

    public static JobOptions encode(JobSpec.Options options) {
        JobOptions.Builder encoded = JobOptions.newBuilder()
                .setReducers(options.reducers())
                .setSplitBytes(options.splitBytes())
                .setOverwrite(options.overwrite())
                .setFailureBudget(options.failureBudget())
                .setLossBudget(options.lossBudget())
                .setSpeculation(options.speculation())
                .setAttemptTimeoutMillis(options.attemptTimeoutMillis())
                .setDeadlineMillis(options.deadlineMillis())
                .setSkippableRecords(options.skippableRecords());
        if (options.checkpointMillis() != JobSpec.Options.CHECKPOINT_MILLIS) {
            encoded.setCheckpointMillis(options.checkpointMillis());
        }
        if (!options.hold().equals(HoldPolicy.DEFAULT)) {
            encoded.setHoldAfterMillis(options.hold().afterMillis())
                    .setHoldForMillis(options.hold().forMillis());
        }
        return encoded.build();
    }

    /**
     * Rejects an unsigned value that is negative as a Java int, because the core could not recognize it as too large.
     */
    private static void number(String what, int unsigned, int limit) throws MalformedMessageException {
        if (unsigned < 0) {
            throw new MalformedMessageException(
                    what + " is " + Integer.toUnsignedString(unsigned) + ": it must be 0 to " + limit);
        }
    }

    private static void time(String what, long unsigned) throws MalformedMessageException {
        if (unsigned < 0) {
            throw new MalformedMessageException(
                    what + " is " + Long.toUnsignedString(unsigned) + ": it must be 0 to " + Limits.JOB_TIME_MILLIS);
        }
    }

    /** Decodes job options. An absent field or a budget of 0 selects the default. */
    public static JobSpec.Options decode(JobOptions options) throws MalformedMessageException {
        JobSpec.Options fallback = JobSpec.Options.DEFAULT;
        number("the number of reducers", options.getReducers(), Limits.REDUCES_PER_JOB);
        number("the failure budget", options.getFailureBudget(), Limits.BUDGET_PER_TASK);
        number("the loss budget", options.getLossBudget(), Limits.BUDGET_PER_TASK);
        number("the number of skippable records", options.getSkippableRecords(), Integer.MAX_VALUE);
        time("the attempt timeout in ms", options.getAttemptTimeoutMillis());
        time("the deadline in ms", options.getDeadlineMillis());
        return MalformedMessageException.checked(
                "job options",
                () -> new JobSpec.Options(
                        options.getReducers(),
                        options.getSplitBytes(),
                        options.getOverwrite(),
                        options.getFailureBudget() == 0 ? fallback.failureBudget() : options.getFailureBudget(),
                        options.getLossBudget() == 0 ? fallback.lossBudget() : options.getLossBudget(),
                        options.hasSpeculation() ? options.getSpeculation() : fallback.speculation(),
                        options.hasAttemptTimeoutMillis()
                                ? options.getAttemptTimeoutMillis()
                                : fallback.attemptTimeoutMillis(),
                        options.getDeadlineMillis(),
                        options.getSkippableRecords(),
                        // The core validates this, because masters that do not know the field must decode the same
                        // commands.
                        options.hasCheckpointMillis() ? options.getCheckpointMillis() : fallback.checkpointMillis(),
                        hold(options)));
    }

    private static HoldPolicy hold(JobOptions options) {
        return new HoldPolicy(
                options.hasHoldAfterMillis() ? options.getHoldAfterMillis() : HoldPolicy.DEFAULT.afterMillis(),
                options.hasHoldForMillis() ? options.getHoldForMillis() : HoldPolicy.DEFAULT.forMillis());
    }
}
