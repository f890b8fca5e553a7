package dev.jangada.benchmarks.support;

import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.WorkerStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A local cluster with the default settings, whose processes a benchmark kills during jobs. Owned by one thread. */
public final class KillableCluster implements AutoCloseable {
    public static final int WORKERS = 3;
    public static final int SLOTS = 2;
    public static final Poller POLLER = new Poller(Duration.ofMillis(50), Duration.ofSeconds(60));

    private static final int MASTERS = 3;

    /** A master counts as caught up if it lacks at most this many entries. */
    private static final int MAX_LAG = 200;

    private final BenchmarkCluster cluster;
    private final Jangada jangada;
    private final Path writable;

    /** What happens while a job runs. */
    @FunctionalInterface
    public interface Event {
        void during(JobHandle job) throws IOException, InterruptedException;
    }

    /** Starts the cluster, and prints a line that describes it. */
    public KillableCluster(Path directory, PrintWriter out) throws IOException, InterruptedException {
        out.printf(
                "%d cores, Java %s, %d masters and %d workers with %d slots as processes under %s%n",
                Runtime.getRuntime().availableProcessors(), Runtime.version(), MASTERS, WORKERS, SLOTS, directory);
        List<String> size = List.of("--worker-count", Integer.toString(WORKERS), "--slots", Integer.toString(SLOTS));
        writable = Files.createDirectories(directory.resolve("writable")).toAbsolutePath();
        cluster = BenchmarkCluster.start(
                directory.resolve("cluster"), size, Map.of("JANGADA_ALLOW_WRITE", writable.toString()));
        jangada = Jangada.connect(cluster.masters());
    }

    /** Returns a directory that tasks may write to from their sandboxes. */
    public Path writable() {
        return writable;
    }

    /** Runs a job, and returns the seconds from its submission until the client knows that it has succeeded. */
    public double run(Job job, Event event) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        JobHandle handle = jangada.submit(job);
        event.during(handle);
        JobStatus end = handle.await();
        if (end.state() != JobState.SUCCEEDED) {
            throw new IllegalStateException(end.id() + " has not succeeded: " + end.reason());
        }
        return (System.nanoTime() - begin) / 1e9;
    }

    public void kill(String name) throws IOException {
        cluster.process(name).destroyForcibly();
    }

    public void restart(String name) throws IOException, InterruptedException {
        cluster.restart(name);
    }

    /** Waits until all workers are attached, and all masters are nearly caught up. Returns the leader. */
    public String awaitWhole() throws InterruptedException {
        return POLLER.await("three healthy masters and all workers", () -> {
            MastersStatus now = jangada.masters();
            long head = now.leader().map(MastersStatus.Master::appliedIndex).orElse(Long.MAX_VALUE);
            long healthy = now.masters().stream()
                    .filter(master -> master.alive() && !master.role().equals("UNREACHABLE"))
                    .filter(master -> master.appliedIndex() + MAX_LAG >= head)
                    .count();
            boolean isWhole = healthy == MASTERS
                    && jangada.workers().stream().filter(WorkerStatus::attached).count() == WORKERS;
            return isWhole ? now.leader().map(MastersStatus.Master::id) : Optional.empty();
        });
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try (cluster) {
            jangada.close();
        }
    }
}
