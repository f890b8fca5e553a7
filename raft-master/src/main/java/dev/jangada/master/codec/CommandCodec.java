package dev.jangada.master.codec;

import com.google.protobuf.ByteString;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.TaskId;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.UploadResult;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AddSplitsCommand;
import dev.jangada.protocol.v1.AssignAttemptCommand;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.BeginIncarnationCommand;
import dev.jangada.protocol.v1.BeginTermCommand;
import dev.jangada.protocol.v1.CancelJobCommand;
import dev.jangada.protocol.v1.CommitAttemptCommand;
import dev.jangada.protocol.v1.DrainWorkerCommand;
import dev.jangada.protocol.v1.ExpireJobCommand;
import dev.jangada.protocol.v1.FailAttemptCommand;
import dev.jangada.protocol.v1.FenceWorkerCommand;
import dev.jangada.protocol.v1.ForgetJobCommand;
import dev.jangada.protocol.v1.ForgetWorkerCommand;
import dev.jangada.protocol.v1.GiveUpOutputsCommand;
import dev.jangada.protocol.v1.LoggedCommand;
import dev.jangada.protocol.v1.PauseJobCommand;
import dev.jangada.protocol.v1.RaiseFormatCommand;
import dev.jangada.protocol.v1.RecordTimeCommand;
import dev.jangada.protocol.v1.RegisterWorkerCommand;
import dev.jangada.protocol.v1.ReleaseAttemptCommand;
import dev.jangada.protocol.v1.ReportOutputLostCommand;
import dev.jangada.protocol.v1.ReportUploadCommand;
import dev.jangada.protocol.v1.RequestCommitCommand;
import dev.jangada.protocol.v1.ResumeJobCommand;
import dev.jangada.protocol.v1.ResumeWorkerCommand;
import dev.jangada.protocol.v1.RetireWorkerCommand;
import dev.jangada.protocol.v1.RevokeCommand;
import dev.jangada.protocol.v1.SetPriorityCommand;
import dev.jangada.protocol.v1.StartAttemptCommand;
import dev.jangada.protocol.v1.SubmitJobCommand;
import dev.jangada.protocol.v1.SummarizeJobCommand;
import dev.jangada.protocol.v1.SuspectWorkerCommand;
import dev.jangada.protocol.v1.TimeOutAttemptCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts the core's commands to and from their form in the log. Encoding uses a visitor, so a new command does not
 * compile until it has an encoding.
 */
public final class CommandCodec {
    private static final Encoder ENCODER = new Encoder();

    private CommandCodec() {}

    public static LoggedCommand encode(Command command) {
        return command.accept(ENCODER);
    }

