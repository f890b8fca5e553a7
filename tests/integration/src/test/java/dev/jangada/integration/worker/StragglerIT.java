package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.integration.jobs.SlowAttemptWordCount;
import dev.jangada.integration.support.Outputs;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests slow and hung attempts on a cluster of processes. */
@Tag("processes")
@LongForm
class StragglerIT {

    @TempDir
    private static Path directory;

    private static String masters = "";

    @BeforeAll
    static void start() {
        masters = TestTerminal.startCluster(Path.of(cluster()), 1, 3, 2);
    }

    @AfterAll
    static void stop() {
        new TestTerminal().run("cluster", "stop", "--dir", cluster());
    }

    private static String cluster() {
        return directory.resolve("cluster").toString();
    }

    private static long pid(String node) {
        return LocalCluster.open(Path.of(cluster()), line -> {}).pid(node).orElseThrow();
    }

    /**
     * Limits a process and its children to about 5% of a CPU until it is closed. A slice is measured in CPU time,
     * because on a busy machine a process may not be scheduled at all within 50 ms.
     */
    private static final class Throttle implements AutoCloseable {
        private static final long PAUSE_MILLIS = 950;
        private static final long SLICE_CPU_MILLIS = 50;
        private static final long MAX_SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private final Future<?> slices;
        private final long pid;

        Throttle(long pid) {
            this.pid = pid;
            slices = timer.scheduleWithFixedDelay(this::runSlice, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }

        private void runSlice() {
            List<Long> pids = pids();
            long limit = cpuMillis(pids) + SLICE_CPU_MILLIS;
            signal("CONT", pids);
            long start = System.nanoTime();
            await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> cpuMillis(pids) >= limit || System.nanoTime() - start > MAX_SLICE_NANOS);
            signal("STOP", pids());
        }

        private static long cpuMillis(List<Long> pids) {
            return pids.stream()
                    .flatMap(each ->
                            ProcessHandle.of(each)
                                    .flatMap(process -> process.info().totalCpuDuration())
                                    .stream())
                    .mapToLong(Duration::toMillis)
                    .sum();
        }

        private List<Long> pids() {
            List<Long> pids = new ArrayList<>(executors(pid));
            pids.add(pid);
            return pids;
        }

