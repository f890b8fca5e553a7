package dev.jangada.integration.program;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.JobFailedException;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobHandle.ResumeOptions;
import dev.jangada.client.JobState;
import dev.jangada.integration.jobs.Gate;
import dev.jangada.integration.jobs.ResumableJob;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests paused and held jobs. The cluster has one slot, so that tasks finish in order. */
@LongForm
@Tag("processes")
class ResumeIT {

    @TempDir
    private static Path directory;

    private static String masters = "";
    private static Map<String, String> fresh = Map.of();
    private ResumableJob job;

    @BeforeAll
    static void start() throws IOException {
        masters = TestTerminal.startCluster(directory.resolve("cluster"), 1, 1, 1);
        ResumableJob undisturbed = ResumableJob.in(directory.resolve("fresh"));
        jangada(0, undisturbed.run(identity()));
        fresh = Outputs.parts(undisturbed.output());
    }

    @BeforeEach
    void createJob() throws IOException {
        job = ResumableJob.in(Files.createTempDirectory(directory, "job"));
    }

    @AfterAll
    static void stop() {
        cluster().stop();
    }

    private static LocalCluster cluster() {
        return LocalCluster.open(directory.resolve("cluster"), line -> {});
    }

    private static String jangada(int exitCode, List<String> line) {
        TestTerminal terminal = new TestTerminal(Map.of(Jangada.MASTERS_VARIABLE, masters), false);
        int code = terminal.run(line.toArray(String[]::new));
        String printed = terminal.out() + terminal.err();
        assertThat(code).as(printed).isEqualTo(exitCode);
        return printed;
    }

    private static String jobs(int exitCode, String... line) {
        return jangada(
                exitCode, Stream.concat(Stream.of("jobs"), Stream.of(line)).toList());
    }

    private String held(UnaryOperator<String> code, String... options) throws IOException {
        List<String> line = job.run(code, options);
        line.add("--hold-after=0s");
        String printed = jangada(1, line);
        String id = printed.lines().findFirst().orElseThrow();
        assertThat(printed).contains("failed: ", "is held until", "jangada jobs resume " + id);
        return id;
    }

    private void write(String input, String text) throws IOException {
        Files.writeString(job.directory().resolve(input), text);
    }

    private void assertEqualsFreshRun() throws IOException {
        assertThat(Outputs.parts(job.output())).isEqualTo(fresh);
        assertThat(job.directory().resolve("outputs").toFile().list()).containsExactly("totals");
    }

    @Test
    void bugInTheLastStepIsFixedWithoutRepeatingWork() throws IOException {
        String id = held(ResumableJob.BUG);
        assertThat(jobs(0, "list", "--state=held")).contains(id);
        assertThat(jobs(0, "explain", id))
                .contains("failed and is held", "steps 1 to 2")
                .doesNotContain("waiting");

        String reordered = job.source(code -> code.replace("EVEN, ODD", "ODD, EVEN"));
        assertThat(jobs(1, "resume", id, "--keep-results", "--jar", reordered))
                .contains("was not resumed", "do not fit together", "Totals.java:");
        assertThat(jobs(0, "resume", id, "--dry-run", "--jar", reordered))
                .contains("is unchanged", "Steps 1 to 3 run again", "--keep-results would be refused");
        assertThat(jobs(1, "resume", id)).contains("a bug", "is held until");
        assertThat(jobs(0, "resume", id, "--jar", job.source(identity())))
                .contains("keeps the results of steps 1 to 2");

        assertEqualsFreshRun();
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
    }

    @Test
    void changedFunctionOfAFinishedStepRunsAgain() throws IOException {
        String id = held(code -> ResumableJob.BUG.apply(code).replace("% 7", "% 5"));

        assertThat(jobs(0, "resume", id, "--jar", job.source(identity())))
                .contains("Steps 1 to 3 run again", "the code of map (Totals.java:14)", "and save about");

        assertEqualsFreshRun();
    }