    /**
     * Decodes a command. The result is the same on every master.
     *
     * @throws MalformedMessageException if a field is missing or out of range
     */
    public static Command decode(LoggedCommand logged) throws MalformedMessageException {
        return switch (logged.getCommandCase()) {
            case SUBMIT_JOB ->
                new Command.SubmitJob(
                        logged.getSubmitJob().getToken(),
                        SpecCodec.decode(logged.getSubmitJob().getJob()));
            case CANCEL_JOB ->
                new Command.CancelJob(
                        IdCodec.job(logged.getCancelJob().getJob()),
                        logged.getCancelJob().getReason(),
                        logged.getCancelJob().getForce());
            case REGISTER_WORKER -> decode(logged.getRegisterWorker());
            case DRAIN_WORKER ->
                new Command.DrainWorker(IdCodec.worker(logged.getDrainWorker().getWorker()));
            case RESUME_WORKER ->
                new Command.ResumeWorker(IdCodec.worker(logged.getResumeWorker().getWorker()));
            case REVOKE ->
                new Command.Revoke(
                        logged.getRevoke().getSubject(), logged.getRevoke().getIssuedBeforeMillis());
            case RECORD_EVENT -> new Command.RecordEvent(AccountingCodec.decode(logged.getRecordEvent()));
            case SUSPECT_WORKER -> decode(logged.getSuspectWorker());
            case GIVE_UP_OUTPUTS -> decode(logged.getGiveUpOutputs());
            case FENCE_WORKER -> decode(logged.getFenceWorker());
            case RETIRE_WORKER ->
                new Command.RetireWorker(IdCodec.worker(logged.getRetireWorker().getWorker()));
            case FORGET_WORKER ->
                new Command.ForgetWorker(IdCodec.decode(logged.getForgetWorker().getWorker()));
            case BEGIN_TERM ->
                new Command.BeginTerm(
                        logged.getBeginTerm().getLeaderId(),
                        logged.getBeginTerm().getOutageMillis());
            case RAISE_FORMAT -> new Command.RaiseFormat(logged.getRaiseFormat().getFormat());
            case BEGIN_INCARNATION ->
                new Command.BeginIncarnation(logged.getBeginIncarnation().getName());
            case SUMMARIZE_JOB ->
                new Command.SummarizeJob(IdCodec.job(logged.getSummarizeJob().getJob()));
            case RECORD_TIME -> decode(logged.getRecordTime());
            case FORGET_JOB ->
                new Command.ForgetJob(IdCodec.job(logged.getForgetJob().getJob()));
            case PAUSE_JOB ->
                new Command.PauseJob(IdCodec.job(logged.getPauseJob().getJob()));
            case SET_PRIORITY -> decode(logged.getSetPriority());
            case RESUME_JOB -> decode(logged.getResumeJob());
            case EXPIRE_JOB ->
                new Command.ExpireJob(IdCodec.job(logged.getExpireJob().getJob()));
            case ASSIGN_ATTEMPT,
                    START_ATTEMPT,
                    REQUEST_COMMIT,
                    ADD_SPLITS,
                    COMMIT_ATTEMPT,
                    FAIL_ATTEMPT,
                    TIME_OUT_ATTEMPT,
                    RELEASE_ATTEMPT,
                    REPORT_UPLOAD,
                    REPORT_OUTPUT_LOST -> decodeAttemptCommand(logged);
            case COMMAND_NOT_SET -> throw new MalformedMessageException("the log entry holds no command");
        };
    }

    private static Command decodeAttemptCommand(LoggedCommand logged) throws MalformedMessageException {
        return switch (logged.getCommandCase()) {
            case ASSIGN_ATTEMPT -> decode(logged.getAssignAttempt());
            case START_ATTEMPT ->
                new Command.StartAttempt(
                        IdCodec.decode(logged.getStartAttempt().getAttempt()),
                        IdCodec.decode(logged.getStartAttempt().getWorker()));
            case REQUEST_COMMIT ->
                new Command.RequestCommit(
                        IdCodec.decode(logged.getRequestCommit().getAttempt()),
                        IdCodec.decode(logged.getRequestCommit().getWorker()));
            case ADD_SPLITS -> decode(logged.getAddSplits());
            case COMMIT_ATTEMPT ->
                new Command.CommitAttempt(
                        IdCodec.decode(logged.getCommitAttempt().getAttempt()),
                        IdCodec.decode(logged.getCommitAttempt().getWorker()),
                        AttemptCodec.decode(logged.getCommitAttempt().getOutcome()),
                        AccountingCodec.statistics(
                                logged.getCommitAttempt().getRunMillis(),
                                logged.getCommitAttempt().getOutcome().getHotKey(),
                                logged.getCommitAttempt().getUsage()));
            case FAIL_ATTEMPT ->
                new Command.FailAttempt(
                        IdCodec.decode(logged.getFailAttempt().getAttempt()),
                        IdCodec.decode(logged.getFailAttempt().getWorker()),
                        AttemptCodec.decode(logged.getFailAttempt().getFailure()));
            case TIME_OUT_ATTEMPT ->
                new Command.TimeOutAttempt(
                        IdCodec.decode(logged.getTimeOutAttempt().getAttempt()),
                        IdCodec.decode(logged.getTimeOutAttempt().getWorker()),
                        logged.getTimeOutAttempt().getSilentMillis(),
                        logged.getTimeOutAttempt().getLogTail());
            case RELEASE_ATTEMPT ->
                new Command.ReleaseAttempt(
                        IdCodec.decode(logged.getReleaseAttempt().getAttempt()),
                        IdCodec.decode(logged.getReleaseAttempt().getWorker()),
                        logged.getReleaseAttempt().getReason(),
                        logged.getReleaseAttempt().getExecutorKilled());
            case REPORT_UPLOAD -> decode(logged.getReportUpload());
            case REPORT_OUTPUT_LOST -> decode(logged.getReportOutputLost());
            default -> throw new IllegalStateException("not about an attempt: " + logged.getCommandCase());
        };
    }

