package dev.jangada.chaos.process;

import static dev.jangada.chaos.fault.FaultKind.CORRUPT;
import static dev.jangada.chaos.fault.FaultKind.FSYNC_ERROR;
import static dev.jangada.chaos.fault.FaultKind.IO_ERROR;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.hook.HookFile;
import dev.jangada.chaos.system.CommandResult;
import dev.jangada.chaos.system.Poll;
import dev.jangada.chaos.system.SystemCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** The faults of a master's log. A master that cannot write or read its log must exit. */
final class LogFaults {
    private static final String SYNC = "org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream#flush";
    private static final Duration SLOW_SYNC = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** A leader with a slow disk hands over within about ten seconds. The rest is for a busy machine. */
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration DETACH_TIMEOUT = Duration.ofSeconds(10);

    private final ProcessCluster cluster;

    LogFaults(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    List<Variant> variants() {
        return List.of(
                new Variant(FSYNC_ERROR, "fails-once", (random, roles) -> failSync(roles.master(random))),
                new Variant(FSYNC_ERROR, "slow", (random, roles) -> slowSyncs(roles.master(random))),
                new Variant(
                        FSYNC_ERROR,
                        "leader-slow",
                        (random, roles) -> holdUpLeader(
                                roles.leaderOrMaster(random),
                                Hook.delay(SYNC, Position.ENTRY, SLOW_SYNC),
                                "takes 5 s")),
                new Variant(
                        FSYNC_ERROR,
                        "leader-hangs",
                        (random, roles) ->
                                holdUpLeader(roles.leaderOrMaster(random), Hook.pause(SYNC, Position.ENTRY), "hangs")),
                new Variant(FSYNC_ERROR, "all-slow", (random, roles) -> slowSyncsEverywhere())
                        .lasting(Duration.ofSeconds(20)),
                new Variant(
                        IO_ERROR, "sync", (random, roles) -> failCalls(roles.master(random), "fsync,fdatasync", "EIO")),
                new Variant(
                        IO_ERROR,
                        "write",
                        (random, roles) -> failCalls(roles.master(random), "write,pwrite64,writev", "ENOSPC")),
                new Variant(CORRUPT, "log", (random, roles) -> corrupt(roles.master(random), random)));
    }

    /**
     * Describes a fault that must end a master. Healing starts the master again.
     *
     * @param wasHit tells whether the master has run into the fault
     */
    private Injection fatal(String master, String description, Healing repair, BooleanSupplier wasHit) {
        Healing healing = () -> {
            repair.run();
            cluster.launch(master); // Does nothing if it is still running.
        };
        return new Injection(
                description,
                Impact.on(master),
                healing,
                () -> !wasHit.getAsBoolean() || cluster.awaitEnd(master, TIMEOUT)
                        ? Optional.empty()
                        : Optional.of(master + " must exit, but it keeps running: " + description),
                wasHit::getAsBoolean);
    }

    private Optional<Injection> failSync(String master) {
        Hook hook = Hook.fail(SYNC, Position.ENTRY, IOException.class).onTime(1);
        return install(master, hook)
                .map(hooks -> fatal(
                        master,
                        "a sync of the log fails on " + master,
                        () -> hooks.remove(hook),
                        () -> hooks.timesReached(hook) > 0));
    }

    private Optional<Injection> slowSyncs(String master) {
        Hook hook = Hook.delay(SYNC, Position.ENTRY, SLOW_SYNC);
        String description = "each sync of the log takes 5 s on " + master;
        return install(master, hook)
                .map(hooks -> new Injection(description, Impact.slowing(List.of(master)), () -> {
                            hooks.remove(hook);
                            cluster.launch(master); // Does nothing if it is still running.
                        })
                        .hittingIf(() -> hooks.timesReached(hook) > 0));
    }

    /** Holds up the syncs of the leader, which must hand over if it has followers. */
    private Optional<Injection> holdUpLeader(String leader, Hook hook, String how) {
        String description = "each sync of the log " + how + " on " + leader;
        return install(leader, hook)
                .map(hooks -> new Injection(
                        description,
                        Impact.on(leader),
                        () -> hooks.remove(hook),
                        () -> cluster.masters().size() < 3 || hooks.timesReached(hook) == 0 || handsOver(leader)
                                ? Optional.empty()
                                : Optional.of(leader + " must hand over, but it keeps leading: " + description),
                        () -> hooks.timesReached(hook) > 0));
    }

    private boolean handsOver(String leader) {
        return Poll.forValue(
                        () -> cluster.health().roles().leader().filter(other -> !other.equals(leader)),
                        HAND_OVER_TIMEOUT,
                        Duration.ofSeconds(1))
                .isPresent();
    }

    private Optional<Injection> slowSyncsEverywhere() {
        Hook hook = Hook.delay(SYNC, Position.ENTRY, SLOW_SYNC);
        List<HookFile> installed = cluster.masters().stream()
                .flatMap(master -> install(master, hook).stream())
                .toList();
        return Optional.of(new Injection(
                        "each sync of the log takes 5 s on all masters",
                        Impact.slowing(cluster.masters()),
                        () -> installed.forEach(hooks -> hooks.remove(hook)))
                .hittingIf(() -> installed.stream().anyMatch(hooks -> hooks.timesReached(hook) > 0)));
    }

    /** Returns the master's hook file, or empty if the master is not running, exiting or still starting. */
    private Optional<HookFile> install(String master, Hook hook) {
        HookFile hooks = cluster.hooks(master);
        hooks.add(hook);
        if (cluster.pid(master).isEmpty() || !Poll.until(() -> cluster.isArmed(master), TIMEOUT)) {
            hooks.remove(hook);
            return Optional.empty();
        }
        return Optional.of(hooks);
    }

    /** Tries to trace, because root may lack the permission in a container, and other users may have it. */
    static Optional<String> cannotTrace() {
        try {
            SystemCommands.run("strace", "-f", "-qq", "-e", "trace=none", "true");
            return Optional.empty();
        } catch (IOException e) {
            return SystemCommands.missing("strace")
                    .or(() -> Optional.of("strace has no permission to trace processes"));
        }
    }

    /** Uses strace to make system calls on the log fail. No code in the master is changed. */
    private Optional<Injection> failCalls(String master, String calls, String error) throws IOException {
        Optional<Long> pid = cluster.pid(master);
        Optional<Path> log = openSegment(master);
        if (pid.isEmpty() || log.isEmpty() || cannotTrace().isPresent()) {
            return Optional.empty();
        }
        Path traces = Files.createDirectories(cluster.directory().resolve("traces"));
        Path trace = Files.createTempFile(traces, master + "-", ".txt");
        List<String> command = new ArrayList<>(List.of("strace", "-f", "-y", "-qq", "-e", "trace=" + calls));
        command.addAll(List.of("-e", "inject=" + calls + ":error=" + error));
        command.addAll(List.of("-P", log.get().toString(), "-p", pid.get().toString()));
        Process strace = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(trace.toFile())
                .start();
        Path status = Path.of("/proc", pid.get().toString(), "status");
        BooleanSupplier isTraced = () -> contains(status, "TracerPid:\t" + strace.pid() + "\n");
        if (!Poll.until(() -> !strace.isAlive() || isTraced.getAsBoolean(), TIMEOUT) || !isTraced.getAsBoolean()) {
            strace.destroyForcibly();
            cluster.launch(master); // Does nothing if it is still running.
            return Optional.empty();
        }
        String description = "the kernel returns " + error + " for " + calls + " on the log of " + master;
        return Optional.of(fatal(master, description, () -> detach(strace), () -> contains(trace, "INJECTED")));
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file).contains(text);
        } catch (IOException e) {
            return false; // The process has exited.
        }
    }

    private static void detach(Process strace) throws InterruptedException {
        strace.destroy();
        if (!CommandResult.awaitEnd(strace, DETACH_TIMEOUT)) {
            strace.destroyForcibly().waitFor();
        }
    }

    /** Flips a bit in the log of a stopped master, which must then refuse to start. */
    private Optional<Injection> corrupt(String master, Random random) throws IOException {
        cluster.kill(master);
        Optional<Path> log = openSegment(master);
        if (log.isEmpty()) {
            cluster.launch(master);
            return Optional.empty();
        }
        byte[] before = Files.readAllBytes(log.get());
        int used = before.length;
        while (used > 0 && before[used - 1] == 0) {
            used--; // Skip the preallocated space, which is never read.
        }
        NodeFiles.flipBit(log.get(), used, random);
        cluster.launch(master);
        return Optional.of(fatal(
                master,
                "a bit of the log of " + master + " is flipped while it is down",
                () -> Files.write(log.get(), before), // Like restoring an up-to-date backup.
                () -> true));
    }

    private Optional<Path> openSegment(String master) throws IOException {
        return NodeFiles.find(cluster.home(master).resolve("raft"), "log_inprogress").stream()
                .findFirst();
    }
}