    @Test
    void jobWithOtherOperatorsKeepsTheStepsBeforeThem() throws IOException {
        String id = held(code -> ResumableJob.BUG.apply(code).replace(".writeText", ".filter(s -> false).writeText"));

        assertThat(jobs(0, "resume", id, "--jar", job.source(identity()))).contains("the results of steps 1 to 2");

        assertEqualsFreshRun();
    }

    @Test
    void pausedJobNoticesThatItsInputHasChanged() throws IOException {
        write("first", "7\n");
        Gate gate = job.gate().close();
        String id =
                jangada(0, job.run(identity(), "--detach")).lines().findFirst().orElseThrow();
        await().atMost(Timeouts.LONG).until(gate::isReached);
        jobs(0, "pause", id);
        gate.open();
        write("first", ResumableJob.numbers(0, 50));

        assertThat(jobs(1, "resume", id)).contains("first has changed", "--from-step 1");
        assertThat(jobs(0, "resume", id, "--from-step=1")).contains("keeps no results");

        assertEqualsFreshRun();
    }

    @Test
    void userCanKeepTheResultsOfAChangedHelperMethod() throws IOException {
        String id = held(ResumableJob.BUG);
        UnaryOperator<String> rewritten = code -> code.replace("return n;", "return Math.abs(n);");

        assertThat(jobs(0, "resume", id, "--dry-run", "--jar", job.source(rewritten)))
                .contains("--keep-results would keep the results of steps 1 to 2");
        assertThat(jobs(
                        1,
                        "resume",
                        id,
                        "--keep-results",
                        "--jar",
                        job.source(code -> rewritten.apply(ResumableJob.BUG.apply(code)))))
                .contains("a bug", "is held until");
        jobs(0, "resume", id, "--jar", job.source(rewritten)); // The accepted change is not reported again.

        assertEqualsFreshRun();
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
    }

    @Test
    void userCanKeepTheResultsOfTheFunctionThatFailed() throws IOException {
        write("last", ResumableJob.numbers(50, 100).replace("\n", " \n"));
        String id = held(identity());

        assertThat(jobs(
                        0,
                        "resume",
                        id,
                        "--keep-results",
                        "--jar",
                        job.source(code -> code.replace("parseLong(line)", "parseLong(line.strip())"))))
                .contains("1 of 2 map tasks");

        assertEqualsFreshRun();
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
    }

    /** With the old key in one task and the new key in the other, the join would lose all of its matches. */
    @Test
    void resultsOfAChangedKeyCannotBeKept() throws IOException {
        UnaryOperator<String> join = code -> code.replace(
                "job.readText(\"first\").union(job.readText(\"last\"))",
                "job.readText(\"first\").fullJoin(job.readText(\"last\"), a -> KEY(a), b -> KEY(b))"
                        + ".map((a, b) -> a.isPresent() && b.isPresent() ? \"1\" : \"0\")");
        UnaryOperator<String> buggy =
                code -> join.apply(code).replaceAll("KEY\\((.)\\)", "Long.parseLong($1.toString())");
        UnaryOperator<String> fixed =
                code -> join.apply(code).replaceAll("KEY\\((.)\\)", "(long) $1.toString().hashCode()");
        write("last", "bad\n" + ResumableJob.numbers(0, 50));
        String id = held(buggy);

        assertThat(jobs(1, "resume", id, "--keep-results", "--jar", job.source(fixed)))
                .contains("the code of fullJoin (Totals.java:11)", "do not fit together", "--from-step 1");
        jobs(0, "resume", id, "--jar", job.source(fixed));

        assertThat(job.log()).filteredOn("read 1"::equals).hasSize(50);
    }

    @Test
    void badLineInTheLastSplitIsSkipped() throws IOException {
        write("last", "bad\n" + ResumableJob.numbers(50, 100));
        try (Jangada jangada = Jangada.connect(masters)) {
            JobHandle handle = jangada.job(held(identity()));
            assertThatThrownBy(handle::await)
                    .isInstanceOf(JobFailedException.class)
                    .hasMessageContaining("jobs resume");

            assertThat(handle.resume(ResumeOptions.NONE.skippableRecords(1))).contains("1 of 2 map tasks");
            assertThat(handle.await(Timeouts.LONG).counters()).containsEntry("jangada.records.skipped", 1L);
        }
        assertEqualsFreshRun();
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
    }

