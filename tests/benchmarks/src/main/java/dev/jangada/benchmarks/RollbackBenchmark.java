package dev.jangada.benchmarks;

import dev.jangada.benchmarks.jobs.TimedBroadcast;
import dev.jangada.benchmarks.jobs.TimedLoop;
import dev.jangada.benchmarks.support.JobJar;
import dev.jangada.benchmarks.support.KillableCluster;
import dev.jangada.benchmarks.support.Seconds;
import dev.jangada.client.Job;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/**
 * Kills a worker at evenly spread times in jobs of several steps, and measures the time that is lost. That is how much
 * later the job ends than if the two other workers had simply continued it. It includes all work that is repeated.
 */
final class RollbackBenchmark {
    private static final String VICTIM = "w1";
    private static final int RUNS_WITHOUT_A_KILL = 3;

    /** The kills are spread over this share of a job, from its start. */
    private static final double KILLED_SHARE = 0.85;

    private final Path directory;
    private final PrintWriter out;

    RollbackBenchmark(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    void run(int kills) throws Exception {
        try (KillableCluster cluster = new KillableCluster(directory, out)) {
            String loop = measure(cluster, JobJar.of(TimedLoop.class, directory).reducers(TimedLoop.TASKS), kills);
            String broadcast = measure(cluster, JobJar.of(TimedBroadcast.class, directory), kills);
            out.println("| Job | On three workers | On two | Time lost, median | Worst |");
            out.println("|---|--:|--:|--:|--:|");
            out.println("| A loop with a shuffle | " + loop + " |");
            out.println("| A broadcast to a long step | " + broadcast + " |");
        }
    }

    private String measure(KillableCluster cluster, Job program, int kills) throws Exception {
        Job job =
                program.withoutSpeculation().output(directory.resolve("output")).overwrite();
        cluster.awaitWhole();
        double onThree = withoutAKill(cluster, job);
        cluster.kill(VICTIM);
        double onTwo = withoutAKill(cluster, job);
        Seconds lost = new Seconds();
        for (int round = 1; round <= kills; round++) {
            cluster.restart(VICTIM);
            cluster.awaitWhole();
            double share = KILLED_SHARE * round / kills;
            double took = cluster.run(job, _ -> {
                Thread.sleep(Duration.ofMillis(Math.round(share * onThree * 1e3)));
                cluster.kill(VICTIM);
            });
            double late = took - (share * onThree + (1 - share) * onTwo);
            out.printf(Locale.ROOT, "killed after %.1f s: took %.2f s, lost %.2f s%n", share * onThree, took, late);
            lost.add(late);
        }
        cluster.restart(VICTIM);
        return String.format(Locale.ROOT, "%.1f s | %.1f s | %s", onThree, onTwo, lost.cells(0));
    }

    private static double withoutAKill(KillableCluster cluster, Job job) throws Exception {
        Seconds times = new Seconds();
        for (int run = 0; run < RUNS_WITHOUT_A_KILL; run++) {
            times.add(cluster.run(job, _ -> {}));
        }
        return times.median();
    }
}