    private static Command decode(SetPriorityCommand command) throws MalformedMessageException {
        return new Command.SetPriority(IdCodec.job(command.getJob()), SpecCodec.decode(command.getPriority()));
    }

    private static Command decode(ResumeJobCommand command) throws MalformedMessageException {
        return new Command.ResumeJob(IdCodec.job(command.getJob()), ResumeCodec.decode(command.getChanges()));
    }

    private static Command decode(RegisterWorkerCommand command) throws MalformedMessageException {
        return new Command.RegisterWorker(
                IdCodec.worker(command.getWorker()),
                command.getIncarnation(),
                WorkerCodec.decode(command.getDetails()),
                command.getKeptEpoch(),
                IdCodec.decode(command.getKeptOutputsList()));
    }

    private static Command decode(SuspectWorkerCommand command) throws MalformedMessageException {
        return new Command.SuspectWorker(
                IdCodec.decode(command.getWorker()),
                command.getReason(),
                AttemptCodec.decodeLogs(command.getLogsList()));
    }

    private static Command decode(GiveUpOutputsCommand command) throws MalformedMessageException {
        return new Command.GiveUpOutputs(IdCodec.job(command.getJob()), IdCodec.decode(command.getWorker()));
    }

    private static Command decode(FenceWorkerCommand command) throws MalformedMessageException {
        return new Command.FenceWorker(IdCodec.decode(command.getWorker()), command.getReason());
    }

    private static Command decode(AssignAttemptCommand command) throws MalformedMessageException {
        TaskId task = IdCodec.task(command.getJob(), command.getStage(), command.getIndex());
        List<AttemptId> preempted = new ArrayList<>();
        for (AttemptRef attempt : command.getPreemptedList()) {
            preempted.add(IdCodec.decode(attempt));
        }
        return new Command.AssignAttempt(
                task, IdCodec.decode(command.getWorker()), command.getReason(), command.getSpeculative(), preempted);
    }

    private static Command decode(AddSplitsCommand command) throws MalformedMessageException {
        List<Blob> splits = new ArrayList<>(command.getSplitsCount());
        for (ByteString split : command.getSplitsList()) {
            splits.add(BlobCodec.decode(split));
        }
        return new Command.AddSplits(
                IdCodec.decode(command.getAttempt()),
                IdCodec.decode(command.getWorker()),
                command.getFirstIndex(),
                splits);
    }

    private static Command decode(ReportOutputLostCommand command) throws MalformedMessageException {
        return new Command.ReportOutputLost(
                IdCodec.decode(command.getReader()),
                IdCodec.decode(command.getWorker()),
                IdCodec.decode(command.getLost()),
                AttemptCodec.decode(command.getErrorKind()),
                command.getCause());
    }

    private static Command decode(ReportUploadCommand command) throws MalformedMessageException {
        return new Command.ReportUpload(
                IdCodec.decode(command.getOutput()),
                IdCodec.decode(command.getWorker()),
                MalformedMessageException.checked("upload result", () -> UploadResult.valueOf(command.getResult())),
                command.getCause());
    }

