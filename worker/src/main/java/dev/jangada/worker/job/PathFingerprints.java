package dev.jangada.worker.job;

import com.google.protobuf.ByteString;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.planner.GraphSignature;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.planner.physical.StepOperators;
import dev.jangada.protocol.v1.InputState;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.PlannerPaths;
import dev.jangada.protocol.v1.PlannerState;
import dev.jangada.storage.HostName;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fingerprint.InputFingerprint;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * The fingerprints of a job's paths, as the planning worker saw them. A worker on another host compares them with its
 * own before it runs the job's tasks, so that no result mixes the files of two hosts. Immutable.
 *
 * <p>The fingerprints are a field of the {@link PlannerState} that a planner passes to its tasks and to the next step.
 */
public record PathFingerprints(PlannerPaths paths) {
    /**
     * Bounds the encoded size. A task that cannot find a further data set's version still fails, but its message names
     * no hosts.
     */
    private static final int MAX_DATA_SETS = 64;

    private static final int MAX_NAMED_INPUTS = 3;
    private static final String REMEDY = " Mount one shared file system at the same path on all workers.";

    /** Computes the fingerprints of inputs that this worker has just listed. */
    public static PathFingerprints of(JobRuntime job, JobInputs inputs, JobInputs.Listing listing)
            throws StorageException {
        List<InputFile> local = listing.files().stream()
                .filter(file -> Storages.isLocal(file.path()))
                .toList();
        PlannerPaths.Builder paths = PlannerPaths.newBuilder()
                .setWorker(job.context().worker().getWorker())
                .setHostId(job.context().hostId())
                .setInputVersion(listing.version(job.request().getOutput()))
                .setInputs(ByteString.copyFrom(InputFingerprint.of(local).encode()));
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
        listing.byName().forEach((name, files) -> paths.putInputStates(name, state(files)));
        return new PathFingerprints(paths.build());
    }

    /** Returns fingerprints that let other workers check only the output. */
    public static PathFingerprints ofOutput(ExecutorContext context) {
        return new PathFingerprints(PlannerPaths.newBuilder()
                .setWorker(context.worker().getWorker())
                .setHostId(context.hostId())
                .build());
    }

    private static InputState state(List<InputFile> files) {
        CRC32C names = new CRC32C();
        // No split refers to an empty file.
        files.forEach(file ->
                names.update((file.path() + (file.length() == 0 ? "\0\0" : "\0")).getBytes(StandardCharsets.UTF_8)));
        return InputState.newBuilder()
                .setVersions(InputFile.state(files))
                .setNames((int) names.getValue())
                .build();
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
    public PathFingerprints withStep(int step, JobGraph graph, StepOperators operators, List<MapBranch> branches) {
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
        paths.getInputStatesMap().keySet().stream()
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

    /** Returns whether the planner found no input file on a file system, as it does in an empty mount point. */
    boolean hasNoFiles() {
        return files().files() == 0;
    }

    private InputFingerprint files() {
        return InputFingerprint.decode(paths.getInputs().toByteArray());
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
                                    + " created a staging directory beside it, and " + name(context)
                                    + " does not see that directory (or it was deleted)." + REMEDY),
                    null);
        }
    }

    /** Throws unless this worker sees the same files and data set versions as the planner. */
    void checkInputs(ExecutorContext context, JobInputs inputs) throws IOException {
        List<InputPattern> local = inputs.ofFiles().stream()
                .filter(input -> Storages.isLocal(input.pattern()))
                .toList();
        List<InputFile> here = new ArrayList<>();
        for (InputPattern input : local) {
            try {
                here.addAll(inputs.storage().list(input.pattern(), input.displayName()));
            } catch (StorageException e) {
                throw missing(context, input, e);
            }
        }
        if (!files().isSeenIn(here)) {
            throw different(context, local, InputFingerprint.of(here));
        }
        for (var version : paths.getDataSetsMap().entrySet()) {
            InputPattern input = inputs.patterns().get(version.getKey());
            try {
                input.atVersion(version.getValue()).snapshot(inputs.storage());
            } catch (StorageException e) {
                throw missing(context, input, e);
            }
        }
    }

    private IOException missing(ExecutorContext context, InputPattern input, StorageException cause) {
        if (cause.retryable()) {
            return cause;
        }
        return new UnsharedPathException(
                "The input " + input.displayName() + " is not shared, or was removed after the job was planned: "
                        + planner() + " read it, and " + name(context) + " cannot." + REMEDY + " The error there: "
                        + cause.getMessage(),
                cause);
    }

    private IOException different(ExecutorContext context, List<InputPattern> inputs, InputFingerprint here) {
        String names = inputs.stream()
                        .limit(MAX_NAMED_INPUTS)
                        .map(InputPattern::displayName)
                        .collect(Collectors.joining(", "))
                + (inputs.size() > MAX_NAMED_INPUTS ? ", ..." : "");
        String planned = files().describe();
        return new UnsharedPathException(
                "The input " + names
                        + " is not the same on all workers, or changed after the job was planned: " + planner()
                        + " saw "
                        + planned + ", and " + name(context) + " sees " + here.describe()
                        + (planned.equals(here.describe()) ? " with other names, contents or times." : ".") + REMEDY,
                null);
    }

    private String planner() {
        return HostName.ofWorker(paths.getWorker(), paths.getHostId());
    }

    private static String name(ExecutorContext context) {
        return HostName.ofWorker(context.worker().getWorker(), context.hostId());
    }
}
