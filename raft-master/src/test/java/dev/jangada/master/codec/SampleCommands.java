package dev.jangada.master.codec;

import dev.jangada.api.Priority;
import dev.jangada.api.Resources;
import dev.jangada.core.AttemptId;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grant;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Command;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.journal.Observation;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.report.LogTail;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.HoldPolicy;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.TimeUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** At least one command of every kind, with a non-default value in every field. */
public final class SampleCommands {
    static final JobId JOB = new JobId("job-7");
    static final WorkerId WORKER = new WorkerId("w1");
    static final WorkerRef REF = new WorkerRef(WORKER, 3);
    static final AttemptId MAP_ATTEMPT = new TaskId(JOB, TaskKind.MAP, 12).attempt(2);
    static final AttemptId REDUCE_ATTEMPT = new TaskId(JOB, TaskKind.REDUCE, 1).attempt(0);
    static final CounterSet COUNTERS = new CounterSet(new TreeMap<>(Map.of("records", 5L, "lines", -1L)));
    static final PartMetadata PART = new PartMetadata("part-r-00001", 10, 200, 0xFEDCBA98);
    static final JobOrigin ORIGIN = new JobOrigin(
            "ana",
            new TreeMap<>(Map.of("team", "ads", "run", "7")),
            "",
            false,
            -7,
            Priority.HIGH,
            new JobOrigin.Paths(List.of(new JobOrigin.Directory("/data", 2, true)), List.of("w2")));
    static final AttemptStatistics STATISTICS = new AttemptStatistics(70, "the", 5_000, new TaskUsage(50, 4, 3, 12));

    private SampleCommands() {}

    /** A job spec with every field set. */
    public static JobSpec spec(String name) {
        return new JobSpec(
                name,
                JobSpec.Program.builtIn("com.example.WordCount"),
                List.of("ab".repeat(32), "cd".repeat(32)),
                List.of(new JobSpec.Argument("k", "v"), new JobSpec.Argument("k", "")),
                List.of(new JobSpec.Input("/data/in*", "in*")),
                Optional.of(JobSpec.Output.files("/data/out")),
                new JobSpec.Options(5, 50, false, 60_000, 3_600_000, 7, 90_000, HoldPolicy.DEFAULT));
    }

    /** Returns a sample worker profile. */
    public static WorkerProfile profile() {
        return new WorkerProfile("127.0.0.1:9000", "machine", "/tmp/w1", 4, "0.1.0", false, Resources.NONE);
    }

    static Stream<AttemptResult> results() {
        return Stream.of(
                new AttemptResult.Planned(
                        new PlanSummary(3, 2, true, true, Blob.copyOf(new byte[] {1, 2}), 4, 99),
                        Optional.empty(),
                        CounterSet.EMPTY),
                new AttemptResult.Mapped(COUNTERS, 77, Optional.empty(), ShuffleSize.NONE, -5),
                new AttemptResult.Mapped(CounterSet.EMPTY, 0, Optional.of(PART), ShuffleSize.NONE, 0),
                new AttemptResult.Reduced(COUNTERS, PART, 6),
                new AttemptResult.Planned(
                        new PlanSummary(0, 2, true, true, Blob.EMPTY, 0, 99)
                                .withLabel(Optional.of(new StepLabel("join (Visits.java:17)", Optional.of(9), 3, 50)))
                                .withOutline(new PlanOutline(
                                        2, List.of(0, 3), Blob.copyOf(new byte[] {5}), Blob.copyOf(new byte[] {6}))),
                        Optional.of(new NextStep(
                                Blob.copyOf(new byte[] {3}), List.of(StepId.first(JOB), new StepId(JOB, 2)))),
                        COUNTERS),
                new AttemptResult.Intermediate(COUNTERS, 88, 6, ShuffleSize.NONE),
                new AttemptResult.Checked(
                        Blob.copyOf(new byte[] {4}),
                        Blob.copyOf(new byte[] {5}),
                        List.of(new AttemptResult.Checked.Change(2, true, true, "changed")),
                        List.of(),
                        new InputNotice(3, "a has changed"),
                        Optional.of(new AttemptResult.Checked.Successor(
                                Optional.of(new NextStep(Blob.copyOf(new byte[] {6}), List.of(StepId.first(JOB)))))),
                        "they had less memory"),
                new AttemptResult.Cleaned(true),
                new AttemptResult.Cleaned(false),
                new AttemptResult.Done());
    }

