package dev.jangada.master.codec;

import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.protocol.v1.SavedAttemptEnded;
import dev.jangada.protocol.v1.SavedCheckpointWritten;
import dev.jangada.protocol.v1.SavedCleanupSkipped;
import dev.jangada.protocol.v1.SavedHistoryEntry;
import dev.jangada.protocol.v1.SavedJobMoved;
import dev.jangada.protocol.v1.SavedJoinSplit;
import dev.jangada.protocol.v1.SavedLeaderChanged;
import dev.jangada.protocol.v1.SavedOutputsLost;
import dev.jangada.protocol.v1.SavedRecordSkipped;
import dev.jangada.protocol.v1.SavedRollback;
import dev.jangada.protocol.v1.SavedSpeculationStarted;
import dev.jangada.protocol.v1.SavedTaskRetried;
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
            return saved.setJobMoved(SavedJobMoved.newBuilder()
                    .setTo(StateEnums.JOB.encode(event.to()))
                    .setBecause(event.reason()));
        }

        @Override
        public SavedHistoryEntry.Builder leaderChanged(JobHistoryEvent.LeaderChanged event) {
            return saved.setLeaderChanged(
                    SavedLeaderChanged.newBuilder().setLeader(event.leader()).setOutageMillis(event.outageMillis()));
        }

        @Override
        public SavedHistoryEntry.Builder speculationStarted(JobHistoryEvent.SpeculationStarted event) {
            return saved.setBackupStarted(SavedSpeculationStarted.newBuilder()
                    .setAttempt(IdCodec.encode(event.attempt()))
                    .setWorker(IdCodec.encode(event.worker()))
                    .setWhy(event.reason()));
        }

        @Override
        public SavedHistoryEntry.Builder attemptEnded(JobHistoryEvent.AttemptEnded event) {
            SavedAttemptEnded.Builder ended = SavedAttemptEnded.newBuilder()
                    .setAttempt(IdCodec.encode(event.attempt()))
                    .setWorker(IdCodec.encode(event.worker()))
                    .setState(StateEnums.ATTEMPT.encode(event.state()))
                    .setWhy(event.reason());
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
            event.step().ifPresent(step -> lost.setStep(step.value()));
            return saved.setOutputsLost(lost);
        }

        @Override
        public SavedHistoryEntry.Builder taskRequeued(JobHistoryEvent.TaskRequeued event) {
            return saved.setTaskAgain(SavedTaskRetried.newBuilder()
                    .setJob(event.task().job().value())
                    .setStage(IdCodec.encode(event.task().kind()))
                    .setIndex(event.task().index())
                    .setWhy(StateEnums.AGAIN.encode(event.reason())));
        }

        @Override
        public SavedHistoryEntry.Builder recordSkipped(JobHistoryEvent.RecordSkipped event) {
            return saved.setRecordSkipped(SavedRecordSkipped.newBuilder()
                    .setJob(event.task().job().value())
                    .setStage(IdCodec.encode(event.task().kind()))
                    .setIndex(event.task().index())
                    .setWhere(event.where()));
        }

        @Override
        public SavedHistoryEntry.Builder suspensionChanged(JobHistoryEvent.SuspensionChanged event) {
            return saved.setSuspensionChanged(event.text());
        }

        @Override
        public SavedHistoryEntry.Builder cleanupSkipped(JobHistoryEvent.CleanupSkipped event) {
            return saved.setCleanupSkipped(SavedCleanupSkipped.newBuilder().setWhy(event.reason()));
        }

        @Override
        public SavedHistoryEntry.Builder stepBegan(JobHistoryEvent.StepBegan event) {
            event.done().map(AttemptCodec::encode).ifPresent(saved::setStepDone);
            return saved.setStepBegun(event.step().value());
        }

        @Override
        public SavedHistoryEntry.Builder stepsUndone(JobHistoryEvent.StepsUndone event) {
            event.rollback()
                    .ifPresent(to -> saved.setRollback(SavedRollback.newBuilder()
                            .setSteps(to.steps())
                            .setRound(to.round())
                            .setUndoneSteps(to.undoneSteps())));
            return saved.setStepsUndone(event.cause());
        }

        @Override
        public SavedHistoryEntry.Builder checkpointWritten(JobHistoryEvent.CheckpointWritten event) {
            return saved.setCheckpointWritten(SavedCheckpointWritten.newBuilder()
                    .setSteps(event.steps())
                    .setRound(event.round())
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
        return switch (entry.getWhatCase()) {
            case JOB_MOVED ->
                new JobHistoryEvent.JobStateChanged(
                        StateEnums.JOB.decode(entry.getJobMoved().getTo()),
                        entry.getJobMoved().getBecause());
            case LEADER_CHANGED ->
                new JobHistoryEvent.LeaderChanged(
                        entry.getLeaderChanged().getLeader(),
                        entry.getLeaderChanged().getOutageMillis());
            case BACKUP_STARTED ->
                new JobHistoryEvent.SpeculationStarted(
                        IdCodec.decode(entry.getBackupStarted().getAttempt()),
                        IdCodec.decode(entry.getBackupStarted().getWorker()),
                        entry.getBackupStarted().getWhy());
            case ATTEMPT_ENDED -> decode(entry.getAttemptEnded());
            case OUTPUTS_LOST -> decode(entry.getOutputsLost());
            case TASK_AGAIN -> decode(entry.getTaskAgain());
            case RECORD_SKIPPED -> decode(entry.getRecordSkipped());
            case SUSPENSION_CHANGED -> new JobHistoryEvent.SuspensionChanged(entry.getSuspensionChanged());
            case CLEANUP_SKIPPED ->
                new JobHistoryEvent.CleanupSkipped(entry.getCleanupSkipped().getWhy());
            case STEP_BEGUN ->
                new JobHistoryEvent.StepBegan(
                        IdCodec.job(entry.getStepBegun()),
                        entry.hasStepDone() ? Optional.of(AttemptCodec.decode(entry.getStepDone())) : Optional.empty());
            case STEPS_UNDONE ->
                new JobHistoryEvent.StepsUndone(
                        entry.getStepsUndone(),
                        entry.hasRollback() ? Optional.of(decode(entry.getRollback())) : Optional.empty());
            case UPLOAD_FAILED -> decode(entry.getUploadFailed());
            case JOIN_SPLIT -> decode(entry.getJoinSplit());
            case CHECKPOINT_WRITTEN -> decode(entry.getCheckpointWritten());
            case CHECKPOINT_ABANDONED -> new JobHistoryEvent.CheckpointAbandoned(entry.getCheckpointAbandoned());
            case WHAT_NOT_SET -> throw new MalformedMessageException("a history entry says nothing");
        };
    }

    private static JobHistoryEvent decode(SavedJoinSplit split) throws MalformedMessageException {
        return new JobHistoryEvent.JoinSplit(IdCodec.job(split.getStep()), split.getRanges(), split.getTasks());
    }

    private static JobHistoryEvent decode(SavedOutputsLost lost) throws MalformedMessageException {
        return new JobHistoryEvent.OutputsLost(
                lost.getStep().isEmpty() ? Optional.empty() : Optional.of(IdCodec.job(lost.getStep())),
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
                ended.getWhy());
    }

    private static JobHistoryEvent decode(SavedRecordSkipped skipped) throws MalformedMessageException {
        return new JobHistoryEvent.RecordSkipped(
                IdCodec.task(skipped.getJob(), skipped.getStage(), skipped.getIndex()), skipped.getWhere());
    }

    private static JobHistoryEvent decode(SavedTaskRetried again) throws MalformedMessageException {
        return new JobHistoryEvent.TaskRequeued(
                IdCodec.task(again.getJob(), again.getStage(), again.getIndex()),
                StateEnums.AGAIN.decode(again.getWhy()));
    }

    private static JobHistoryEvent decode(SavedCheckpointWritten written) {
        return new JobHistoryEvent.CheckpointWritten(written.getSteps(), written.getRound(), written.getTookMillis());
    }

    private static JobHistoryEvent.Rollback decode(SavedRollback to) {
        return new JobHistoryEvent.Rollback(to.getSteps(), to.getRound(), to.getUndoneSteps());
    }

    private static JobHistoryEvent decode(SavedUploadFailed failed) throws MalformedMessageException {
        return new JobHistoryEvent.UploadFailed(
                IdCodec.decode(failed.getOutput()), IdCodec.decode(failed.getWorker()), failed.getCause());
    }
}
