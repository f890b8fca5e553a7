package dev.jangada.master.leader.message;

import dev.jangada.core.Blob;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.core.state.Worker;
import dev.jangada.core.value.RetryRestrictions;
import dev.jangada.master.codec.AttemptCodec;
import dev.jangada.master.codec.BlobCodec;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.codec.SpecCodec;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.WinningPart;
import java.util.List;
import java.util.Optional;

/** Builds the job descriptions and task assignments that the leader sends to workers. All methods are pure. */
public final class JobMessages {
    private JobMessages() {}

    public static JobDescription describe(Job job, ClusterState state, String clusterId) {
        JobDescription.Builder description = JobDescription.newBuilder()
                .setJob(job.id().value())
                .setRequest(SpecCodec.encode(job.spec()))
                .setClusterId(clusterId)
                .setClusterIncarnation(job.incarnation());
        job.plan().ifPresent(plan -> description.setPlan(AttemptCodec.encode(plan)));
        job.steps().step().ifPresent(step -> description.setStep(StepMessages.describe(step, state)));
        return description.build();
    }

    public static Assignment assign(Attempt attempt, Job job, ClusterState state) {
        Assignment.Builder assignment = Assignment.newBuilder().setAttempt(IdCodec.encode(attempt.id()));
        TaskKind kind = attempt.id().task().kind();
        switch (kind) {
            case MAP ->
                assignment.setSplit(BlobCodec.encode(split(job, attempt.task().index())));
            case REDUCE -> assignment.setRequiredVersion(job.mapOutputsVersion());
            case PUBLISH -> addWinners(job, state.lastStep(job), assignment);
            case PLAN -> assignment.setClusterSlots(slots(state));
            case ABORT -> {
                // An abort task needs only the job description.
            }
        }
        RetryRestrictions restrictions = attempt.task().restrictions();
        assignment.setAlone(restrictions.runsAlone());
        restrictions.skips().forEach(record -> assignment.addSkip(record.position()));
        return assignment.build();
    }

    private static int slots(ClusterState state) {
        int slots = 0;
        for (Worker worker : state.workers()) {
            slots += worker.state() == WorkerState.ACTIVE ? worker.profile().slots() : 0;
        }
        return slots;
    }

    private static Blob split(Job job, int index) {
        List<Blob> splits = job.splits();
        return index < splits.size() ? splits.get(index) : Blob.EMPTY;
    }

    /** Adds the committed output parts. In a job with several steps, the last step wrote all of them. */
    private static void addWinners(Job job, Optional<Job> lastStep, Assignment.Builder assignment) {
        String step = lastStep.map(last -> last.id().value()).orElse("");
        for (Stage stage : lastStep.orElse(job).stages()) {
            for (int i = 0; i < stage.size(); i++) {
                stage.task(i)
                        .flatMap(Task::committed)
                        .ifPresent(winner -> winner.part()
                                .ifPresent(part -> assignment.addWinners(WinningPart.newBuilder()
                                        .setPart(AttemptCodec.encode(part))
                                        .setAttemptNumber(winner.number())
                                        .setStep(step))));
            }
        }
    }
}
