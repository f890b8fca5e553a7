package dev.jangada.master.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.jangada.api.Priority;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grant;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.cause.RetainedWork;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.cluster.DateOffsets;
import dev.jangada.core.command.Command;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.master.codec.AttemptCodec.Statistics;
import dev.jangada.protocol.v1.AssignAttemptCommand;
import dev.jangada.protocol.v1.AssignmentFact;
import dev.jangada.protocol.v1.AttemptFailure;
import dev.jangada.protocol.v1.AttemptOutcome;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.CauseFact;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.CommitAttemptCommand;
import dev.jangada.protocol.v1.FailureFact;
import dev.jangada.protocol.v1.FollowingStep;
import dev.jangada.protocol.v1.GrantFact;
import dev.jangada.protocol.v1.HistoryFact;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.JobProgram;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.JournalFact;
import dev.jangada.protocol.v1.LoggedCommand;
import dev.jangada.protocol.v1.MeasuredSize;
import dev.jangada.protocol.v1.OutputTarget;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.ReduceSlice;
import dev.jangada.protocol.v1.ResumeChanges;
import dev.jangada.protocol.v1.ResumeFact;
import dev.jangada.protocol.v1.RetainedWorkFact;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.protocol.v1.SharedDirectory;
import dev.jangada.protocol.v1.StoredResult;
import dev.jangada.protocol.v1.WorkerDetails;
import dev.jangada.protocol.v1.WorkerLossFact;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The codecs for the log, snapshots and services, and their exceptions to the rules of {@link RecordMapper}. */
public final class Codecs {
    private static final RecordMapper MAPPER = withChecks(withFieldNames(withStandIns(new RecordMapper())));

    public static final Codec<Command, LoggedCommand> COMMAND = of(Command.class, LoggedCommand.getDefaultInstance());
    public static final Codec<ClusterImage, SavedState> STATE = of(ClusterImage.class, SavedState.getDefaultInstance());
    public static final Codec<JobSpec, JobRequest> SPEC = of(JobSpec.class, JobRequest.getDefaultInstance());
    public static final Codec<JobSpec.Input, InputPath> INPUT = of(JobSpec.Input.class, InputPath.getDefaultInstance());
    public static final Codec<JobSpec.Output, OutputTarget> OUTPUT =
            of(JobSpec.Output.class, OutputTarget.getDefaultInstance());
    public static final Codec<JobOrigin.Directory, SharedDirectory> DIRECTORY =
            of(JobOrigin.Directory.class, SharedDirectory.getDefaultInstance());
    public static final Codec<ResumeRequest, ResumeChanges> RESUME_REQUEST =
            of(ResumeRequest.class, ResumeChanges.getDefaultInstance());
    public static final Codec<ResumeAnswer, ResumeFact> RESUME_ANSWER =
            of(ResumeAnswer.class, ResumeFact.getDefaultInstance());
    public static final Codec<RetainedWork, RetainedWorkFact> RETAINED_WORK =
            of(RetainedWork.class, RetainedWorkFact.getDefaultInstance());
    public static final Codec<FailureCause, FailureFact> FAILURE_CAUSE =
            of(FailureCause.class, FailureFact.getDefaultInstance());
    public static final Codec<Cause, CauseFact> CAUSE = of(Cause.class, CauseFact.getDefaultInstance());
    public static final Codec<AssignmentReason, AssignmentFact> ASSIGNMENT_REASON =
            of(AssignmentReason.class, AssignmentFact.getDefaultInstance());
    public static final Codec<WorkerLoss, WorkerLossFact> WORKER_LOSS =
            of(WorkerLoss.class, WorkerLossFact.getDefaultInstance());
    public static final Codec<JobHistoryEvent, HistoryFact> HISTORY_EVENT =
            of(JobHistoryEvent.class, HistoryFact.getDefaultInstance());
    public static final Codec<ClusterEvent, JournalFact> CLUSTER_EVENT =
            of(ClusterEvent.class, JournalFact.getDefaultInstance());
    public static final Codec<WorkerProfile, WorkerDetails> WORKER =
            of(WorkerProfile.class, WorkerDetails.getDefaultInstance());
    public static final Codec<PlanSummary, Plan> PLAN = of(PlanSummary.class, Plan.getDefaultInstance());
    public static final Codec<PartMetadata, Part> PART = of(PartMetadata.class, Part.getDefaultInstance());
    public static final Codec<Failure, AttemptFailure> FAILURE = of(Failure.class, AttemptFailure.getDefaultInstance());
    public static final Codec<ReduceLayout.Slice, ReduceSlice> SLICE =
            of(ReduceLayout.Slice.class, ReduceSlice.getDefaultInstance());
    public static final Codec<Checkpoint.Result, StoredResult> STORED_RESULT =
            of(Checkpoint.Result.class, StoredResult.getDefaultInstance());
    public static final Codec<StepDetails, dev.jangada.protocol.v1.StepDetails> STEP_DETAILS =
            of(StepDetails.class, dev.jangada.protocol.v1.StepDetails.getDefaultInstance());
    public static final Codec<Grant, GrantFact> GRANT = of(Grant.class, GrantFact.getDefaultInstance());