    @Test
    void badLineInTheLastSplitIsRepaired() throws IOException {
        write("last", "bad\n");
        String id = held(identity());
        write("last", ResumableJob.numbers(50, 100));

        assertThat(jobs(0, "resume", id, "--keep-results")).contains("keeps the results of 1 of 2 map tasks");

        assertEqualsFreshRun();
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
    }

    @Test
    void repairedFileThatWasDividedAmongTasksIsReadOnce() throws IOException {
        write("last", "bad\n".repeat(700_000));
        String id = held(identity(), "--split-size=1MiB");
        write("last", "worse\n");
        assertThat(jobs(1, "resume", id, "--keep-results")).contains("1 of 4 map tasks", "worse");
        write("last", ResumableJob.numbers(50, 100));

        jobs(0, "resume", id, "--keep-results");

        assertEqualsFreshRun();
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
    }

    @Test
    void changedFileThatATaskHasReadNeedsARestart() throws IOException {
        write("first", "7\n");
        write("last", "bad\n");
        String id = held(identity());
        write("first", ResumableJob.numbers(0, 50));
        write("last", ResumableJob.numbers(50, 100));

        assertThat(jobs(1, "resume", id, "--keep-results"))
                .contains("first has changed after a finished task read it", "--from-step 1");
        assertThat(jobs(0, "resume", id)).contains("keeps no results");

        assertEqualsFreshRun();
    }

    @Test
    void fromStepDiscardsOnlyTheStepsThatItNames() throws IOException {
        String id = held(ResumableJob.BUG);
        assertThat(jobs(1, "resume", id, "--from-step=4")).contains("must be 1 to 3");

        assertThat(jobs(0, "resume", id, "--from-step=3", "--jar", job.source(identity())))
                .contains("keeps the results of steps 1 to 2.");

        assertEqualsFreshRun();
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
    }

    @Test
    void newJobReplacesAHeldJobWhoseInputHasChanged() throws IOException {
        write("first", "7\n");
        String id = held(ResumableJob.BUG);
        write("first", ResumableJob.numbers(0, 50));
        assertThat(jobs(1, "resume", id, "--keep-results")).contains("a finished step read it");

        jangada(0, job.run(identity()));

        assertThat(jobs(1, "resume", id)).contains("is FAILED and cannot be resumed");
        assertEqualsFreshRun();
    }

    @Test
    void expiredJobLeavesNothing() throws IOException {
        String id = jangada(0, job.run(ResumableJob.BUG, "--hold-after=0s", "--hold-for=2s", "--detach"))
                .lines()
                .findFirst()
                .orElseThrow();
        try (Jangada jangada = Jangada.connect(masters)) {
            await().atMost(Timeouts.LONG).until(() -> jangada.job(id).status().state() == JobState.FAILED);
        }

        assertThat(jobs(0, "explain", id, "--details")).contains("failed and is held");
        assertThat(job.directory().resolve("outputs")).isEmptyDirectory();
    }

    @Test
    void pausedJobSurvivesTheLossOfAllWorkers() throws IOException {
        Gate gate = job.gate().close();
        String id = jangada(0, job.run(identity(), "--detach", "--checkpoint-every=0s"))
                .lines()
                .findFirst()
                .orElseThrow();
        await().atMost(Timeouts.LONG).until(gate::isReached);

        assertThat(jobs(0, "pause", id, "--wait")).contains("is paused", "removing all workers loses no work");
        cluster().kill("w1");
        gate.open();
        cluster().start();
        jobs(0, "resume", id);

        assertEqualsFreshRun();
        assertThat(job.log()).hasSize(200).doesNotHaveDuplicates();
    }
}
