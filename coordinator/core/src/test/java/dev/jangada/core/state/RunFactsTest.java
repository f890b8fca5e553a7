package dev.jangada.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Resources;
import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.LogFormat;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.TimeUse;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what a job keeps for the comparison with later runs. */
class RunFactsTest {
    private static final TimeUse USE = new TimeUse(1, 2, 3, 4, 5, 6, 7, 8);

    private static Job summarized(int format, List<SlowLine> lines) {
        Coordinator coordinator = new Coordinator(new ClusterState());
        WorkerRef worker = new WorkerRef(new WorkerId("w1"), 1);
        var id = coordinator.state().nextJobId();
        TaskId plan = new TaskId(id, TaskKind.PLAN, 0);
        List<Command> commands = List.of(
                new Command.BeginTerm("m1", 400),
                new Command.RegisterWorker(
                        worker.worker(),
                        "process",
                        new WorkerProfile("h:1", "h", "/d", 1, "0", false, Resources.NONE),
                        0,
                        List.of()),
                new Command.SubmitJob(
                        "token",
                        new JobSpec(
                                "count",
                                JobSpec.Program.builtIn("d"),
                                List.of(),
                                List.of(),
                                List.of(),
                                Optional.empty(),
                                JobSpec.Options.DEFAULT)),
                new Command.AssignAttempt(plan, worker, AssignmentReason.MAX_FREE_SLOTS),
                new Command.CommitAttempt(
                        plan.attempt(0),
                        worker,
                        new AttemptResult.Planned(
                                new PlanSummary(0, 1, true, false, Blob.EMPTY, 1, 1),
                                Optional.empty(),
                                CounterSet.EMPTY),
                        new AttemptStatistics(500, "", 0),
                        lines),
                new Command.CancelJob(id, ""),
                new Command.SummarizeJob(id, Optional.of(USE)));
        for (int i = 1; i <= commands.size(); i++) {
            coordinator.apply(new EntryPosition(1, i, 1_000L * i, format), commands.get(i - 1));
        }
        Job job = coordinator.state().job(id).orElseThrow();
        assertThat(job.isSummarized()).isTrue();
        return job;
    }

    @Test
    void forgedLinesAreBounded() {
        Job job = summarized(
                LogFormat.SECOND,
                IntStream.range(0, 1_000)
                        .mapToObj(i -> new SlowLine(i + "x".repeat(1_000), Long.MAX_VALUE))
                        .toList());

        assertThat(job.slowLines())
                .hasSize(SlowLine.MAX_LINES)
                .allMatch(line -> line.millis() == 500 && line.line().length() <= 100);
        assertThat(TimeMeter.of(job)).contains(USE);
    }

    /** A master of the first format does not know them, and must reach the same state. */
    @Test
    void firstFormatKeepsNeither() {
        Job job = summarized(LogFormat.FIRST, List.of(new SlowLine("Visits.java:17", 400)));

        assertThat(job.slowLines()).isEmpty();
        assertThat(TimeMeter.of(job)).isEmpty();
    }
}
