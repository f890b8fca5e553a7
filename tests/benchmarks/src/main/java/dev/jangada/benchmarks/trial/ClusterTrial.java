package dev.jangada.benchmarks.trial;

import dev.jangada.benchmarks.support.JobJar;
import dev.jangada.chaos.testbed.Host;
import dev.jangada.chaos.testbed.TestBed;
import dev.jangada.chaos.testbed.TestBedCluster;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Sorts and joins two tables on five masters and many workers, while leaders and workers are killed. Each process has
 * its own host, disk and certificate, and one slot. The timeouts grow with the number of workers for each core,
 * because each process gets only its share of the machine. Used once, by one thread.
 */
public final class ClusterTrial {
    private static final int MASTERS = 5;
    private static final int MIN_WORKERS = 24;
    private static final int MAX_TIMEOUT_SCALE = 60;

    /** The memory for a worker with its executor and a spare one. With 720 MiB, the join left none available. */
    private static final long WORKER_BYTES = 800L << 20;

    /** The memory for the masters and the page cache. */
    private static final long RESERVED_BYTES = 4L << 30;

    private static final double MAX_GIGABYTES = 20;

    /** The disk holds the input, the map outputs and the output, and some files of killed attempts. */
    private static final double DISK_FACTOR = 3.3;

    /** A leader and a worker are killed at each of these shares of a job's progress. */
    private static final List<Double> KILLS_AT = List.of(0.15, 0.3, 0.45, 0.6, 0.75, 0.9);

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration MAX_JOB_TIME = Duration.ofHours(2);

    private final Path directory;
    private final PrintWriter out;
    private final Random random = new Random(1);
    private long leastMemory = Long.MAX_VALUE;

