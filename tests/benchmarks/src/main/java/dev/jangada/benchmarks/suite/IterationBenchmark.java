package dev.jangada.benchmarks.suite;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.benchmarks.support.Summary;
import dev.jangada.benchmarks.support.TableGenerator;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the overhead of an iteration on a tiny graph, and whether memory grows over many iterations on a larger one.
 */
public final class IterationBenchmark {
    private static final int TINY_ITERATIONS = 50;
    private static final int JOBS = 3;
    private static final long TINY_LINKS = 200;
    private static final long LINKS = 100_000;
    private static final List<Integer> SAMPLED_ITERATIONS = List.of(20, 100, 200);
    private static final List<String> PROCESSES = List.of("m1", "m2", "m3", "w1", "w2");

    private final Path directory;
    private final PrintWriter out;

    /** Creates a benchmark that works in {@code directory} and prints to {@code out}. */
    public IterationBenchmark(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    /** Runs the benchmark and prints one line per measurement. */
    public void run() throws Exception {
        try (BenchmarkCluster cluster = BenchmarkCluster.start(directory.resolve("cluster"), List.of("--slots", "1"));
                Jangada jangada = Jangada.connect(cluster.masters())) {
            Job large = ranks(LINKS, SAMPLED_ITERATIONS.get(SAMPLED_ITERATIONS.size() - 1) + 2)
                    .reducers(2);
            watchMemory("new cluster", jangada.submit(large), cluster);
            watchMemory("second job", jangada.submit(large), cluster);
            Job tiny = ranks(TINY_LINKS, TINY_ITERATIONS);
            time("as planned, in one task", jangada, tiny);
            time("with --reducers 1, a step each", jangada, tiny.reducers(1));
        }
    }

    private Job ranks(long links, int iterations) throws IOException {
        Path input = Files.createDirectories(directory.resolve("links-" + links));
        TableGenerator.links(input, links, Inputs.SEED);
        // Add a page that links only to itself. Its rank keeps changing for more than 200 iterations.
        Files.write(
                input.resolve("sink.tsv"),
                Stream.concat(Stream.of("sink\tsink"), IntStream.range(0, 20).mapToObj(page -> "p" + page + "\tsink"))
                        .toList());
        return Job.builtIn("pagerank")
                .input(input)
                .output(directory.resolve("ranks"))
                .overwrite()
                .arg("iterations", String.valueOf(iterations))
                .arg("tolerance", "0");
    }

    private void watchMemory(String title, JobHandle job, BenchmarkCluster cluster) throws Exception {
        for (int iteration : SAMPLED_ITERATIONS) {
            for (JobStatus now = job.status();
                    now.steps()
                                    .flatMap(JobStatus.Steps::iteration)
                                    .map(JobStatus.Iteration::number)
                                    .orElse(0)
                            < iteration;
                    now = job.status()) {
                if (now.isTerminal()) {
                    throw new IOException("the job ended before iteration " + iteration);
                }
                Thread.sleep(50);
            }
            StringBuilder line = new StringBuilder(title + ", iteration " + iteration + ", resident MiB:");
            for (String name : PROCESSES) {
                line.append(' ')
                        .append(name)
                        .append('=')
                        .append(WorkerMemory.withChildren(cluster.process(name)) >> 10);
            }
            out.println(line);
        }
        job.await();
    }

    private void time(String title, Jangada jangada, Job job) {
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < JOBS; i++) {
            long begin = System.nanoTime();
            jangada.run(job);
            seconds.add((System.nanoTime() - begin) / 1e9);
        }
        out.println(TINY_ITERATIONS + " iterations on a tiny graph, " + title + ": "
                + Summary.of(seconds).in("s"));
    }
}
