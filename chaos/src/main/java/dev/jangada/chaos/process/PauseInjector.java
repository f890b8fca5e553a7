package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.cluster.Signals;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** Pauses a node with SIGSTOP, with or without its executors, until the fault is healed. */
final class PauseInjector implements FaultInjector {
    private final ProcessCluster cluster;

    PauseInjector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) {
        Random random = fault.random();
        boolean hitsMaster = random.nextBoolean() || roles.workers().isEmpty();
        String node = hitsMaster ? roles.master(random) : roles.worker(random).orElseThrow();
        boolean hitsAll = random.nextBoolean();
        return cluster.pid(node).flatMap(ProcessHandle::of).map(process -> pause(node, process, hitsAll));
    }

    private static Injection pause(String node, ProcessHandle process, boolean hitsAll) {
        List<Long> stopped = new ArrayList<>();
        Stream<ProcessHandle> victims =
                hitsAll ? Stream.concat(Stream.of(process), process.descendants()) : Stream.of(process);
        victims.map(ProcessHandle::pid).toList().forEach(pid -> {
            if (isAlive(pid)) {
                Signals.stop(pid);
                stopped.add(pid);
            }
        });
        return new ActiveFault(
                "SIGSTOP of " + node + (stopped.size() > 1 ? " and its executors" : ""),
                Impact.on(node),
                () -> stopped.stream().filter(PauseInjector::isAlive).forEach(Signals::resume));
    }

    private static boolean isAlive(long pid) {
        return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }
}
