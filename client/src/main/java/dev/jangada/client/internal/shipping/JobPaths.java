package dev.jangada.client.internal.shipping;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.DataSetNames;
import dev.jangada.common.ExternalTable;
import dev.jangada.common.TableWrite;
import dev.jangada.data.Schemas;
import dev.jangada.data.Warehouse;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.SaveTarget;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.ResultOutput;
import dev.jangada.protocol.v1.WriteMode;
import dev.jangada.storage.AbsolutePaths;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a job's inputs and output to absolute paths or data sets, and validates them against the job's
 * definition. Not thread-safe.
 */
final class JobPaths {
    private static final Pattern PER_PROCESS_PATH =
            Pattern.compile("(file:)?/+(dev/+(fd|stdin|stdout|stderr)|proc/+(self|thread-self))(/.*)?");

    private final JobSettings job;
    private final JobGraph graph;
    private final Supplier<Warehouse> defaultWarehouse;
    private @Nullable Warehouse warehouse;

    /**
     * Validates the input names.
     *
     * @param defaultWarehouse called only if the job uses a named data set and sets no warehouse itself
     */
    JobPaths(JobSettings job, JobGraph graph, Supplier<Warehouse> defaultWarehouse) {
        this.job = job;
        this.graph = graph;
        this.defaultWarehouse = defaultWarehouse;
        job.inputNames().forEach(name -> graph.inputNames().checkRead(job.name(), name));
        graph.inputNames().check(job.name(), job.inputs());
    }

    void addInputs(JobRequest.Builder request) {
        InputNames names = graph.inputNames();
        for (String given : names.withLoaded(job.inputs())) {
            InputNames.Input input = names.parse(given);
            InputPath.Builder added =
                    request.addInputsBuilder().setName(input.name()).setDisplayName(input.path());
            if (input.path().startsWith(DataSetNames.PREFIX)) {
                added.setDataSet(DataSetRef.newBuilder()
                        .setName(dataSetName(input.path()))
                        .setWarehouse(warehouse()));
            } else {
                added.setPath(absolute(input.path()));
            }
        }
    }

    /** Adds the output. With a {@code resultLimit}, the job's output path is the temporary directory of its result. */
    void addOutput(JobRequest.Builder request, OptionalLong resultLimit) {
        Optional<SaveTarget> saveTarget = graph.traits().saveTarget();
        Optional<String> given = job.outputPath();
        if (saveTarget.isPresent()) {
            refuseIf(
                    given.isPresent()
                            || job.appends()
                            || (job.overwrites() && saveTarget.get().appends()),
                    (saveTarget.get().appends() ? "adds to" : "replaces") + " the data set '"
                            + saveTarget.get().name()
                            + "' in its definition: remove --output, --append and --overwrite"
                            + (saveTarget.get().appends()
                                    ? ""
                                    : ". To add to the data set, end the job with append instead of save"));
            WriteMode mode = saveTarget.get().appends() ? WriteMode.APPEND : WriteMode.REPLACE;
            addDataSet(request, graph, saveTarget.get().name(), mode);
            return;
        }
        if (graph.writes() && given.isEmpty()) {
            throw new MissingOutputException(job.name() + " writes output, but no output was given: add --output DIR");
        }
        refuseIf(
                !graph.writes() && given.isPresent(),
                "discards its output, so nothing would be written: remove --output");
        if (given.filter(ExternalTable::isExternal).isPresent()) {
            addExternal(request, absolute(given.orElseThrow()));
            return;
        }
        boolean isDataSet = given.filter(location -> location.startsWith(DataSetNames.PREFIX))
                .isPresent();
        refuseIf(
                job.appends() && !isDataSet,
                "can append only to a named data set, or to a table of Iceberg or PostgreSQL: use --output data:NAME, or remove --append. "
                        + TableWrite.ADVICE);
        refuseIf(
                job.appends() && job.overwrites(),
                "cannot both append to its output and replace it: remove --append or --overwrite");
        if (isDataSet) {
            JobGraph saving = graph.intoDataSet();
            String name = dataSetName(given.orElseThrow());
            WriteMode mode = job.appends() ? WriteMode.APPEND : job.overwrites() ? WriteMode.REPLACE : WriteMode.CREATE;
            addDataSet(request, saving, name, mode);
        } else if (resultLimit.isPresent()) {
            request.setOutput(OutputTarget.newBuilder()
                    .setResult(ResultOutput.newBuilder()
                            .setPath(absolute(given.orElseThrow()))
                            .setLimit(resultLimit.getAsLong())));
        } else if (!graph.replacedTables().isEmpty()) { // The flag --overwrite must not drop the other partitions.
            request.setOutput(JobRequests.partitions(absolute(given.orElseThrow()), graph.replacedTables()));
        } else {
            given.ifPresent(path -> request.setOutput(JobRequests.files(absolute(path), job.overwrites())));
        }
    }

    private void addExternal(JobRequest.Builder request, String given) {
        String location = job.appends() ? ExternalTable.appending(given) : given;
        boolean replacesPartitions = !graph.replacedTables().isEmpty();
        refuseIf(
                ExternalTable.parse(location).appends() && (job.overwrites() || replacesPartitions),
                "cannot both append to its table and replace rows of it: choose one");
        request.setOutput(
                replacesPartitions
                        ? JobRequests.partitions(location, graph.replacedTables())
                        : JobRequests.files(location, job.overwrites()));
        if (ExternalTable.isInDatabase(location)) {
            JobRequests.changeWorkerOptions(request, options -> options.setStaging(warehouse()));
        }
    }

    /** Includes the schemas, because a worker with a sandbox prepares the output before it runs the job's code. */
    private void addDataSet(JobRequest.Builder request, JobGraph saving, String name, WriteMode mode) {
        Schemas schemas = Schemas.of(saving.outputTypes().orElseThrow());
        JobRequests.changeWorkerOptions(
                request.setOutput(JobRequests.dataSet(warehouse(), name, mode)),
                options -> options.addSchemas(schemas.keys().toString())
                        .addSchemas(schemas.values().toString()));
    }

    private void refuseIf(boolean isWrong, String why) {
        if (isWrong) {
            throw new JobDefinitionException(job.name() + " " + why);
        }
    }

    private String absolute(String location) {
        String absolute = AbsolutePaths.of(location);
        refuseIf(
                PER_PROCESS_PATH.matcher(absolute).matches(),
                "can't use " + location
                        + ", which refers to a different file in each process: give a regular file, or"
                        + " save the piped data to one");
        return absolute;
    }

    private static String dataSetName(String location) {
        return DataSetNames.check(location.substring(DataSetNames.PREFIX.length()));
    }

    private String warehouse() {
        if (warehouse == null) {
            warehouse = job.warehouse().orElseGet(defaultWarehouse);
        }
        return warehouse.location();
    }

    /** Says that a job needs an output path. The command line then shows the output instead. */
    static final class MissingOutputException extends RuntimeException {

        MissingOutputException(String message) {
            super(message);
        }
    }
}
