package dev.jangada.integration.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.integration.support.SharedCluster;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeats each way to submit a job with its token, as a scheduler does. */
@ExtendWith(SharedCluster.class)
class TokensIT {
    private static final String TWO_STEPS = """
            public class TwoSteps implements dev.jangada.api.JobDefinition {
                public void define(dev.jangada.api.JobBuilder job) {
                    job.readText().countByValue().values().countByValue().writeText();
                }
            }
            """;

    private final String token = UUID.randomUUID().toString();

    @TempDir
    private Path directory;

    private record Ended(int code, String out, String err) {
        String job() {
            return out.lines().findFirst().orElseThrow();
        }
    }

    @BeforeEach
    void writeInput() throws IOException {
        Files.writeString(directory.resolve("in"), "a\tb\n");
    }

    /** Runs a command line, in which {@code @} stands for the test's directory, and {@code TOKEN} for its token. */
    private Ended jangada(int expectedCode, String line) {
        TestTerminal terminal = new TestTerminal(
                Map.of("JANGADA_MASTERS", SharedCluster.masters(), "JANGADA_WAREHOUSE", directory + "/warehouse"),
                false);
        int code = terminal.run(
                line.replace("@", directory + "/").replace("TOKEN", token).split(" ", -1));
        assertThat(code).as(terminal.err()).isEqualTo(expectedCode);
        return new Ended(code, terminal.out(), terminal.err());
    }

    @Test
    void repeatedRunAttachesAlthoughItsOutputExistsAndItsUploadIsGone() throws IOException {
        String run = "run wordcount @in --upload --output @out --token TOKEN";
        Ended first = jangada(0, run);
        Files.delete(directory.resolve("in"));

        Ended second = jangada(0, run + " --retry-failed --max-wait 1h");
        assertThat(second.out()).isEqualTo(first.out());
        assertThat(second.err()).contains("attaching to " + first.job());
        assertThat(jangada(ExitCode.FAILED, run + " --reduce-tasks 3").err()).contains(first.job(), "a different job");
    }

    @Test
    void failedJobRunsAgainOnlyOnRequest() throws IOException {
        String run = "run wordcount @late --output @out --token TOKEN";
        String failed = jangada(ExitCode.FAILED, run).job();
        jangada(ExitCode.FAILED, "jobs rerun " + failed);
        Files.writeString(directory.resolve("late"), "a\n");
        assertThat(jangada(ExitCode.FAILED, run).job()).isEqualTo(failed);

        String retried = jangada(0, run + " --retry-failed").job();
        assertThat(retried).isNotEqualTo(failed);
        assertThat(jangada(0, run).job()).isEqualTo(retried);

        String rerun = "jobs rerun " + retried + " --overwrite --token TOKEN-again";
        assertThat(jangada(0, rerun).job())
                .isNotEqualTo(retried)
                .isEqualTo(jangada(0, rerun).job());
    }

    @Test
    void staleResultIsComputedAgainOnRequestAndATokenFollowsARerun() throws IOException {
        String run = "run wordcount @in --output @out --token TOKEN";
        String first = jangada(0, run).job();
        Files.writeString(directory.resolve("in"), "late\n");
        assertThat(jangada(ExitCode.FAILED, run).err()).contains("--rerun-stale");

        String byHand = jangada(0, "jobs rerun " + first + " --overwrite").job();
        assertThat(jangada(0, run).job()).isEqualTo(byHand);

        Files.writeString(directory.resolve("in"), "later\n");
        assertThat(jangada(0, run + " --rerun-stale").job()).isNotIn(first, byHand);
        assertThat(jangada(0, "cat @out").out()).contains("later");
    }

    @Test
    void staleAppendIsNotRepeated() throws IOException {
        String run = "run wordcount @in --output data:counts --append --token TOKEN --rerun-stale";
        jangada(0, run);
        Files.writeString(directory.resolve("in"), "a\tb\nlate\n");

        assertThat(jangada(ExitCode.FAILED, run).err()).contains("the job appends", "use a new token");
        assertThat(jangada(0, "data get counts").out().lines()).hasSize(2);
    }

    @Test
    void heldJobIsResumedOrReplacedOnRequest() throws IOException {
        Files.writeString(directory.resolve("map.sh"), "cat && test -e " + directory + "/repaired\n");
        String run = "stream @in --file @map.sh --mapper=sh\tmap.sh --attempts 1 --hold-after 0s --output @out"
                + " --token TOKEN";
        String held = jangada(ExitCode.FAILED, run).job();
        Ended again = jangada(ExitCode.FAILED, run + " --retry-failed");
        assertThat(again.err()).contains(held + " is resumed");
        jangada(ExitCode.FAILED, run + " --detach");

        Files.writeString(directory.resolve("map.sh"), "cat\n");
        assertThat(jangada(ExitCode.FAILED, run).err()).contains("a different job");
        assertThat(jangada(0, run + " --retry-failed").err()).contains("replaces " + held);
        assertThat(jangada(0, "status").out()).doesNotContain(held + " ");
    }

