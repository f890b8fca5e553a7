package dev.jangada.benchmarks;

import dev.jangada.benchmarks.jobs.TimedTasks;
import dev.jangada.benchmarks.support.JobJar;
import dev.jangada.benchmarks.support.KillableCluster;
import dev.jangada.benchmarks.support.Seconds;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.Stage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Kills the leader, a worker or both early in the reduce stage of a job, on a cluster with the default settings. It
 * measures how long the job stands still, and how much later it ends than without a kill.
 */
final class FailoverBenchmark {
    private static final int REDUCED_BEFORE_KILL = 10;
    private static final int ROUNDS_PER_RUN_WITHOUT_A_KILL = 3;

    private final Path directory;
    private final PrintWriter out;
    private final Job timedTasks;
    private final Map<Victim, Times> times = new EnumMap<>(Victim.class);

    /** The processes that are killed during a job. */
    private enum Victim {
        NOTHING("Nothing"),
        LEADER("The leader"),
        WORKER("A worker"),
        BOTH("Both");

        private final String text;

        Victim(String text) {
            this.text = text;
        }
    }

    /**
     * The times of the jobs with one kind of kill.
     *
     * @param still the longest time between the starts of two tasks after the kill, less the length of a task
     * @param job the time from the submission until the client knows the result
     */
    private record Times(Seconds still, Seconds job) {}

    FailoverBenchmark(Path directory, PrintWriter out) throws IOException {
        this.directory = directory;
        this.out = out;
        this.timedTasks = JobJar.of(TimedTasks.class, directory)
                .reducers(TimedTasks.TASKS)
                .withoutSpeculation()
                .output(directory.resolve("output"))
                .overwrite();
    }

    void run(int kills) throws Exception {
        try (KillableCluster cluster = new KillableCluster(directory, out)) {
            for (int round = 1; round <= kills; round++) {
                for (Victim victim : Victim.values()) {
                    if (victim != Victim.NOTHING || (kills - round) % ROUNDS_PER_RUN_WITHOUT_A_KILL == 0) {
                        measure(cluster, victim);
                    }
                }
            }
        }
        double usual = timesOf(Victim.NOTHING).job().median();
        out.printf(Locale.ROOT, "The job takes %.1f s without a kill.%n", usual);
        out.println("| Killed | Stand-still, median | Worst | Delay of the job, median | Worst |");
        out.println("|---|--:|--:|--:|--:|");
        times.forEach((victim, each) -> out.printf(
                "| %s | %s | %s |%n",
                victim.text, each.still().cells(0), each.job().cells(usual)));
    }

    private Times timesOf(Victim victim) {
        return times.computeIfAbsent(victim, _ -> new Times(new Seconds(), new Seconds()));
    }

    /** Runs one job, and then restarts the processes that it has killed. */
    private void measure(KillableCluster cluster, Victim victim) throws IOException, InterruptedException {
        String leader = cluster.awaitWhole();
        List<String> names = switch (victim) {
            case NOTHING -> List.of();
            case LEADER -> List.of(leader);
            case WORKER -> List.of("w1");
            case BOTH -> List.of(leader, "w1");
        };
        AtomicLong killedAt = new AtomicLong();
        Path starts = Files.writeString(cluster.writable().resolve("starts"), "");
        double took = cluster.run(timedTasks.arg("starts", starts.toString()), job -> {
            awaitReduces(job);
            killedAt.set(System.currentTimeMillis());
            for (String name : names) {
                cluster.kill(name);
            }
        });
        for (String name : names) {
            cluster.restart(name);
        }
        double still = stillMillis(starts, killedAt.get()) / 1e3;
        out.printf(Locale.ROOT, "%s killed: stood still for %.2f s, took %.2f s%n", victim.text, still, took);
        timesOf(victim).still().add(still);
        timesOf(victim).job().add(took);
    }

    private static void awaitReduces(JobHandle job) throws InterruptedException {
        KillableCluster.POLLER.await(
                "the reduce stage",
                () -> job.status().stages().stream()
                        .filter(stage -> stage.stage() == Stage.REDUCE && stage.committed() >= REDUCED_BEFORE_KILL)
                        .findFirst());
    }

    private static long stillMillis(Path log, long killedAt) throws IOException {
        List<Long> starts =
                Files.readAllLines(log).stream().map(Long::valueOf).sorted().toList();
        long longest = TimedTasks.TASK_MILLIS;
        long previous = starts.getFirst();
        for (long start : starts) {
            if (start > killedAt) {
                longest = Math.max(longest, start - previous);
            }
            previous = start;
        }
        return longest - TimedTasks.TASK_MILLIS;
    }
}
