package dev.jangada.benchmarks;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.benchmarks.support.Poller;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.MastersStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures failover time by killing the leader repeatedly during a job. Each killed master rejoins before the next
 * kill.
 */
final class FailoverBenchmark {
    private static final Poller POLLER = new Poller(Duration.ofMillis(50), Duration.ofSeconds(60));

    private final Path directory;
    private final PrintWriter out;

    FailoverBenchmark(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    void run(int kills) throws Exception {
        out.printf(
                "%d cores, Java %s, 3 masters and 2 workers as processes under %s%n",
                Runtime.getRuntime().availableProcessors(), Runtime.version(), directory);
        List<Long> millis = new ArrayList<>();
        try (BenchmarkCluster cluster = BenchmarkCluster.start(directory.resolve("cluster"), List.of(), Map.of());
                Jangada jangada = Jangada.connect(cluster.masters())) {
            // Use more tasks than can finish, so that one is always ready to be assigned. The tasks sleep, so they add
            // little load, and with four slots one becomes free every 25 ms.
            JobHandle job = jangada.submit(Job.builtIn("pause")
                    .arg("tasks", "20000")
                    .arg("millis", "100")
                    .output(directory.resolve("output")));
            for (int kill = 1; kill <= kills; kill++) {
                millis.add(oneKill(cluster, jangada, kill));
            }
            job.cancel("the benchmark is done");
        }
        Collections.sort(millis);
        long twoMedians = millis.get((kills - 1) / 2) + millis.get(kills / 2);
        out.printf(
                "kill to next task assigned: median %.2f s, minimum %.2f s, maximum %.2f s over %d kills%n",
                twoMedians / 2e3, millis.get(0) / 1e3, millis.get(kills - 1) / 1e3, kills);
    }

    private long oneKill(BenchmarkCluster cluster, Jangada jangada, int kill) throws IOException, InterruptedException {
        MastersStatus before = awaitWholeGroup(jangada);
        MastersStatus.Master leader = before.leader().orElseThrow();
        ProcessHandle process = cluster.process(leader.id());
        Instant killedAt = Instant.now();
        process.destroyForcibly();
        MastersStatus.Failover failover = awaitFailover(jangada, leader.term());
        Instant assigned = failover.at().plus(failover.firstAssignment().orElseThrow());
        long took = Duration.between(killedAt, assigned).toMillis();
        out.printf(
                "kill %2d: %s to %s in term %d: next task assigned after %.2f s, including %.2f s"
                        + " until a leader was ready%n",
                kill,
                leader.id(),
                failover.leader(),
                failover.term(),
                took / 1e3,
                Duration.between(killedAt, failover.at()).toMillis() / 1e3);
        cluster.restart(leader.id());
        return took;
    }

    /** Waits until there is a leader and all masters are reachable and nearly caught up. */
    private static MastersStatus awaitWholeGroup(Jangada jangada) throws InterruptedException {
        return POLLER.await("three healthy masters", () -> {
            MastersStatus now = jangada.masters();
            long head = now.leader().map(MastersStatus.Master::appliedIndex).orElse(Long.MAX_VALUE);
            boolean whole = now.masters().size() == 3
                    && now.masters().stream()
                            .allMatch(m ->
                                    m.alive() && !m.role().equals("UNREACHABLE") && m.appliedIndex() + 200 >= head);
            return whole ? Optional.of(now) : Optional.empty();
        });
    }

    private static MastersStatus.Failover awaitFailover(Jangada jangada, long oldTerm) throws InterruptedException {
        return POLLER.await(
                "the next assignment after term " + oldTerm,
                () -> jangada.masters()
                        .lastFailover()
                        .filter(f -> f.term() > oldTerm && f.firstAssignment().isPresent()));
    }
}
