package dev.jangada.worker.task.resume;

import com.google.protobuf.ByteString;
import dev.jangada.api.Resources;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.GraphSignature;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StepOperators;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.InputState;
import dev.jangada.protocol.v1.JobCode;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.PlannerPaths;
import dev.jangada.protocol.v1.RepairedFile;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.storage.FileVersion;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.OutputArea;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.job.JobInputs;
import dev.jangada.worker.job.JobPaths;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.OperatorCode;
import dev.jangada.worker.job.PathFingerprints;
import dev.jangada.worker.job.StepPlan;
import dev.jangada.worker.job.UnsharedPathException;
import dev.jangada.worker.task.input.RepairedFiles;
import dev.jangada.worker.task.input.SplitStore;
import dev.jangada.worker.task.report.ResultMessages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a check task, which compares the current code and inputs of a suspended job with its finished work. It writes
 * nothing. The masters decide from the changes that it reports what the job keeps. A permanent failure refuses the
 * request to resume the job.
 */
public final class CheckAttempt {
    /** The result must fit into the replicated state. */
    private static final int MAX_REPAIRED_BYTES = 512 << 10;

    /** The arguments from which the jobs of scripts take their graph and their stated code. */
    private static final String STATED_ARGUMENTS =
            "script\\.(plan|schemas)\\..*|streaming\\.(mapper|combiner|reducer|files|all-files)";

    private final JobRuntime job;
    private final FinishedWork kept;
    private final AttemptControl control;
    private final CheckedInputs before;
    /** What the planners recorded up to the current step. It is empty if the job is at its beginning. */
    private final PlannerPaths planned;

    private final List<WorkChange> changes = new ArrayList<>();
    private List<Resources> needs = List.of();

    public CheckAttempt(JobRuntime job, FinishedWork kept, AttemptControl control) {
        this.control = control;
        this.job = job;
        this.kept = kept;
        this.before = job.checkedInputs();
        this.planned = PathFingerprints.in(kept.getLatest())
                .map(PathFingerprints::paths)
                .orElse(PlannerPaths.getDefaultInstance());
    }

    public AttemptOutcome run(JobGraph graph) throws IOException, TaskException {
        List<String> artifacts = job.request().getArtifactsList();
        boolean hasNewFiles = !artifacts.equals(kept.getRequest().getArtifactsList());
        if (hasNewFiles) {
            job.classes().checkHostIndependence();
        }
        if (job.description().hasPlan() && !job.output().area().isPrepared()) {
            throw new UnsharedPathException(
                    job.output()
                            .whyFinished()
                            .orElseGet(() -> "worker " + job.context().worker().getWorker()
                                    + " does not see the job's staging directory: mount it there or, if it"
                                    + " was deleted, run the job again"),
                    null);
        }
        JobCode code = job.classes().code(graph, job.request());
        compareRequest(OperatorCode.isStated(graph));
        compareCode(graph, code, hasNewFiles || !changes.isEmpty());
        JobInputs inputs = JobInputs.of(
                job.request(), graph.inputNames(), PlanCursor.START, job.paths().storage());
        CheckOutcome.Builder outcome = CheckOutcome.newBuilder()
                .addAllNeeds(ResultMessages.needs(needs))
                .setInputs(compareInputs(inputs).setCode(code).build().toByteString())
                .setFreshInputs(CheckedInputs.newBuilder()
                        .setGeneration(before.getGeneration() + 1)
                        .build()
                        .toByteString());
        // Later changes do not matter, because the job continues before the first one that it heeds.
        changes.sort(Comparator.comparingInt(WorkChange::getStep).thenComparing(WorkChange::getOfReduces));
        Stream.concat(
                        changes.stream().limit(1),
                        changes.stream().filter(WorkChange::getIncompatible).limit(1))
                .distinct()
                .forEach(outcome::addChanges);
        return AttemptOutcome.newBuilder().setChecked(outcome).build();
    }

    /** Compares what no hash of the code covers. Any operator may depend on it. */
    private void compareRequest(boolean statesCode) {
        compare("the environment", request -> JobRequests.workerOptions(request).getEnvironmentVersion());
        compare(
                "an option or argument",
                request -> request.getArgumentsList().stream()
                        .filter(argument -> !(statesCode && argument.getKey().matches(STATED_ARGUMENTS)))
                        .toList());
        compare(
                "a shipped file",
                request -> request.getArtifactsList().stream()
                        .skip(statesCode ? Long.MAX_VALUE : JobPaths.jarCount(request))
                        .toList());
    }

    private void compare(String name, Function<JobRequest, Object> part) {
        if (!part.apply(kept.getRequest()).equals(part.apply(job.request()))) {
            changes.add(ChangedCode.change(1, false, name + " has changed"));
        }
    }

