package dev.jangada.worker.job;

import com.google.protobuf.ByteString;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.planner.GraphSignature;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.StepOperators;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.PlannerPaths;
import dev.jangada.protocol.v1.PlannerState;
import dev.jangada.storage.HostName;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * The fingerprints of a job's output and data sets, as the planning worker saw them. A worker on another host compares
 * them with its own before it runs the job's tasks, so that no result mixes the files of two hosts. {@link JobListing}
 * does the same for input files. Immutable.
 *
 * <p>The fingerprints are a field of the {@link PlannerState} that a planner passes to its tasks and to the next step.
 */
public record PathFingerprints(PlannerPaths paths) {
    /**
     * Bounds the encoded size. A task that cannot find a further data set's version still fails, but its message names
     * no hosts.
     */
    private static final int MAX_DATA_SETS = 64;

    /** Computes the fingerprints of inputs that this worker has just listed. */
    public static PathFingerprints of(JobRuntime job, JobInputs inputs, JobInputs.Listing listing) {
        PlannerPaths.Builder paths = PlannerPaths.newBuilder()
                .setWorker(job.context().worker().getWorker())
                .setHostId(job.context().hostId())
                .setInputVersion(listing.version(job.request().getOutput()));
        for (int i = 0; i < inputs.patterns().size() && paths.getDataSetsCount() < MAX_DATA_SETS; i++) {
            int index = i;
            inputs.patterns()
                    .get(i)
                    .dataSet()
                    .filter(address -> Storages.isLocal(address.warehouse()))
                    .map(address -> listing.dataSets().get(address.name()))
                    .ifPresent(version -> paths.putDataSets(index, version.id()));
        }
        listing.dataSets().forEach((name, version) -> paths.putDataSetVersions(name, version.id()));
        return new PathFingerprints(paths.build());
    }

    /** Returns fingerprints that let other workers check only the output. */
    public static PathFingerprints ofOutput(ExecutorContext context) {
        return new PathFingerprints(PlannerPaths.newBuilder()
                .setWorker(context.worker().getWorker())
                .setHostId(context.hostId())
                .build());
    }

    /** Returns a copy that records the job's graph and code for a later resume, unless they are recorded already. */
    public PathFingerprints withGraph(JobGraph graph, JobRuntime job) {
        if (paths.getOperatorsCount() > 0) {
            return this;
        }
        return new PathFingerprints(paths.toBuilder()
                .addAllOperators(GraphSignature.of(graph))
                .setSubmission(GraphSignature.ofSubmission(graph))
                .setCode(job.classes().code(graph, job.request()))
                .build());
    }

    /**
     * Returns a copy that records which operators a step runs and which inputs it reads, for a later resume.
     *
     * @param step the number of the step, as users see it
     */
    public PathFingerprints withStep(
            int step, JobGraph graph, StepOperators operators, List<MapBranch> branches, JobInputs inputs) {
        int[] first = Arrays.copyOf(
                paths.getFirstStepsList().stream().mapToInt(number -> number).toArray(),
                graph.nodes().size() + graph.sinks().size());
        BitSet ran = new BitSet();
        operators.all().forEach(ran::set);
        for (int operator = first.length - 1; operator >= 0; operator--) {
            if (ran.get(operator) && first[operator] == 0) {
                first[operator] = step;
                if (operator < graph.nodes().size()) { // A step does not list the data sets that a merge join reads.
                    graph.nodes().get(operator).inputs().forEach(input -> ran.set(graph.number(input)));
                }
            }
        }
        PlannerPaths.Builder next = paths.toBuilder().clearFirstSteps();
        Arrays.stream(first).forEach(next::addFirstSteps);
        inputs.ofFiles().stream()
                .map(InputPattern::name)
                .filter(name ->
                        !paths.containsReadInputs(name) && branches.stream().anyMatch(branch -> branch.reads(name)))
                .forEach(name -> next.putReadInputs(name, step));
        return new PathFingerprints(next.build());
    }

    /**
     * Returns the fingerprints in a step's description. They are absent before the job is planned, and for jobs without
     * paths.
     */
    public static Optional<PathFingerprints> in(JobDescription step) {
        ByteString bytes = step.getPlan().getShared().isEmpty()
                ? step.getStep().getFrom()
                : step.getPlan().getShared();
        return in(bytes);
    }

    /** Returns the fingerprints in a plan's shared data or in a step's position. */
    public static Optional<PathFingerprints> in(ByteString bytes) {
        PlannerState state = PlannerStates.decode(bytes);
        return state.hasPaths() ? Optional.of(new PathFingerprints(state.getPaths())) : Optional.empty();
    }

    /** Returns whether a worker has the planner's mounts, so that there is nothing to compare. */
    boolean isOfMachine(ExecutorContext context) {
        return paths.getHostId().equals(context.hostId());
    }

    /**
     * Throws unless this worker sees the staging directory that the planner created. Parts and checkpoints are written
     * there.
     */
    void checkOutput(ExecutorContext context, JobOutput output) throws IOException {
        if (!output.area().isPrepared()) {
            throw new UnsharedPathException(
                    output.whyFinished()
                            .orElseGet(() -> "The output " + output.displayName() + " is not shared: " + planner()
                                    + " created a staging directory beside it, and "
                                    + UnsharedPathException.name(context)
                                    + " does not see that directory (or it was deleted)."
                                    + UnsharedPathException.REMEDY),
                    null);
        }
    }

    /** Throws unless this worker sees the same versions of data sets as the planner. */
    void checkDataSets(ExecutorContext context, JobInputs inputs) throws IOException {
        for (var version : paths.getDataSetsMap().entrySet()) {
            InputPattern input = inputs.patterns().get(version.getKey());
            try {
                input.atVersion(version.getValue()).snapshot(inputs.storage());
            } catch (StorageException e) {
                throw UnsharedPathException.ofMissing(input, planner(), context, "", e);
            }
        }
    }

    private String planner() {
        return HostName.ofWorker(paths.getWorker(), paths.getHostId());
    }
}
