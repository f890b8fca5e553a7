package dev.jangada.master.codec;

import dev.jangada.core.state.HistoryEntry;
import dev.jangada.core.state.JobHistoryEvent;
import dev.jangada.protocol.v1.SavedAttemptEnded;
import dev.jangada.protocol.v1.SavedBackupStarted;
import dev.jangada.protocol.v1.SavedCheckpointWritten;
import dev.jangada.protocol.v1.SavedCleanupSkipped;
import dev.jangada.protocol.v1.SavedHistoryEntry;
import dev.jangada.protocol.v1.SavedJobMoved;
import dev.jangada.protocol.v1.SavedLeaderChanged;
import dev.jangada.protocol.v1.SavedOutputsLost;
import dev.jangada.protocol.v1.SavedRecordSkipped;
import dev.jangada.protocol.v1.SavedRollback;
import dev.jangada.protocol.v1.SavedTaskAgain;
import java.util.Optional;

/** Converts a job's history. A new kind of happening does not compile until it is encoded. */
final class HistoryCodec {
    private HistoryCodec() {}

    static SavedHistoryEntry encode(HistoryEntry entry) {
        SavedHistoryEntry.Builder saved = SavedHistoryEntry.newBuilder()
                .setTimeMillis(entry.timeMillis())
                .setTerm(entry.term())
                .setIndex(entry.index());
        return entry.what().accept(new Encoder(saved)).build();
    }

    private record Encoder(SavedHistoryEntry.Builder saved)
            implements JobHistoryEvent.Visitor<SavedHistoryEntry.Builder> {
        @Override
        public SavedHistoryEntry.Builder jobMoved(JobHistoryEvent.JobMoved happening) {
            return saved.setJobMoved(SavedJobMoved.newBuilder()
                    .setTo(StateConstants.JOB.encode(happening.to()))
                    .setBecause(happening.because()));
        }

        @Override
        public SavedHistoryEntry.Builder leaderChanged(JobHistoryEvent.LeaderChanged happening) {
            return saved.setLeaderChanged(SavedLeaderChanged.newBuilder()
                    .setLeader(happening.leader())
                    .setOutageMillis(happening.outageMillis()));
        }

        @Override
        public SavedHistoryEntry.Builder backupStarted(JobHistoryEvent.BackupStarted happening) {
            return saved.setBackupStarted(SavedBackupStarted.newBuilder()
                    .setAttempt(IdCodec.encode(happening.attempt()))
                    .setWorker(IdCodec.encode(happening.worker()))
                    .setWhy(happening.why()));
        }

        @Override
        public SavedHistoryEntry.Builder attemptEnded(JobHistoryEvent.AttemptEnded happening) {
            SavedAttemptEnded.Builder ended = SavedAttemptEnded.newBuilder()
                    .setAttempt(IdCodec.encode(happening.attempt()))
                    .setWorker(IdCodec.encode(happening.worker()))
                    .setState(StateConstants.ATTEMPT.encode(happening.state()))
                    .setWhy(happening.why());
            happening.failure().map(AttemptCodec::encode).ifPresent(ended::setFailure);
            return saved.setAttemptEnded(ended);
        }

        @Override
        public SavedHistoryEntry.Builder outputsLost(JobHistoryEvent.OutputsLost happening) {
            SavedOutputsLost.Builder lost = SavedOutputsLost.newBuilder()
                    .setHolder(IdCodec.encode(happening.holder()))
                    .setCount(happening.count())
                    .addAllMaps(happening.maps())
                    .setCause(happening.cause());
            happening.step().ifPresent(step -> lost.setStep(step.value()));
            return saved.setOutputsLost(lost);
        }

        @Override
        public SavedHistoryEntry.Builder taskAgain(JobHistoryEvent.TaskAgain happening) {
            return saved.setTaskAgain(SavedTaskAgain.newBuilder()
                    .setJob(happening.task().job().value())
                    .setStage(IdCodec.encode(happening.task().kind()))
                    .setIndex(happening.task().index())
                    .setWhy(StateConstants.AGAIN.encode(happening.why())));
        }

        @Override
        public SavedHistoryEntry.Builder recordSkipped(JobHistoryEvent.RecordSkipped happening) {
            return saved.setRecordSkipped(SavedRecordSkipped.newBuilder()
                    .setJob(happening.task().job().value())
                    .setStage(IdCodec.encode(happening.task().kind()))
                    .setIndex(happening.task().index())
                    .setWhere(happening.where()));
        }

        @Override
        public SavedHistoryEntry.Builder cleanupSkipped(JobHistoryEvent.CleanupSkipped happening) {
            return saved.setCleanupSkipped(SavedCleanupSkipped.newBuilder().setWhy(happening.why()));
        }

        @Override
        public SavedHistoryEntry.Builder stepBegan(JobHistoryEvent.StepBegan happening) {
            happening.done().map(AttemptCodec::encode).ifPresent(saved::setStepDone);
            return saved.setStepBegun(happening.step().value());
        }

        @Override
        public SavedHistoryEntry.Builder stepsUndone(JobHistoryEvent.StepsUndone happening) {
            happening
                    .rollback()
                    .ifPresent(to -> saved.setRollback(SavedRollback.newBuilder()
                            .setSteps(to.steps())
                            .setRound(to.round())
                            .setUndoneSteps(to.undoneSteps())));
            return saved.setStepsUndone(happening.cause());
        }

        @Override
        public SavedHistoryEntry.Builder checkpointWritten(JobHistoryEvent.CheckpointWritten happening) {
            return saved.setCheckpointWritten(SavedCheckpointWritten.newBuilder()
                    .setSteps(happening.steps())
                    .setRound(happening.round())
                    .setTookMillis(happening.tookMillis()));
        }

        @Override
        public SavedHistoryEntry.Builder checkpointAbandoned(JobHistoryEvent.CheckpointAbandoned happening) {
            return saved.setCheckpointAbandoned(happening.why());
        }
    }

