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

/** Resolves the inputs and the output of a job to places that mean the same on every worker. Used by one thread. */
final class JobPaths {
    private static final Pattern OF_ONE_PROCESS =
            Pattern.compile("(file:)?/+(dev/+(fd|stdin|stdout|stderr)|proc/+(self|thread-self))(/.*)?");

    private final Job job;
    private final JobGraph graph;
    private final Supplier<Warehouse> usualHome;
    private @Nullable Warehouse home;

    /**
     * Checks the inputs.
     *
     * @param usualHome asked only if the job uses a named data set and has no home of its own
     */
    JobPaths(Job job, JobGraph graph, Supplier<Warehouse> usualHome) {
        this.job = job;
        this.graph = graph;
        this.usualHome = usualHome;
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
        Optional<SaveTarget> saving = graph.traits().saveTarget();
        Optional<String> given = job.outputPath();
        if (saving.isPresent()) {
            refuseIf(
                    given.isPresent()
                            || job.appends()
                            || (job.overwrites() && saving.get().appends()),
                    (saving.get().appends() ? "adds to" : "replaces") + " the data set '"
                            + saving.get().name() + "' by itself: leave out --output, --append and --overwrite");
            request.setOutput(resolve(
                    DataSetNames.PREFIX + saving.get().name(), saving.get().appends()));
            request.getOptionsBuilder().setOverwrite(!saving.get().appends());
            return;
        }
        refuseIf(graph.writes() && given.isEmpty(), "writes output and was given no place: add --output DIR");
        refuseIf(
                !graph.writes() && given.isPresent(),
                "discards its output, so nothing would be written: leave out --output");
        boolean isDataSet =
                given.filter(place -> place.startsWith(DataSetNames.PREFIX)).isPresent();
        refuseIf(
                job.appends() && !isDataSet,
                "can add only to a named data set: give --output data:NAME, or leave out --append");
        refuseIf(
                job.appends() && job.overwrites(),
                "can't both add to its output and replace it: leave out --append or --overwrite");
        if (isDataSet) {
            graph.intoDataSet();
        }
        given.ifPresent(place -> request.setOutput(resolve(place, job.appends())));
    }

    private void refuseIf(boolean isWrong, String why) {
        if (isWrong) {
            throw new JobDefinitionException(job.name() + " " + why);
        }
    }

    private String resolve(String place, boolean appends) {
        if (!place.startsWith(DataSetNames.PREFIX)) {
            String absolute = AbsolutePaths.of(place);
            refuseIf(
                    OF_ONE_PROCESS.matcher(absolute).matches(),
                    "can't use " + place + ", which is another file in each process: name the file itself, or copy"
                            + " what a pipe gives into one");
            return absolute;
        }
        if (home == null) {
            home = job.warehouse().orElseGet(usualHome);
        }
        return new DataSetAddress(home.location(), place.substring(DataSetNames.PREFIX.length()), appends).toString();
    }
}