    private static Command decode(RecordTimeCommand time) {
        return new Command.RecordTime(time.getDateOffsetMillis(), time.getSinceMillis());
    }

    /** Encodes each kind of command. */
    private static final class Encoder implements Command.Visitor<LoggedCommand> {
        @Override
        public LoggedCommand submitJob(Command.SubmitJob command) {
            return LoggedCommand.newBuilder()
                    .setSubmitJob(SubmitJobCommand.newBuilder()
                            .setToken(command.token())
                            .setJob(SpecCodec.encode(command.spec())))
                    .build();
        }

        @Override
        public LoggedCommand cancelJob(Command.CancelJob command) {
            return LoggedCommand.newBuilder()
                    .setCancelJob(CancelJobCommand.newBuilder()
                            .setJob(command.job().value())
                            .setReason(command.reason())
                            .setForce(command.isForced()))
                    .build();
        }

        @Override
        public LoggedCommand registerWorker(Command.RegisterWorker command) {
            return LoggedCommand.newBuilder()
                    .setRegisterWorker(RegisterWorkerCommand.newBuilder()
                            .setWorker(command.worker().value())
                            .setIncarnation(command.incarnation())
                            .setKeptEpoch(command.keptEpoch())
                            .addAllKeptOutputs(command.keptOutputs().stream()
                                    .map(IdCodec::encode)
                                    .toList())
                            .setDetails(WorkerCodec.encode(command.profile())))
                    .build();
        }

        @Override
        public LoggedCommand drainWorker(Command.DrainWorker command) {
            return LoggedCommand.newBuilder()
                    .setDrainWorker(DrainWorkerCommand.newBuilder()
                            .setWorker(command.worker().value()))
                    .build();
        }

        @Override
        public LoggedCommand suspectWorker(Command.SuspectWorker command) {
            return LoggedCommand.newBuilder()
                    .setSuspectWorker(SuspectWorkerCommand.newBuilder()
                            .addAllLogs(command.logs().stream()
                                    .map(AttemptCodec::encode)
                                    .toList())
                            .setWorker(IdCodec.encode(command.worker()))
                            .setReason(command.reason()))
                    .build();
        }

        @Override
        public LoggedCommand giveUpOutputs(Command.GiveUpOutputs command) {
            return LoggedCommand.newBuilder()
                    .setGiveUpOutputs(GiveUpOutputsCommand.newBuilder()
                            .setJob(command.job().value())
                            .setWorker(IdCodec.encode(command.worker())))
                    .build();
        }

        @Override
        public LoggedCommand fenceWorker(Command.FenceWorker command) {
            return LoggedCommand.newBuilder()
                    .setFenceWorker(FenceWorkerCommand.newBuilder()
                            .setWorker(IdCodec.encode(command.worker()))
                            .setReason(command.reason()))
                    .build();
        }

        @Override
        public LoggedCommand retireWorker(Command.RetireWorker command) {
            return LoggedCommand.newBuilder()
                    .setRetireWorker(RetireWorkerCommand.newBuilder()
                            .setWorker(command.worker().value()))
                    .build();
        }

        @Override
        public LoggedCommand forgetWorker(Command.ForgetWorker command) {
            return LoggedCommand.newBuilder()
                    .setForgetWorker(ForgetWorkerCommand.newBuilder().setWorker(IdCodec.encode(command.worker())))
                    .build();
        }

        @Override
        public LoggedCommand assignAttempt(Command.AssignAttempt command) {
            return LoggedCommand.newBuilder()
                    .setAssignAttempt(AssignAttemptCommand.newBuilder()
                            .setJob(command.task().step().value())
                            .setStage(IdCodec.encode(command.task().kind()))
                            .setIndex(command.task().index())
                            .setWorker(IdCodec.encode(command.worker()))
                            .setReason(command.reason())
                            .addAllPreempted(command.preempted().stream()
                                    .map(IdCodec::encode)
                                    .toList())
                            .setSpeculative(command.isSpeculative()))
                    .build();
        }

