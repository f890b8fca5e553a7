package dev.jangada.master.codec;

import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.SavedAttemptEnded;
import dev.jangada.protocol.v1.SavedCheckpointWritten;
import dev.jangada.protocol.v1.SavedCleanupSkipped;
import dev.jangada.protocol.v1.SavedHistoryEntry;
import dev.jangada.protocol.v1.SavedJobStateChanged;
import dev.jangada.protocol.v1.SavedJoinSplit;
import dev.jangada.protocol.v1.SavedLeaderChanged;
import dev.jangada.protocol.v1.SavedOutputsLost;
import dev.jangada.protocol.v1.SavedOutputsRestored;
import dev.jangada.protocol.v1.SavedRecordSkipped;
import dev.jangada.protocol.v1.SavedRollback;
import dev.jangada.protocol.v1.SavedSpeculationStarted;
import dev.jangada.protocol.v1.SavedTaskRequeued;
import dev.jangada.protocol.v1.SavedUploadFailed;
import java.util.Optional;

/** Converts a job's history to and from protobuf. A new kind of event does not compile until it has an encoding. */
final class HistoryCodec {
    private HistoryCodec() {}

    static SavedHistoryEntry encode(HistoryEntry entry) {
        SavedHistoryEntry.Builder saved = SavedHistoryEntry.newBuilder()
                .setTimeMillis(entry.timeMillis())
                .setTerm(entry.term())
                .setIndex(entry.index());
        return entry.event().accept(new Encoder(saved)).build();
    }

