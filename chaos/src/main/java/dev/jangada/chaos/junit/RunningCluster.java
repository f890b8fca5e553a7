package dev.jangada.chaos.junit;

import dev.jangada.chaos.check.Check;
import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.check.CheckResults.Violation;
import dev.jangada.chaos.check.JobLedger;
import dev.jangada.chaos.check.ReplicaHashCheck;
import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.process.NodeDisks;
import dev.jangada.chaos.process.ProcessTarget;
import dev.jangada.chaos.system.Poll;
import dev.jangada.client.Jangada;
import dev.jangada.storage.fs.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The running processes of a {@link JangadaCluster}, and the state of its checks for the current test. */
final class RunningCluster implements AutoCloseable {
    private static final Duration BOUND = Duration.ofMinutes(2);
    /** Most polls call the masters, which share the CPUs with the tests. */
    private static final long POLL_MILLIS = 150;

    private final Path directory;
    private final ProcessCluster processes;
    private final NodeDisks disks;
    private final Jangada client;
    private boolean hasFailed;
    private CheckResults findings = new CheckResults(violation -> {});
    private JobLedger ledger = new JobLedger(findings);
    private Optional<BackgroundFaults> faults = Optional.empty();

    private RunningCluster(Path directory, ProcessCluster processes, NodeDisks disks) {
        this.directory = directory;
        this.processes = processes;
        this.disks = disks;
        this.client = Jangada.connect(processes.masterAddresses());
    }

    static RunningCluster start(ProcessCluster.Config config, boolean haveDisks, boolean isSecured) throws IOException {
        Path directory = Files.createTempDirectory("jangada-chaos-");
        ProcessCluster processes = new ProcessCluster(directory.resolve("cluster"), config, line -> {});
        if (isSecured) {
            processes.secure();
        }
        NodeDisks disks = new NodeDisks(processes, haveDisks ? processes.nodes() : List.of());
        RunningCluster running = new RunningCluster(directory, processes, disks);
        Files.createDirectories(running.data());
        try {
            disks.mount();
            processes.start();
        } catch (Throwable e) {
            processes.close();
            disks.close();
            throw e;
        }
        return running;
    }

    ProcessCluster processes() {
        return processes;
    }

    NodeDisks disks() {
        return disks;
    }

    Jangada client() {
        return client;
    }

    Path data() {
        return directory.resolve("data");
    }

    JobLedger ledger() {
        return ledger;
    }

    CheckResults findings() {
        return findings;
    }

    String logLocation() {
        return "Logs: " + processes.directory().resolve("logs");
    }

    /** Resets the checks and starts the background faults before a test. */
    void begin(Optional<Chaos> chaos) {
        findings = new CheckResults(violation -> {});
        ledger = new JobLedger(findings);
        faults = chaos.map(wanted -> BackgroundFaults.start(new ProcessTarget(processes, data()), wanted, findings));
    }

    /** Heals all faults after a test and, unless the test has already failed, runs the checks. */
    void end(Optional<Throwable> failure) throws Exception {
        try {
            if (faults.isPresent()) {
                faults.get().stop();
            }
            restore();
            if (failure.isEmpty()) {
                check();
            }
        } catch (Exception | AssertionError e) {
            hasFailed = true;
            throw e;
        }
        if (failure.isPresent()) {
            hasFailed = true;
            String schedule = faults.map(BackgroundFaults::toString).orElse("");
            failure.get().addSuppressed(new KeptLogs(logLocation() + schedule));
        }
    }

    /** Adds the location of the logs to a stack trace. */
    private static final class KeptLogs extends RuntimeException {
        KeptLogs(String message) {
            super(message, null, false, false);
        }
    }

    private void restore() throws IOException {
        disks.restore();
        processes.restore();
        List<String> missing = processes.health().awaitHealthy(BOUND);
        findings.performed(Check.RECOVERS_IN_TIME);
        if (!missing.isEmpty()) {
            findings.violated(Check.RECOVERS_IN_TIME, "the cluster is not healthy after the test: " + missing);
        }
    }

    private void check() throws IOException {
        long deadline = System.nanoTime() + BOUND.toNanos();
        ReplicaHashCheck hashes = new ReplicaHashCheck(findings);
        List<String> left = List.of("not checked yet");
        boolean isQuiet = false;
        while (!isQuiet && System.nanoTime() < deadline && findings.violations().isEmpty()) {
            ledger.compare(ledger.snapshot(), client.jobs(0));
            left = left();
            isQuiet = hashes.sample(client.mastersWithHashes()) && ledger.open().isEmpty() && left.isEmpty();
            if (!isQuiet) {
                sleep();
            }
        }
        if (!isQuiet && findings.violations().isEmpty()) {
            ledger.open().forEach(job -> findings.violated(Check.JOBS_KEPT, job + " did not end"));
            left.forEach(what -> findings.violated(Check.NOTHING_LEAKS, what + " is left after the test"));
            if (findings.violations().isEmpty()) {
                processes.printStacksOfMasters();
                findings.violated(
                        Check.REPLICAS_AGREE,
                        "the masters did not reach the same log index: " + ReplicaHashCheck.indices(client.masters()));
            }
        }
        List<Violation> violations = findings.violations();
        if (!violations.isEmpty()) {
            throw new AssertionError(violations.stream()
                            .map(Violation::toString)
                            .collect(Collectors.joining("\n  ", "checks failed after the test:\n  ", "\n"))
                    + logLocation()
                    + faults.map(BackgroundFaults::toString).orElse(""));
        }
    }

    /** Describes the leaks. A live attempt counts as one, because the test may have submitted jobs directly. */
    private List<String> left() throws IOException {
        boolean runs = client.workers().stream().anyMatch(worker -> worker.liveAttempts() > 0);
        return runs ? List.of("a live attempt") : processes.findLeaks(data());
    }

    /** Polls {@code source} until it returns a value. */
    <T> T await(String what, Supplier<Optional<T>> source, Duration timeout) {
        return Poll.forValue(source, timeout, Duration.ofMillis(POLL_MILLIS))
                .orElseThrow(() -> new AssertionError(
                        "timed out after " + timeout.toSeconds() + " s waiting until " + what + ". " + logLocation()));
    }

    void awaitThat(String what, BooleanSupplier condition, Duration timeout) {
        boolean unused = await(what, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty(), timeout);
    }

    private static void sleep() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the cluster", e);
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
        processes.close();
        disks.close();
        if (!hasFailed) {
            FileTrees.delete(directory);
        }
    }
}
