package dev.jangada.benchmarks;

import dev.jangada.benchmarks.kernels.Kernels;
import dev.jangada.benchmarks.load.ScaleBenchmark;
import dev.jangada.benchmarks.load.SchedulerBenchmark;
import dev.jangada.benchmarks.trial.ClusterTrial;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The command line of the benchmarks; see {@code tests/benchmarks/run --help}. */
@Command(
        name = "tests/benchmarks/run",
        description = "Benchmark the masters and the kernels. tests/benchmarks/compare measures whole jobs.",
        mixinStandardHelpOptions = true)
public final class Benchmarks {
    @Option(names = "--dir", scope = ScopeType.INHERIT, description = "working directory (default: a temporary one)")
    private @Nullable Path directory;

    private final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);

    private @Nullable Path temporary;

    private Benchmarks() {}

    /** Runs one benchmark and exits with its exit code. */
    public static void main(String[] args) throws IOException {
        Benchmarks benchmarks = new Benchmarks();
        int code = new CommandLine(benchmarks).execute(args);
        benchmarks.cleanUp(code == 0);
        System.exit(code);
    }

    private void cleanUp(boolean hasSucceeded) throws IOException {
        if (temporary != null && hasSucceeded) {
            FileTrees.delete(temporary);
        } else if (temporary != null) {
            out.println("The logs and other files were kept in " + temporary);
        }
    }

    @Command(name = "failover", description = "Measure what killing the leader, a worker or both costs a job.")
    int failover(
            @Option(
                            names = "--kills",
                            defaultValue = "10",
                            description = "number of kills of each kind (default: ${DEFAULT-VALUE})")
                    int kills)
            throws Exception {
        new FailoverBenchmark(workDirectory(), out).run(kills);
        return 0;
    }

    @Command(name = "rollback", description = "Measure what killing a worker costs jobs of several steps.")
    int rollback(
            @Option(
                            names = "--kills",
                            defaultValue = "10",
                            description = "number of kills in each job (default: ${DEFAULT-VALUE})")
                    int kills)
            throws Exception {
        new RollbackBenchmark(workDirectory(), out).run(kills);
        return 0;
    }

    @Command(
            name = "latency",
            description = "Measure the latency of tiny jobs on a warm cluster, from submission to result.")
    int latency(
            @Option(names = "--jobs", defaultValue = "200", description = "measured jobs (default: ${DEFAULT-VALUE})")
                    int jobs)
            throws Exception {
        new LatencyBenchmark(workDirectory(), out).run(jobs);
        return 0;
    }

    @Command(
            name = "scale",
            description = "Simulate a sort of sparse files on many workers, with 768 MiB of heap for each master.")
    int scale(
            @Option(
                            names = "--terabytes",
                            defaultValue = "100",
                            description = "size of the input (default: ${DEFAULT-VALUE})")
                    int terabytes,
            @Option(
                            names = "--workers",
                            defaultValue = "2000",
                            description = "simulated workers (default: ${DEFAULT-VALUE})")
                    int workers,
            @Option(names = "--masters", defaultValue = "3", description = "masters (default: ${DEFAULT-VALUE})")
                    int masters,
            @Option(names = "--no-certificates", description = "run without TLS") boolean isPlain)
            throws Exception {
        new ScaleBenchmark(workDirectory(), out).run(terabytes, workers, masters, !isPlain);
        return 0;
    }

    @Command(
            name = "trial",
            description = "Sort and join on five masters and many workers, each on its own host, while leaders and"
                    + " workers are killed. It needs root, and tests/install-tools test-bed bubblewrap.")
    int trial(
            @Option(
                            names = "--workers",
                            defaultValue = "0",
                            description = "workers (default: as many as the memory allows, and at least 24)")
                    int workers,
            @Option(
                            names = "--gigabytes",
                            defaultValue = "0",
                            description = "size of the input (default: 20, or what the disk allows)")
                    double gigabytes)
            throws Exception {
        return new ClusterTrial(workDirectory(), out).run(workers, gigabytes) ? 0 : 1;
    }

    @Command(name = "scheduler", description = "Measure how busy a leader keeps many workers, on a virtual clock.")
    int scheduler(
            @Option(
                            names = "--workers",
                            defaultValue = "1000",
                            description = "workers with 16 slots (default: ${DEFAULT-VALUE})")
                    int workers,
            @Option(
                            names = "--tasks",
                            defaultValue = "100000",
                            description = "tasks of the stage (default: ${DEFAULT-VALUE})")
                    int tasks,
            @Option(
                            names = "--task-millis",
                            defaultValue = "10000",
                            description = "mean time of a task (default: ${DEFAULT-VALUE})")
                    int taskMillis) {
        for (SchedulerBenchmark.Needs needs : SchedulerBenchmark.Needs.values()) {
            out.println(new SchedulerBenchmark(needs, workers, tasks, taskMillis).run());
        }
        return 0;
    }

    @Command(
            name = "kernels",
            description = "Run JMH microbenchmarks for sorting, merging, word splitting and counting.")
    int kernels(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "PATTERN",
                            description = "a regular expression that selects benchmarks")
                    @Nullable
                    String pattern)
            throws Exception {
        Kernels.run(pattern == null ? "" : pattern);
        return 0;
    }

    private Path workDirectory() throws IOException {
        if (directory != null) {
            return directory;
        }
        temporary = Files.createTempDirectory("jangada-benchmark");
        return temporary;
    }
}
