package dev.jangada.benchmarks;

import dev.jangada.benchmarks.kernels.Kernels;
import dev.jangada.benchmarks.load.LoadBenchmark;
import dev.jangada.benchmarks.suite.DataSetBenchmark;
import dev.jangada.benchmarks.suite.IterationBenchmark;
import dev.jangada.benchmarks.suite.Programs;
import dev.jangada.benchmarks.suite.StorageBenchmark;
import dev.jangada.benchmarks.suite.Suite;
import dev.jangada.benchmarks.support.DataGenerator;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The benchmarks' command line; see {@code tests/benchmarks/run --help}. */
@Command(
        name = "tests/benchmarks/run",
        description =
                "Measures Jangada on this machine, on real processes. Without a command: whole jobs, beside others.",
        mixinStandardHelpOptions = true)
public final class Benchmarks implements Callable<Integer> {
    private static final int QUICK_MEGABYTES = 100;

    @Option(names = "--quick", description = "a tenth of the data, and one round")
    private boolean quick;

    @Option(names = "--peers", description = "measure Spark, Hadoop, DuckDB and GNU tools as well")
    private boolean peers;

    @Option(
            names = "--against",
            paramLabel = "CLONE",
            description =
                    "measure another build of Jangada as well: a clone in which tests/benchmarks/run was used before")
    private @Nullable Path other;

    @Option(names = "--megabytes", defaultValue = "1000", description = "of each kind of data (${DEFAULT-VALUE})")
    private long megabytes;

    @Option(names = "--rounds", defaultValue = "3", description = "that count (${DEFAULT-VALUE})")
    private int rounds;

    @Option(
            names = "--only",
            split = ",",
            description = "WORD_COUNT_STRINGS, WORD_COUNT_VIEWS, SORT, GREP, INDEX, VISITS, PAGE_RANK, K_MEANS, TF_IDF;"
                    + " default: all")
    private Set<String> only = Set.of();

    @Option(names = "--by", split = ",", description = "cluster, embedded, Spark, DuckDB, ...; default: all")
    private Set<String> contestants = Set.of();

    @Option(names = "--dir", description = "where cluster, data and outputs live; default: temporary")
    private @Nullable Path directory;

