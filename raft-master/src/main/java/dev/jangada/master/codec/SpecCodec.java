package dev.jangada.master.codec;

import dev.jangada.api.Priority;
import dev.jangada.core.Limits;
import dev.jangada.core.command.HoldPolicy;
import dev.jangada.core.command.JobOrigin;
import dev.jangada.core.command.JobSpec;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.JobPriority;
import dev.jangada.protocol.v1.JobProgram;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Nothing;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.ResultOutput;
import dev.jangada.protocol.v1.SharedDirectory;
import dev.jangada.protocol.v1.WriteMode;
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
                .setProgram(encode(spec.program()))
                .addAllArtifacts(spec.artifacts())
                .setOptions(encode(spec.options()))
                .setWorkerOptions(BlobCodec.encode(spec.workerOptions()))
                .setSubmitter(spec.origin().submitter())
                .setPrincipal(spec.origin().principal())
                .setOperator(spec.origin().isOperator())
                .setFingerprint(spec.origin().fingerprint())
                .setPriority(JobRequests.encode(spec.origin().priority()))
                .addAllWorkersWithoutPaths(spec.origin().paths().workersWithout())
                .putAllLabels(spec.origin().labels());
        spec.origin().paths().directories().forEach(directory -> request.addDirectories(encode(directory)));
        for (JobSpec.Argument argument : spec.arguments()) {
            request.addArguments(Argument.newBuilder().setKey(argument.key()).setValue(argument.value()));
        }
        for (JobSpec.Input input : spec.inputs()) {
            request.addInputs(encode(input));
        }
        spec.output().map(SpecCodec::encode).ifPresent(request::setOutput);
        return request.build();
    }

    public static JobSpec decode(JobRequest request) throws MalformedMessageException {
        List<JobSpec.Argument> arguments = new ArrayList<>(request.getArgumentsCount());
        for (Argument argument : request.getArgumentsList()) {
            arguments.add(new JobSpec.Argument(argument.getKey(), argument.getValue()));
        }
        List<JobSpec.Input> inputs = new ArrayList<>(request.getInputsCount());
        for (InputPath input : request.getInputsList()) {
            inputs.add(decode(input));
        }
        JobSpec.Program program = decode(request.getProgram());
        Optional<JobSpec.Output> output =
                request.hasOutput() ? Optional.of(decode(request.getOutput())) : Optional.empty();
        JobSpec.Options options = decode(request.getOptions());
        Priority priority = decode(request.getPriority());
        return MalformedMessageException.checked(
                "job",
                () -> new JobSpec(
                        request.getName(),
                        program,
                        request.getArtifactsList(),
                        arguments,
                        inputs,
                        output,
                        options,
                        BlobCodec.decode(request.getWorkerOptions()),
                        new JobOrigin(
                                request.getSubmitter(),
                                new TreeMap<>(request.getLabelsMap()),
                                request.getPrincipal(),
                                request.getOperator(),
                                request.getFingerprint(),
                                priority,
                                decodePaths(request))));
    }

    public static SharedDirectory encode(JobOrigin.Directory directory) {
        return SharedDirectory.newBuilder()
                .setPath(directory.path())
                .setInode(directory.inode())
                .setWritten(directory.isWritten())
                .build();
    }

    private static JobOrigin.Paths decodePaths(JobRequest request) {
        return new JobOrigin.Paths(
                request.getDirectoriesList().stream()
                        .map(each -> new JobOrigin.Directory(each.getPath(), each.getInode(), each.getWritten()))
                        .toList(),
                request.getWorkersWithoutPathsList());
    }

    public static Priority decode(JobPriority priority) throws MalformedMessageException {
        return MalformedMessageException.checked("priority", () -> JobRequests.decode(priority));
    }

    public static JobProgram encode(JobSpec.Program program) {
        JobProgram.Builder encoded = JobProgram.newBuilder();
        if (program instanceof JobSpec.Program.UserClass) {
            encoded.setClassName(program.name());
        } else if (program instanceof JobSpec.Program.BuiltIn) {
            encoded.setBuiltIn(program.name());
        } else if (program instanceof JobSpec.Program.Plugin) {
            encoded.setRuntime(program.name());
        } else {
            encoded.setRemoval(Nothing.getDefaultInstance());
        }
        return encoded.build();
    }

    private static JobSpec.Program decode(JobProgram program) throws MalformedMessageException {
        return switch (program.getProgramCase()) {
            case CLASS_NAME -> new JobSpec.Program.UserClass(program.getClassName());
            case BUILT_IN -> JobSpec.Program.builtIn(program.getBuiltIn());
            case REMOVAL -> new JobSpec.Program.Removal();
            case RUNTIME -> new JobSpec.Program.Plugin(program.getRuntime());
            case PROGRAM_NOT_SET ->
                throw new MalformedMessageException("the job has no program: name a class or a built-in job");
        };
    }

    public static InputPath encode(JobSpec.Input input) {
        InputPath.Builder encoded = InputPath.newBuilder().setName(input.name()).setDisplayName(input.displayName());
        if (input.source() instanceof JobSpec.DataSetRef dataSet) {
            return encoded.setDataSet(encode(dataSet)).build();
        }
        return encoded.setPath(input.source().location()).build();
    }

    private static JobSpec.Input decode(InputPath input) {
        JobSpec.Source source =
                input.hasDataSet() ? decode(input.getDataSet()) : new JobSpec.PathPattern(input.getPath());
        return new JobSpec.Input(input.getName(), source, input.getDisplayName());
    }

    private static DataSetRef encode(JobSpec.DataSetRef dataSet) {
        return DataSetRef.newBuilder()
                .setWarehouse(dataSet.warehouse())
                .setName(dataSet.name())
                .build();
    }

    private static JobSpec.DataSetRef decode(DataSetRef dataSet) {
        return new JobSpec.DataSetRef(dataSet.getWarehouse(), dataSet.getName());
    }

    public static OutputTarget encode(JobSpec.Output output) {
        if (output instanceof JobSpec.Output.Files files) {
            return JobRequests.files(files.path(), files.overwrite());
        } else if (output instanceof JobSpec.Output.DataSet dataSet) {
            JobSpec.DataSetRef target = dataSet.target();
            return JobRequests.dataSet(
                    target.warehouse(),
                    target.name(),
                    WriteMode.valueOf(dataSet.mode().name()));
        }
        JobSpec.Output.Result result = (JobSpec.Output.Result) output;
        return OutputTarget.newBuilder()
                .setResult(ResultOutput.newBuilder().setPath(result.path()).setLimit(result.limit()))
                .build();
    }

    private static JobSpec.Output decode(OutputTarget output) throws MalformedMessageException {
        return switch (output.getOutputCase()) {
            case FILES ->
                new JobSpec.Output.Files(
                        output.getFiles().getPath(), output.getFiles().getOverwrite());
            case DATA_SET ->
                new JobSpec.Output.DataSet(
                        decode(output.getDataSet().getTarget()),
                        decode(output.getDataSet().getMode()));
            case RESULT ->
                new JobSpec.Output.Result(
                        output.getResult().getPath(), output.getResult().getLimit());
            case OUTPUT_NOT_SET ->
                throw new MalformedMessageException("the job's output is of no known kind: name files or a data set");
        };
    }

    private static JobSpec.Output.Mode decode(WriteMode mode) throws MalformedMessageException {
        return switch (mode) {
            case CREATE -> JobSpec.Output.Mode.CREATE;
            case REPLACE -> JobSpec.Output.Mode.REPLACE;
            case APPEND -> JobSpec.Output.Mode.APPEND;
            case WRITE_MODE_UNSPECIFIED, UNRECOGNIZED ->
                throw new MalformedMessageException("the job's data set has no mode: set CREATE, REPLACE or APPEND");
        };
    }

    public static JobOptions encode(JobSpec.Options options) {
        JobOptions.Builder encoded = JobOptions.newBuilder()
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

        number("the failure budget", options.getFailureBudget(), Limits.BUDGET_PER_TASK);
        number("the loss budget", options.getLossBudget(), Limits.BUDGET_PER_TASK);
        number("the number of skippable records", options.getSkippableRecords(), Integer.MAX_VALUE);
        time("the attempt timeout in ms", options.getAttemptTimeoutMillis());
        time("the deadline in ms", options.getDeadlineMillis());
        return MalformedMessageException.checked(
                "job options",
                () -> new JobSpec.Options(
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
