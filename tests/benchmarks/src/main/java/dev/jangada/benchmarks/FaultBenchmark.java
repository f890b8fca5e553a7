package dev.jangada.benchmarks;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Runs a word count twice and compares the outputs. During the second run, it kills the leader and a worker. */
final class FaultBenchmark {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final double LEADER_AT = 0.3;
    private static final double WORKER_AT = 0.6;

    private final Path directory;
    private final PrintWriter out;

    FaultBenchmark(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    /** Runs both jobs and returns whether their outputs are equal. */
    boolean run(Path input) throws Exception {
        Path baseline = directory.resolve("calm");
        Path disturbed = directory.resolve("disturbed");
        try (BenchmarkCluster cluster = BenchmarkCluster.start(directory.resolve("cluster"), List.of());
                Jangada jangada = Jangada.connect(cluster.masters())) {
            JobStatus baselineStatus = jangada.run(wordCount(input, baseline));
            out.printf("without faults: %s%n", baselineStatus.state());
            JobHandle job = jangada.submit(wordCount(input, disturbed));
            FaultInjector injector = new FaultInjector(cluster, jangada);
            JobStatus status = job.watch(injector::onStatus, TIMEOUT);
            out.printf("disturbed: %s%n", status.state());
            job.explain().findings().forEach(finding -> out.println("  " + finding));
        }
        return isSame(baseline, disturbed);
    }

    private static Job wordCount(Path input, Path output) {
        return Job.builtIn("wordcount").input(input).output(output).reducers(4).overwrite();
    }

    private boolean isSame(Path baseline, Path disturbed) throws IOException {
        int different = 0;
        try (Stream<Path> parts = Files.list(baseline)) {
            for (Path part : parts.filter(file -> file.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList()) {
                long mismatch = Files.mismatch(part, disturbed.resolve(part.getFileName()));
                different += mismatch >= 0 ? 1 : 0;
                out.printf("%s: %s%n", part.getFileName(), mismatch < 0 ? "equal" : "DIFFERS at byte " + mismatch);
            }
        }
        return different == 0;
    }

    /** Kills the leader and a worker at fixed points of progress. Used by the thread that watches the job. */
    private final class FaultInjector {
        private final BenchmarkCluster cluster;
        private final Jangada jangada;
        private boolean leaderKilled;
        private boolean workerKilled;

        FaultInjector(BenchmarkCluster cluster, Jangada jangada) {
            this.cluster = cluster;
            this.jangada = jangada;
        }

        void onStatus(JobStatus status) {
            if (!leaderKilled && status.progress() >= LEADER_AT) {
                leaderKilled = true;
                String leader = jangada.masters().leader().orElseThrow().id();
                kill(leader, status);
            } else if (!workerKilled && status.progress() >= WORKER_AT) {
                workerKilled = true;
                kill("w1", status);
            }
        }

        private void kill(String name, JobStatus status) {
            try {
                cluster.process(name).destroyForcibly();
                out.printf("killed %s at %.0f %%%n", name, status.progress() * 100);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
    }
}
