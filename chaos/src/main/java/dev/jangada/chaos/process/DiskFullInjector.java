package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Fills a node's disk. A master then exits, and a worker's attempts fail. */
final class DiskFullInjector implements FaultInjector {
    private final ProcessCluster cluster;
    private final NodeDisks disks;

    DiskFullInjector(ProcessCluster cluster, NodeDisks disks) {
        this.cluster = cluster;
        this.disks = disks;
    }

    @Override
    public Optional<String> unavailableReason() {
        return disks.unavailableReason();
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) throws IOException {
        List<String> nodes = disks.nodes();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String node = nodes.get(fault.random().nextInt(nodes.size()));
        disks.of(node).fill();
        return Optional.of(new ActiveFault("the disk of " + node + " is full", Impact.on(node), () -> {
            disks.of(node).free();
            cluster.launch(node); // Does nothing if it is still running.
        }));
    }
}