    private record Encoder(SavedHistoryEntry.Builder saved)
            implements JobHistoryEvent.Visitor<SavedHistoryEntry.Builder> {
        @Override
        public SavedHistoryEntry.Builder jobStateChanged(JobHistoryEvent.JobStateChanged event) {
            return saved.setJobStateChanged(SavedJobStateChanged.newBuilder()
                    .setTo(StateEnums.JOB.encode(event.to()))
                    .setReason(event.reason()));
        }

        @Override
        public SavedHistoryEntry.Builder leaderChanged(JobHistoryEvent.LeaderChanged event) {
            return saved.setLeaderChanged(
                    SavedLeaderChanged.newBuilder().setLeader(event.leader()).setOutageMillis(event.outageMillis()));
        }

        @Override
        public SavedHistoryEntry.Builder speculationStarted(JobHistoryEvent.SpeculationStarted event) {
            return saved.setSpeculationStarted(SavedSpeculationStarted.newBuilder()
                    .setAttempt(IdCodec.encode(event.attempt()))
                    .setWorker(IdCodec.encode(event.worker()))
                    .setReason(event.reason()));
        }

        @Override
        public SavedHistoryEntry.Builder attemptEnded(JobHistoryEvent.AttemptEnded event) {
            SavedAttemptEnded.Builder ended = SavedAttemptEnded.newBuilder()
                    .setAttempt(IdCodec.encode(event.attempt()))
                    .setWorker(IdCodec.encode(event.worker()))
                    .setState(StateEnums.ATTEMPT.encode(event.state()))
                    .setReason(event.reason());
            event.failure().map(AttemptCodec::encode).ifPresent(ended::setFailure);
            return saved.setAttemptEnded(ended);
        }

        @Override
        public SavedHistoryEntry.Builder outputsLost(JobHistoryEvent.OutputsLost event) {
            SavedOutputsLost.Builder lost = SavedOutputsLost.newBuilder()
                    .setHolder(IdCodec.encode(event.holder()))
                    .setCount(event.count())
                    .addAllMaps(event.maps())
                    .setCause(event.cause());
            lost.setStep(event.step().value());
            return saved.setOutputsLost(lost);
        }

        @Override
        public SavedHistoryEntry.Builder taskRequeued(JobHistoryEvent.TaskRequeued event) {
            return saved.setTaskRequeued(SavedTaskRequeued.newBuilder()
                    .setJob(event.task().step().value())
                    .setStage(IdCodec.encode(event.task().kind()))
                    .setIndex(event.task().index())
                    .setReason(StateEnums.RETRY_REASON.encode(event.reason())));
        }

        @Override
        public SavedHistoryEntry.Builder recordSkipped(JobHistoryEvent.RecordSkipped event) {
            return saved.setRecordSkipped(SavedRecordSkipped.newBuilder()
                    .setJob(event.task().step().value())
                    .setStage(IdCodec.encode(event.task().kind()))
                    .setIndex(event.task().index())
                    .setWhere(event.where()));
        }

        @Override
        public SavedHistoryEntry.Builder suspensionChanged(JobHistoryEvent.SuspensionChanged event) {
            return saved.setSuspensionChanged(event.text());
        }

        @Override
        public SavedHistoryEntry.Builder priorityChanged(JobHistoryEvent.PriorityChanged event) {
            return saved.setPriorityChanged(JobRequests.encode(event.priority()));
        }

        @Override
        public SavedHistoryEntry.Builder cleanupSkipped(JobHistoryEvent.CleanupSkipped event) {
            return saved.setCleanupSkipped(SavedCleanupSkipped.newBuilder().setReason(event.reason()));
        }

        @Override
        public SavedHistoryEntry.Builder stepBegan(JobHistoryEvent.StepBegan event) {
            event.done().map(AttemptCodec::encode).ifPresent(saved::setStepDone);
            return saved.setStepBegan(event.step().value());
        }

        @Override
        public SavedHistoryEntry.Builder stepsUndone(JobHistoryEvent.StepsUndone event) {
            event.rollback()
                    .ifPresent(to -> saved.setRollback(SavedRollback.newBuilder()
                            .setSteps(to.steps())
                            .setIteration(to.iteration())
                            .setUndoneSteps(to.undoneSteps())));
            return saved.setStepsUndone(event.cause());
        }

        @Override
        public SavedHistoryEntry.Builder checkpointWritten(JobHistoryEvent.CheckpointWritten event) {
            return saved.setCheckpointWritten(SavedCheckpointWritten.newBuilder()
                    .setSteps(event.steps())
                    .setIteration(event.iteration())
                    .setTookMillis(event.tookMillis()));
        }

        @Override
        public SavedHistoryEntry.Builder uploadFailed(JobHistoryEvent.UploadFailed event) {
            return saved.setUploadFailed(SavedUploadFailed.newBuilder()
                    .setOutput(IdCodec.encode(event.output()))
                    .setWorker(IdCodec.encode(event.worker()))
                    .setCause(event.cause()));
        }

        @Override
        public SavedHistoryEntry.Builder outputsRestored(JobHistoryEvent.OutputsRestored event) {
            return saved.setOutputsRestored(SavedOutputsRestored.newBuilder()
                    .setHolder(IdCodec.encode(event.holder()))
                    .setTasks(event.tasks())
                    .setPosition(event.position()));
        }

        @Override
        public SavedHistoryEntry.Builder joinSplit(JobHistoryEvent.JoinSplit event) {
            return saved.setJoinSplit(SavedJoinSplit.newBuilder()
                    .setStep(event.step().value())
                    .setRanges(event.ranges())
                    .setTasks(event.tasks()));
        }

        @Override
        public SavedHistoryEntry.Builder checkpointAbandoned(JobHistoryEvent.CheckpointAbandoned event) {
            return saved.setCheckpointAbandoned(event.reason());
        }
    }

    static HistoryEntry decode(SavedHistoryEntry entry) throws MalformedMessageException {
        return new HistoryEntry(entry.getTimeMillis(), entry.getTerm(), entry.getIndex(), decodeWhat(entry));
    }

