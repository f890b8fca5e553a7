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

/** Measures what a round costs on a tiny graph, and whether memory grows with the rounds of a larger one. */
public final class IterationBenchmark {
    private static final int FEW_ROUNDS = 50;
    private static final int JOBS = 3;
    private static final long TINY_LINKS = 200;
    private static final long LINKS = 100_000;
    private static final List<Integer> LOOKED_AT = List.of(20, 100, 200);
    private static final List<String> PROCESSES = List.of("m1", "m2", "m3", "w1", "w2");

    private final Path at;
    private final PrintWriter out;

    /** With a directory for all files. */
    public IterationBenchmark(Path at, PrintWriter out) {
        this.at = at;
        this.out = out;
    }

    /** Prints a line for each measurement. */
    public void run() throws Exception {
        try (BenchmarkCluster cluster = BenchmarkCluster.start(at.resolve("cluster"), List.of("--slots", "1"));
                Jangada jangada = Jangada.connect(cluster.masters())) {
            Job large = ranks(LINKS, LOOKED_AT.get(LOOKED_AT.size() - 1) + 2).reducers(2);
            watchMemory("new cluster", jangada.submit(large), cluster);
            watchMemory("second job", jangada.submit(large), cluster);
            Job tiny = ranks(TINY_LINKS, FEW_ROUNDS);
            time("as planned, in one task", jangada, tiny);
            time("with --reducers 1, a step each", jangada, tiny.reducers(1));
        }
    }

    private Job ranks(long links, int rounds) throws IOException {
        Path input = Files.createDirectories(at.resolve("links-" + links));
        TableGenerator.links(input, links, Inputs.SEED);
        // The rank of a page that many link to, and that links to itself only, moves for more than 200 rounds.
        Files.write(
                input.resolve("sink.tsv"),
                Stream.concat(Stream.of("sink\tsink"), IntStream.range(0, 20).mapToObj(page -> "p" + page + "\tsink"))
                        .toList());
        return Job.builtIn("pagerank")
                .input(input)
                .output(at.resolve("ranks"))
                .overwrite()
                .arg("rounds", String.valueOf(rounds))
                .arg("tolerance", "0");
    }

    private void watchMemory(String title, JobHandle job, BenchmarkCluster cluster) throws Exception {
        for (int round : LOOKED_AT) {
            for (JobStatus now = job.status();
                    now.steps()
                                    .flatMap(JobStatus.Steps::round)
                                    .map(JobStatus.Round::number)
                                    .orElse(0)
                            < round;
                    now = job.status()) {
                if (now.isTerminal()) {
                    throw new IOException("the job has ended before round " + round);
                }
                Thread.sleep(50);
            }
            StringBuilder line = new StringBuilder(title + ", round " + round + ", resident MiB:");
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
        out.println(FEW_ROUNDS + " rounds on a tiny graph, " + title + ": "
                + Summary.of(seconds).in("s"));
    }
}
