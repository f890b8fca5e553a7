package dev.jangada.integration.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Job;
import dev.jangada.client.JobExplanation;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.support.Outputs;
import dev.jangada.sql.plugin.SqlJob;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tier;
import dev.jangada.testsupport.Timeouts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Queries on a cluster with certificates and the sandbox give the same bytes after faults, and keep their finished
 * work.
 */
@LongForm
@Tag("processes")
class SqlClusterIT {
    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(3, 2).slots(1).secured();

    private static final List<String> TABLES =
            List.of("region", "nation", "supplier", "customer", "part", "partsupp", "orders", "lineitem");

    /** Each of two buckets has 150 MiB of text on either side, so the join spills. */
    private static final String SPILLING = """
            WITH wide AS MATERIALIZED (SELECT l_orderkey * 8 + l_linenumber AS id, l_suppkey, l_extendedprice / 7 AS price, l_comment || repeat('x', 500) AS text FROM lineitem),
            joined AS MATERIALIZED (SELECT a.id, a.l_suppkey %% 50 AS k, a.price * b.price AS price FROM wide a JOIN wide b ON a.id = b.id + 1 AND a.text <> b.text)
            SELECT k, sum(price), first(id %1$s), hash(list(id %1$s)), sum(n * id) FROM (SELECT *, row_number() OVER (PARTITION BY k %1$s) AS n FROM joined) GROUP BY k
            UNION ALL SELECT 0, sum(price), 0, 0, 0 FROM joined
            UNION ALL (SELECT k, price, id, 0, 0 FROM joined LIMIT 1000)""";

    private static Job query(String text) {
        Path data = CLUSTER.data().resolve("tpch");
        if (!Files.exists(data)) {
            CLUSTER.client()
                    .run(Job.builtIn("tpch-data")
                            .arg("scale", "0.1")
                            .arg("format", "parquet")
                            .output(data));
        }
        Job job = Job.of(SqlJob.class)
                .arg("query", text)
                .arg("tables", String.join(",", TABLES))
                .withoutSpeculation();
        for (String table : TABLES) {
            job = job.input(table + "=" + data.resolve(table));
        }
        return job;
    }

    private static void awaitStep(JobHandle job, int number) {
        CLUSTER.awaitThat(
                "the query is in step " + number,
                () -> job.status().steps().map(JobStatus.Steps::number).orElse(0) >= number);
    }

    private static void assertNoScratchFiles() {
        CLUSTER.awaitThat(
                "no scratch file remains",
                () -> CLUSTER.workers().stream()
                        .filter(worker -> CLUSTER.cluster().pid(worker).isPresent())
                        .noneMatch(worker -> has(CLUSTER.cluster().home(worker).toFile(), "sql\\d+")));
    }

    private static boolean has(File file, String name) {
        return file.getName().matches(name)
                || Stream.ofNullable(file.listFiles()).flatMap(Stream::of).anyMatch(child -> has(child, name));
    }

    static IntStream queries() {
        return Tier.isLongForm() ? IntStream.of(3, 5, 9, 18, 21) : IntStream.of(3, 18);
    }

    @ParameterizedTest
    @MethodSource("queries")
    void killsRepeatOnlyTheTasksOfTheLostWorker(int number) throws IOException {
        checkKills(number);
    }

    @Test
    void queryRunsOnPreemptibleWorkers() throws IOException {
        for (String worker : CLUSTER.workers()) {
            CLUSTER.cluster().overrideOptions(worker, options -> options.withVariable("JANGADA_PREEMPTIBLE", "true"));
            CLUSTER.restart(worker);
            CLUSTER.cluster().resetOptions(worker);
        }
        CLUSTER.awaitHealthy();
        checkKills(5);
    }