    public ClusterTrial(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    /**
     * Runs the trial, and returns whether both outputs are right.
     *
     * @param workers 0 for as many as the memory allows
     * @param gigabytes the size of the input, or 0 for 20 or what the disk allows
     */
    public boolean run(int workers, double gigabytes) throws IOException, InterruptedException {
        Optional<String> missing = TestBed.unavailableReason();
        if (missing.isPresent()) {
            throw new IOException(missing.get());
        }
        double freeGigabytes =
                Files.getFileStore(Files.createDirectories(directory)).getUsableSpace() / 1e9;
        double size = gigabytes > 0 ? gigabytes : Math.min(MAX_GIGABYTES, Math.floor(freeGigabytes / DISK_FACTOR));
        long memory = availableMemory();
        int count = workers > 0 ? workers : (int) Math.max(MIN_WORKERS, (memory - RESERVED_BYTES) / WORKER_BYTES);
        int cores = Runtime.getRuntime().availableProcessors();
        int scale = Math.max(1, Math.min(MAX_TIMEOUT_SCALE, count / cores));
        out.printf(
                "%d masters with --timeout-scale %d and %d workers, on %d cores with %.1f GiB available, Java %s%n",
                MASTERS,
                scale,
                count,
                cores,
                memory / (double) (1 << 30),
                Runtime.version().feature());
        LocalCluster.Size nodes = new LocalCluster.Size(MASTERS, count, 1, "process");
        try (TestBedCluster cluster = TestBedCluster.create(directory, nodes)) {
            TrialTables tables = TrialTables.write(cluster.data().resolve("in"), (long) (size * 1e9));
            out.printf("%.1f GB in %,d lines%n", size, tables.all().lines());
            mountDisks(cluster);
            cluster.setMasterVariable("JANGADA_TIMEOUT_SCALE", Integer.toString(scale));
            cluster.start();
            try (Jangada jangada = Jangada.connect(cluster.masterAddresses())) {
                Job sort = Job.builtIn("sort").input(tables.orders()).input(tables.customers());
                Job join = JobJar.of(JoinOrders.class, directory)
                        .input("orders", tables.orders().toString())
                        .input("customers", tables.customers().toString());
                boolean isSortRight = check(cluster, jangada, "sort", sort, tables.all());
                boolean isJoinRight = check(cluster, jangada, "join", join, tables.joined());
                out.printf("The least available memory was %.1f GiB.%n", leastMemory / (double) (1 << 30));
                return isSortRight && isJoinRight;
            }
        }
    }

    /** The disks of the test bed are in memory. This gives each host a real directory that no other host sees. */
    private static void mountDisks(TestBedCluster cluster) throws IOException {
        Path disks = cluster.data().resolve("disks");
        for (String node : cluster.nodes()) {
            Path own = Files.createDirectories(disks.resolve(node));
            cluster.host(node)
                    .shell("mount --bind '%s' %s && mount -t tmpfs others '%s'".formatted(own, Host.DISK, disks));
        }
    }

    private boolean check(TestBedCluster cluster, Jangada jangada, String name, Job job, LineSum expected)
            throws IOException, InterruptedException {
        Path output = cluster.data().resolve(name);
        JobStatus end = disturb(cluster, jangada, jangada.submit(job.output(output)));
        Files.writeString(
                directory.resolve(name + "-explain.txt"),
                cluster.jangada("jobs", "explain", end.id()).output()
                        + cluster.jangada("events", "--problems").output());
        if (end.state() != JobState.SUCCEEDED) {
            out.printf("%s: WRONG: the job is %s: %s%n", name, end.state(), end.reason());
            return false;
        }
        LineSum found = LineSum.ofOutput(output);
        boolean isRight = found.hasSameLines(expected) && (found.isSorted() || !name.equals("sort"));
        out.printf(
                "%s: %s, %,d lines in %d s; %d failovers; %,d attempts, of which %d were lost and %d failed;"
                        + " %,d tasks in the last step%n",
                name,
                isRight ? "right" : "WRONG",
                found.lines(),
                end.duration().orElseThrow().toSeconds(),
                end.failovers(),
                end.attempts().started(),
                end.attempts().lost(),
                end.attempts().failed(),
                end.tasks());
        if (isRight) {
            FileTrees.delete(output);
        }
        return isRight;
    }

    /** Kills nodes while a job runs, and returns its last status. */
    private JobStatus disturb(TestBedCluster cluster, Jangada jangada, JobHandle job)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<String> dead = new ArrayList<>();
        int kills = 0;
        JobStatus status = job.status();
        for (; !status.isTerminal() && status.suspension().isEmpty(); status = job.status()) {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            if (elapsed.compareTo(MAX_JOB_TIME) > 0) {
                return job.cancel("the trial has waited for " + MAX_JOB_TIME.toHours() + " hours");
            } else if (kills < KILLS_AT.size() && status.progress() >= KILLS_AT.get(kills)) {
                // Without a leader, the kill waits for the next poll.
                Optional<MastersStatus.Master> leader = jangada.masters().leader();
                if (leader.isPresent()) {
                    List<String> victims = kill(cluster, leader.get().id(), kills++ % 2 == 0);
                    out.printf("  %4d s, %2.0f%%: killed %s%n", elapsed.toSeconds(), 100 * status.progress(), victims);
                    launch(cluster, dead);
                    dead.addAll(victims);
                }
            }
            leastMemory = Math.min(leastMemory, availableMemory());
            Thread.sleep(POLL.toMillis());
        }
        launch(cluster, dead);
        return status;
    }

    /** Kills the leader and all processes on the host of a worker. They return at the next kill. */
    private List<String> kill(TestBedCluster cluster, String leader, boolean losesDisk) throws IOException {
        List<String> running =
                cluster.workers().stream().filter(cluster::isRunning).toList();
        String worker = running.get(random.nextInt(running.size()));
        List<String> victims = List.of(leader, worker);
        for (String node : victims) {
            cluster.kill(node);
        }
        if (losesDisk) {
            cluster.host(worker).shell("rm -rf " + Host.DISK + "/" + worker);
        }
        return victims;
    }

    private static void launch(TestBedCluster cluster, List<String> nodes) throws IOException {
        for (String node : nodes) {
            cluster.launch(node);
        }
        nodes.clear();
    }

    /** Returns what Linux can give to new processes, in bytes. */
    private static long availableMemory() throws IOException {
        return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                .filter(line -> line.startsWith("MemAvailable:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) << 10)
                .sum();
    }
}
