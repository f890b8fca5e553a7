package dev.jangada.worker.task.resume;

import dev.jangada.api.Resources;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.GraphSignature;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.physical.StepOperators;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.CheckedInputs;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.JobCode;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.PlannerPaths;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.job.JobPaths;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.OperatorCode;
import dev.jangada.worker.job.PathFingerprints;
import dev.jangada.worker.job.StepPlan;
import dev.jangada.worker.job.UnsharedPathException;
import dev.jangada.worker.task.report.ResultMessages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a check task, which compares the current code and inputs of a suspended job with its finished work. It changes
 * nothing that the job uses. The masters decide from the changes that it reports what the job keeps. A permanent
 * failure refuses the request to resume the job.
 */
public final class CheckAttempt {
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
        ChangedInputs inputs = new ChangedInputs(job, graph, kept, planned, control);
        CheckOutcome.Builder outcome = inputs.compare(code, changes).addAllNeeds(ResultMessages.needs(needs));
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
}
