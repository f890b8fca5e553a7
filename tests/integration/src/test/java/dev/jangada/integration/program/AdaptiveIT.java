package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.Stage;
import dev.jangada.integration.jobs.Gate;
import dev.jangada.integration.jobs.Resizing;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the reduce tasks follow the size of each shuffle. The input has 15 kB and grows to 15 MB. */
@LongForm
@Tag("processes")
class AdaptiveIT {

    private static final int LINES = 1_500;
    private static final int PAIRS = LINES * Resizing.COPIES;
    private static final int SLOTS = 4;

    @TempDir
    private static Path directory;

    private static Jangada jangada;

    @BeforeAll
    static void start() throws IOException {
        jangada = Jangada.connect(TestTerminal.startCluster(directory.resolve("cluster"), 1, 2, SLOTS / 2));
        Files.write(
                directory.resolve("numbers"),
                IntStream.range(0, LINES)
                        .mapToObj(line -> String.format(Locale.ROOT, "%09d", line))
                        .toList());
    }

    @BeforeEach
    void restartKilledNodes() {
        cluster().start();
    }

    @AfterAll
    static void stop() {
        jangada.close();
        cluster().stop();
    }

    private static LocalCluster cluster() {
        return LocalCluster.open(directory.resolve("cluster"), line -> {});
    }

    private static Gate gate(String output) {
        return new Gate(directory.resolve(output + ".gate"));
    }

    private static Job job(String shape, String output) {
        return Job.of(Resizing.class)
                .input(directory.resolve("numbers"))
                .output(directory.resolve(output))
                .arg("shape", shape)
                .arg("gate", gate(output).file().toString())
                .withoutSpeculation();
    }

    private static SortedMap<String, String> parts(String output) throws IOException {
        SortedMap<String, String> parts = Outputs.parts(directory.resolve(output));
        parts.replaceAll((name, hex) -> new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8));
        return parts;
    }

    private static List<String> lines(String output) throws IOException {
        return parts(output).values().stream().flatMap(String::lines).toList();
    }

    private static long key(String line) {
        return Long.parseLong(line.split("\t", -1)[0]);
    }

    private static void awaitAllSlots(JobHandle job, Gate gate) {
        await().atMost(Timeouts.LONG)
                .until(() -> gate.isReached()
                        && job.status().stages().stream()
                                .anyMatch(stage -> stage.stage() == Stage.REDUCE && stage.running() == SLOTS));
    }

    @Test
    void growingStepUsesAllSlots() throws IOException {
        Gate gate = gate("grown").close();
        JobHandle job = jangada.submit(job("grow", "grown"));
        awaitAllSlots(job, gate);
        gate.open();
        job.await(Timeouts.LONG);
        jangada.run(job("grow", "fixed").reducers(SLOTS));

        assertThat(lines("grown")).hasSize(PAIRS);
        assertThat(parts("grown")).isEqualTo(parts("fixed"));
    }

    @Test
    void shrinkingStepHasOneReduceUnlessTheUserAsksForMore() throws IOException {
        JobHandle job = jangada.submit(job("shrink", "shrunk"));
        job.await(Timeouts.LONG);
        jangada.run(job("shrink", "three").reducers(3));

        assertThat(job.explain().findings()).anyMatch(finding -> finding.contains("Its data grew"));
        assertThat(parts("shrunk")).hasSize(1);
        assertThat(lines("shrunk")).hasSize(10).allMatch(line -> line.endsWith("\t" + PAIRS / 10));
        assertThat(parts("three")).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void partsSurviveTheLossOfAWorker(int checkpointMillis) throws IOException {
        String output = "disturbed-" + checkpointMillis;
        jangada.run(job("regroup", "calm-" + checkpointMillis));
        Gate gate = gate(output).close();
        JobHandle job = jangada.submit(job("regroup", output).checkpointEvery(Duration.ofMillis(checkpointMillis)));
        awaitAllSlots(job, gate);
        cluster().kill("w1");
        gate.open();
        job.await(Timeouts.LONG);

        assertThat(parts(output)).hasSize(SLOTS).isEqualTo(parts("calm-" + checkpointMillis));
    }

    @Test
    void repartitionedPartsSurviveTheLossOfAWorker() throws IOException {
        jangada.run(job("repartition", "calm-turns").splitSize(2_000).reducers(SLOTS));
        Gate gate = gate("disturbed-turns").close();
        JobHandle job = jangada.submit(job("repartition", "disturbed-turns")
                .splitSize(2_000)
                .reducers(SLOTS)
                .checkpointEvery(Duration.ZERO));
        awaitAllSlots(job, gate);
        cluster().kill("w1");
        gate.open();
        job.await(Timeouts.LONG);

        assertThat(parts("disturbed-turns")).hasSize(6).isEqualTo(parts("calm-turns"));
        assertThat(lines("disturbed-turns")).hasSize(LINES).doesNotHaveDuplicates();
    }

    @Test
    void jobPlannedOnOneWorkerUsesOneThatJoinsLater() throws IOException {
        cluster().kill("w2");
        await().atMost(Timeouts.LONG)
                .until(() -> jangada.workers().stream()
                                .filter(worker -> worker.state().equals("ACTIVE"))
                                .count()
                        == 1);
        Gate gate = gate("joined").close();
        JobHandle job = jangada.submit(job("grow", "joined"));
        await().atMost(Timeouts.LONG).until(gate::isReached);
        cluster().start();
        awaitAllSlots(job, gate);
        gate.open();
        job.await(Timeouts.LONG);

        assertThat(lines("joined")).hasSize(PAIRS);
    }

    @Test
    void mergeJoinReadsSidesWithDifferentNumbersOfParts() throws IOException {
        jangada.run(job("merge", "merged"));

        assertThat(parts("merged")).hasSize(SLOTS).containsKey("part-r-00000");
        assertThat(lines("merged")).hasSize(LINES).doesNotHaveDuplicates();
    }

    @Test
    void totalOrderHoldsAcrossCoalescedParts() throws IOException {
        jangada.run(job("sort", "sorted"));

        assertThat(parts("sorted")).hasSize(SLOTS);
        assertThat(lines("sorted").stream().map(AdaptiveIT::key)).hasSize(PAIRS).isSorted();
    }

    @Test
    void hotKeyIsSplitAndKeepsTheOrderOfItsValues() throws IOException {
        JobHandle job = jangada.submit(job("hot", "split").splitSize(4_000));
        job.await(Timeouts.LONG);
        jangada.run(job("hot", "whole").reducers(1));

        assertThat(job.explain().history()).anyMatch(event -> event.text().contains("was split across"));
        assertThat(parts("split").values()).allMatch(part -> part.lines().count() < PAIRS / 2);
        assertThat(lines("split").stream()
                        .sorted(Comparator.comparingLong(AdaptiveIT::key))
                        .toList())
                .hasSize(PAIRS)
                .isEqualTo(lines("whole"));
    }
}