    private final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);

    private @Nullable Path temporary;

    private Benchmarks() {}

    /** Runs one benchmark and exits with its code. */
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
            out.println("What it leaves, logs among it, is in " + temporary);
        }
    }

    @Override
    public Integer call() throws Exception {
        Path home = Path.of(System.getProperty("jangada.benchmarks", "benchmarks"));
        String launcher = System.getProperty("jangada.launcher", "bin/jangada");
        Programs programs = programs(launcher, home);
        Suite.Setup setup = new Suite.Setup(
                quick ? Math.min(megabytes, QUICK_MEGABYTES) : megabytes,
                quick ? 1 : rounds,
                peers,
                only,
                contestants,
                programs,
                Optional.ofNullable(other)
                        .map(clone -> programs(clone.resolve("bin/jangada").toString(), clone.resolve("benchmarks"))));
        return new Suite(workDirectory(directory), out, setup).run() ? 0 : 1;
    }

    private static Programs programs(String launcher, Path home) {
        return new Programs(
                launcher, home.resolve("target/jangada-benchmarks-0.1.0-SNAPSHOT.jar"), home.resolve("peers/target"));
    }

    @Command(
            name = "rounds",
            description = "Fifty rounds on a tiny graph, and the memory of all processes over 200 rounds.")
    int loops(@Option(names = "--dir", description = "where the cluster lives; default: temporary") @Nullable Path dir)
            throws Exception {
        new IterationBenchmark(workDirectory(dir), out).run();
        return 0;
    }

    @Command(
            name = "data",
            description = "Named data sets in S3Proxy: one get, a second job beside the first, memory against files.")
    int data(
            @Option(names = "--megabytes", defaultValue = "1000", description = "of the data set (${DEFAULT-VALUE})")
                    int size,
            @Option(names = "--dir", description = "where cluster and data live; default: temporary") @Nullable
                    Path dir)
            throws Exception {
        new DataSetBenchmark(workDirectory(dir), out)
                .run(
                        size,
                        programs(
                                System.getProperty("jangada.launcher", "bin/jangada"),
                                Path.of(System.getProperty("jangada.benchmarks", "benchmarks"))));
        return 0;
    }

    @Command(
            name = "failover",
            description = "Time from SIGKILL of the leader to the next task assigned, over a number of kills.")
    int failover(
            @Option(names = "--kills", defaultValue = "10", description = "leaders to kill (${DEFAULT-VALUE})")
                    int kills,
            @Option(names = "--dir", description = "where the cluster lives; default: temporary") @Nullable Path dir)
            throws Exception {
        new FailoverBenchmark(workDirectory(dir), out).run(kills);
        return 0;
    }

    @Command(name = "scheduling", description = "No-op tasks a second, end to end from submit to success.")
    int scheduling(
            @Option(names = "--tasks", defaultValue = "10000", description = "tasks a job (${DEFAULT-VALUE})")
                    int tasks,
            @Option(names = "--jobs", defaultValue = "5", description = "jobs, one by one (${DEFAULT-VALUE})") int jobs,
            @Option(names = "--dir", description = "where the cluster lives; default: temporary") @Nullable Path dir)
            throws Exception {
        new SchedulingBenchmark(workDirectory(dir), out).run(tasks, jobs);
        return 0;
    }

    @Command(
            name = "storage",
            description =
                    "Word counts from S3Proxy beside a directory and the SDK alone: large objects, and small ones.")
    int storage(
            @Option(names = "--megabytes", defaultValue = "1000", description = "in large objects (${DEFAULT-VALUE})")
                    int size,
            @Option(names = "--objects", defaultValue = "10000", description = "of 10 KB (${DEFAULT-VALUE})")
                    int objects,
            @Option(names = "--rounds", defaultValue = "3", description = "that count (${DEFAULT-VALUE})") int times,
            @Option(
                            names = "--dir",
                            description = "where cluster and data live, which is used again; default: temporary")
                    @Nullable
                    Path dir)
            throws Exception {
        new StorageBenchmark(workDirectory(dir), out, times).run(size, objects);
        return 0;
    }

    @Command(name = "latency", description = "The smallest jobs on a warm cluster, one by one, from submit to result.")
    int latency(
            @Option(names = "--jobs", defaultValue = "200", description = "that count (${DEFAULT-VALUE})") int jobs,
            @Option(names = "--dir", description = "where the cluster lives; default: temporary") @Nullable Path dir)
            throws Exception {
        new LatencyBenchmark(workDirectory(dir), out).run(jobs);
        return 0;
    }

    @Command(
            name = "load",
            description =
                    "A large cluster on its leader: idle heartbeats, a large job, and the leader's death under it.")
    int load(
            @Option(names = "--workers", defaultValue = "2000", description = "that are simulated (${DEFAULT-VALUE})")
                    int workers,
            @Option(names = "--maps", defaultValue = "100000", description = "of the job (${DEFAULT-VALUE})") int maps,
            @Option(names = "--reduces", defaultValue = "1000", description = "of the job (${DEFAULT-VALUE})")
                    int reduces,
            @Option(names = "--dir", description = "where the cluster lives; default: temporary") @Nullable Path dir)
            throws Exception {
        new LoadBenchmark(workDirectory(dir), out, new LoadBenchmark.Size(workers, maps, reduces)).run();
        return 0;
    }

    @Command(
            name = "disturbed",
            description =
                    "A word count with the leader killed at 30 %% and a worker at 60 %%, against one left in peace.")
    int disturbed(
            @Option(names = "--input", required = true, description = "a text of at least 500 MB") Path input,
            @Option(names = "--dir", description = "where cluster and outputs live; default: temporary") @Nullable
                    Path dir)
            throws Exception {
        return new FaultBenchmark(workDirectory(dir), out).run(input) ? 0 : 1;
    }

    @Command(
            name = "sort-experiment",
            description =
                    "The MapReduce paper's sort, undisturbed and with a straggler, dead workers and dead leaders.")
    int sortExperiment(
            @Option(names = "--records", defaultValue = "30000000", description = "of 100 bytes (${DEFAULT-VALUE})")
                    long records,
            @Option(names = "--workers", defaultValue = "6", description = "of one slot each (${DEFAULT-VALUE})")
                    int workers,
            @Option(names = "--reducers", defaultValue = "12", description = "output parts (${DEFAULT-VALUE})")
                    int reducers,
            @Option(names = "--dir", description = "where cluster and outputs live; default: temporary") @Nullable
                    Path dir)
            throws Exception {
        var setup = new SortExperiment.Setup(records, workers, reducers);
        return new SortExperiment(workDirectory(dir), out, setup).run() ? 0 : 1;
    }

    @Command(
            name = "kernels",
            description =
                    "What tasks spend their time in, each alone: sorting, merging, splitting into words, counting.")
    int kernels(
            @Parameters(arity = "0..1", paramLabel = "PATTERN", description = "only those whose names it finds")
                    @Nullable
                    String pattern)
            throws Exception {
        Kernels.run(pattern == null ? "" : pattern);
        return 0;
    }

    @Command(name = "text", description = "Writes lines of words drawn by Zipf's law; the same for the same seed.")
    int text(
            @Option(names = "--megabytes", defaultValue = "500") long megabytes,
            @Option(names = "--seed", defaultValue = "1") long seed,
            @Option(names = "--output", required = true) Path output)
            throws IOException {
        DataGenerator.text(output, megabytes * 1_000_000, seed);
        return 0;
    }

    @Command(name = "records", description = "Writes records of 100 bytes with random keys of 10 bytes.")
    int records(
            @Option(names = "--count", defaultValue = "10000000") long count,
            @Option(names = "--seed", defaultValue = "1") long seed,
            @Option(names = "--output", required = true) Path output)
            throws IOException {
        DataGenerator.records(output, count, seed);
        return 0;
    }

    private Path workDirectory(@Nullable Path given) throws IOException {
        if (given != null) {
            return given;
        }
        temporary = Files.createTempDirectory("jangada-benchmark");
        return temporary;
    }

    @Command(name = "console", description = "What 50 open pages and a scrape a second cost the leader at rest.")
    int console(
            @Option(names = "--seconds", defaultValue = "30", description = "of each turn (${DEFAULT-VALUE})")
                    int seconds)
            throws Exception {
        new ConsoleBenchmark(out, seconds).run(workDirectory(directory));
        return 0;
    }

    @Command(
            name = "security",
            description = "With certificates against without; --megabytes and --rounds come before it.")
    int security() throws Exception {
        new SecurityBenchmark(workDirectory(directory), out, rounds).run(megabytes);
        return 0;
    }
}
