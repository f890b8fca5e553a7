package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Resumes a job with a fix and with another change, and compares its output with that of a fresh run. The input has six
 * files, and one of the last fails. The cluster has one slot, so that other tasks have finished by then.
 *
 * <p>In a job's source, {@code <<old~new>>} marks an edit.
 */
@Tag("processes")
class ResumeEqualsFreshRunIT {
    private static final String JOB = """
            import dev.jangada.api.*; import dev.jangada.api.annotation.*;
            import dev.jangada.tables.*;

            public class Report implements JobDefinition {
                record Sale(String country, %s long net) {}
                record Total(String country, long sum) {}

                static @SuppressCheck({Check.HOST, Check.STATE}) int seen;

                static <T> T check(T value, boolean isBad) {
                    <<if (isBad) throw new IllegalStateException("a bug");~>>
                    return value;
                }

                public void define(JobBuilder job) {
                    DataSet<Sale> sales = job.read(Csv.of(Sale.class));
                    %s.writeText();
                }
            }
            """;

    @TempDir
    private static Path cluster;

    private static String masters = "";

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() {
        masters = TestTerminal.startCluster(cluster.resolve("cluster"), 1, 1, 1);
    }

    @AfterAll
    static void stop() {
        LocalCluster.open(cluster.resolve("cluster"), line -> {}).stop();
    }

    @BeforeEach
    void writeInput() throws IOException {
        List<String> rows = List.of("br,1,10", "BR,3,30", "pt,20,200", "pt,7,70", "br,9,90", "us,1234,12340");
        for (int i = 0; i < rows.size(); i++) {
            Files.writeString(directory.resolve("sales" + i + ".csv"), "country,net,gross\n" + rows.get(i) + "\n");
        }
    }

    private static String jangada(int exitCode, String... line) {
        TestTerminal terminal = new TestTerminal(Map.of(Jangada.MASTERS_VARIABLE, masters), false);
        int code = terminal.run(line);
        String printed = terminal.out() + terminal.err();
        assertThat(code).as(printed).isEqualTo(exitCode);
        return printed;
    }

    private String run(int exitCode, String output, String... job) {
        List<String> line = new ArrayList<>(List.of(job[0].startsWith("--mapper") ? "stream" : "run"));
        line.addAll(List.of(job));
        line.addAll(List.of(
                directory + "/sales*.csv",
                "--output=" + directory.resolve(output),
                "--reduce-tasks=3",
                "--split-size=32",
                "--attempts=1",
                "--hold-after=0s"));
        return jangada(exitCode, line.toArray(String[]::new));
    }

    private String source(String code, String version) throws IOException {
        Path file = Files.createTempDirectory(directory, "code").resolve("Report.java");
        return Files.writeString(file, code.replaceAll("<<(.*?)~(.*?)>>", version))
                .toString();
    }

    /** Returns what the command that resumes the job prints. */
    private String resumeAndCompare(String annotation, String operators) throws IOException {
        String code = JOB.formatted(annotation, operators);
        String id = run(1, "resumed", source(code, "$1")).lines().findFirst().orElseThrow();

        String printed = jangada(0, "jobs", "resume", id, "--jar", source(code, "$2"));

        run(0, "fresh", source(code, "$2"));
        assertThat(Outputs.parts(directory.resolve("resumed")))
                .as(printed)
                .isEqualTo(Outputs.parts(directory.resolve("fresh")));
        return printed;
    }

    @Test
    void mapBeforeAJoinChanges() throws IOException {
        assertThat(resumeAndCompare("", """
                        sales.map(s -> new Sale(s.country()<<~.toUpperCase()>>, check(s.net(), s.net() > 1000)))
                            .join(job.of(java.util.List.of(new Total("br", 1), new Total("BR", 2))), Sale::country, Total::country)
                            .map((sale, rate) -> sale.net() + " " + rate.sum())"""))
                .contains("again, because the code of map (Report.java:", "--keep-results would keep");
    }

    @Test
    @LongForm
    void summedValueChanges() throws IOException {
        assertThat(resumeAndCompare("", """
                        sales.filter(s -> check(true, s.net() > 1000)).keyBy(Sale::country)
                            .aggregate(Total.class, all -> all.sum(s -> s.net()<<~ * 100>>))"""))
                .contains("keeps no results", "Step 1 runs again", "would keep the results of");
    }

    @Test
    @LongForm
    void columnOfAFinishedStepChanges() throws IOException {
        assertThat(resumeAndCompare("@Column(\"<<net~gross>>\")", """
                        sales.keyBy(Sale::country).aggregate(Total.class, all -> all.sum(Sale::net))
                            .keyBy(Total::sum).count().map((sum, count) -> check(sum, sum > 1000))"""))
                .contains("Steps 1 to 2 run again, because the code of read (Report.java:");
    }

    @Test
    void changedReducesRunAgainWithTheOldMapOutputs() throws IOException {
        assertThat(resumeAndCompare("", """
                        sales.keyBy(Sale::net).count().map((net, count) -> check(net<<~ + 1>>, ++seen == 6))"""))
                .contains(
                        "keeps the results of 6 of 6 map tasks and 0 of 3 reduce tasks",
                        "The reduce tasks of step 1 run again");
    }

