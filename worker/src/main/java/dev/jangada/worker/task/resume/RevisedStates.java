package dev.jangada.worker.task.resume;

import com.google.protobuf.ByteString;
import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.source.StagePlanner;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.JobGraph;
import dev.jangada.planner.PlanIdentity;
import dev.jangada.planner.physical.NextStep;
import dev.jangada.planner.physical.PlanCursor;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.FollowingStep;
import dev.jangada.protocol.v1.Successor;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.storage.Storage;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.Outcomes;
import dev.jangada.worker.job.JobInputs;
import dev.jangada.worker.job.JobListing;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.job.PathFingerprints;
import dev.jangada.worker.job.PlannerStates;
import dev.jangada.worker.job.StepPlan;
import dev.jangada.worker.local.UntrustedFiles;
import dev.jangada.worker.task.report.ResultMessages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rewrites the states from which a resumed job may continue, so that they fit its new program. These are the position
 * of its checkpoint, and the position and the plan of its current step. If one cannot be rewritten, that is a change of
 * the step before it, and the masters go back further. Used once, by one thread.
 */
final class RevisedStates {
    /** They share the room of the checked inputs with the list of repaired files. */
    private static final int MAX_PLAN_BYTES = 192 << 10;

    private final JobRuntime job;
    private final AttemptRef attempt;
    private final AttemptControl control;
    private final PlanIdentity identity;
    private final JobGraph graph;
    private final List<WorkChange> changes;
    private final Map<String, ByteString> replacements = new TreeMap<>();
    private final CheckOutcome.Builder outcome = CheckOutcome.newBuilder();

    /** Creates the states. {@code changes} has those that are known, and gets any that are found here. */
    RevisedStates(
            JobRuntime job,
            AttemptRef attempt,
            AttemptControl control,
            PlanIdentity identity,
            List<WorkChange> changes) {
        this.job = job;
        this.attempt = attempt;
        this.control = control;
        this.identity = identity;
        this.graph = identity.graph();
        this.changes = changes;
    }

    /** Returns the new states, by the {@linkplain PlannerStates#keyOf keys} of those that the masters have. */
    Map<String, ByteString> replacements() {
        return replacements;
    }

    /** Adds what the masters must change in the current step if they keep it. */
    CheckOutcome.Builder addTo(CheckOutcome.Builder found) {
        return found.mergeFrom(outcome.build());
    }

    void revise(FinishedWork kept, boolean hasSameInputs) throws IOException, TaskException {
        if (!kept.getCheckpointFrom().equals(kept.getFrom())) {
            revisePosition(kept.getCheckpointFrom(), kept.getCheckpointSteps(), hasSameInputs);
        }
        revisePosition(kept.getFrom(), kept.getStepNumber() - 1, hasSameInputs);
        if (!kept.getShared().isEmpty() && mayKeep(kept.getStepNumber())) {
            revisePlan(kept);
        }
    }

    /** Returns whether the plan of a step, and the results of all earlier ones, may fit the new program. */
    private boolean mayKeep(int step) {
        return changes.stream()
                .filter(WorkChange::getIncompatible)
                .noneMatch(change -> change.getStep() < step || (change.getStep() == step && !change.getOfReduces()));
    }

    private void revisePosition(ByteString original, int finishedSteps, boolean hasSameInputs)
            throws IOException, TaskException {
        boolean isLost = changes.stream().anyMatch(each -> each.getIncompatible() && each.getStep() <= finishedSteps);
        if (original.isEmpty() || isLost) {
            return;
        }
        ByteString state = PlannerStates.revised(original, job.checkedInputs());
        PathFingerprints view = PathFingerprints.in(state).orElseThrow();
        PlanCursor old = PlanCursor.decode(PlannerStates.plan(state));
        Optional<PlanCursor> cursor = view.history().translate(identity, old);
        String problem = "the job now needs a result that it has released, or ends a loop sooner";
        if (cursor.isPresent() && view.history().hasOtherStages(identity, old)) {
            cursor = hasSameInputs ? continued(cursor.get()) : Optional.empty();
            problem = "the query has changed in a part that has finished";
        }
        if (cursor.isEmpty()) {
            changes.add(ChangedInputs.change(finishedSteps, true, problem));
        } else {
            replace(original, PlannerStates.encode(revised(view), cursor.get().encode()));
        }
    }

    private Optional<PathFingerprints> revised(PathFingerprints view) {
        return Optional.of(view.with(view.history().revised(identity), graph));
    }

    private void replace(ByteString original, ByteString revised) {
        if (!revised.equals(original)) {
            replacements.put(PlannerStates.keyOf(original), revised);
        }
    }

    /** Lets a staged operator continue the stages that another one has run. */
    private Optional<PlanCursor> continued(PlanCursor cursor) throws IOException, TaskException {
        Path work = job.makeWork(attempt);
        try {
            Storage storage = new JobListing(job, graph).storage();
            TaskEnvironment environment = new TaskEnvironment(
                    work,
                    job.context().attemptMemoryBytes(),
                    storage,
                    job.output().area(),
                    ProgressSink.NONE,
                    control);
            SplitRequest request = new SplitRequest(
                    JobInputs.of(job.request(), graph.inputNames(), cursor, storage)
                            .patterns(),
                    cursor.partitions(),
                    JobRequests.workerOptions(job.request()).getSplitBytes(),
                    Math.max(1, cursor.slots()));
            Optional<StagedOperator.Continuation> next = StagePlanner.resume(graph, cursor, request, environment);
            next.map(StagedOperator.Continuation::caveat)
                    .filter(caveat -> !caveat.isEmpty())
                    .map(SecretMask.current()::apply)
                    .ifPresent(caveat -> outcome.setCaveat(Outcomes.head(caveat, Outcomes.WHERE_LENGTH)));
            return next.map(each -> cursor.withStages(cursor.stages().continued(each.state())));
        } finally {
            UntrustedFiles.deleteTree(work);
        }
    }

    private void revisePlan(FinishedWork kept) {
        ByteString state = PlannerStates.revised(kept.getShared(), job.checkedInputs());
        StepPlan plan = StepPlan.decode(state);
        if (plan.isWhole()) {
            return;
        }
        PathFingerprints view = PathFingerprints.in(state).orElseThrow();
        Optional<PlanCursor> position = view.history().translate(identity, plan.position());
        if (position.isEmpty()) {
            changes.add(ChangedInputs.change(kept.getStepNumber(), true, "the job now needs other results"));
            return;
        }
        ByteString revised = PlannerStates.encode(revised(view), new StepPlan(plan.ranges(), position.get()).encode());
        if (!revised.equals(kept.getShared()) && revised.size() > MAX_PLAN_BYTES) {
            changes.add(
                    ChangedInputs.change(kept.getStepNumber(), true, "the plan of the step is too large to change"));
            return;
        }
        replace(kept.getShared(), revised);
        outcome.addAllNeeds(ResultMessages.needs(graph.needs(position.get())));
        if (!revised.equals(state)) {
            Successor.Builder successor = outcome.getSuccessorBuilder();
            for (NextStep next :
                    graph.step(position.get(), kept.getStep()).next().stream().toList()) {
                successor.setNext(FollowingStep.newBuilder()
                        .setFrom(PlannerStates.encode(
                                revised(view), next.cursor().encode()))
                        .addAllKeeps(next.retainedSteps()));
            }
        }
    }
}
