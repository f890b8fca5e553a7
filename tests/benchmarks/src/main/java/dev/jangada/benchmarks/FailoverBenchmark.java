package dev.jangada.benchmarks;

import dev.jangada.benchmarks.jobs.TimedTasks;
import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.benchmarks.support.JobJar;
import dev.jangada.benchmarks.support.Poller;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.WorkerStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Kills the leader, a worker or both early in the reduce stage of a job, on a cluster with the default settings. It
 * measures how long the job stands still, and how much later it ends than without a kill.
 */
final class FailoverBenchmark {
    private static final Poller POLLER = new Poller(Duration.ofMillis(50), Duration.ofSeconds(60));
    private static final int WORKERS = 3;
    private static final int REDUCED_BEFORE_KILL = 20;

    private final Path directory;
    private final PrintWriter out;
    private final Job timedTasks;

    /** The processes that are killed during a job. */
    private enum Victim {
        NOTHING,
        LEADER,
        WORKER,
        BOTH;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The times of one job.
     *
     * @param stillMillis the longest time between the starts of two tasks after the kill, less the length of a task
     * @param jobMillis the time from the submission until the client knows the result
     */
    private record Times(long stillMillis, long jobMillis) {}

    FailoverBenchmark(Path directory, PrintWriter out) throws IOException {
        this.directory = directory;
        this.out = out;
        this.timedTasks = JobJar.of(TimedTasks.class, directory)
                .reducers(TimedTasks.TASKS)
                .withoutSpeculation()
                .overwrite();
    }

    void run(int kills) throws Exception {
        out.printf(
                "%d cores, Java %s, 3 masters and %d workers with 2 slots as processes under %s%n",
                Runtime.getRuntime().availableProcessors(), Runtime.version(), WORKERS, directory);
        Map<Victim, List<Times>> times = new EnumMap<>(Victim.class);
        List<String> size = List.of("--worker-count", Integer.toString(WORKERS), "--slots", "2");
        try (BenchmarkCluster cluster = BenchmarkCluster.start(directory.resolve("cluster"), size, Map.of());
                Jangada jangada = Jangada.connect(cluster.masters())) {
            for (int round = 1; round <= kills; round++) {
                for (Victim victim : Victim.values()) {
                    if (victim == Victim.NOTHING || victim == Victim.BOTH) {
                        runJob(cluster, jangada, Victim.NOTHING); // A worker that has just started is slow.
                    }
                    Times job = runJob(cluster, jangada, victim);
                    times.computeIfAbsent(victim, key -> new ArrayList<>()).add(job);
                    out.printf(
                            Locale.ROOT,
                            "round %2d, %s killed: stood still for %.2f s, took %.2f s%n",
                            round,
                            victim.text(),
                            job.stillMillis() / 1e3,
                            job.jobMillis() / 1e3);
                }
            }
        }
        double usual = median(times.getOrDefault(Victim.NOTHING, List.of()), Times::jobMillis);
        times.forEach((victim, jobs) -> out.printf(
                Locale.ROOT,
                "%s killed: stand-still median %.2f s, worst %.2f s; delay of the job median %.2f s, worst %.2f s;"
                        + " %d jobs%n",
                victim.text(),
                median(jobs, Times::stillMillis),
                worst(jobs, Times::stillMillis),
                median(jobs, Times::jobMillis) - usual,
                worst(jobs, Times::jobMillis) - usual,
                jobs.size()));
    }

    private static double median(List<Times> jobs, ToLongFunction<Times> millis) {
        long[] sorted = jobs.stream().mapToLong(millis).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2e3;
    }

    private static double worst(List<Times> jobs, ToLongFunction<Times> millis) {
        return jobs.stream().mapToLong(millis).max().orElseThrow() / 1e3;
    }

    /** Runs one job, and then restarts the processes that it has killed. */
    private Times runJob(BenchmarkCluster cluster, Jangada jangada, Victim victim)
            throws IOException, InterruptedException {
        String leader = awaitWholeCluster(jangada);
        List<String> names = switch (victim) {
            case NOTHING -> List.of();
            case LEADER -> List.of(leader);
            case WORKER -> List.of("w1");
            case BOTH -> List.of(leader, "w1");
        };
        Path output = directory.resolve("output");
        long begin = System.nanoTime();
        JobHandle job = jangada.submit(timedTasks.output(output));
        POLLER.await(
                "the reduce stage",
                () -> job.status().stages().stream()
                        .filter(stage -> stage.stage() == Stage.REDUCE && stage.committed() >= REDUCED_BEFORE_KILL)
                        .findFirst());
        long killedAt = System.currentTimeMillis();
        for (String name : names) {
            cluster.process(name).destroyForcibly();
        }
        JobStatus end = job.await();
        long jobMillis = Duration.ofNanos(System.nanoTime() - begin).toMillis();
        if (end.state() != JobState.SUCCEEDED) {
            throw new IllegalStateException(end.id() + " has not succeeded: " + end.reason());
        }
        for (String name : names) {
            cluster.restart(name);
        }
        return new Times(stillMillis(starts(output), killedAt), jobMillis);
    }

    private static NavigableSet<Long> starts(Path output) throws IOException {
        NavigableSet<Long> starts = new TreeSet<>();
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(output, "part-*")) {
            for (Path part : parts) {
                Files.readAllLines(part).stream()
                        .flatMap(line -> Stream.of(line.split(" ")))
                        .forEach(start -> starts.add(Long.parseLong(start)));
            }
        }
        return starts;
    }

    private static long stillMillis(NavigableSet<Long> starts, long killedAt) {
        long longest = TimedTasks.TASK_MILLIS;
        long previous = starts.first();
        for (long start : starts) {
            if (start > killedAt) {
                longest = Math.max(longest, start - previous);
            }
            previous = start;
        }
        return longest - TimedTasks.TASK_MILLIS;
    }

    /** Waits until all workers are attached, and all masters are nearly caught up. Returns the leader. */
    private static String awaitWholeCluster(Jangada jangada) throws InterruptedException {
        return POLLER.await("three healthy masters and all workers", () -> {
            MastersStatus now = jangada.masters();
            long head = now.leader().map(MastersStatus.Master::appliedIndex).orElse(Long.MAX_VALUE);
            boolean whole = now.masters().size() == 3
                    && now.masters().stream()
                            .allMatch(
                                    m -> m.alive() && !m.role().equals("UNREACHABLE") && m.appliedIndex() + 200 >= head)
                    && jangada.workers().stream().filter(WorkerStatus::attached).count() == WORKERS;
            return whole ? now.leader().map(MastersStatus.Master::id) : Optional.empty();
        });
    }
}
