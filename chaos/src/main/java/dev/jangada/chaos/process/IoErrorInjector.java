package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Uses strace to make the system calls that write or sync a master's log fail. No code in the master is changed. A
 * master that gets such an error must exit.
 */
final class IoErrorInjector implements FaultInjector {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int DETACH_SECONDS = 10;
    private static final long POLL_NANOS = 50_000_000;

    private final ProcessCluster cluster;
    private final Path traces;

    /** Creates an injector that stores strace's output in the directory {@code traces}. */
    IoErrorInjector(ProcessCluster cluster, Path traces) {
        this.cluster = cluster;
        this.traces = traces;
    }

    @Override
    public Optional<String> unavailableReason() {
        return SystemCommands.missing("strace").or(IoErrorInjector::cannotTrace);
    }

    /** Tries to trace, because root may lack the permission in a container, and other users may have it. */
    private static Optional<String> cannotTrace() {
        try {
            SystemCommands.run("strace", "-f", "-qq", "-e", "trace=none", "true");
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("strace has no permission to trace processes");
        }
    }

    private record SyscallError(String calls, String error, String description) {}

    private static SyscallError draw(Random random) {
        return random.nextBoolean()
                ? new SyscallError("fsync,fdatasync", "EIO", "the kernel returns EIO for every sync of the log of ")
                : new SyscallError(
                        "write,pwrite64,writev", "ENOSPC", "the kernel returns ENOSPC for every write to the log of ");
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) throws IOException {
        Random random = fault.random();
        String master = roles.master(random);
        SyscallError error = draw(random);
        Optional<Long> pid = cluster.pid(master);
        Optional<Path> log = log(master);
        if (pid.isEmpty() || log.isEmpty()) {
            return Optional.empty();
        }
        Files.createDirectories(traces);
        Path trace = traces.resolve("strace-" + fault.number() + ".txt");
        Process strace = new ProcessBuilder(
                        "strace",
                        "-f",
                        "-y",
                        "-qq",
                        "-o",
                        trace.toString(),
                        "-P",
                        log.get().toString(),
                        "-e",
                        "trace=" + error.calls(),
                        "-e",
                        "inject=" + error.calls() + ":error=" + error.error(),
                        "-p",
                        pid.get().toString())
                .redirectErrorStream(true)
                .redirectOutput(
                        traces.resolve("strace-" + fault.number() + ".log").toFile())
                .start();
        if (!awaitTraced(pid.get(), strace)) {
            strace.destroyForcibly();
            cluster.launch(master); // Does nothing if it is still running.
            return Optional.empty();
        }
        return Optional.of(new ActiveFault(error.description() + master, Impact.on(master), () -> {
                    detach(strace);
                    cluster.launch(master); // Does nothing if it is still running.
                })
                .withReactionCheck(() -> checkReaction(master, error, trace)));
    }

    private static boolean awaitTraced(long pid, Process strace) {
        Path status = Path.of("/proc", Long.toString(pid), "status");
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (strace.isAlive() && System.nanoTime() < deadline) {
            try {
                if (Files.readAllLines(status).contains("TracerPid:\t" + strace.pid())) {
                    return true;
                }
            } catch (IOException e) {
                return false; // The process has exited.
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return false;
    }

    private Optional<Path> log(String master) throws IOException {
        Path raft = cluster.home(master).resolve("raft");
        if (!Files.isDirectory(raft)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.find(
                raft, 4, (file, attributes) -> file.getFileName().toString().startsWith("log_inprogress"))) {
            return files.findFirst();
        } catch (UncheckedIOException e) {
            return Optional.empty(); // The master is rolling over to a new log segment.
        }
    }

    private Optional<String> checkReaction(String master, SyscallError error, Path trace) {
        if (!hit(trace) || cluster.awaitEnd(master, TIMEOUT)) {
            return Optional.empty();
        }
        return Optional.of(master + " kept running after the error " + error.error() + " on its log: it must exit (see "
                + trace + ")");
    }

    private static boolean hit(Path trace) {
        try {
            return Files.readString(trace).contains("INJECTED");
        } catch (IOException e) {
            return false; // Nothing was traced.
        }
    }

    private static void detach(Process strace) throws InterruptedException {
        strace.destroy();
        if (!strace.waitFor(DETACH_SECONDS, TimeUnit.SECONDS)) {
            strace.destroyForcibly().waitFor();
        }
    }
}
