package dev.jangada.worker.task;

import com.google.protobuf.ByteString;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.GraphSignature;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.planner.physical.StepOperators;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.InputState;
import dev.jangada.protocol.v1.PlannerPaths;
import dev.jangada.protocol.v1.RepairedFile;
import dev.jangada.storage.FileVersion;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.code.OperatorCode;
import dev.jangada.worker.job.JobInputs;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.PathFingerprints;
import dev.jangada.worker.job.StepPlan;
import dev.jangada.worker.job.UnsharedPathException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Runs a check task, which compares the current code and inputs of a suspended job with its finished work. It writes
 * nothing. A permanent failure refuses the request to resume the job.
 */
final class CheckAttempt {
    private final JobRuntime job;
    private final FinishedWork kept;
    private final AttemptControl control;
    private final CheckedInputs before;
    /** What the planners recorded up to the current step. It is empty if the job is at its beginning. */
    private final PlannerPaths planned;

    CheckAttempt(JobRuntime job, FinishedWork kept, AttemptControl control) {
        this.control = control;
        this.job = job;
        this.kept = kept;
        this.before = job.checkedInputs();
        this.planned = paths(kept.getLatest());
    }

    private static PlannerPaths paths(ByteString bytes) {
        return PathFingerprints.in(bytes).map(PathFingerprints::paths).orElse(PlannerPaths.getDefaultInstance());
    }

    AttemptOutcome run(JobGraph graph) throws IOException, TaskException {
        boolean keepsWork = kept.getKeepsPlan() || !kept.getFrom().isEmpty();
        checkGraph(graph, keepsWork);
        if (job.description().hasPlan() && !job.output().area().isPrepared()) {
            throw new UnsharedPathException(
                    "worker " + job.context().worker().getWorker()
                            + " does not see the job's staging directory: mount it there or, if it was deleted, run the job again",
                    null);
        }
        JobInputs inputs = JobInputs.of(
                job.request(), graph.inputNames(), PlanCursor.START, job.paths().storage());
        JobInputs.Listing listing = inputs.list();
        CheckedInputs checked = keepsWork
                ? checkInputs(inputs, listing)
                : CheckedInputs.newBuilder()
                        .setGeneration(before.getGeneration() + 1)
                        .build();
        if (keepsWork && kept.getChangesCode()) {
            checked =
                    checked.toBuilder().clearCode().addAllCode(checkCode(graph)).build();
        }
        return AttemptOutcome.newBuilder().setChecked(checked.toByteString()).build();
    }

    /** Returns the hashes of the new code, after checking that the kept results remain valid with it. */
    private List<Integer> checkCode(JobGraph graph) throws IOException, TaskException {
        List<Integer> now = OperatorCode.hashes(graph);
        BitSet changed =
                OperatorCode.changed(before.getCodeCount() > 0 ? before.getCodeList() : planned.getCodeList(), now);
        if (changed.isEmpty() || kept.getKeepResults()) {
            return now;
        }
        BitSet finished = new BitSet();
        BitSet fixable = new BitSet();
        Optional<StepPlan> plan = Optional.of(kept)
                .filter(FinishedWork::getKeepsPlan)
                .map(work -> StepPlan.decode(work.getLatest()))
                .filter(step -> !step.isWhole()); // A single task leaves nothing to keep.
        if (plan.isPresent()) {
            StepOperators step = graph.operators(plan.get().position());
            finished = operators(step, kept.getCommittedSplitsList(), kept.getKeepsReduces());
            fixable = kept.getHasFailed() ? operators(step, kept.getOpenSplitsList(), true) : fixable;
        }
        BitSet earlier = BitSet.valueOf(paths(kept.getFrom()).getRanOperators().toByteArray());
        new ChangedCode(earlier, finished, fixable, kept.getStepNumber()).check(graph, changed);
        return now;
    }

    /** Returns the operators of some map tasks, and optionally those of the reduce tasks. */
    private BitSet operators(StepOperators step, List<ByteString> splits, boolean includesReduce)
            throws IOException, TaskException {
        BitSet operators = new BitSet();
        OutputArea area = job.output().area();
        for (ByteString split : splits) {
            control.check();
            int branch = step.branches().size() == 1
                    ? 0
                    : SplitStore.resolve(split.toByteArray(), area).source();
            step.branches().get(branch).forEach(operators::set);
        }
        if (includesReduce) {
            step.reduce().forEach(operators::set);
        }
        return operators;
    }

    private void checkGraph(JobGraph graph, boolean keepsWork) {
        if (planned.getOperatorsCount() > 0) {
            GraphSignature.difference(graph, planned.getOperatorsList()).ifPresent(difference -> {
                throw new JobDefinitionException("the new code builds a different job: " + difference
                        + "; a resume cannot change the operators, even with --from-step:"
                        + " change only the code inside functions, or run it as a new job");
            });
        } else if (kept.getChangesCode()
                && (keepsWork || job.request().getOutput().hasDataSet())) {
            // A data set is prepared with the types of the old code, even if no work is kept.
            throw new JobDefinitionException(
                    "the job has no record of its graph to compare the new code with: run it as a new job");
        }
    }

    private CheckedInputs checkInputs(JobInputs inputs, JobInputs.Listing listing) throws IOException, TaskException {
        PlannerPaths now = PathFingerprints.of(job.context(), inputs, listing).paths();
        boolean hasChanged = false;
        for (var input : (before.hasPaths() ? before.getPaths() : planned)
                .getInputStatesMap()
                .entrySet()) {
            InputState state = now.getInputStatesOrDefault(input.getKey(), InputState.getDefaultInstance());
            if (!InputFile.isSameState(input.getValue().getVersions(), state.getVersions())) {
                checkChange(inputs, input.getKey(), input.getValue().getNames() == state.getNames());
                hasChanged = true;
            }
        }
        if (!hasChanged) {
            return before;
        }
        return before.toBuilder()
                .setPaths(now.toBuilder().clearDataSets().putAllDataSets(planned.getDataSetsMap()))
                .setState(InputFile.state(listing.files()))
                .setStep(kept.getStep())
                .clearRepaired()
                .putAllRepaired(repairedFiles(listing))
                .build();
    }

    private void checkChange(JobInputs inputs, String name, boolean hasSameFiles) throws StorageException {
        String shown = inputs.patterns().stream()
                .filter(input -> input.name().equals(name))
                .limit(3)
                .map(InputPattern::displayName)
                .collect(Collectors.joining(", "));
        if (paths(kept.getFrom()).getReadInputsList().contains(name)) {
            throw refusal("the input " + shown + " has changed, and a finished step has read it", 1);
        }
        if (!hasSameFiles && kept.getKeepsPlan() && planned.getReadInputsList().contains(name)) {
            throw refusal(
                    "files of the input " + shown + " were added, removed or emptied after it was divided among tasks",
                    kept.getStepNumber());
        }
    }

    private Map<String, RepairedFile> repairedFiles(JobInputs.Listing listing) throws IOException, TaskException {
        Map<String, InputFile> files = new HashMap<>();
        listing.files().forEach(file -> files.put(file.path(), file));
        Optional<InputFile> read =
                changed(kept.getCommittedSplitsList(), files).stream().findFirst();
        if (read.isPresent()) {
            throw refusal(
                    "the file " + read.get().displayName() + " has changed, and a finished task has read it",
                    kept.getStepNumber());
        }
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

    private static StorageException refusal(String problem, int fromStep) {
        return StorageException.permanent(problem + ": use --from-step " + fromStep + " to discard that work");
    }
}
