package dev.jangada.client.internal.rpc;

import dev.jangada.client.AttemptCounts;
import dev.jangada.client.JobExplanation;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.JobStatus.Program;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.OutputPart;
import dev.jangada.client.Stage;
import dev.jangada.client.StageProgress;
import dev.jangada.client.WorkerStatus;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Argument;
import dev.jangada.protocol.v1.AttemptInfo;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.FailoverInfo;
import dev.jangada.protocol.v1.FailureFact;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.JobProgram;
import dev.jangada.protocol.v1.ListMastersResponse;
import dev.jangada.protocol.v1.MasterInfo;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.StageInfo;
import dev.jangada.protocol.v1.StepsInfo;
import dev.jangada.protocol.v1.SuspensionInfo;
import dev.jangada.protocol.v1.TaskInfo;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts protobuf responses to the records of the public client API. */
public final class StatusDecoder {

    private StatusDecoder() {}

    /** Converts a job. */
    public static JobStatus job(JobInfo info) {
        Map<String, String> arguments = new LinkedHashMap<>();
        for (Argument argument : info.getArgumentsList()) {
            arguments.put(argument.getKey(), argument.getValue());
        }
        return new JobStatus(
                info.getId(),
                info.getName(),
                program(info.getProgram()),
                state(info.getState()),
                JobRequests.decode(info.getPriority()),
                info.getReason(),
                failedTask(info),
                info.getFailure().getOutcomeUnknown(),
                info.getProgress(),
                info.hasRemainingMillis()
                        ? Optional.of(new JobStatus.Remaining(
                                Duration.ofMillis(info.getRemainingMillis()), info.getRemainingIn()))
                        : Optional.empty(),
                info.hasSteps() ? Optional.of(steps(info.getSteps(), info.getMayEndEarly())) : Optional.empty(),
                info.getStagesList().stream().map(StatusDecoder::stage).toList(),
                new TreeMap<>(info.getCountersMap()),
                info.getPartsList().stream().map(StatusDecoder::part).toList(),
                info.hasOutput() ? Optional.of(JobRequests.describe(info.getOutput())) : Optional.empty(),
                info.getInputsList().stream().map(StatusDecoder::input).toList(),
                arguments,
                new JobStatus.Times(
                        Instant.ofEpochMilli(info.getSubmittedAtMillis()),
                        instant(info.getStartedAtMillis()),
                        instant(info.getFinishedAtMillis()),
                        instant(info.getFinishedAtMillis()).map(end -> Duration.ofMillis(info.getDurationMillis()))),
                new AttemptCounts(
                        info.getAttemptsStarted(),
                        info.getAttemptsFailed(),
                        info.getAttemptsLost(),
                        info.getAttemptsLive()),
                info.getFailovers(),
                info.getInputFiles(),
                info.getInputBytes(),
                info.getFailureLogTail(),
                info.hasSuspension() ? Optional.of(suspension(info.getSuspension())) : Optional.empty(),
                Optional.of(info.getSummarized())
                        .filter(output -> info.hasSummarized())
                        .map(output ->
                                new JobStatus.OutputTotals(output.getParts(), output.getRecords(), output.getBytes())));
    }

    private static Optional<JobStatus.FailedTask> failedTask(JobInfo info) {
        FailureFact.TaskFailed task = info.getFailure().getTaskFailed();
        boolean isPermanent = task.getLimit() == FailureFact.Limit.PERMANENT_FAILURE;
        if (!isPermanent && task.getLimit() != FailureFact.Limit.FAILURE_BUDGET_SPENT) {
            return Optional.empty();
        }
        AttemptRef last = task.getAttempt();
        String attempt = last.getJob() + "/" + last.getStage().name().toLowerCase(Locale.ROOT) + "/" + last.getIndex()
                + "/" + last.getNumber();
        return Optional.of(new JobStatus.FailedTask(
                attempt, task.getWorker().getWorker(), isPermanent ? 1 : task.getCount(), info.getTaskError()));
    }

    private static JobStatus.Suspension suspension(SuspensionInfo info) {
        return new JobStatus.Suspension(
                Instant.ofEpochMilli(info.getSinceMillis()),
                instant(info.getHeldUntilMillis()),
                info.getFinishedWork(),
                info.getUnstoredOutputs(),
                JobRequests.jarCount(info.getArtifactsCount(), JobRequests.workerOptions(info.getWorkerOptions())) > 0);
    }

    private static JobStatus.Steps steps(StepsInfo info, boolean mayEndEarly) {
        return new JobStatus.Steps(
                info.getNumber(),
                info.getAll() == 0 ? OptionalInt.empty() : OptionalInt.of(info.getAll()),
                info.getId(),
                info.getCall(),
                info.getIteration() == 0
                        ? Optional.empty()
                        : Optional.of(new JobStatus.Iteration(info.getIteration(), info.getMaxIterations())),
                info.getRollbacks(),
                info.getRollbackCause(),
                info.getRollbackSteps(),
                info.getRollbackIteration(),
                info.getCheckpoints(),
                mayEndEarly);
    }

