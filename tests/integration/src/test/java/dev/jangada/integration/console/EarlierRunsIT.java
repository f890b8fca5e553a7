package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.integration.jobs.NightlyJob;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plants each cause in the sixth run of a real job. RunHistorySimTest has the variations. */
@Tag("processes")
@LongForm
class EarlierRunsIT {
    private static final int LINES = 4_000;

    @RegisterExtension
    static final JangadaCluster cluster =
            JangadaCluster.of(3, 2).slots(2).inProcess().secured();

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);

    private static Job night(String name, int lines) throws IOException {
        Path input = cluster.data().resolve("numbers-" + lines);
        if (!Files.exists(input)) {
            Files.write(
                    input,
                    IntStream.range(100_000, 100_000 + lines)
                            .mapToObj(String::valueOf)
                            .toList());
        }
        return Job.of(NightlyJob.class)
                .named(name)
                .input(input)
                .output(cluster.data().resolve(name))
                .overwrite()
                .reducers(4);
    }

    private static JsonNode explain(String job) throws IOException {
        return OPERATOR.json(cluster.leader(), "/v1/jobs/" + job + "/explain");
    }

    private static String sixthRun(String cause) throws IOException {
        Job usual = night(cause, LINES);
        usual = cause.equals("CACHE")
                ? usual.arg("cached", "true")
                        .cache(cluster.data().resolve("cache").toString())
                : usual;
        for (int run = 0; run < 5; run++) {
            cluster.client().run(usual);
        }
        if (cause.equals("SLOTS")) {
            String blocker = cluster.client()
                    .submit(night("blocker", LINES).arg("plant", "BLOCKER"))
                    .id();
            OperatorSession.soon()
                    .until(() -> explain(blocker).at("/job/attemptsLive").asInt() >= 4);
        }
        return cluster.client()
                .run(
                        switch (cause) {
                            case "INPUT" -> night(cause, 15 * LINES);
                            case "CACHE" ->
                                usual.cache(
                                        cluster.data().resolve("empty-cache").toString());
                            default -> usual.arg("plant", cause);
                        })
                .id();
    }

    @ParameterizedTest
    @ValueSource(strings = {"INPUT", "SLOTS", "REPEATED_WORK", "HOT_KEY", "SLOW_WORKER", "CACHE"})
    void plantedCauseIsNamedFirst(String cause) throws IOException {
        JsonNode comparison = explain(sixthRun(cause)).path("comparison");
        assertThat(comparison.at("/causes/0/kind").asText())
                .as(comparison.toString())
                .isEqualTo(cause);
        assertThat(comparison.path("code").asText()).contains("is the same");
    }

    @Test
    void slowerLineIsNamedEverywhereAfterRestartsAndAFailover() throws IOException {
        String job = sixthRun("CODE");
        List<String> source = Files.readAllLines(
                Path.of("src/test/java", NightlyJob.class.getName().replace('.', '/') + ".java"));
        String line = "NightlyJob.java:"
                + (1
                        + source.stream()
                                .takeWhile(text -> !text.contains("A locked table"))
                                .count());
        cluster.workers().forEach(cluster::restart);
        cluster.restart(cluster.leader());
        cluster.awaitHealthy();

        assertThat(OPERATOR.jangada("jobs", "explain", job).out())
                .containsSubsequence("more than the usual", "Slower code", line, "####", "The slowest line is " + line);
        assertThat(OPERATOR.jangada("jobs", "profile", job).out()).contains(line);
        Path report = cluster.data().resolve("report.html");
        assertThat(OPERATOR.jangada("jobs", "report", job, "--output", report.toString())
                        .code())
                .isZero();
        try (Browser browser = new Browser()) {
            browser.open(OPERATOR.link(cluster.leader()));
            browser.click(job);
            browser.sees("main", "Compared with earlier runs", "Slower code", line, "Records written", "6 runs");
            browser.inspect("earlier-runs");
            browser.click("Flame graph");
            browser.sees("main", line);
            browser.open(report.toUri().toString());
            browser.sees("main", "Slower code", line, "6 runs");
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void findingNamesTheLineInWhichPythonWaitsForALockedTable() throws IOException {
        Path script = Files.writeString(cluster.data().resolve("locked.py"), """
                import jangada, sqlite3
                def look_up(line):
                    holder, reader = sqlite3.connect("rates"), sqlite3.connect("rates", timeout=5)
                    holder.execute("BEGIN EXCLUSIVE")
                    try:
                        reader.execute("SELECT 1 FROM sqlite_master")
                    except sqlite3.OperationalError:
                        holder.rollback()
                    return line
                jangada.run(lambda job: job.read_text().map(str.upper).map(look_up).key_by(len).count().write_text())
                """);
        Path input = Files.writeString(cluster.data().resolve("two.txt"), "a\nb\n");
        ProcessBuilder run = OPERATOR.command()
                .command(
                        Tool.PYTHON_NEWEST.require().toString(),
                        script.toString(),
                        input.toString(),
                        "--output",
                        script + ".out");
        run.environment()
                .put(
                        "PYTHONPATH",
                        ExternalCommand.PROJECT
                                .resolve("plugins/scripts/python")
                                .toString());
        String out = ExternalCommand.run(run).out();
        String job = out.lines()
                .filter(each -> each.matches("job-\\d+"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(out));

        assertThat(explain(job).path("findings").toString()).contains("The slowest line is locked.py:6");
    }
}
