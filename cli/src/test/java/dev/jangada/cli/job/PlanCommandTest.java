package dev.jangada.cli.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanCommandTest {
    private final TestTerminal console = new TestTerminal();

    @TempDir
    private Path directory;

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    /** Returns the printed plan, with single spaces between columns and without source line numbers. */
    private static List<String> plan(String... words) {
        TestTerminal console = new TestTerminal();
        List<String> all = new ArrayList<>(List.of("plan"));
        all.addAll(Arrays.asList(words));
        assertThat(console.run(all.toArray(String[]::new))).as(console.err()).isZero();
        return console.out()
                .lines()
                .map(line -> line.strip().replaceAll(" +", " ").replaceAll(":[0-9]+\\)", ")"))
                .toList();
    }

    @Test
    void streamingJobIsPreviewed() throws IOException {
        assertThat(plan(file("in", "a\n"), "--mapper", "cat", "--reducer", "uniq", "--reduce-tasks", "3"))
                .anyMatch(line -> line.startsWith("streaming: 1 step"))
                .anyMatch(line -> line.endsWith(" 1 3"));
    }

    @Test
    void stepsOfALoopAreShownOnce() throws IOException {
        assertThat(plan("pagerank", file("links", "a\tb\nb\ta\n"), "--reduce-tasks", "3"))
                .containsExactly(
                        "pagerank: 4 steps, 1 file of 8 bytes",
                        "Step 3 is repeated, at most 50 times: iterate (PageRank.java)",
                        "",
                        "STEP NAME READS SHUFFLE MAPS REDUCES",
                        "1 mapGroups Link (PageRank.java) Link Link by STRING, about 26 bytes 1 3",
                        "2 mapValues Page (PageRank.java) step 1 3 0",
                        "3 sum Share (PageRank.java) step 2, step 1 [sum] by STRING, combined 3 3",
                        "4 writeText Page (PageRank.java) step 3 3 0",
                        "",
                        "join (PageRank.java): merge join; both sides are already partitioned by key.",
                        "leftJoin (PageRank.java): merge join; both sides are already partitioned by key.");
    }

    @Test
    void singleTaskJobIsReported() throws IOException {
        assertThat(plan("top-urls", file("visits", "ana\t/a\t1\n")))
                .contains(
                        "The input is small, so one task runs all steps. Use --reduce-tasks N to give each step its own"
                                + " tasks.");
        assertThat(plan("wordcount", file("words", "a b\n")).toString()).doesNotContain("one task runs");
    }

    @Test
    void broadcastJoinShufflesNothing() throws IOException {
        String visits = file("visits", "ana\t/a\t1\n");
        String users = file("users", "ana\tBR\n");
        assertThat(plan("visits-by-country", "visits=" + visits, "users=" + users, "--reduce-tasks", "8"))
                .endsWith(
                        "1 read users (VisitsByCountry.java) users 1 0",
                        "2 countByValue visits (VisitsByCountry.java) visits, step 1 (broadcast) [count] by Place,"
                                + " combined 1 8",
                        "",
                        "join (VisitsByCountry.java): broadcast join; the right side is computed from 7 bytes.",
                        "A running job measures each side after its filters, and may choose differently.");
    }

    @Test
    void hotKeyIsReportedWhereItCausesSkew() throws IOException {
        String visits = file("visits", "ana\t/a\t1\nbob\t/b\t2\nana\t/c\t3\nana\t/d\t4\n".repeat(500));
        assertThat(plan("sessions", visits, "--reduce-tasks", "8"))
                .endsWith(
                        "",
                        "* About 75% of the pairs that flatMapGroups (Sessions.java) groups have the key 'ana':"
                                + " one of its 8 reduce tasks receives all of them.");
        assertThat(plan("sessions", visits, "--reduce-tasks", "1").toString()).doesNotContain("ana");
        assertThat(plan("top-urls", visits, "--reduce-tasks", "8").toString())
                .as("a combiner removes the skew")
                .doesNotContain("About");
    }

    @Test
    void planIsAvailableAsJson() throws IOException {
        assertThat(console.run("plan", "top-urls", file("visits", "ana\t/a\t1\n"), "--reduce-tasks", "2", "--json"))
                .isZero();
        JsonNode plan = new ObjectMapper().readTree(console.out());
        assertThat(plan.path("inOneTask").asBoolean()).isFalse();
        assertThat(plan.path("steps")).hasSize(2);
        JsonNode last = plan.path("steps").path(1);
        assertThat(last.path("name").asText()).startsWith("limit Hits (TopUrls.java:");
        assertThat(last.path("reads").path(0).asText()).isEqualTo("step 1");
        assertThat(last.path("reduces").asInt()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " wordcuont a",
                " wordcount",
                " grep a",
                " wordcount a --arg x=1",
                " wordcount a --reduce-tasks 0",
                " visits-by-country a",
                " X a --jar no-such.jar"
            })
    void wrongCommandLineIsRefusedAsByRun(String words) {
        TestTerminal run = new TestTerminal();
        assertThat(run.run(("run" + words + " --output b").split(" "))).isEqualTo(ExitCode.USAGE);
        assertThat(console.run(("plan" + words).split(" "))).isEqualTo(ExitCode.USAGE);
        assertThat(console.err())
                .isEqualTo(run.err().replace("to run", "to plan").replace("jangada run", "jangada plan"));
    }

    @Test
    void missingInputIsNamed() {
        assertThat(console.run("plan", "wordcount", "no-such-file")).isEqualTo(ExitCode.FAILED);
        assertThat(console.err()).contains("The input no-such-file does not exist");
    }
}
