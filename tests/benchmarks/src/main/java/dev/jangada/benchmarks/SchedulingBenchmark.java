package dev.jangada.benchmarks;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.benchmarks.support.Summary;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Measures scheduling throughput with jobs of empty tasks, on three masters that sync their logs. */
final class SchedulingBenchmark {
    private final Path directory;
    private final PrintWriter out;

    SchedulingBenchmark(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    void run(int tasks, int jobs) throws Exception {
        out.printf(
                "%d cores, Java %s, 3 masters and 2 workers as processes, in-process executors, under %s%n",
                Runtime.getRuntime().availableProcessors(), Runtime.version(), directory);
        List<Double> rates = new ArrayList<>();
        try (BenchmarkCluster cluster = BenchmarkCluster.start(directory, List.of("--executor", "in-process"));
                Jangada jangada = Jangada.connect(cluster.masters())) {
            for (int job = 1; job <= jobs; job++) {
                long entries = logIndex(jangada);
                long begin = System.nanoTime();
                JobStatus status = jangada.run(Job.builtIn("noop").arg("tasks", String.valueOf(tasks)));
                double seconds = (System.nanoTime() - begin) / 1e9;
                rates.add(tasks / seconds);
                out.printf(
                        "job %d (%s): %d tasks in %.2f s = %.0f tasks/s, %d log entries%n",
                        job, status.id(), tasks, seconds, tasks / seconds, logIndex(jangada) - entries);
            }
        }
        Summary summary = Summary.of(rates);
        out.printf(
                "tasks/s: median %.0f, minimum %.0f, maximum %.0f over %d jobs of %d tasks%n",
                summary.median(), summary.minimum(), summary.maximum(), jobs, tasks);
    }

    /** Returns the leader's applied index, or 0 if there is no leader. */
    private static long logIndex(Jangada jangada) {
        return jangada.masters()
                .leader()
                .map(MastersStatus.Master::appliedIndex)
                .orElse(0L);
    }
}
