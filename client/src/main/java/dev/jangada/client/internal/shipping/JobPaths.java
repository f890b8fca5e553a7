package dev.jangada.client.internal.shipping;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.DataSetNames;
import dev.jangada.client.Job;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.Warehouse;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.planner.graph.SaveTarget;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.storage.AbsolutePaths;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a job's inputs and output to absolute paths or data set addresses, and validates them against the job's
 * definition. Not thread-safe.
 */
final class JobPaths {
    private static final Pattern PER_PROCESS_PATH =
            Pattern.compile("(file:)?/+(dev/+(fd|stdin|stdout|stderr)|proc/+(self|thread-self))(/.*)?");

    private final Job job;
    private final JobGraph graph;
    private final Supplier<Warehouse> defaultWarehouse;
    private @Nullable Warehouse warehouse;

    /**
     * Validates the input names.
     *
     * @param defaultWarehouse called only if the job uses a named data set and sets no warehouse itself
     */
    JobPaths(Job job, JobGraph graph, Supplier<Warehouse> defaultWarehouse) {
        this.job = job;
        this.graph = graph;
        this.defaultWarehouse = defaultWarehouse;
        job.inputNames().forEach(name -> graph.inputNames().checkRead(job.name(), name));
        graph.inputNames().check(job.name(), job.inputs());
    }

    void addInputs(JobRequest.Builder request) {
        InputNames names = graph.inputNames();
        for (String input : names.withLoaded(job.inputs())) {
            request.addInputs(InputPath.newBuilder()
                    .setPath(resolve(names.parse(input).path(), false))
                    .setDisplayName(input));
        }
    }

    void addOutput(JobRequest.Builder request) {
        Optional<SaveTarget> saveTarget = graph.traits().saveTarget();
        Optional<String> given = job.outputPath();
        if (saveTarget.isPresent()) {
            refuseIf(
                    given.isPresent()
                            || job.appends()
                            || (job.overwrites() && saveTarget.get().appends()),
                    (saveTarget.get().appends() ? "adds to" : "replaces") + " the data set '"
                            + saveTarget.get().name()
                            + "' in its definition: remove --output, --append and --overwrite");
            request.setOutput(resolve(
                    DataSetNames.PREFIX + saveTarget.get().name(),
                    saveTarget.get().appends()));
            request.getOptionsBuilder().setOverwrite(!saveTarget.get().appends());
            return;
        }
        if (graph.writes() && given.isEmpty()) {
            throw new MissingOutputException(job.name() + " writes output, but no output was given: add --output DIR");
        }
        refuseIf(
                !graph.writes() && given.isPresent(),
                "discards its output, so nothing would be written: remove --output");
        boolean isDataSet = given.filter(location -> location.startsWith(DataSetNames.PREFIX))
                .isPresent();
        refuseIf(
                job.appends() && !isDataSet,
                "can append only to a named data set: use --output data:NAME, or remove --append");
        refuseIf(
                job.appends() && job.overwrites(),
                "cannot both append to its output and replace it: remove --append or --overwrite");
        if (isDataSet) {
            graph.intoDataSet();
        }
        given.ifPresent(location -> request.setOutput(resolve(location, job.appends())));
    }

    private void refuseIf(boolean isWrong, String why) {
        if (isWrong) {
            throw new JobDefinitionException(job.name() + " " + why);
        }
    }

    private String resolve(String location, boolean appends) {
        if (!location.startsWith(DataSetNames.PREFIX)) {
            String absolute = AbsolutePaths.of(location);
            refuseIf(
                    PER_PROCESS_PATH.matcher(absolute).matches(),
                    "can't use " + location
                            + ", which refers to a different file in each process: give a regular file, or"
                            + " save the piped data to one");
            return absolute;
        }
        if (warehouse == null) {
            warehouse = job.warehouse().orElseGet(defaultWarehouse);
        }
        return new DataSetAddress(warehouse.location(), location.substring(DataSetNames.PREFIX.length()), appends)
                .toString();
    }

    /** Says that a job needs an output path. The command line then shows the output instead. */
    static final class MissingOutputException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        MissingOutputException(String message) {
            super(message);
        }
    }
}