        @Override
        public LoggedCommand startAttempt(Command.StartAttempt command) {
            return LoggedCommand.newBuilder()
                    .setStartAttempt(StartAttemptCommand.newBuilder()
                            .setAttempt(IdCodec.encode(command.attempt()))
                            .setWorker(IdCodec.encode(command.worker())))
                    .build();
        }

        @Override
        public LoggedCommand requestCommit(Command.RequestCommit command) {
            return LoggedCommand.newBuilder()
                    .setRequestCommit(RequestCommitCommand.newBuilder()
                            .setAttempt(IdCodec.encode(command.attempt()))
                            .setWorker(IdCodec.encode(command.worker())))
                    .build();
        }

        @Override
        public LoggedCommand addSplits(Command.AddSplits command) {
            AddSplitsCommand.Builder splits = AddSplitsCommand.newBuilder()
                    .setAttempt(IdCodec.encode(command.attempt()))
                    .setWorker(IdCodec.encode(command.worker()))
                    .setFirstIndex(command.firstIndex());
            for (Blob split : command.splits()) {
                splits.addSplits(BlobCodec.encode(split));
            }
            return LoggedCommand.newBuilder().setAddSplits(splits).build();
        }

        @Override
        public LoggedCommand commitAttempt(Command.CommitAttempt command) {
            AttemptOutcome.Builder outcome = AttemptCodec.encode(command.result()).toBuilder();
            AccountingCodec.hotKey(command.statistics()).ifPresent(outcome::setHotKey);
            CommitAttemptCommand.Builder commit = CommitAttemptCommand.newBuilder();
            AccountingCodec.encode(command.statistics().usage()).ifPresent(commit::setUsage);
            return LoggedCommand.newBuilder()
                    .setCommitAttempt(commit.setAttempt(IdCodec.encode(command.attempt()))
                            .setWorker(IdCodec.encode(command.worker()))
                            .setRunMillis(command.statistics().runMillis())
                            .setOutcome(outcome))
                    .build();
        }

        @Override
        public LoggedCommand failAttempt(Command.FailAttempt command) {
            return LoggedCommand.newBuilder()
                    .setFailAttempt(FailAttemptCommand.newBuilder()
                            .setAttempt(IdCodec.encode(command.attempt()))
                            .setWorker(IdCodec.encode(command.worker()))
                            .setFailure(AttemptCodec.encode(command.failure())))
                    .build();
        }

        @Override
        public LoggedCommand timeOutAttempt(Command.TimeOutAttempt command) {
            return LoggedCommand.newBuilder()
                    .setTimeOutAttempt(TimeOutAttemptCommand.newBuilder()
                            .setAttempt(IdCodec.encode(command.attempt()))
                            .setWorker(IdCodec.encode(command.worker()))
                            .setSilentMillis(command.silentMillis())
                            .setLogTail(command.logTail()))
                    .build();
        }

        @Override
        public LoggedCommand pauseJob(Command.PauseJob command) {
            return LoggedCommand.newBuilder()
                    .setPauseJob(
                            PauseJobCommand.newBuilder().setJob(command.job().value()))
                    .build();
        }

        @Override
        public LoggedCommand setPriority(Command.SetPriority command) {
            return LoggedCommand.newBuilder()
                    .setSetPriority(SetPriorityCommand.newBuilder()
                            .setJob(command.job().value())
                            .setPriority(JobRequests.encode(command.priority())))
                    .build();
        }

        @Override
        public LoggedCommand resumeJob(Command.ResumeJob command) {
            return LoggedCommand.newBuilder()
                    .setResumeJob(ResumeJobCommand.newBuilder()
                            .setJob(command.job().value())
                            .setChanges(ResumeCodec.encode(command.request())))
                    .build();
        }

        @Override
        public LoggedCommand expireJob(Command.ExpireJob command) {
            return LoggedCommand.newBuilder()
                    .setExpireJob(
                            ExpireJobCommand.newBuilder().setJob(command.job().value()))
                    .build();
        }