    /**
     * Kills a worker and the leader when at least two tasks of a step have finished, and checks the output and the
     * cost.
     */
    private static void checkKills(int number) throws IOException {
        Job job;
        try (InputStream in =
                requireNonNull(SqlClusterIT.class.getResourceAsStream("/io/trino/tpch/queries/q" + number + ".sql"))) {
            job = query(new String(in.readAllBytes(), UTF_8))
                    .arg("broadcast-limit", "0")
                    .reducers(8)
                    .splitSize(4 << 20);
        }
        Path outputs = Files.createTempDirectory(CLUSTER.data(), "q" + number);
        JobStatus undisturbed = CLUSTER.client().run(job.output(outputs.resolve("calm")));

        JobHandle running = CLUSTER.client().submit(job.output(outputs.resolve("disturbed")));
        awaitStep(running, 3);
        CLUSTER.awaitThat(
                "some tasks of a step have finished",
                () -> running.status().stages().stream()
                        .anyMatch(stage -> stage.committed() >= 2 && stage.ready() > 0));
        String lost = CLUSTER.workers().get(number % 2);
        CLUSTER.kill(lost);
        CLUSTER.kill(CLUSTER.leader());
        // An explanation lists only the tasks of the current step.
        Set<String> repeatedFrom = new ConcurrentSkipListSet<>();
        await().atMost(Timeouts.LONG).until(() -> {
            JobExplanation now = running.explain();
            now.tasks().stream()
                    .filter(task -> task.attempts().size() > 1)
                    .forEach(task -> repeatedFrom.add(task.attempts().get(0).worker()));
            return now.job().isTerminal();
        });
        JobStatus end = running.await();

        System.out.println("q" + number + ": " + end.attempts() + " instead of " + undisturbed.attempts()
                + ", seen repeated from " + repeatedFrom);
        assertThat(end.failovers()).isPositive();
        assertThat(end.outputRecords()).isPositive();
        assertThat(Outputs.parts(outputs.resolve("disturbed"))).isEqualTo(Outputs.parts(outputs.resolve("calm")));
        JobStatus.Steps last = end.steps().orElseThrow();
        assertThat(last.id()).as("no step has run twice").isEqualTo(end.id() + "-" + last.number());
        assertThat(repeatedFrom).isSubsetOf(lost);
        assertThat(end.attempts().failed()).isZero();
        // A step has at most eight tasks. The lost worker may have finished them, and may have been given one more.
        assertThat(end.attempts().started())
                .isLessThanOrEqualTo(undisturbed.attempts().started() + 9);
    }

    /**
     * The join restores the order of its inputs, unless the functions state an order. Here that order has only ties.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void joinThatSpillsGivesTheSameBytesAfterKillsAndOnOtherWorkers(boolean statesOrder) throws Exception {
        Job job = query(SPILLING.formatted(statesOrder ? "ORDER BY id < 0" : ""))
                .arg("memory", "192MiB")
                .reducers(2);
        Path calm = CLUSTER.data().resolve("calm-" + statesOrder);
        Path disturbed = CLUSTER.data().resolve("disturbed-" + statesOrder);
        CLUSTER.client().run(job.output(calm));
        String larger = CLUSTER.workers().get(0);
        CLUSTER.cluster()
                .overrideOptions(
                        larger,
                        options -> options.withVariable("JANGADA_MEMORY_PER_SLOT", "900MiB")
                                .withVariable("JANGADA_RESOURCE", "memory=3GiB"));
        CLUSTER.restart(larger);
        CLUSTER.awaitHealthy();

        JobHandle running = CLUSTER.client().submit(job.output(disturbed));
        awaitStep(running, 3);
        CLUSTER.awaitThat(
                "the join spills", () -> has(CLUSTER.cluster().home(larger).toFile(), "spills"));
        for (ProcessHandle child : ProcessHandle.of(
                        CLUSTER.cluster().pid(larger).orElseThrow())
                .orElseThrow()
                .descendants()
                .toList()) {
            if (child.info().command().orElse("").endsWith("/java")) {
                new ProcessBuilder("sh", "-c", "kill -SEGV " + child.pid())
                        .start()
                        .waitFor();
            }
        }
        CLUSTER.kill(CLUSTER.leader());
        awaitStep(running, 5);
        CLUSTER.kill(CLUSTER.workers().get(1));

        assertThat(running.await().attempts().failed()).isPositive();
        assertThat(Outputs.parts(disturbed)).isEqualTo(Outputs.parts(calm));
        assertNoScratchFiles();
    }

    @Test
    void endlessQueryShowsProgressAndCanBePausedAndCancelled() {
        Job job = query("SELECT max(hash(a.l_comment || b.l_comment)) FROM lineitem a, (FROM lineitem LIMIT 20000) b");
        JobHandle running = CLUSTER.client().submit(job.output(CLUSTER.data().resolve("endless")));
        CLUSTER.awaitThat(
                "the join has started",
                () -> running.status()
                        .steps()
                        .filter(steps -> steps.call().contains("join"))
                        .isPresent());
        int step = running.status().steps().orElseThrow().number();
        CLUSTER.awaitThat(
                "a running task reports progress",
                () -> running.status().stages().stream()
                        .anyMatch(stage -> stage.committed() == 0 && stage.progress() > 0));

        running.pause();
        assertNoScratchFiles();
        running.resume(JobHandle.ResumeOptions.NONE);
        CLUSTER.awaitThat(
                "the query runs again", () -> running.status().attempts().live() > 0);
        assertThat(running.status().steps().orElseThrow().number()).isEqualTo(step);
        running.cancel("it is endless");

        CLUSTER.awaitThat("the job is cancelled", () -> running.status().state() == JobState.CANCELLED);
        assertNoScratchFiles();
    }
}