    private void compareCode(JobGraph graph, JobCode code, boolean isReplaced) {
        if (planned.getOperatorsCount() == 0) {
            if (isReplaced) {
                // A data set is prepared with the types of the old code, even if no work is kept.
                refuseIf(job.request().getOutput().hasDataSet(), "the job has no record of its old types");
                changes.add(ChangedCode.change(1, true, "the job has no record of its old code"));
            }
            return;
        }
        refuseIf(
                GraphSignature.ofSubmission(graph) != planned.getSubmission(),
                "the new code loads or saves other data sets, or has another kind of output");
        Optional<String> difference = GraphSignature.difference(graph, planned.getOperatorsList());
        if (difference.isPresent()) {
            changes.add(ChangedCode.change(1, true, difference.get()));
            return;
        }
        Optional<StepOperators> current = Optional.of(kept)
                .filter(FinishedWork::getHasPlan)
                .map(work -> StepPlan.decode(work.getLatest()))
                .filter(plan -> !plan.isWhole()) // A single task leaves nothing to keep.
                .map(plan -> graph.operators(plan.position()));
        if (current.isPresent()) {
            needs = graph.needs(StepPlan.decode(kept.getLatest()).position());
        } else if (kept.getHasPlan() && !graph.declaredResources().isEmpty()) {
            changes.add(ChangedCode.change(1, true, "the job now needs resources, so one task cannot run it"));
        }
        changes.addAll(new ChangedCode(graph, planned.getFirstStepsList(), kept.getStepNumber(), current)
                .between(before.hasCode() ? before.getCode() : planned.getCode(), code));
    }

    private static void refuseIf(boolean isRefused, String problem) {
        if (isRefused) {
            throw new JobDefinitionException(problem + ": run it as a new job");
        }
    }

    /**
     * Returns the inputs as the job reads them if it keeps its results. Any change affects the first step, because the
     * sizes of all inputs determine the partitions and the joins of a job.
     */
    private CheckedInputs.Builder compareInputs(JobInputs inputs) throws IOException, TaskException {
        JobInputs.Listing listing = inputs.list();
        PlannerPaths now = PathFingerprints.of(job, inputs, listing).paths();
        planned.getDataSetVersionsMap().forEach((name, version) -> {
            if (now.getDataSetVersionsOrDefault(name, 0) != version) {
                changes.add(ChangedCode.change(1, false, "the data set " + name + " has a new version"));
            }
        });
        boolean hasChanged = false;
        for (var input : (before.hasPaths() ? before.getPaths() : planned)
                .getInputStatesMap()
                .entrySet()) {
            InputState state = now.getInputStatesOrDefault(input.getKey(), InputState.getDefaultInstance());
            if (!InputFile.isSameState(input.getValue().getVersions(), state.getVersions())) {
                addChange(inputs, input.getKey(), input.getValue().getNames() == state.getNames());
                hasChanged = true;
            }
        }
        if (!hasChanged) {
            return before.toBuilder();
        }
        CheckedInputs.Builder checked = before.toBuilder()
                .setPaths(now.toBuilder().clearDataSets().putAllDataSets(planned.getDataSetsMap()))
                .setState(InputFile.state(listing.files()))
                .setStep(kept.getStep())
                .clearRepaired()
                .putAllRepaired(repairedFiles(listing));
        if (checked.build().getSerializedSize() > MAX_REPAIRED_BYTES) {
            changes.add(ChangedCode.change(kept.getStepNumber(), true, "too many input files have changed"));
            checked.clearRepaired();
        }
        return checked;
    }

    private void addChange(JobInputs inputs, String name, boolean hasSameFiles) {
        String input = "the input "
                + inputs.patterns().stream()
                        .filter(pattern -> pattern.name().equals(name))
                        .limit(3)
                        .map(InputPattern::displayName)
                        .collect(Collectors.joining(", "));
        changes.add(ChangedCode.change(1, false, input + " has changed"));
        int reader = planned.getReadInputsOrDefault(name, 0);
        if (reader > 0 && reader < kept.getStepNumber()) {
            changes.add(ChangedCode.change(reader, true, input + " has changed after a finished step read it"));
        } else if (reader > 0 && !hasSameFiles) {
            changes.add(ChangedCode.change(reader, true, "files of " + input + " were added, removed or emptied"));
        }
    }

    private Map<String, RepairedFile> repairedFiles(JobInputs.Listing listing) throws IOException, TaskException {
        Map<String, InputFile> files = new HashMap<>();
        listing.files().forEach(file -> files.put(file.path(), file));
        changed(kept.getCommittedSplitsList(), files).stream()
                .findFirst()
                .ifPresent(file -> changes.add(ChangedCode.change(
                        kept.getStepNumber(),
                        true,
                        "the file " + file.displayName() + " has changed after a finished task read it")));
        Map<String, RepairedFile> repaired =
                new TreeMap<>(RepairedFiles.in(before, kept.getStep()).byPath());
        changed(kept.getOpenSplitsList(), files)
                .forEach(file -> repaired.put(
                        file.path(),
                        RepairedFile.newBuilder()
                                .setLength(file.length())
                                .setVersion(file.version())
                                .build()));
        return repaired;
    }

    private List<InputFile> changed(List<ByteString> splits, Map<String, InputFile> files)
            throws IOException, TaskException {
        RepairedFiles earlier = RepairedFiles.in(before, kept.getStep());
        OutputArea area = job.output().area();
        List<InputFile> changed = new ArrayList<>();
        for (ByteString split : splits) {
            control.check();
            for (FileRange range : earlier.applyTo(SplitStore.resolve(split.toByteArray(), area))
                    .ranges()) {
                InputFile file = files.get(range.path());
                if (file != null && !FileVersion.isSame(range.version(), file.version())) {
                    changed.add(file);
                }
            }
        }
        return changed;
    }
}