    @Test
    void newFilterKeepsTheStepsBeforeIt() throws IOException {
        assertThat(resumeAndCompare("", """
                        sales.keyBy(Sale::country).aggregate(Total.class, all -> all.sum(Sale::net))
                            .keyBy(Total::sum).count()<<~.filter((sum, count) -> sum != 20 + 7)>>
                            .map((sum, count) -> 100 / (sum - 27))"""))
                .contains("keeps the results of step 1")
                .doesNotContain("Step 1 runs again");
    }

    @Test
    @LongForm
    void newStepsFollowTheKeptOnes() throws IOException {
        assertThat(resumeAndCompare("", """
                        sales.keyBy(Sale::country).aggregate(Total.class, all -> all.sum(Sale::net))
                            .keyBy(Total::sum).count().map((sum, count) -> check(sum, sum > 1000))
                            <<~.keyBy(sum -> sum % 2).count().keys().orderBy(by -> by.asc(n -> n))>>""")).contains("keeps the results of step 1");
    }

    /** The step before a grouping runs its combiner. */
    @Test
    void combinerOfTheLastStepChanges() throws IOException {
        assertThat(resumeAndCompare("", """
                        sales.keyBy(Sale::net).count().map((net, count) -> net).keyBy(net -> 0L)
                            .reduce((a, b) -> <<a + b~Math.max(a, b)>>).map((key, all) -> check(all, true))"""))
                .contains("Steps 1 to 2 run again, because the code of reduce (Report.java:");
    }

    @Test
    @LongForm
    void conversionOfAFinishedStepChanges() throws IOException {
        assertThat(resumeAndCompare("", """
                        class Money { final long cents; Money(long cents) { this.cents = cents; } }
                        job.type(Money.class, Long.class, money -> money.cents<<~ * 2>>, Money::new);
                        sales.keyBy(sale -> new Money(sale.net())).count().map((money, count) -> money.cents)
                            .countByValue().map((cents, count) -> check(cents, cents > 1000))""")).contains("Steps 1 to 2 run again, because the class Report has changed");
    }

    @Test
    void fileThatAFinishedStepHasReadChanges() throws IOException {
        Path rate = Files.writeString(directory.resolve("rate"), "a");
        String code = JOB.replace("public class", "@SuppressCheck(Check.HOST) public class")
                .formatted("", """
                        sales.map(sale -> sale.net() * java.nio.file.Files.size(java.nio.file.Path.of("%s")))
                            .countByValue().keys().countByValue().map((net, count) -> check(net, net > 1000))""".formatted(rate));
        String id = run(1, "resumed", source(code, "$1")).lines().findFirst().orElseThrow();
        Files.writeString(rate, "ab");

        String printed = jangada(0, "jobs", "resume", id, "--jar", source(code, "$2"));

        run(0, "fresh", source(code, "$2"));
        assertThat(Outputs.parts(directory.resolve("resumed"))).isEqualTo(Outputs.parts(directory.resolve("fresh")));
        assertThat(printed).contains("calls Files.size", "--keep-results would keep");
    }

    @Test
    void functionThatHasFilledTheWriteOnceStoreChanges() throws IOException {
        assertThat(resumeAndCompare("", """
                        Broadcast<WriteOnceStore> store = job.writeOnceStore();
                        sales.countByValue().values().countByValue()
                            .map((count, n) -> check(store.get().create("rate", new byte[] {<<1~2>>})[0], true))""")).contains("the write-once store may have entries of the old code");
    }

    @Test
    void repeatedCommandReplacesTheJar() throws IOException {
        String code = JOB.formatted("", "sales.keyBy(Sale::net).count().map((net, count) -> check(net, true))");
        String id = run(1, "resumed", source(code, "$1")).lines().findFirst().orElseThrow();

        assertThat(run(0, "resumed", source(code, "$2"), "--resume=" + id)).contains("6 of 6 map tasks");
    }

    @Test
    void scriptThatWasNotShippedChanges() throws IOException {
        Path script = Files.writeString(directory.resolve("map.awk"), "/us/ { exit 1 } { print }");
        String[] job = {"--mapper=awk -f " + script, "--reducer=cat"};
        String failure = run(1, "resumed", job);
        String id = failure.lines().findFirst().orElseThrow();
        assertThat(failure + jangada(0, "jobs", "explain", id))
                .contains("with --resume " + id)
                .doesNotContain("--jar");
        assertThat(jangada(2, "jobs", "resume", id, "--jar", script.toString())).contains("with --resume " + id);
        Files.writeString(script, "{ print toupper($0) }");

        assertThat(jangada(0, "jobs", "resume", id)).contains("a file that a command names has changed");

        run(0, "fresh", job);
        assertThat(Outputs.parts(directory.resolve("resumed"))).isEqualTo(Outputs.parts(directory.resolve("fresh")));
    }
}
