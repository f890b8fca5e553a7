package dev.jangada.benchmarks;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.benchmarks.support.DataGenerator;
import dev.jangada.benchmarks.support.Summary;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.security.CertificateAuthority;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Compares a cluster with certificates to one without, alternating between them. The workers shuffle over the network
 * instead of reading each other's files.
 */
final class SecurityBenchmark {
    private static final String LAUNCHER = System.getProperty("jangada.launcher", "bin/jangada");

    private final Path directory;
    private final PrintWriter out;
    private final int rounds;
    private final List<Process> workers = new ArrayList<>();

    private interface Work {
        Object on(BenchmarkCluster cluster) throws Exception;
    }

    SecurityBenchmark(Path directory, PrintWriter out, int rounds) {
        this.directory = directory;
        this.out = out;
        this.rounds = rounds;
    }

    void run(long megabytes) throws Exception {
        DataGenerator.text(directory.resolve("text"), megabytes * 1_000_000, 1);
        DataGenerator.records(directory.resolve("records"), megabytes * 10_000, 1);
        try (BenchmarkCluster open = start("none");
                BenchmarkCluster secure = start("certificates");
                Jangada toOpen = Jangada.connect(open.masters());
                Jangada toSecure = Jangada.connect(secure.masters())) {
            List<BenchmarkCluster> both = List.of(open, secure);
            for (Job job : List.of(
                    Job.builtIn("wordcount").input(directory.resolve("text")),
                    Job.builtIn("sort")
                            .input(directory.resolve("records"))
                            .arg("record", "100")
                            .arg("key", "10"))) {
                compare(
                        job.name(),
                        both,
                        cluster -> (cluster.equals(open) ? toOpen : toSecure)
                                .run(job.reducers(4)
                                        .output(directory.resolve("out"))
                                        .overwrite())
                                .parts());
            }
            compare(
                    "jobs list",
                    both,
                    cluster -> new ProcessBuilder(LAUNCHER, "jobs", "list", "--masters", cluster.masters())
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor());
            try (MasterClient client =
                    new MasterClient(MasterAddresses.parse(secure.masters()), ClientTimeouts.DEFAULT, notice -> {})) {
                out.printf(
                        "%,d MB went through the encrypted data ports%n",
                        client.workers().stream()
                                        .mapToLong(worker -> worker.getMetrics().getShuffleServedBytes())
                                        .sum()
                                / 1_000_000);
            }
        } finally {
            for (Process worker : workers) {
                worker.destroyForcibly().waitFor();
            }
        }
    }

    /** Starts the workers separately with distinct host ids, so that they do not read each other's files directly. */
    private BenchmarkCluster start(String security) throws IOException, InterruptedException {
        Path clusterDirectory = directory.resolve(security);
        BenchmarkCluster cluster =
                BenchmarkCluster.start(clusterDirectory, List.of("--security", security, "--workers", "0"));
        for (String id : List.of("w1", "w2")) {
            String files = security.equals("none")
                    ? security
                    : new CertificateAuthority(clusterDirectory.resolve("security"))
                            .issue(
                                    "worker/" + id,
                                    List.of(),
                                    Duration.ofDays(1),
                                    clusterDirectory.resolve(id + ".keys"))
                            .toString();
            workers.add(new ProcessBuilder(
                            LAUNCHER,
                            "worker",
                            "--id=" + id,
                            "--host-id=" + id,
                            "--slots=1",
                            "--directory=" + clusterDirectory.resolve(id),
                            "--security=" + files,
                            "--masters=" + cluster.masters())
                    .redirectErrorStream(true)
                    .redirectOutput(clusterDirectory.resolve(id + ".log").toFile())
                    .start());
        }
        return cluster;
    }

    private void compare(String name, List<BenchmarkCluster> both, Work work) throws Exception {
        List<List<Double>> seconds = List.of(new ArrayList<>(), new ArrayList<>());
        Set<Object> results = new HashSet<>();
        for (int round = 0; round <= rounds; round++) {
            for (int turn = 0; turn < 2; turn++) {
                int side = (round + turn) % 2;
                long begin = System.nanoTime();
                results.add(work.on(both.get(side)));
                seconds.get(side).add((System.nanoTime() - begin) / 1e9);
            }
        }
        Summary open = Summary.of(seconds.get(0).subList(1, rounds + 1));
        Summary secure = Summary.of(seconds.get(1).subList(1, rounds + 1));
        out.printf(
                "%s: without %s, with %s, ratio %.2f; the first run, not counted, %.2f and %.2f s; results %s%n",
                name,
                open.in("s"),
                secure.in("s"),
                secure.median() / open.median(),
                seconds.get(0).get(0),
                seconds.get(1).get(0),
                results.size() == 1 ? "equal" : "DIFFER");
    }
}
