package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.check.HealthProbe;
import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobExplanation;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.jobs.Gate;
import dev.jangada.integration.jobs.GatedLocations;
import dev.jangada.integration.jobs.GatedRanks;
import dev.jangada.integration.jobs.GatedTrade;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests jobs with several steps on three masters and two workers, while some of these processes are killed. */
@LongForm
@Tag("processes")
class StepsIT {
    /** The number of iterations. {@code -Dsteps.iterations=50} runs more. */
    private static final int ITERATIONS = Integer.getInteger("steps.iterations", 5);

    private static final int PAGES = 60;

    @TempDir
    private static Path directory;

    private static String masters = "";
    /** The explanation of an undisturbed run. */
    private static JobExplanation calm;

    @BeforeAll
    static void start() throws IOException {
        masters = TestTerminal.startCluster(directory.resolve("cluster"), 3, 2, 4);
        Random random = new Random(17);
        StringBuilder links = new StringBuilder();
        StringBuilder users = new StringBuilder();
        StringBuilder visits = new StringBuilder();
        for (int page = 0; page < PAGES; page++) {
            users.append("u").append(page).append("\tC").append(page % 7).append('\n');
            for (int i = 0; i <= random.nextInt(9); i++) {
                links.append("p" + page + "\tp" + random.nextInt(PAGES) + "\n");
                visits.append("u" + random.nextInt(PAGES) + "\t/" + random.nextInt(9) + "\n");
            }
        }
        Files.writeString(directory.resolve("links"), links);
        Files.writeString(directory.resolve("users"), users);
        Files.writeString(directory.resolve("visits"), visits);
        try (Jangada jangada = Jangada.connect(masters)) {
            JobHandle ranks = jangada.submit(ranks("ranks"));
            jangada.run(places("places"));
            ranks.await(Timeouts.LONG);
            calm = ranks.explain();
        }
    }

    @BeforeEach
    void restartKilledNodes() {
        cluster().start();
    }

    @AfterAll
    static void stop() {
        cluster().stop();
    }

    private static LocalCluster cluster() {
        return LocalCluster.open(directory.resolve("cluster"), line -> {});
    }

    private static Gate gate(String output) {
        return new Gate(directory.resolve(output + ".gate"));
    }

    private static Job ranks(String output) {
        return asked(Job.of(GatedRanks.class), output)
                .input(directory.resolve("links"))
                .arg("iterations", String.valueOf(ITERATIONS));
    }

    private static Job places(String output) {
        return asked(Job.of(GatedLocations.class), output)
                .input("users", directory.resolve("users").toString())
                .input("visits", directory.resolve("visits").toString());
    }

    /**
     * Sets the number of reducers, because such small inputs would otherwise run as one task. Also disables
     * checkpoints.
     */
    private static Job asked(Job job, String output) {
        return job.output(directory.resolve(output))
                .arg("gate", gate(output).file().toString())
                .reducers(2)
                .checkpointEvery(Duration.ZERO)
                .withoutSpeculation();
    }

    private static void assertSameParts(String output, String expected) throws IOException {
        assertThat(Outputs.parts(directory.resolve(output))).isEqualTo(Outputs.parts(directory.resolve(expected)));
    }

    private static String leader(Jangada jangada) {
        return jangada.masters().leader().map(MastersStatus.Master::id).orElseThrow();
    }

    /** Returns the steps after the first that the job's history shows as begun. */
    private static List<String> steps(JobExplanation explanation) {
        return explanation.history().stream()
                .filter(event -> event.kind().equals("STEP"))
                .map(JobExplanation.Event::text)
                .toList();
    }

    private static boolean isUndone(JobExplanation explanation) {
        return explanation.history().stream().anyMatch(event -> event.kind().equals("STEPS_UNDONE"));
    }