    /** Converts the history and analysis of a job. */
    public static JobExplanation explanation(ExplainJobResponse response) {
        return new JobExplanation(
                job(response.getJob()),
                Stream.concat(response.getFindingsList().stream(), response.getMinorFindingsList().stream())
                        .toList(),
                response.getHistoryList().stream()
                        .map(entry -> new JobExplanation.Event(
                                Instant.ofEpochMilli(entry.getAtMillis()),
                                entry.getTerm(),
                                entry.getIndex(),
                                entry.getKind(),
                                entry.getText()))
                        .toList(),
                response.getTasksList().stream().map(StatusDecoder::task).toList());
    }

    /** Converts a worker. */
    public static WorkerStatus worker(WorkerInfo info) {
        return new WorkerStatus(
                info.getId(),
                info.getEpoch(),
                info.getState(),
                info.getDetails().getAddress(),
                info.getDetails().getSlots(),
                info.getLiveAttempts(),
                info.getOutputs(),
                info.getAttached(),
                Duration.ofMillis(info.getLastHeardMillisAgo()),
                info.getReason(),
                info.getRecentLosses());
    }

    /** Converts the list of masters. */
    public static MastersStatus masters(ListMastersResponse response) {
        return new MastersStatus(
                response.getMastersList().stream().map(StatusDecoder::master).toList(),
                response.hasLastFailover() ? Optional.of(failover(response.getLastFailover())) : Optional.empty());
    }

    private static MastersStatus.Master master(MasterInfo info) {
        return new MastersStatus.Master(
                info.getId(),
                info.getRole(),
                info.getApiAddress(),
                info.getRaftAddress(),
                info.getHttpAddress(),
                info.getTerm(),
                info.getAppliedIndex(),
                info.getCommitIndex(),
                info.getStateHash(),
                info.getAlive(),
                info.getVersion());
    }

    private static MastersStatus.Failover failover(FailoverInfo info) {
        return new MastersStatus.Failover(
                info.getTerm(),
                info.getLeaderId(),
                info.getPreviousLeaderId(),
                Instant.ofEpochMilli(info.getAtMillis()),
                Duration.ofMillis(info.getOutageMillis()),
                info.getFirstAssignmentMillis() == 0
                        ? Optional.empty()
                        : Optional.of(Duration.ofMillis(info.getFirstAssignmentMillis())));
    }

    private static JobExplanation.Task task(TaskInfo info) {
        return new JobExplanation.Task(
                info.getStep(),
                stage(info.getStage()),
                info.getIndex(),
                info.getState(),
                info.getAttemptsList().stream().map(StatusDecoder::attempt).toList());
    }

    private static JobExplanation.Attempt attempt(AttemptInfo info) {
        return new JobExplanation.Attempt(
                info.getAttempt().getNumber(),
                info.getState(),
                info.getWorker().getWorker(),
                info.getWorker().getEpoch(),
                info.getTerm(),
                Instant.ofEpochMilli(info.getAssignedAtMillis()),
                instant(info.getEndedAtMillis()),
                info.getReason(),
                info.getEndReason());
    }

    private static StageProgress stage(StageInfo info) {
        return new StageProgress(
                stage(info.getStage()),
                info.getTasks(),
                info.getBlocked(),
                info.getReady(),
                info.getRunning(),
                info.getCommitted(),
                info.getAtRisk(),
                info.getFailed(),
                info.getProgress());
    }

    private static OutputPart part(Part part) {
        return new OutputPart(
                part.getName(), part.getRecords(), part.getBytes(), Integer.toUnsignedLong(part.getCrc32C()));
    }

    private static String input(InputPath input) {
        String source = input.getDisplayName().isEmpty() ? JobRequests.location(input) : input.getDisplayName();
        return input.getName().isEmpty() ? source : input.getName() + "=" + source;
    }

    private static Program program(JobProgram program) {
        return switch (program.getProgramCase()) {
            case CLASS_NAME, PROGRAM_NOT_SET -> new Program(Program.Kind.CLASS, program.getClassName());
            case BUILT_IN -> new Program(Program.Kind.BUILT_IN, program.getBuiltIn());
            case REMOVAL -> new Program(Program.Kind.REMOVAL, "");
            case RUNTIME -> new Program(Program.Kind.RUNTIME, program.getRuntime());
        };
    }

    private static Optional<Instant> instant(long millis) {
        return millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    private static JobState state(JobPhase phase) {
        return switch (phase) {
            case PLANNING -> JobState.PLANNING;
            case RUNNING -> JobState.RUNNING;
            case PUBLISHING -> JobState.PUBLISHING;
            case SUCCEEDED -> JobState.SUCCEEDED;
            case CANCELLING -> JobState.CANCELLING;
            case CANCELLED -> JobState.CANCELLED;
            case FAILING -> JobState.FAILING;
            case FAILED -> JobState.FAILED;
            case PAUSED -> JobState.PAUSED;
            case HELD -> JobState.HELD;
            case RESUMING -> JobState.RESUMING;
            case SUBMITTED, JOB_PHASE_UNSPECIFIED, UNRECOGNIZED -> JobState.SUBMITTED;
        };
    }

    private static Stage stage(TaskStage stage) {
        return switch (stage) {
            case MAP -> Stage.MAP;
            case REDUCE -> Stage.REDUCE;
            case PUBLISH -> Stage.PUBLISH;
            case ABORT -> Stage.ABORT;
            case CHECK -> Stage.CHECK;
            case PLAN, TASK_STAGE_UNSPECIFIED, UNRECOGNIZED -> Stage.PLAN;
        };
    }
}