        @Override
        public LoggedCommand releaseAttempt(Command.ReleaseAttempt command) {
            return LoggedCommand.newBuilder()
                    .setReleaseAttempt(ReleaseAttemptCommand.newBuilder()
                            .setExecutorKilled(command.isExecutorKilled())
                            .setAttempt(IdCodec.encode(command.attempt()))
                            .setWorker(IdCodec.encode(command.worker()))
                            .setReason(command.reason()))
                    .build();
        }

        @Override
        public LoggedCommand reportOutputLost(Command.ReportOutputLost command) {
            return LoggedCommand.newBuilder()
                    .setReportOutputLost(ReportOutputLostCommand.newBuilder()
                            .setReader(IdCodec.encode(command.reader()))
                            .setWorker(IdCodec.encode(command.worker()))
                            .setLost(IdCodec.encode(command.lost()))
                            .setErrorKind(AttemptCodec.encode(command.errorKind()))
                            .setCause(command.cause()))
                    .build();
        }

        @Override
        public LoggedCommand reportUpload(Command.ReportUpload command) {
            return LoggedCommand.newBuilder()
                    .setReportUpload(ReportUploadCommand.newBuilder()
                            .setOutput(IdCodec.encode(command.output()))
                            .setWorker(IdCodec.encode(command.worker()))
                            .setResult(command.result().name())
                            .setCause(command.cause()))
                    .build();
        }

        @Override
        public LoggedCommand beginTerm(Command.BeginTerm command) {
            return LoggedCommand.newBuilder()
                    .setBeginTerm(BeginTermCommand.newBuilder()
                            .setLeaderId(command.leader())
                            .setOutageMillis(command.outageMillis()))
                    .build();
        }

        @Override
        public LoggedCommand raiseFormat(Command.RaiseFormat command) {
            return LoggedCommand.newBuilder()
                    .setRaiseFormat(RaiseFormatCommand.newBuilder().setFormat(command.format()))
                    .build();
        }

        @Override
        public LoggedCommand beginIncarnation(Command.BeginIncarnation command) {
            return LoggedCommand.newBuilder()
                    .setBeginIncarnation(BeginIncarnationCommand.newBuilder().setName(command.name()))
                    .build();
        }

        @Override
        public LoggedCommand summarizeJob(Command.SummarizeJob command) {
            return LoggedCommand.newBuilder()
                    .setSummarizeJob(SummarizeJobCommand.newBuilder()
                            .setJob(command.job().value()))
                    .build();
        }

        @Override
        public LoggedCommand recordTime(Command.RecordTime command) {
            return LoggedCommand.newBuilder()
                    .setRecordTime(RecordTimeCommand.newBuilder()
                            .setDateOffsetMillis(command.dateOffsetMillis())
                            .setSinceMillis(command.sinceMillis()))
                    .build();
        }

        @Override
        public LoggedCommand forgetJob(Command.ForgetJob command) {
            return LoggedCommand.newBuilder()
                    .setForgetJob(
                            ForgetJobCommand.newBuilder().setJob(command.job().value()))
                    .build();
        }

        @Override
        public LoggedCommand resumeWorker(Command.ResumeWorker command) {
            return LoggedCommand.newBuilder()
                    .setResumeWorker(ResumeWorkerCommand.newBuilder()
                            .setWorker(command.worker().value()))
                    .build();
        }

        @Override
        public LoggedCommand recordEvent(Command.RecordEvent command) {
            return LoggedCommand.newBuilder()
                    .setRecordEvent(AccountingCodec.encode(command.event()))
                    .build();
        }

        @Override
        public LoggedCommand revoke(Command.Revoke command) {
            return LoggedCommand.newBuilder()
                    .setRevoke(RevokeCommand.newBuilder()
                            .setSubject(command.subject())
                            .setIssuedBeforeMillis(command.issuedBeforeMillis()))
                    .build();
        }
    }
}
