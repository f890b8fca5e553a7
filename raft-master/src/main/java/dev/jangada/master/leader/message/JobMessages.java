package dev.jangada.master.leader.message;

import dev.jangada.core.Blob;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.StoredSplit;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.retry.RetryRestrictions;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import dev.jangada.master.codec.BlobCodec;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.WinningPart;
import java.util.List;

/** Builds the job descriptions and task assignments that the leader sends to workers. All methods are pure. */
public final class JobMessages {
    /**
     * A pool of preemptible workers may have just begun to grow, so jobs are planned for at least this number of slots.
     */
    private static final int MIN_POOL_SLOTS = 64;

    private JobMessages() {}

    public static JobDescription describe(Step step, ClusterState state, String clusterId) {
        Job job = step.job();
        ResumeState resume = job.resume();
        // The check of a request runs with the code that the request brings.
        JobSpec spec = resume.pending()
                .map(pending -> pending.request().applyTo(job.spec()))
                .orElse(job.spec());
        JobDescription.Builder description = JobDescription.newBuilder()
                .setJob(step.id().value())
                .setRequest(Codecs.SPEC.encode(spec))
                .setVersion(resume.version())
                .setClusterId(clusterId)
                .setClusterIncarnation(job.incarnation());
        step.plan()
                .ifPresent(plan -> description.setPlan(Codecs.PLAN.encode(
                        plan.withOutline(new PlanOutline(plan.outline().entry(), List.of(), Blob.EMPTY, Blob.EMPTY)))));
        if (!step.id().isFirst()) {
            description.setStep(StepMessages.describe(step, state));
        }
        resume.revision().ifPresent(revision -> description.setCheckedInputs(BlobCodec.encode(revision.inputs())));
        return description.build();
    }

    public static Assignment assign(Attempt attempt, Step step, ClusterState state) {
        Assignment.Builder assignment = Assignment.newBuilder().setAttempt(IdCodec.encode(attempt.id()));
        TaskKind kind = attempt.id().task().kind();
        switch (kind) {
            case MAP ->
                assignment.setSplit(BlobCodec.encode(split(step, attempt.task().index())));
            case REDUCE -> {
                assignment.setRequiredVersion(step.mapOutputsVersion());
                step.shuffle()
                        .layout()
                        .map(layout ->
                                Codecs.SLICE.encode(layout.slice(attempt.task().index())))
                        .ifPresent(assignment::setSlice);
            }
            case PUBLISH -> addWinners(step.job().currentStep(), assignment);
            case PLAN -> assignment.setClusterSlots(slots(state, step.job()));
            case CHECK -> assignment.setFinishedWork(finishedWork(step.job()));
            case ABORT -> {
                // An abort task needs only the step description.
            }
        }
        assignment.putAllResources(state.needs(attempt.id().task()).amounts());
        RetryRestrictions restrictions = attempt.task().restrictions();
        assignment.setAlone(restrictions.runsAlone());
        assignment.setDescribeOnly(step.job().deaths(attempt.id().task()).killsWorkers());
        restrictions.skips().forEach(record -> assignment.addSkip(record.position()));
        return assignment.build();
    }

    /** After a rollback, lost workers count too. The steps are then divided as before, which keeps a killer's index. */
    private static int slots(ClusterState state, Job job) {
        boolean countsLost = job.taken().undone() > 0;
        int slots = 0;
        for (Worker worker : state.workers()) {
            boolean isLost = worker.isSuspected() || worker.state() == WorkerState.FENCED;
            slots += worker.state() == WorkerState.ACTIVE || (countsLost && isLost)
                    ? worker.profile().slots()
                    : 0;
        }
        boolean hasPool =
                state.workers().stream().anyMatch(worker -> worker.profile().isPreemptible());
        return hasPool ? Math.max(MIN_POOL_SLOTS, slots) : slots;
    }

    private static FinishedWork finishedWork(Job job) {
        Step step = job.currentStep();
        FinishedWork.Builder kept = FinishedWork.newBuilder()
                .setStep(step.id().value())
                .setStepNumber(job.position())
                .setFrom(BlobCodec.encode(step.spec().from()))
                .setShared(BlobCodec.encode(step.plan().map(PlanSummary::shared).orElse(Blob.EMPTY)))
                .setHasPlan(step.plan().isPresent())
                .setListsAgain(job.resume()
                        .pending()
                        .filter(pending -> pending.request().fromStep() == 1)
                        .isPresent())
                .setRequest(Codecs.SPEC.encode(job.spec()));
        job.checkpoints()
                .latest()
                .ifPresent(to ->
                        kept.setCheckpointFrom(BlobCodec.encode(to.from())).setCheckpointSteps(to.steps()));
        for (int i = 0; kept.getHasPlan() && i < step.splits().size(); i++) {
            if (step.stage(TaskKind.MAP).orElseThrow().state(i) == TaskState.COMMITTED) {
                kept.addCommittedSplits(BlobCodec.encode(split(step, i)));
            } else {
                kept.addOpenSplits(BlobCodec.encode(split(step, i)));
            }
        }
        return kept.build();
    }

    private static Blob split(Step step, int index) {
        List<Blob> splits = step.splits();
        return index < splits.size() ? StoredSplit.content(splits.get(index)) : Blob.EMPTY;
    }

    /** Adds the committed output parts. In a job with several steps, the last step wrote all of them. */
    private static void addWinners(Step last, Assignment.Builder assignment) {
        String step = last.id().isFirst() ? "" : last.id().value();
        for (Attempt winner : last.committedParts()) {
            assignment.addWinners(WinningPart.newBuilder()
                    .setPart(Codecs.PART.encode(winner.part().orElseThrow()))
                    .setAttemptNumber(winner.number())
                    .setStep(step));
        }
    }
}
