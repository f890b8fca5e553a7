package dev.jangada.benchmarks.load;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.benchmarks.support.Poller;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.MastersStatus;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.security.Credentials;
import dev.jangada.security.Security;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Simulates a large sort. The masters, the certificates and the plan task are real, and the input consists of sparse
 * files. Map, reduce and publish tasks only report results. The heap of the masters is limited, so the job ends only if
 * it suffices.
 */
public final class ScaleBenchmark {
    private static final long FILE_BYTES = 1_000_000_000;
    private static final int PATH_LENGTH = 100;
    private static final int SLOTS = 16;
    private static final Poller POLLER = new Poller(Duration.ofMillis(20), Duration.ofMinutes(5));

    /** The workers share one machine, on which more simultaneous TLS handshakes would time out. */
    private static final int WORKERS_AT_ONCE = 25;

    /** The JVM applies the same limit to network buffers. */
    private static final String HEAP = "-Xmx768m";

    /**
     * Measuring the heap stops the leader for longer than the default election timeout. All workers would then open
     * their connections at once, on one machine.
     */
    private static final String TIMEOUT_SCALE = "10";

    /** The working directory, on a file system with sparse files. */
    private final Path directory;

    /** Receives the measurements. */
    private final PrintWriter out;

    public ScaleBenchmark(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    /** Runs the sort once. */
    public void run(int terabytes, int workers, int masters, boolean hasCertificates)
            throws IOException, InterruptedException {
        Path input = sparseFiles(1000 * terabytes);
        Path home = directory.resolve("cluster");
        List<String> options =
                new ArrayList<>(List.of("--worker-count", "0", "--master-count", String.valueOf(masters)));
        if (!hasCertificates) {
            options.addAll(List.of("--security", "none"));
        }
        AtomicInteger reduces = new AtomicInteger(Integer.MAX_VALUE);
        try (BenchmarkCluster cluster = BenchmarkCluster.start(
                        home,
                        options,
                        Map.of(
                                "JANGADA_JAVA_OPTS",
                                HEAP + " -XX:-DisableAttachMechanism",
                                "JANGADA_TIMEOUT_SCALE",
                                TIMEOUT_SCALE));
                Jangada jangada = Jangada.connect(cluster.masters());
                Fleet fleet = new Fleet(cluster.masters(), (job, assignment) -> {
                    RealPlanner.Result plan = RealPlanner.plan(job, assignment, directory);
                    out.println(plan.describe());
                    reduces.set(plan.outcome().getCommitted().getPlanned().getReduces());
                    return plan;
                })) {
            attach(fleet, workers, new CertificateAuthority(home.resolve("security")));
            out.printf(
                    "%d masters with %s and --timeout-scale %s, %,d simulated workers with %d slots, certificates: %s%n",
                    masters, HEAP, TIMEOUT_SCALE, workers, SLOTS, hasCertificates);
            List<ProcessHandle> processes = new ArrayList<>();
            for (int i = 1; i <= masters; i++) {
                processes.add(cluster.process("m" + i));
            }
            long begin = System.nanoTime();
            JobHandle job = jangada.submit(Job.builtIn("sort")
                    .arg("record", "100")
                    .arg("key", "10")
                    .input(input)
                    .output(directory.resolve("never-written"))
                    .remotePaths()
                    .withoutSpeculation());
            await("the reduces", () -> fleet.reduces() >= Math.min(reduces.get(), SLOTS * workers));
            out.printf(
                    "%,d reduces run %.1f s after the submission%n",
                    fleet.reduces(), (System.nanoTime() - begin) / 1e9);
            JvmProbe leader = new JvmProbe(cluster.process(leader(jangada).id()));
            out.printf("live heap of the leader: %,d MB%n", leader.liveHeapBytes() / 1_000_000);
            cluster.backUp(directory.resolve("backup.zip"));
            out.println(SnapshotBenchmark.measure(directory.resolve("backup.zip")));
            finish(job, fleet);
            if (!processes.stream().allMatch(ProcessHandle::isAlive)) {
                throw new IOException("a master has ended: see the logs in " + home);
            }
        }
    }

    private static void attach(Fleet fleet, int workers, CertificateAuthority authority) throws InterruptedException {
        for (int added = 0; added < workers; added += WORKERS_AT_ONCE) {
            int total = Math.min(workers, added + WORKERS_AT_ONCE);
            fleet.add(total - added, SLOTS, id -> {
                if (!authority.exists()) {
                    return Security.NONE;
                }
                Path files = authority.place("worker", id);
                authority.issue("worker/" + id, List.of(), CertificateAuthority.VALIDITY, files);
                return Security.of(Credentials.in(files));
            });
            await(total + " workers", () -> fleet.attached() == total);
        }
    }

    private void finish(JobHandle job, Fleet fleet) {
        long begin = System.nanoTime();
        fleet.finishReduces();
        JobStatus end = job.await();
        out.printf(
                "%s %s %.1f s after its reduce tasks were released, with %,d attempts started, %,d lost%n",
                end.id(),
                end.state(),
                (System.nanoTime() - begin) / 1e9,
                end.attempts().started(),
                end.attempts().lost());
    }

    private static MastersStatus.Master leader(Jangada jangada) throws InterruptedException {
        return POLLER.await("a leader", () -> jangada.masters().leader());
    }

    private static void await(String what, Supplier<Boolean> condition) throws InterruptedException {
        POLLER.await(what, () -> condition.get() ? Optional.of(true) : Optional.empty());
    }

    /** The names differ at their start, so that the encoding of a split cannot shorten them. */
    private Path sparseFiles(int count) throws IOException {
        Path input = Files.createDirectories(directory.toAbsolutePath().resolve("input"));
        for (int i = 0; i < count; i++) {
            String path = input.resolve(i + "-").toString();
            try (RandomAccessFile file =
                    new RandomAccessFile(path + "x".repeat(Math.max(0, PATH_LENGTH - path.length())), "rw")) {
                file.setLength(FILE_BYTES);
            }
        }
        return input;
    }
}
