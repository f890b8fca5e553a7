package dev.jangada.benchmarks.suite;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs every workload by every contestant, interleaved, and compares what they write. */
public final class Suite {
    private static final String CLUSTER = "Jangada, cluster";
    private static final String ONE_MASTER = "Jangada, one master";
    private static final int TIMEOUT_MINUTES = 30;
    /** As many as {@link BenchmarkCluster#start} starts; together they have a slot a core. */
    private static final int WORKERS = 2;

    private final Path at;
    private final PrintWriter out;
    private final Setup setup;
    private final Results results = new Results(CLUSTER);
    private final Map<Workload, OutputDigest> expected = new EnumMap<>(Workload.class);
    private boolean isSame = true;

    /**
     * Holds the options of a run of the suite.
     *
     * @param megabytes of each kind of data
     * @param rounds how often each does each workload, after one time that does not count
     * @param withPeers whether others than Jangada run as well
     * @param workloads which workloads, by name; all if empty
     * @param contestants who runs them, by words in their names; all if empty
     * @param programs what is started
     * @param otherBuild another build of Jangada to run beside this one
     */
    public record Setup(
            long megabytes,
            int rounds,
            boolean withPeers,
            Set<String> workloads,
            Set<String> contestants,
            Programs programs,
            Optional<Programs> otherBuild) {

        private boolean isWanted(String contestant) {
            return contestants.isEmpty() || contestants.stream().anyMatch(contestant::contains);
        }
    }

    /** Everything is kept in a directory, which has to hold some times the data. */
    public Suite(Path at, PrintWriter out, Setup setup) {
        this.at = at;
        this.out = out;
        this.setup = setup;
    }

    /** Whether all outputs of each workload were the same. */
    public boolean run() throws Exception {
        say(
                "%d cores, Java %s, 3 masters and 2 workers with a slot a core, %d MB of each kind of data with seed %d, %d rounds and one before that does not"
                        + " count; interleaved, whole commands from start to exit",
                Runtime.getRuntime().availableProcessors(),
                Runtime.version(),
                setup.megabytes(),
                Inputs.SEED,
                setup.rounds());
        Inputs inputs = new Inputs(at.resolve("data"), setup.megabytes());
        int cores = Runtime.getRuntime().availableProcessors();
        List<String> slots = List.of("--slots", String.valueOf(Math.max(1, cores / WORKERS)));
        List<String> oneMaster =
                Stream.concat(slots.stream(), Stream.of("--masters", "1")).toList();
        try (BenchmarkCluster cluster = BenchmarkCluster.start(at.resolve("cluster"), slots);
                OtherBuild other = new OtherBuild(setup.otherBuild(), at.resolve("other-build"), slots);
                // Even at rest a cluster takes from the others.
                BenchmarkCluster undivided = setup.isWanted(ONE_MASTER)
                        ? BenchmarkCluster.start(at.resolve("one-master"), oneMaster)
                        : null;
                WorkerMemory memory = new WorkerMemory(List.of(cluster.process("w1"), cluster.process("w2")));
                // Being looked at holds a process up: the other build is to pay the same.
                WorkerMemory ofOther = new WorkerMemory(other.workers())) {
            List<Contestant> contestants = new ArrayList<>();
            contestants.add(new JangadaContestant(CLUSTER, setup.programs(), Optional.of(cluster.masters())));
            if (undivided != null) {
                contestants.add(new JangadaContestant(ONE_MASTER, setup.programs(), Optional.of(undivided.masters())));
            }
            contestants.add(new JangadaContestant("Jangada, embedded", setup.programs(), Optional.empty()));
            contestants.addAll(other.contestants());
            if (setup.withPeers()) {
                contestants.add(new SparkContestant(setup.programs()));
                contestants.add(new HadoopContestant(setup.programs()));
                contestants.add(new YarnContestant(setup.programs(), at.resolve("yarn")));
                contestants.add(new UnixContestant());
                contestants.add(new DuckContestant(setup.programs()));
            }
            for (Workload workload : Workload.values()) {
                if (setup.workloads().isEmpty() || setup.workloads().contains(workload.name())) {
                    measure(workload, inputs.path(workload.input()), contestants);
                    say("%-28s a worker and its JVMs took at most %d MiB", workload.title(), memory.takeMegabytes());
                    if (setup.otherBuild().isPresent()) {
                        say("%-28s in the other build %d MiB", workload.title(), ofOther.takeMegabytes());
                    }
                }
            }
        }
        out.println();
        out.println(results.table());
        return isSame;
    }

    private void measure(Workload workload, Path input, List<Contestant> contestants) throws Exception {
        try {
            for (Contestant contestant : contestants) {
                contestant.open(workload);
            }
            runRounds(workload, input, contestants);
        } finally {
            for (Contestant contestant : contestants) {
                contestant.close();
            }
        }
    }

    private void runRounds(Workload workload, Path input, List<Contestant> contestants) throws Exception {
        for (int round = 0; round <= setup.rounds(); round++) {
            for (Contestant contestant : inTurn(contestants, round)) {
                Path output = at.resolve("output");
                Optional<List<String>> command = contestant.command(workload, input, output);
                if (command.isPresent() && setup.isWanted(contestant.name())) {
                    double seconds = time(command.get(), input);
                    check(workload, contestant, output);
                    say(
                            "%-28s %-26s %s %7.2f s",
                            workload.title(), contestant.name(), round == 0 ? "warm-up" : "round " + round, seconds);
                    if (round > 0) {
                        results.add(workload, contestant.name(), seconds);
                    }
                    FileTrees.delete(output);
                    FileTrees.delete(at.resolve("hadoop-tmp"));
                }
            }
        }
    }

    /** Begins with another one each round that counts: who comes after a long command of another finds the machine in another state. */
    private static List<Contestant> inTurn(List<Contestant> contestants, int round) {
        List<Contestant> turned = new ArrayList<>(contestants);
        Collections.rotate(turned, Math.min(0, 1 - round));
        return turned;
    }

    private double time(List<String> command, Path input) throws IOException, InterruptedException {
        Path log = at.resolve("command.log");
        new ProcessBuilder("sync").start().waitFor(); // what came before is not to be written at this run's expense
        if (!IdleWait.await()) {
            say("the next command begins on a machine that may be busy");
        }
        Inputs.warm(input);
        long begin = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        process.getOutputStream().close();
        boolean ended = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        double seconds = (System.nanoTime() - begin) / 1e9;
        if (!ended) {
            process.destroyForcibly();
        }
        if (!ended || process.exitValue() != 0) {
            throw new IOException(String.join(" ", command)
                    + (ended ? " ended with code " + process.exitValue() : " took too long") + ":\n"
                    + Files.readString(log));
        }
        return seconds;
    }

    private void check(Workload workload, Contestant contestant, Path output) throws IOException {
        OutputDigest is = workload.hasFractions()
                ? OutputDigest.ofFractions(output)
                : OutputDigest.of(output, workload.isOrdered());
        OutputDigest first = expected.putIfAbsent(workload, is);
        if (first == null) {
            say("%-28s %s", workload.title(), is);
        } else if (!first.equals(is)) {
            isSame = false;
            say("%-28s %s: DIFFERENT OUTPUT: %s", workload.title(), contestant.name(), is);
        }
    }

    private void say(String format, Object... values) {
        out.println(String.format(Locale.ROOT, format, values));
    }
}