    private static void assertTellsRestarts(JobExplanation explanation) {
        JobStatus.Steps steps = explanation.job().steps().orElseThrow();
        assertThat(steps.restarts() > 0).isEqualTo(isUndone(explanation));
        assertThat(steps.restartCause().isEmpty()).isNotEqualTo(isUndone(explanation));
        assertThat(explanation.findings().stream().filter(finding -> finding.startsWith("The job restarted")))
                .hasSize(Math.min(1, steps.restarts()));
    }

    @Test
    void statusCoversAllSteps() {
        JobStatus job = calm.job();
        assertThat(job.steps().orElseThrow().number()).isEqualTo(steps(calm).size() + 1);
        assertThat(job.outputRecords()).isPositive();
        assertThat(job.attempts().started()).isGreaterThan(3 * ITERATIONS);
        assertThat(job.counters())
                .containsEntry("jangada.loops.unconverged", 1L)
                .containsKey("moved");
    }

    @Test
    void jobsRestartWhenTheirResultsAndTheLeaderAreLost() throws IOException {
        LocalCluster cluster = cluster();
        try (Jangada jangada = Jangada.connect(masters)) {
            Gate inIteration = gate("ranks-disturbed").number(3).close();
            Gate inStep = gate("places-disturbed").close();
            JobHandle ranks = jangada.submit(ranks("ranks-disturbed"));
            JobHandle places = jangada.submit(places("places-disturbed"));
            await().atMost(Timeouts.LONG).until(() -> inIteration.isReached() && inStep.isReached());
            WorkerStatus holder = jangada.workers().stream()
                    .max(Comparator.comparingInt(WorkerStatus::outputs))
                    .orElseThrow();
            assertThat(holder.outputs()).isPositive();
            assertThat(ranks.status().steps().flatMap(JobStatus.Steps::iteration))
                    .contains(new JobStatus.Iteration(3, ITERATIONS));
            String leader = leader(jangada);
            cluster.kill(leader);
            cluster.kill(holder.id());
            inIteration.open();
            inStep.open();

            ranks.await(Timeouts.LONG);
            places.await(Timeouts.LONG);
            List<JobExplanation> both = List.of(ranks.explain(), places.explain());
            assertThat(both).anyMatch(StepsIT::isUndone);
            assertThat(both).allSatisfy(StepsIT::assertTellsRestarts);
            assertSameParts("ranks-disturbed", "ranks");
            assertSameParts("places-disturbed", "places");
        }
    }

    private static Job trade(String output) {
        return asked(Job.of(GatedTrade.class), output)
                .input(directory.resolve("links"))
                .arg("random", String.valueOf(output.equals("random")))
                .checkpointEvery(Duration.ofMillis(output.equals("trade") ? 0 : 1));
    }

    private static Path storedOutputs(JobHandle job) throws IOException {
        try (Stream<Path> beside = Files.list(directory)) {
            return beside.filter(path -> path.getFileName().toString().endsWith("-" + job.id()))
                    .findFirst()
                    .orElseThrow()
                    .resolve("stored");
        }
    }

    /** Makes the uploads of a job's third iteration fail, and then kills a worker that holds some of its results. */
    private static JobExplanation disturbedTrade(
            Jangada jangada, String output, ThrowingConsumer<List<Path>> withCheckpoint) throws IOException {
        Gate third = gate(output).number(3).close();
        Gate gate = gate(output).number(4).close();
        JobHandle job = jangada.submit(trade(output));
        await().atMost(Timeouts.LONG).until(third::isReached);
        Path stored = storedOutputs(job);
        Path aside = Files.move(stored, stored.resolveSibling("aside"));
        Files.createFile(stored);
        third.open();
        await().atMost(Timeouts.LONG).until(gate::isReached);
        assertThat(job.explain().findings()).anyMatch(finding -> finding.startsWith("The upload of"));
        try (Stream<Path> files = Files.list(aside)) {
            withCheckpoint.accept(files.toList());
        }
        cluster()
                .kill(jangada.workers().stream()
                        .max(Comparator.comparingInt(WorkerStatus::outputs))
                        .orElseThrow()
                        .id());
        Files.delete(stored); // Any earlier, and the worker would store its results after all.
        Files.move(aside, stored);
        await().atMost(Timeouts.LONG)
                .until(() -> job.status().steps().orElseThrow().restarts() > 0);
        gate.open();
        assertThat(job.await(Timeouts.LONG).counters()).containsEntry("early", 3L * PAGES * PAGES);
        assertThat(directory).isDirectoryNotContaining("glob:**-" + job.id());
        return job.explain();
    }

