package dev.jangada.worker.job;

import com.google.protobuf.ByteString;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PlanHistory;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.PlannerPaths;
import dev.jangada.protocol.v1.PlannerState;
import dev.jangada.storage.HostName;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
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

    /** Returns what the planners have recorded for a resume. */
    public PlanHistory history() {
        return PlanHistory.decode(paths.getHistory().toByteArray());
    }

    /** Returns a copy with another history of the job with this graph. */
    public PathFingerprints with(PlanHistory history, JobGraph graph) {
        return new PathFingerprints(paths.toBuilder()
                .setHistory(ByteString.copyFrom(history.encode()))
                .setSubmission(PlanIdentity.ofSubmission(graph))
                .build());
    }

    /**
     * Returns a copy that records which inputs a step reads, for a later resume.
     *
     * @param step the number of the step, as users see it
     */
    public PathFingerprints withStep(int step, List<MapBranch> branches, JobInputs inputs) {
        PlannerPaths.Builder next = paths.toBuilder();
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