    static final Codec<NextStep, FollowingStep> NEXT_STEP = of(NextStep.class, FollowingStep.getDefaultInstance());
    static final Codec<ShuffleSize, MeasuredSize> SHUFFLE_SIZE =
            of(ShuffleSize.class, MeasuredSize.getDefaultInstance());
    static final Codec<AttemptResult.Checked, CheckOutcome> CHECKED =
            of(AttemptResult.Checked.class, CheckOutcome.getDefaultInstance());

    private Codecs() {}

    static <V, M extends Message> Codec<V, M> of(Class<V> type, M empty) {
        return new Codec<>(MAPPER, type, empty);
    }

    private static RecordMapper withStandIns(RecordMapper mapper) {
        return mapper.replace(Blob.class, ByteString.class, BlobCodec::encode, BlobCodec::decode)
                .replace(StepId.class, String.class, StepId::value, IdCodec::step)
                .replace(AttemptId.class, AttemptRef.class, IdCodec::encode, IdCodec::decode)
                .replace(WorkerRef.class, WorkerToken.class, IdCodec::encode, IdCodec::decode)
                .replace(JobSpec.Program.class, JobProgram.class, SpecCodec::encode, SpecCodec::decode)
                .replace(JobSpec.Options.class, JobOptions.class, SpecCodec::encode, SpecCodec::decode)
                .replace(AttemptResult.class, AttemptOutcome.class, AttemptCodec::encode, AttemptCodec::decode)
                .replace(AttemptStatistics.class, Statistics.class, Statistics::of, Statistics::decode)
                .replace(
                        Command.AssignAttempt.class,
                        AssignAttemptCommand.class,
                        TaskCommandCodec::encode,
                        TaskCommandCodec::decode)
                .replace(
                        Command.CommitAttempt.class,
                        CommitAttemptCommand.class,
                        TaskCommandCodec::encode,
                        TaskCommandCodec::decode)
                .unspecifiedIs(Priority.NORMAL);
    }

    /** These messages are also part of the API, which has its own names. */
    private static RecordMapper withFieldNames(RecordMapper mapper) {
        return mapper.rename(TaskId.class, "step", "job")
                .rename(TaskId.class, "kind", "stage")
                .rename(JobOrigin.Paths.class, "workersWithout", "workers_without_paths")
                .rename(JobSpec.Source.class, "PathPattern", "path")
                .rename(JobSpec.Source.class, "DataSetRef", "data_set")
                .rename(ResumeRequest.class, "keepsResults", "keep_results")
                .rename(Checkpoint.StoredPart.class, "kind", "stage")
                .rename(Checkpoint.StoredPart.class, "attempt", "attempt_number")
                .rename(StageSummary.class, "kind", "stage")
                .rename(AttemptSpan.class, "kind", "stage")
                .rename(AttemptSpan.class, "beganMillis", "started_at_millis")
                .rename(AttemptSpan.class, "endedMillis", "ended_at_millis");
    }

    private static RecordMapper withChecks(RecordMapper mapper) {
        return mapper.check(PartMetadata.class, "records", (Long n) -> AttemptCodec.notNegative("records", n))
                .check(PartMetadata.class, "bytes", (Long n) -> AttemptCodec.notNegative("bytes", n))
                .check(DateOffsets.class, "changes", (List<?> all) -> all.isEmpty() ? DateOffsets.NONE.changes() : all)
                // Equal names of workers and counters share one string, as they do before a snapshot.
                .check(AttemptSpan.class, "worker", String::intern)
                .check(CounterSet.class, "values", Codecs::withSharedNames);
    }

    private static SortedMap<String, Long> withSharedNames(SortedMap<String, Long> counters) {
        SortedMap<String, Long> shared = new TreeMap<>();
        counters.forEach((name, value) -> shared.put(name.intern(), value));
        return shared;
    }
}
