package dev.jangada.benchmarks;

import dev.jangada.benchmarks.jobs.RandomShuffle;
import dev.jangada.benchmarks.suite.Programs;
import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures the bytes that workers read and the CPU time that they use, for the same data in more and more segments.
 * Each worker has its own mount namespace, so it fetches the other's outputs through the data port. Needs Linux.
 */
final class ShuffleBenchmark {
    private static final int MAX_READS_PER_SHUFFLED_BYTE = 3;
    private static final int RECORDS_PER_MEGABYTE = 10_000;

    private final Path directory;
    private final PrintWriter out;
    private final Programs programs;
    private final List<Process> workers = new ArrayList<>();

    ShuffleBenchmark(Path directory, PrintWriter out, Programs programs) {
        this.programs = programs;
        this.directory = directory;
        this.out = out;
    }

    /**
     * Returns whether every job read less than three times its shuffle.
     *
     * @param shapes the numbers of map and reduce tasks of each job, such as {@code 20x10}
     */
    boolean run(int workerCount, int megabytes, List<String> shapes) throws IOException, InterruptedException {
        List<String> options = List.of("--masters", "1", "--workers", "0", "--security", "none");
        try (BenchmarkCluster cluster = BenchmarkCluster.start(directory.resolve("cluster"), options);
                Jangada jangada = Jangada.connect(cluster.masters())) {
            while (workers.size() < workerCount) {
                addWorker(cluster, jangada);
            }
            shuffle(jangada, 10, 40, 40); // Makes the workers load their classes.
            out.println("workers   maps x reduces  shuffle MB  read MB  ratio  CPU s  CPU us/segment");
            boolean passes = true;
            for (String shape : shapes) {
                String[] tasks = shape.split("x", 2);
                passes &= measure(jangada, megabytes, Integer.parseInt(tasks[0]), Integer.parseInt(tasks[1]));
            }
            return passes;
        } finally {
            for (Process worker : workers) {
                worker.destroyForcibly().waitFor();
            }
        }
    }

    /** Starts a worker, and waits until it has joined. */
    private void addWorker(BenchmarkCluster cluster, Jangada jangada) throws IOException, InterruptedException {
        String id = "w" + (workers.size() + 1);
        Path log = directory.resolve(id + ".log");
        List<String> command = new ArrayList<>(List.of("unshare", "--map-root-user", "--mount"));
        command.addAll(List.of(programs.launcher(), "worker", "--id", id));
        command.addAll(List.of("--directory", directory.resolve(id).toString(), "--masters", cluster.masters()));
        command.addAll(List.of("--security", "none", "--executor", "in-process", "--slots", "1"));
        Process worker = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        workers.add(worker);
        while (jangada.workers().size() < workers.size()) {
            if (worker.waitFor(200, TimeUnit.MILLISECONDS)) {
                throw new IOException("worker " + id + " did not start: see " + log);
            }
        }
    }

    private long shuffle(Jangada jangada, int megabytes, int maps, int reduces) {
        JobStatus status = jangada.run(Job.jar(programs.jobsJar(), RandomShuffle.class.getName())
                .arg("maps", String.valueOf(maps))
                .arg("records", String.valueOf(megabytes * RECORDS_PER_MEGABYTE))
                .reducers(reduces)
                .withoutSpeculation());
        return status.counters().getOrDefault("shuffle.bytes", 0L);
    }

    private boolean measure(Jangada jangada, int megabytes, int maps, int reduces) throws IOException {
        long readBefore = bytesRead();
        long cpuBefore = cpuMillis();
        long shuffled = shuffle(jangada, megabytes, maps, reduces);
        long read = bytesRead() - readBefore;
        long cpu = cpuMillis() - cpuBefore;
        out.printf(
                "%7d  %5d x %-7d  %10.0f  %7.0f  %5.2f  %5.1f  %14.1f%n",
                workers.size(),
                maps,
                reduces,
                shuffled / 1e6,
                read / 1e6,
                (double) read / shuffled,
                cpu / 1e3,
                cpu * 1e3 / maps / reduces);
        return read < MAX_READS_PER_SHUFFLED_BYTE * shuffled;
    }

    /** Counts reads from both files and sockets. */
    private long bytesRead() throws IOException {
        long sum = 0;
        for (Process worker : workers) {
            sum += Long.parseLong(Files.readAllLines(Path.of("/proc/" + worker.pid() + "/io"))
                    .get(0)
                    .replace("rchar: ", ""));
        }
        return sum;
    }

    private long cpuMillis() {
        return workers.stream()
                .mapToLong(
                        worker -> worker.info().totalCpuDuration().orElseThrow().toMillis())
                .sum();
    }
}