    static Stream<Command> all() {
        Stream<Command> others = Stream.of(
                new Command.SubmitJob("token", spec("words").with(ORIGIN)),
                new Command.RegisterWorker(WORKER, "incarnation", profile(), 3, List.of(MAP_ATTEMPT)),
                new Command.DrainWorker(WORKER, "ana"),
                new Command.Revoke("user/ana", 1_700_000_000_000L),
                new Command.ChangeAccess("olga", new Grant("ana", Grant.Right.READ, "s3://shop/sales"), true),
                new Command.ResumeWorker(WORKER),
                new Command.RecordEvent(new Observation.ProblemEnded(EventKind.DISK_FULL, "worker/w1")),
                new Command.SuspectWorker(REF, WorkerLoss.silentFor(5_000), List.of(new LogTail(MAP_ATTEMPT, "tail"))),
                new Command.GiveUpOutputs(MAP_ATTEMPT.task().job(), REF),
                new Command.FenceWorker(REF, WorkerLoss.silentFor(5_000)),
                new Command.RetireWorker(WORKER),
                new Command.ForgetWorker(REF),
                new Command.CancelJob(JOB, "ana", "it hangs", true),
                new Command.TimeOutAttempt(MAP_ATTEMPT, REF, 600_001, "about to wait"),
                new Command.ExpireJob(JOB),
                new Command.EvictJob(JOB),
                new Command.ReclaimDisk(JOB, REF.worker(), 5_000_000_000L, true),
                new Command.SetQuota(100L << 20),
                new Command.SetPriority(JOB, Priority.HIGH),
                new Command.PauseJob(JOB),
                new Command.ResumeJob(
                        JOB,
                        new ResumeRequest(
                                "token",
                                List.of("ef".repeat(32)),
                                Optional.of(3),
                                2,
                                true,
                                true,
                                List.of(new JobSpec.Argument("script", "fixed")),
                                Blob.copyOf(new byte[] {8, 1}))),
                new Command.AssignAttempt(
                        MAP_ATTEMPT.task(), REF, AssignmentReason.MAX_FREE_SLOTS, true, List.of(REDUCE_ATTEMPT)),
                new Command.StartAttempt(MAP_ATTEMPT, REF),
                new Command.RequestCommit(MAP_ATTEMPT, REF),
                new Command.AddSplits(MAP_ATTEMPT, REF, 4, List.of(Blob.copyOf(new byte[] {9}), Blob.EMPTY)),
                new Command.ReleaseAttempt(MAP_ATTEMPT, REF, new ReleaseReason.ByWorker("drained"), true),
                new Command.ReportOutputLost(REDUCE_ATTEMPT, REF, MAP_ATTEMPT, FetchErrorKind.MISSING, "404", 7),
                new Command.ReportOutputLost(REDUCE_ATTEMPT, REF, MAP_ATTEMPT, FetchErrorKind.CORRUPT, "crc", 7),
                new Command.ReportOutputLost(
                        REDUCE_ATTEMPT, REF, MAP_ATTEMPT, FetchErrorKind.UNREACHABLE, "refused", 7),
                new Command.ReportUpload(MAP_ATTEMPT, REF, UploadResult.FAILED, "full"),
                new Command.BeginTerm("m1", 800),
                new Command.RaiseFormat(LogFormat.latest()),
                new Command.BeginIncarnation("3f9a0c"),
                new Command.SummarizeJob(JOB, Optional.of(new TimeUse(1, 2, 3, 4, 5, 6, 7, 8))),
                new Command.RecordTime(-172_800_000, 1_700_000_000_000L),
                new Command.ForgetJob(JOB));
        Stream<Command> failures = Stream.of(Failure.Kind.values())
                .map(kind -> new Command.FailAttempt(
                        MAP_ATTEMPT,
                        REF,
                        new Failure(kind, "why", "tail", Optional.empty(), Blob.copyOf(new byte[] {1, 2}), true)));
        Stream<Command> commits = results()
                .map(result -> new Command.CommitAttempt(
                        REDUCE_ATTEMPT, REF, result, STATISTICS, List.of(new SlowLine("Visits.java:17", 60))));
        return Stream.of(others, failures, commits).flatMap(commands -> commands);
    }
}