    @Test
    void repeatedRunReportsNoOutputThatIsGone() {
        String run = "run wordcount @in --output @out --token TOKEN";
        jangada(0, run);
        jangada(0, "output remove @out");
        assertThat(jangada(ExitCode.FAILED, run).err()).contains("has been removed");
        assertThat(jangada(ExitCode.FAILED, run + " --detach --retry-failed").err())
                .contains("has been removed");
    }

    @Test
    void repeatedRunReportsNoOutputThatAnotherJobHasReplaced() {
        String run = "run wordcount @in --output @out --overwrite --token TOKEN";
        String id = jangada(0, run).job();
        String later =
                jangada(0, "stream @in --mapper=cat --output @out --overwrite").job();
        assertStale(run, id, "has been replaced by");
        assertThat(jangada(ExitCode.FAILED, run).err()).contains(later);
    }

    @ParameterizedTest
    @ValueSource(strings = {" --overwrite", ""})
    void savedObjectsCountUntilTheDataSetIsReplaced(String mode) {
        String put = "data put pairs @in --key-column 1" + mode + " --token TOKEN";
        String id = jangada(0, put).job();
        jangada(0, "data put pairs @in --key-column 1");
        assertThat(jangada(0, put).job()).isEqualTo(id);
        jangada(0, "data put pairs @in --key-column 1 --overwrite");
        assertStale(put, id, "has been replaced by");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "wordcount @inputs",
                "wordcount @inputs --upload",
                "wordcount @in @inputs/*",
                "@TwoSteps.java @inputs"
            })
    void repeatedRunReportsNoResultOfOlderInputs(String job) throws IOException {
        Files.writeString(directory.resolve("TwoSteps.java"), TWO_STEPS);
        Path inputs = Files.createDirectory(directory.resolve("inputs"));
        Files.writeString(inputs.resolve("first"), "a\n");
        String run = "run " + job + " --split-size 64k --output @out --token TOKEN";
        String id = jangada(0, run).job();
        assertThat(jangada(0, run).job()).isEqualTo(id);

        Files.writeString(inputs.resolve("late"), "b\n");
        assertStale(run, id, "inputs have changed");
        Files.delete(inputs.resolve("late"));
        jangada(0, run);
        Files.writeString(inputs.resolve("first"), "b\n");
        assertStale(run, id, "inputs have changed");
    }

    private void assertStale(String command, String job, String reason) {
        assertThat(jangada(ExitCode.FAILED, command).err()).contains(job, reason, "--accept-stale");
        assertThat(jangada(0, command + " --accept-stale").job()).isEqualTo(job);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --upload"})
    void inputThatIsGoneHidesNoChangeOfAnother(String option) throws IOException {
        Path second = Files.writeString(directory.resolve("second"), "a\n");
        String run = "run wordcount @in @second --output @out --token TOKEN" + option;
        String id = jangada(0, run).job();
        Files.delete(directory.resolve("in"));
        Files.writeString(second, "other\n");
        assertStale(run, id, "inputs have changed");
        Files.delete(second);
        jangada(0, run);
    }

    @Test
    void inputThatWasEmptyCanChangeToo() throws IOException {
        Path inputs = Files.createDirectory(directory.resolve("inputs"));
        Files.writeString(inputs.resolve("first"), "");
        String run = "run wordcount @inputs --output @out --token TOKEN";
        String id = jangada(0, run).job();
        Files.writeString(inputs.resolve("first"), "a\n");
        assertStale(run, id, "inputs have changed");
    }

    @Test
    void resumedJobIsComparedWithTheInputsThatItRead() throws IOException {
        String run = "stream @in --mapper=grep\tgood --attempts 1 --hold-after 0s --output @out --token TOKEN"
                + " --retry-failed";
        String id = jangada(ExitCode.FAILED, run).job();
        Files.writeString(directory.resolve("in"), "good\n");
        assertThat(jangada(0, run).job()).isEqualTo(id);
        assertThat(jangada(0, run).job()).isEqualTo(id);
        Files.writeString(directory.resolve("in"), "very good\n");
        assertStale(run, id, "inputs have changed");
    }

    @Test
    void rerunReportsNoStaleResult() throws IOException {
        String rerun =
                "jobs rerun " + jangada(0, "run wordcount @in --output @out").job() + " --overwrite --token TOKEN";
        String id = jangada(0, rerun).job();
        Files.writeString(directory.resolve("in"), "other\n");
        assertStale(rerun, id, "inputs have changed");
        jangada(0, "output remove @out");
        assertStale(rerun, id, "has been removed");
    }

    @Test
    void dataSetsAreCheckedLikeFiles() throws IOException {
        String put = "data put pairs @in --key-column 1 --token TOKEN";
        String first = jangada(0, put).job();
        Files.writeString(directory.resolve("Copy.java"), """
                public class Copy implements dev.jangada.api.JobDefinition {
                    public void define(dev.jangada.api.JobBuilder job) {
                        job.load("pairs", String.class, String.class).writeText();
                    }
                }
                """);
        String run = "run @Copy.java --output @out --token TOKEN-read";
        String id = jangada(0, run).job();
        jangada(0, run);
        jangada(0, "data put pairs @in --key-column 1 --overwrite");
        assertStale(run, id, "inputs have changed");

        jangada(0, "data remove pairs");
        jangada(0, run);
        assertStale(put, first, "has been removed");
    }

    @Test
    void javaClientReportsNoStaleResult() throws IOException {
        Job job = Job.builtIn("wordcount")
                .input(directory + "/in")
                .output(directory + "/out")
                .token(token);
        try (Jangada jangada = Jangada.connect(SharedCluster.masters())) {
            String id = jangada.run(job).id();
            Files.delete(directory.resolve("in"));
            assertThat(jangada.run(job).id()).isEqualTo(id);
            Files.writeString(directory.resolve("in"), "other\n");
            assertThatThrownBy(() -> jangada.run(job)).hasMessageContaining("inputs have changed");
            jangada.remove(directory + "/out");
            assertThatThrownBy(() -> jangada.run(job)).hasMessageContaining("has been removed");
            assertThat(jangada.run(job.acceptStale()).id()).isEqualTo(id);
        }
    }

    @Test
    void detachedRunReportsThatItsJobWasCancelled() {
        String run = "run pause --arg tasks=1 --arg millis=500000 --output @out --token TOKEN --detach";
        jangada(0, "jobs cancel " + jangada(0, run).job());
        jangada(ExitCode.CANCELLED, run);
    }

    @Test
    void repeatedRunGetsTheReturnedRecords() {
        String run = "run wordcount @in --token TOKEN";
        assertThat(jangada(0, run).out())
                .contains("b")
                .isEqualTo(jangada(0, run).out());
    }

    @Test
    void repeatedRemovalLeavesTheNextDataSetAlone() {
        String put = "data put pairs @in --key-column 1 --token TOKEN";
        assertThat(jangada(0, put).job()).isEqualTo(jangada(0, put).job());
        jangada(0, "data remove pairs --token TOKEN-rm");
        jangada(0, put + "-next");
        jangada(0, "data remove pairs --token TOKEN-rm");
        assertThat(jangada(0, "data get pairs a").out()).contains("b");
    }

    @Test
    void unusableTokenIsRefused() {
        jangada(ExitCode.USAGE, "run noop --token=");
        jangada(ExitCode.USAGE, "run noop --retry-failed");
        assertThat(new TestTerminal().run("run", "noop", "--token", "t")).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void unreachableClusterHasChangedNothing() {
        jangada(ExitCode.NO_LEADER, "run noop --token TOKEN --masters 127.0.0.1:1 --client-timeout 1s");
    }

    @Test
    void pythonAttachesAfterItsJobHasCreatedTheDataSet() throws IOException {
        Tool.PYTHON_NEWEST.require();
        UserShell shell = new UserShell(directory);
        shell.write("job.py", """
                import sys
                from jangada import submit

                def pair(line):
                    return line, 1

                def define(job):
                    job.read_text().map(pair).as_pairs().append("lines")

                if __name__ == "__main__":
                    ids = {submit(define, "in", token=sys.argv[1], client_timeout=600).id for _ in range(2)}
                    print("jobs:", len(ids))
                """);
        // A sandboxed worker needs the same Python on its own search path, and that of the shared cluster lacks it.
        String printed = shell.succeed("""
                trap 'jangada cluster stop --dir cluster' EXIT
                export JANGADA_MASTERS=$(jangada cluster start --dir cluster --master-count 1 --worker-count 1)
                python3 job.py %s
                """.formatted(token));

        assertThat(printed).contains("jobs: 1");
    }

    @Test
    void nodeAttachesAndRefusesOtherRows() throws IOException {
        Tool.NODE.require();
        UserShell shell = new UserShell(directory);
        shell.write("job.js", """
                const {store} = require('jangada-mr').group('rows', {token: process.argv[2], clientTimeout: 600000});
                store.put(1, 'a').then(() => store.put(1, 'a')).then(() => store.put(2, 'a'))
                    .catch((error) => console.log('refused:', error.message));
                """);
        assertThat(shell.succeed("JANGADA_MASTERS=" + SharedCluster.masters() + " node job.js " + token))
                .contains("attaching to job-")
                .containsPattern("refused: .*a different job");
    }
}
