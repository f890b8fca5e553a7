package dev.jangada.worker.task.resume;

import com.google.protobuf.ByteString;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PlanHistory;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.graph.BroadcastValue;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.PlannerPaths;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.job.JobCache;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.PathFingerprints;
import dev.jangada.worker.job.PlannerStates;
import dev.jangada.worker.job.StepPlan;
import dev.jangada.worker.job.UnsharedPathException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs a check task, which compares the current code and inputs of a suspended job with its finished work. It changes
 * nothing that the job uses. The masters decide from the changes that it reports what the job keeps. A permanent
 * failure refuses the request to resume the job.
 */
public final class CheckAttempt {
    private final JobRuntime job;
    private final AttemptRef attempt;
    private final FinishedWork kept;
    private final AttemptControl control;

    /** What the planners recorded up to the current step. It is empty if the job is at its beginning. */
    private final PathFingerprints planned;

    private final List<WorkChange> changes = new ArrayList<>();

    public CheckAttempt(JobRuntime job, Assignment assignment, AttemptControl control) {
        this.control = control;
        this.job = job;
        this.attempt = assignment.getAttempt();
        this.kept = assignment.getFinishedWork();
        ByteString latest = kept.getShared().isEmpty() ? kept.getFrom() : kept.getShared();
        this.planned = PathFingerprints.in(PlannerStates.revised(latest, job.checkedInputs()))
                .orElse(new PathFingerprints(PlannerPaths.getDefaultInstance()));
    }

    public AttemptOutcome run(JobGraph graph) throws IOException, TaskException {
        if (!job.request().getArtifactsList().equals(kept.getRequest().getArtifactsList())) {
            job.classes().checkHostIndependence();
        }
        job.output().checkTables(graph);
        if (job.description().hasPlan() && !job.output().area().isPrepared()) {
            throw new UnsharedPathException(
                    job.output()
                            .whyFinished()
                            .orElseGet(() -> "worker " + job.context().worker().getWorker()
                                    + " does not see the job's staging directory: mount it there or, if it"
                                    + " was deleted, run the job again"),
                    null);
        }
        PlanIdentity identity = job.classes().identity(graph, job.request());
        JobCache.of(job.request()).ifPresent(cache -> cache.check(identity));
        compareCode(identity);
        if (graph.writes() && !planned.history().isEmpty()) {
            changes.addAll(new OpenedFiles(job).changes(kept.getStepNumber(), control));
        }
        ChangedInputs inputs = new ChangedInputs(job, graph, kept, planned.paths(), control);
        List<WorkChange> ofInputs = inputs.compare();
        changes.addAll(ofInputs);
        RevisedStates states = new RevisedStates(job, attempt, control, identity, changes);
        if (!planned.history().isEmpty()) {
            states.revise(kept, ofInputs.isEmpty());
        }
        CheckOutcome.Builder outcome = states.addTo(inputs.outcome(states.replacements()));
        // Later changes do not matter, because the job continues before the first one that it heeds.
        changes.sort(Comparator.comparingInt(WorkChange::getStep).thenComparing(WorkChange::getOfReduces));
        Stream.concat(
                        changes.stream().limit(1),
                        changes.stream().filter(WorkChange::getIncompatible).limit(1))
                .distinct()
                .forEach(outcome::addChanges);
        return AttemptOutcome.newBuilder().setChecked(outcome).build();
    }

    private void compareCode(PlanIdentity identity) {
        PlanHistory history = planned.history();
        JobRequest old = kept.getRequest();
        boolean isReplaced = !old.getArtifactsList().equals(job.request().getArtifactsList())
                || !old.getArgumentsList().equals(job.request().getArgumentsList())
                || JobRequests.workerOptions(old).getEnvironmentVersion()
                        != JobRequests.workerOptions(job.request()).getEnvironmentVersion();
        if (history.isEmpty()) {
            if (isReplaced) {
                // A data set is prepared with the types of the old code, even if no work is kept.
                refuseIf(job.request().getOutput().hasDataSet(), "the job has no record of its old types");
                changes.add(ChangedInputs.change(1, true, "the job has no record of its old code"));
            }
            return;
        }
        refuseIf(
                PlanIdentity.ofSubmission(identity.graph()) != planned.paths().getSubmission(),
                "the new code loads or saves other data sets, or has another kind of output");
        if (isReplaced && kept.getHasPlan() && StepPlan.decode(kept.getShared()).isWhole()) {
            changes.add(ChangedInputs.change(1, true, "one task has run the whole job"));
        }
        PlanCursor start =
                PlanCursor.decode(PlannerStates.plan(PlannerStates.revised(kept.getFrom(), job.checkedInputs())));
        List<PlanHistory.Change> found = new ArrayList<>(history.changes(identity, start, kept.getStepNumber()));
        job.classes()
                .fileReaders(identity.graph())
                .ifPresent(readers -> found.addAll(history.readsOfFiles(identity, kept.getStepNumber(), readers)));
        // A script keeps only remembered results there, but a Java function can keep anything for any other.
        boolean usesStore = identity.graph().traits().statedCode().isEmpty()
                && identity.graph().broadcastValues().stream().anyMatch(BroadcastValue.JobStore.class::isInstance);
        if (usesStore && !found.isEmpty()) {
            found.add(new PlanHistory.Change(1, false, false, "the write-once store may have entries of the old code"));
        }
        for (PlanHistory.Change change : found) {
            changes.add(ChangedInputs.change(change.step(), change.isIncompatible(), change.reason()).toBuilder()
                    .setOfReduces(change.isOfReduces())
                    .build());
        }
    }

    private static void refuseIf(boolean isRefused, String problem) {
        if (isRefused) {
            throw new JobDefinitionException(problem + ": run it as a new job");
        }
    }
}
