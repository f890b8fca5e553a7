package dev.jangada.cli.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.client.JobStatus;
import dev.jangada.client.internal.rpc.StatusDecoder;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FailureFact;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.JobPhase;
import dev.jangada.protocol.v1.Part;
import dev.jangada.protocol.v1.StageInfo;
import dev.jangada.protocol.v1.StepsInfo;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerToken;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressTest {
    private static final long SECOND = 1_000_000_000L;

    private static JobInfo.Builder running(int mapsDone, double progress) {
        return JobInfo.newBuilder()
                .setId("job-7")
                .setName("wordcount")
                .setState(JobPhase.RUNNING)
                .setProgress(progress)
                .setAttemptsLive(2)
                .addStages(StageInfo.newBuilder()
                        .setStage(TaskStage.MAP)
                        .setTasks(27)
                        .setCommitted(mapsDone))
                .addStages(StageInfo.newBuilder()
                        .setStage(TaskStage.REDUCE)
                        .setTasks(4)
                        .setBlocked(4));
    }

    private static JobStatus status(JobInfo.Builder info) {
        return StatusDecoder.job(info.build());
    }

    @Test
    void barShowsStagesAndFitsTheTerminal() {
        String bar = ProgressText.bar(
                status(running(12, 0.4).setRemainingMillis(13_500).setRemainingIn("map stage")),
                Duration.ofSeconds(9),
                120);
        assertThat(bar)
                .isEqualTo("job-7 [########------------] 40%  9.0 s, about 14 s left in the map stage  map"
                        + " 12/27, 2 running");
        assertThat(ProgressText.bar(status(running(12, 0.4)), Duration.ofSeconds(9), 40))
                .hasSize(39);
    }

    private static JobInfo.Builder inStep(int number) {
        return running(12, 0.4).setSteps(StepsInfo.newBuilder().setNumber(number));
    }

    @Test
    void progressNamesTheStepAndIteration() {
        JobInfo.Builder one = inStep(2);
        one.getStepsBuilder().setAll(3);
        assertThat(ProgressText.line(status(one))).isEqualTo("job-7 step 2 of 3, 40%  map 12/27, 2 running");
        JobInfo.Builder looping = inStep(9);
        looping.getStepsBuilder().setIteration(3).setMaxIterations(50).setRollbacks(1);
        assertThat(ProgressText.bar(status(looping.setMayEndEarly(true)), Duration.ofSeconds(9), 150))
                .isEqualTo(
                        "job-7  9.0 s" + "  step 9, iteration 3 of at most 50, restarted once, map 12/27, 2 running");
        looping.getStepsBuilder().setCheckpoints(2).setRollbackSteps(5).setRollbackIteration(2);
        assertThat(ProgressText.brief(status(looping)))
                .isEqualTo("step 9, iteration 3 of at most 50, 2 checkpoints, rolled back to iteration 2");
    }

    @Test
    void linesComeOnChangesOfStateAndThenEveryFewSeconds() {
        TestTerminal console = new TestTerminal();
        AtomicLong now = new AtomicLong();
        ProgressLines lines = new ProgressLines(console.console(), now::get);
        lines.onStatus(status(running(0, 0).setState(JobPhase.PLANNING)));
        lines.onStatus(status(running(1, 0.01)));
        now.set(SECOND);
        lines.onStatus(status(running(2, 0.05)));
        now.set(6 * SECOND);
        lines.onStatus(status(running(9, 0.3).setRemainingMillis(13_500).setRemainingIn("map stage")));
        lines.onStatus(status(running(27, 1).setState(JobPhase.SUCCEEDED)));
        assertThat(console.err().lines())
                .containsExactly(
                        "jangada: job-7 0%  planning, 2 running",
                        "jangada: job-7 1%  map 1/27, 2 running",
                        "jangada: job-7 30%  map 9/27, 2 running, about 14 s left in the map stage");
    }

    @Test
    void summaryReportsTasksInputAndOutput() {
        TestTerminal console = new TestTerminal();
        JobReport.success(
                status(running(27, 1)
                        .setState(JobPhase.SUCCEEDED)
                        .setStages(
                                1,
                                StageInfo.newBuilder()
                                        .setStage(TaskStage.REDUCE)
                                        .setTasks(4)
                                        .setCommitted(4))
                        .setSubmittedAtMillis(1_000)
                        .setFinishedAtMillis(3_500)
                        .setDurationMillis(2_500)
                        .setAttemptsStarted(33)
                        .setAttemptsLost(2)
                        .setFailovers(1)
                        .setInputFiles(3)
                        .setInputBytes(12_345_678)
                        .putCounters("map.input.records", 1234)
                        .putCounters("jangada.records.skipped", 2)
                        .setOutput(JobRequests.files("/tmp/out", false))
                        .addParts(Part.newBuilder().setRecords(20).setBytes(300))
                        .addParts(Part.newBuilder().setRecords(22).setBytes(400))),
                console.console().out());
        assertThat(console.out().lines())
                .containsExactly(
                        "wordcount succeeded in 2.5 s: 27 map tasks, 4 reduce tasks (2 extra attempts, 2 lost"
                                + " attempts, 1 failover)",
                        "  read    3 files, 12 MB, 1,234 records",
                        "  note    skipped 2 records on which the job's code failed twice",
                        "  wrote   700 bytes, 42 records",
                        "  output  /tmp/out");
    }

    @ParameterizedTest
    @CsvSource({
        "Sales, rejected.bad, 1, 41 records and 1 rejected record",
        "Sales, rejected, 1, 42 records",
        "dev.jangada.scripts.ScriptJob, rejected, 41, 1 record and 41 rejected records"
    })
    void rejectedRecordsAreNoResults(String program, String counter, long count, String expected) {
        TestTerminal console = new TestTerminal();
        JobInfo.Builder job = running(27, 1)
                .setState(JobPhase.SUCCEEDED)
                .putCounters(counter, count)
                .setOutput(JobRequests.files("/tmp/out", false))
                .addParts(Part.newBuilder().setRecords(42).setBytes(700));
        job.getProgramBuilder().setClassName(program);
        JobReport.success(status(job), console.console().out());
        assertThat(console.out().lines()).contains("  wrote   700 bytes, " + expected);
    }

    @Test
    void summaryOfSeveralStepsCountsThem() {
        TestTerminal console = new TestTerminal();
        JobInfo.Builder job = inStep(152)
                .setState(JobPhase.SUCCEEDED)
                .setSubmittedAtMillis(1_000)
                .setFinishedAtMillis(3_500)
                .setDurationMillis(2_500)
                .setAttemptsStarted(310)
                .setInputFiles(1)
                .setInputBytes(12_345_678)
                .putCounters("map.input.records", 1234);
        job.getStepsBuilder().setRollbacks(2);
        JobReport.success(status(job), console.console().out());
        assertThat(console.out().lines())
                .containsExactly(
                        "wordcount succeeded in 2.5 s: 152 steps (restarted 2 times)", "  read    1 file, 12 MB");
        job.getStepsBuilder().setNumber(1).setAll(1).clearRollbacks();
        TestTerminal small = new TestTerminal();
        JobReport.success(status(job), small.console().out());
        assertThat(small.out()).startsWith("wordcount succeeded in 2.5 s: all steps in one task\n");
    }

    @Test
    void failureThatEndsWithAQuestionGetsNoPeriod() {
        TestTerminal terminal = new TestTerminal();
        JobStatus job = status(running(3, 0.1).setState(JobPhase.FAILED).setReason("Did you mean x?"));
        JobReport.failure(job, Optional.empty(), false, terminal.console());
        assertThat(terminal.err()).contains("Did you mean x?").doesNotContain("?.");
    }

    @Test
    void failureNamesItsCauseBeforeItsAttempt() {
        FailureFact.TaskFailed.Builder task = FailureFact.TaskFailed.newBuilder()
                .setAttempt(AttemptRef.newBuilder()
                        .setJob("job-7")
                        .setStage(TaskStage.MAP)
                        .setIndex(3))
                .setWorker(WorkerToken.newBuilder().setWorker("w2").setEpoch(1));
        Map.of(
                        task.setLimit(FailureFact.Limit.PERMANENT_FAILURE)
                                .setCount(2)
                                .build(),
                        "The failed attempt was ",
                        task.setLimit(FailureFact.Limit.FAILURE_BUDGET_SPENT)
                                .setCount(1)
                                .build(),
                        "The failed attempt was ",
                        task.setCount(4).build(),
                        "The task failed 4 times, last as ")
                .forEach((failed, rest) -> {
                    TestTerminal terminal = new TestTerminal();
                    JobStatus job = status(running(3, 0.1)
                            .setState(JobPhase.FAILED)
                            .setTaskError("no input")
                            .setFailure(FailureFact.newBuilder().setTaskFailed(failed)));
                    JobReport.failure(job, Optional.empty(), false, terminal.console());
                    assertThat(terminal.err())
                            .contains("(wordcount) failed: no input. " + rest + "job-7/map/3/0 on w2.");
                });
    }

    @Test
    void failureIsOneParagraphWithTheLogAndOnlyTheFramesOfTheJob() {
        JobStatus failed = status(running(3, 0.1)
                .setState(JobPhase.FAILED)
                .setReason("map task 3, attempt 1 on w2: no number in a.txt at offset 17")
                .setOutput(JobRequests.files("/tmp/out", false))
                .setFailureLogTail("reading a.txt\njava.lang.X: no\n\tat a.B.c(B.java:1)\n"
                        + "\tat job//My.f(My.java:7)\n".repeat(4) + "\t... 3 more\n"));
        TestTerminal console = new TestTerminal();
        JobReport.failure(failed, Optional.of("jangada jobs explain job-7"), false, console.console());
        assertThat(console.err().lines())
                .containsExactly(
                        "jangada: job-7 (wordcount) failed: map task 3, attempt 1 on w2: no number in a.txt"
                                + " at offset 17."
                                + " This job published nothing."
                                + " For details, run: jangada jobs explain job-7",
                        "Last lines of the log:",
                        "  | reading a.txt",
                        "  | java.lang.X: no",
                        "  |     at My.f(My.java:7)",
                        "  |     at My.f(My.java:7)",
                        "  |     at My.f(My.java:7)");
        TestTerminal verbose = new TestTerminal();
        JobReport.failure(failed, Optional.empty(), true, verbose.console());
        assertThat(verbose.err()).contains("at a.B.c");
    }

    @Test
    void quantitiesReadWell() {
        assertThat(Format.bytes(1)).isEqualTo("1 byte");
        assertThat(Format.bytes(999_999)).isEqualTo("1.0 MB");
        assertThat(Format.bytes(12_345_678_901L)).isEqualTo("12 GB");
        assertThat(Format.duration(Duration.ofMillis(1_250))).isEqualTo("1.3 s");
        assertThat(Format.duration(Duration.ofSeconds(252))).isEqualTo("4 min 12 s");
        assertThat(Format.duration(Duration.ofMinutes(61))).isEqualTo("1 h 1 min");
        assertThat(Format.percent(0.999)).isEqualTo("99%");
    }
}