    @Test
    void jobGoesBackToItsCheckpoint() throws IOException {
        try (Jangada jangada = Jangada.connect(masters)) {
            JobHandle without = jangada.submit(trade("trade").overwrite());
            without.await(Timeouts.LONG);
            JobExplanation back =
                    disturbedTrade(jangada, "back", files -> assertThat(files).isNotEmpty());

            assertSameParts("back", "trade");
            assertThat(back.job().counters()).isEqualTo(without.status().counters());
            assertThat(back.job().steps().orElseThrow().number())
                    .isEqualTo(without.status().steps().orElseThrow().number());
            assertThat(back.findings())
                    .anyMatch(finding -> finding.startsWith("The job rolled back to its checkpoint in iteration 2,")
                            && finding.contains("1 finished step had to run again. That discarded"));
        }
    }

    @Test
    void jobWhoseCheckpointIsDamagedBeginsAgain() throws IOException {
        try (Jangada jangada = Jangada.connect(masters)) {
            jangada.run(trade("trade").overwrite());
            JobExplanation damaged = disturbedTrade(jangada, "damaged", files -> {
                Path one = Collections.min(files);
                byte[] bytes = Files.readAllBytes(one);
                bytes[bytes.length - 1] ^= 1;
                Files.write(one, bytes);
            });

            assertSameParts("damaged", "trade");
            assertThat(damaged.findings())
                    .anyMatch(finding -> finding.startsWith("The job restarted")
                            && finding.contains("its checkpoint can't be read"));
        }
    }

    @Test
    void nondeterministicJobStaysConsistentAfterARollback() throws IOException {
        try (Jangada jangada = Jangada.connect(masters)) {
            JobExplanation random = disturbedTrade(jangada, "random", files -> {});

            assertThat(random.job().steps().orElseThrow().restartIteration()).isEqualTo(2);
            long coins = Outputs.counts(directory.resolve("random")).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            assertThat(coins).as("of four iterations and the end").isEqualTo(5 * 1_000L * PAGES);
        }
    }

    @Test
    void noStepIsRepeatedWhenLeadersAreLostInEveryOtherIteration() throws IOException {
        LocalCluster cluster = cluster();
        try (Jangada jangada = Jangada.connect(masters)) {
            for (int iteration = 2; iteration <= ITERATIONS; iteration += 2) {
                gate("stormy").number(iteration).close();
            }
            HealthProbe health = new HealthProbe(masters, List.of("m1", "m2", "m3"), List.of());
            JobHandle stormy = jangada.submit(ranks("stormy"));
            for (int iteration = 2; iteration <= ITERATIONS; iteration += 2) {
                Gate gate = gate("stormy").number(iteration);
                await().atMost(Timeouts.LONG).until(gate::isReached);
                int failovers = stormy.status().failovers();
                String leader = leader(jangada);
                cluster.kill(leader);
                await().atMost(Timeouts.LONG).until(() -> stormy.status().failovers() > failovers);
                cluster.launch(leader);
                // Otherwise the next kill would leave no majority until this master has started.
                assertThat(health.awaitHealthy(Timeouts.LONG)).isEmpty();
                gate.open();
            }

            assertThat(stormy.await(Timeouts.LONG).counters())
                    .isEqualTo(calm.job().counters());
            assertSameParts("stormy", "ranks");
            JobExplanation explanation = stormy.explain();
            assertThat(isUndone(explanation)).isFalse();
            assertThat(steps(explanation))
                    .doesNotHaveDuplicates()
                    .hasSameSizeAs(steps(calm))
                    .hasSizeGreaterThan(ITERATIONS);
        }
    }
}