    static HistoryEntry decode(SavedHistoryEntry entry) throws MalformedMessageException {
        return new HistoryEntry(entry.getTimeMillis(), entry.getTerm(), entry.getIndex(), decodeWhat(entry));
    }

    private static JobHistoryEvent decodeWhat(SavedHistoryEntry entry) throws MalformedMessageException {
        return switch (entry.getWhatCase()) {
            case JOB_MOVED ->
                new JobHistoryEvent.JobMoved(
                        StateConstants.JOB.decode(entry.getJobMoved().getTo()),
                        entry.getJobMoved().getBecause());
            case LEADER_CHANGED ->
                new JobHistoryEvent.LeaderChanged(
                        entry.getLeaderChanged().getLeader(),
                        entry.getLeaderChanged().getOutageMillis());
            case BACKUP_STARTED ->
                new JobHistoryEvent.BackupStarted(
                        IdCodec.decode(entry.getBackupStarted().getAttempt()),
                        IdCodec.decode(entry.getBackupStarted().getWorker()),
                        entry.getBackupStarted().getWhy());
            case ATTEMPT_ENDED -> decode(entry.getAttemptEnded());
            case OUTPUTS_LOST -> decode(entry.getOutputsLost());
            case TASK_AGAIN -> decode(entry.getTaskAgain());
            case RECORD_SKIPPED -> decode(entry.getRecordSkipped());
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
            case CHECKPOINT_WRITTEN -> decode(entry.getCheckpointWritten());
            case CHECKPOINT_ABANDONED -> new JobHistoryEvent.CheckpointAbandoned(entry.getCheckpointAbandoned());
            case WHAT_NOT_SET -> throw new MalformedMessageException("a history entry says nothing");
        };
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
                StateConstants.ATTEMPT.decode(ended.getState()),
                StateDecoder.decodeFailure(ended.getFailure()),
                ended.getWhy());
    }

    private static JobHistoryEvent decode(SavedRecordSkipped skipped) throws MalformedMessageException {
        return new JobHistoryEvent.RecordSkipped(
                IdCodec.task(skipped.getJob(), skipped.getStage(), skipped.getIndex()), skipped.getWhere());
    }

    private static JobHistoryEvent decode(SavedTaskAgain again) throws MalformedMessageException {
        return new JobHistoryEvent.TaskAgain(
                IdCodec.task(again.getJob(), again.getStage(), again.getIndex()),
                StateConstants.AGAIN.decode(again.getWhy()));
    }

    private static JobHistoryEvent decode(SavedCheckpointWritten written) {
        return new JobHistoryEvent.CheckpointWritten(written.getSteps(), written.getRound(), written.getTookMillis());
    }

    private static JobHistoryEvent.Rollback decode(SavedRollback to) {
        return new JobHistoryEvent.Rollback(to.getSteps(), to.getRound(), to.getUndoneSteps());
    }
}