        @Override
        public void close() throws InterruptedException {
            slices.cancel(false);
            timer.shutdown();
            assertThat(timer.awaitTermination(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            signal("CONT", pids());
        }
    }

    private static void signal(String signal, List<Long> pids) {
        List<String> command = new ArrayList<>(List.of("kill", "-" + signal));
        pids.forEach(pid -> command.add(String.valueOf(pid)));
        try {
            new ProcessBuilder(command).start().waitFor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<Long> executors(long worker) {
        return ProcessHandle.of(worker)
                .orElseThrow()
                .descendants()
                .map(ProcessHandle::pid)
                .toList();
    }

    private static Path text(String name, int lines, String last) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines; i++) {
            text.append("some words of line ").append(i % 997).append('\n');
        }
        return Files.writeString(directory.resolve(name), text.append(last).append('\n'));
    }

    private static Job count(Path text, String output) throws IOException {
        Path open = directory.resolve("open");
        if (!Files.exists(open)) {
            Files.createFile(open);
        }
        return Job.of(GatedWordCount.class)
                .input(text)
                .output(directory.resolve(output))
                .reducers(2)
                .arg("gate", open.toString());
    }

    private static boolean isMapping(JobHandle job) {
        return job.status().stages().stream().anyMatch(stage -> stage.stage() == Stage.MAP && stage.running() > 0);
    }

    private static void assertCounted(Path text, String output) throws IOException {
        assertThat(Outputs.counts(directory.resolve(output))).isEqualTo(Outputs.countsOf(Files.readAllBytes(text)));
    }

    private static void assertNobodyRuns(Jangada jangada) {
        await().atMost(Timeouts.LONG)
                .untilAsserted(() -> assertThat(jangada.workers())
                        .allSatisfy(worker -> assertThat(worker.liveAttempts()).isZero()));
    }

    @Test
    @Tag("scenario:worker-slow")
    void workerWithFivePercentOfAProcessorIsOvertaken() throws Exception {
        Path text = text("slow.txt", 1_200_000, "the end");
        try (Jangada jangada = Jangada.connect(masters)) {
            try (Throttle throttle = new Throttle(pid("w1"))) {
                // Each map task needs a few seconds of CPU, which takes over a minute at 5%.
                JobHandle job = jangada.submit(count(text, "slow").arg("work", "2"));
                job.await(Timeouts.LONG);
                assertThat(job.explain().findings())
                        .as("%s", job.explain().findings())
                        .anyMatch(finding -> finding.contains("got a speculative attempt")
                                && finding.contains("on w1")
                                && finding.endsWith("; it won."));
                assertThat(jangada.workers())
                        .as("nobody was suspected")
                        .allSatisfy(worker -> assertThat(worker.recentLosses()).isZero());
            }
            assertCounted(text, "slow");
            assertNobodyRuns(jangada);
        }
    }

    @Test
    void stoppedExecutorIsOvertakenAndItsSlotIsFreed() throws Exception {
        Path text = text("still.txt", 3, "@gate");
        Path gate = directory.resolve("still-gate");
        try (Jangada jangada = Jangada.connect(masters)) {
            JobHandle job = jangada.submit(count(text, "still").arg("gate", gate.toString()));
            String busy = await().atMost(Timeouts.LONG)
                    .until(
                            () -> jangada.workers().stream()
                                    .filter(worker -> worker.liveAttempts() > 0)
                                    .filter(worker ->
                                            !executors(pid(worker.id())).isEmpty())
                                    .map(worker -> worker.id())
                                    .findFirst()
                                    .orElse(""),
                            worker -> !worker.isEmpty() && isMapping(job));
            signal("STOP", executors(pid(busy)));
            Files.createFile(gate);
            job.await(Timeouts.LONG);
            assertCounted(text, "still");
            assertThat(job.explain().findings())
                    .as("%s", job.explain().findings())
                    .anyMatch(finding -> finding.contains("no sign of life") && finding.endsWith("; it won."));
            assertNobodyRuns(jangada);
            jangada.run(count(text, "after"));
            assertCounted(text, "after");
        }
    }

    @Test
    @Tag("scenario:code-loops")
    void codeThatLoopsForEverIsTimedOutAndTriedAgain() throws Exception {
        Path text = text("loop.txt", 3, "@stumble");
        try (Jangada jangada = Jangada.connect(masters)) {
            JobHandle job = jangada.submit(Job.of(SlowAttemptWordCount.class)
                    .input(text)
                    .output(directory.resolve("loop"))
                    .arg("mark", directory.resolve("mark").toString())
                    .withoutSpeculation()
                    .attemptTimeout(Duration.ofSeconds(6)));
            JobStatus end = job.await(Timeouts.LONG);
            // On a very slow machine, a healthy attempt may also time out.
            assertThat(end.attempts().failed())
                    .as("%s", job.explain().findings())
                    .isPositive();
            assertThat(job.explain().findings())
                    .anyMatch(finding -> finding.contains("no progress for") && finding.contains("succeeded on"));
            assertCounted(text, "loop");
            assertNobodyRuns(jangada);
        }
    }

    @Test
    void jobThatTakesTooLongFailsAtItsDeadline() throws Exception {
        Path text = text("late.txt", 3, "@gate");
        try (Jangada jangada = Jangada.connect(masters)) {
            JobStatus end = jangada.submit(count(text, "late")
                            .arg("gate", directory.resolve("never").toString())
                            .deadline(Duration.ofSeconds(3)))
                    .watch(status -> {}, Timeouts.LONG);
            assertThat(end.state()).isEqualTo(JobState.FAILED);
            assertThat(end.reason()).contains("it took longer than its deadline of 3000 ms");
            assertThat(directory.resolve("late")).doesNotExist();
            assertNobodyRuns(jangada);
        }
    }
}