    private static JobHistoryEvent decodeWhat(SavedHistoryEntry entry) throws MalformedMessageException {
        return switch (entry.getEventCase()) {
            case JOB_STATE_CHANGED ->
                new JobHistoryEvent.JobStateChanged(
                        StateEnums.JOB.decode(entry.getJobStateChanged().getTo()),
                        entry.getJobStateChanged().getReason());
            case LEADER_CHANGED ->
                new JobHistoryEvent.LeaderChanged(
                        entry.getLeaderChanged().getLeader(),
                        entry.getLeaderChanged().getOutageMillis());
            case SPECULATION_STARTED ->
                new JobHistoryEvent.SpeculationStarted(
                        IdCodec.decode(entry.getSpeculationStarted().getAttempt()),
                        IdCodec.decode(entry.getSpeculationStarted().getWorker()),
                        entry.getSpeculationStarted().getReason());
            case ATTEMPT_ENDED -> decode(entry.getAttemptEnded());
            case OUTPUTS_LOST -> decode(entry.getOutputsLost());
            case OUTPUTS_RESTORED -> decode(entry.getOutputsRestored());
            case TASK_REQUEUED -> decode(entry.getTaskRequeued());
            case RECORD_SKIPPED -> decode(entry.getRecordSkipped());
            case SUSPENSION_CHANGED -> new JobHistoryEvent.SuspensionChanged(entry.getSuspensionChanged());
            case PRIORITY_CHANGED -> new JobHistoryEvent.PriorityChanged(SpecCodec.decode(entry.getPriorityChanged()));
            case CLEANUP_SKIPPED ->
                new JobHistoryEvent.CleanupSkipped(entry.getCleanupSkipped().getReason());
            case STEP_BEGAN ->
                new JobHistoryEvent.StepBegan(
                        IdCodec.step(entry.getStepBegan()),
                        entry.hasStepDone() ? Optional.of(AttemptCodec.decode(entry.getStepDone())) : Optional.empty());
            case STEPS_UNDONE ->
                new JobHistoryEvent.StepsUndone(
                        entry.getStepsUndone(),
                        entry.hasRollback() ? Optional.of(decode(entry.getRollback())) : Optional.empty());
            case UPLOAD_FAILED -> decode(entry.getUploadFailed());
            case JOIN_SPLIT -> decode(entry.getJoinSplit());
            case CHECKPOINT_WRITTEN -> decode(entry.getCheckpointWritten());
            case CHECKPOINT_ABANDONED -> new JobHistoryEvent.CheckpointAbandoned(entry.getCheckpointAbandoned());
            case EVENT_NOT_SET -> throw new MalformedMessageException("a history entry says nothing");
        };
    }

    private static JobHistoryEvent decode(SavedJoinSplit split) throws MalformedMessageException {
        return new JobHistoryEvent.JoinSplit(IdCodec.step(split.getStep()), split.getRanges(), split.getTasks());
    }

    private static JobHistoryEvent decode(SavedOutputsRestored restored) throws MalformedMessageException {
        return new JobHistoryEvent.OutputsRestored(
                IdCodec.decode(restored.getHolder()), restored.getTasks(), restored.getPosition());
    }

    private static JobHistoryEvent decode(SavedOutputsLost lost) throws MalformedMessageException {
        return new JobHistoryEvent.OutputsLost(
                IdCodec.step(lost.getStep()),
                IdCodec.decode(lost.getHolder()),
                lost.getCount(),
                lost.getMapsList(),
                lost.getCause());
    }

    private static JobHistoryEvent decode(SavedAttemptEnded ended) throws MalformedMessageException {
        return new JobHistoryEvent.AttemptEnded(
                IdCodec.decode(ended.getAttempt()),
                IdCodec.decode(ended.getWorker()),
                StateEnums.ATTEMPT.decode(ended.getState()),
                StateCodec.decodeFailure(ended.getFailure()),
                ended.getReason());
    }

    private static JobHistoryEvent decode(SavedRecordSkipped skipped) throws MalformedMessageException {
        return new JobHistoryEvent.RecordSkipped(
                IdCodec.task(skipped.getJob(), skipped.getStage(), skipped.getIndex()), skipped.getWhere());
    }

    private static JobHistoryEvent decode(SavedTaskRequeued again) throws MalformedMessageException {
        return new JobHistoryEvent.TaskRequeued(
                IdCodec.task(again.getJob(), again.getStage(), again.getIndex()),
                StateEnums.RETRY_REASON.decode(again.getReason()));
    }

    private static JobHistoryEvent decode(SavedCheckpointWritten written) {
        return new JobHistoryEvent.CheckpointWritten(
                written.getSteps(), written.getIteration(), written.getTookMillis());
    }

    private static JobHistoryEvent.Rollback decode(SavedRollback to) {
        return new JobHistoryEvent.Rollback(to.getSteps(), to.getIteration(), to.getUndoneSteps());
    }

    private static JobHistoryEvent decode(SavedUploadFailed failed) throws MalformedMessageException {
        return new JobHistoryEvent.UploadFailed(
                IdCodec.decode(failed.getOutput()), IdCodec.decode(failed.getWorker()), failed.getCause());
    }
}
