package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.chaos.mix.BrokenJob;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs many small jobs, and prints the heap, threads, descriptors and disk use of each master and worker ten times.
 * {@code -Dgrowth.jobs=5000} sets the number of jobs. The retained jobs reach their limits after 4,000, so heap and
 * disk are checked only in a run of at least 5,000.
 */
@Tag("processes")
@LongForm
@EnabledOnOs(OS.LINUX)
class GrowthIT {
    private static final int JOBS = Integer.getInteger("growth.jobs", 400);
    private static final int SATURATED = 5_000;
    private static final int SAMPLES = 10;
    private static final int AT_ONCE = 4;

    /** One job in this many fails. It has user code, so it also starts its own executors. */
    private static final int RARE = 50;

    /** The log of a master grows by up to this much between two snapshots. */
    private static final long LOG_KIB = 6 << 10;

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(3, 2);

    private record Sample(long heapKib, long threads, long descriptors, long diskKib) {}

    private final Map<String, List<Sample>> samples = new TreeMap<>();

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void resourcesStopGrowing() throws Exception {
        Path input = Files.writeString(cluster.data().resolve("in.txt"), "a small input\n");
        JobHandle firstFailure = cluster.client().submit(job(0, input));
        int done = 0;
        for (int sample = 1; sample <= SAMPLES; sample++) {
            int until = JOBS * sample / SAMPLES;
            while (done < until) {
                List<JobHandle> batch = new ArrayList<>();
                while (done < until && batch.size() < AT_ONCE) {
                    batch.add(cluster.client().submit(job(++done, input)));
                }
                batch.forEach(job ->
                        cluster.awaitThat(job.id() + " ends", () -> job.status().isTerminal()));
            }
            measure(done);
        }

        cluster.awaitThat(
                "the first job has failed", () -> firstFailure.status().state() == JobState.FAILED);
        assertThat(firstFailure.status().reason()).contains("broken on purpose");
        assertThat(cluster.client().submit(job(0, input)).id()).isEqualTo(firstFailure.id());
        samples.keySet().forEach(node -> {
            assertFlat(node, "threads", Sample::threads, 20);
            assertFlat(node, "descriptors", Sample::descriptors, 20);
            if (JOBS >= SATURATED) {
                assertFlat(node, "heap", Sample::heapKib, 4 << 10);
                assertFlat(node, "disk", Sample::diskKib, LOG_KIB);
            }
        });
    }

    private static Job job(int number, Path input) {
        Job job = number % RARE == 0
                ? Job.of(BrokenJob.class).attempts(1).holdFor(Duration.ZERO)
                : Job.builtIn("wordcount");
        return job.token("growth-" + number)
                .input(input.toString())
                .output(cluster.data().resolve("out-" + number).toString());
    }

    /** The last sample must not exceed the greatest one of the first four fifths by more than {@code slack}. */
    private void assertFlat(String node, String what, ToLongFunction<Sample> value, long slack) {
        List<Sample> all = samples.getOrDefault(node, List.of());
        long before = all.stream().limit(SAMPLES * 4 / 5).mapToLong(value).max().orElseThrow();
        assertThat(value.applyAsLong(all.get(SAMPLES - 1)))
                .as(what + " of " + node)
                .isLessThanOrEqualTo(before + slack);
    }

    private void measure(int jobs) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        for (String node : cluster.cluster().nodes()) {
            String pid = cluster.cluster().pid(node).orElseThrow().toString();
            Sample sample = new Sample(
                    number("(?m)^Total +[0-9]+ +([0-9]+)", jcmd, pid, "GC.class_histogram") >> 10, // It collects first.
                    entries(Path.of("/proc", pid, "task")),
                    entries(Path.of("/proc", pid, "fd")),
                    number(
                            "(?m)^([0-9]+)\\s",
                            "du",
                            "-sk",
                            cluster.cluster().home(node).toString()));
            samples.computeIfAbsent(node, first -> new ArrayList<>()).add(sample);
            System.out.printf(
                    "growth: jobs=%d node=%s heap=%d KiB threads=%d descriptors=%d disk=%d KiB%n",
                    jobs, node, sample.heapKib, sample.threads, sample.descriptors, sample.diskKib);
        }
    }

    private static long entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.count();
        }
    }

    /** Runs a command, and returns the number that the first group of {@code pattern} finds in its output. */
    private static long number(String pattern, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        Matcher found = Pattern.compile(pattern).matcher(output);
        assertThat(found.find()).as(output).isTrue();
        return Long.parseLong(found.group(1));
    }
}
