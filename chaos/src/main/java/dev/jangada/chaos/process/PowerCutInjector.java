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
import java.util.Random;

/** Simulates a power cut on one master, all masters or a worker. Unsynced data is lost. */
final class PowerCutInjector implements FaultInjector {
    private final ProcessCluster cluster;
    private final NodeDisks disks;

    PowerCutInjector(ProcessCluster cluster, NodeDisks disks) {
        this.cluster = cluster;
        this.disks = disks;
    }

    @Override
    public Optional<String> unavailableReason() {
        return disks.unavailableReason();
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) throws IOException {
        Random random = fault.random();
        List<String> nodes = disks.nodes();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        List<String> victims =
                random.nextInt(3) == 0 ? cluster.masters() : List.of(nodes.get(random.nextInt(nodes.size())));
        for (String node : victims) {
            disks.of(node).cutPower();
        }
        victims.forEach(cluster::kill);
        return Optional.of(new ActiveFault("power cut on " + String.join(", ", victims), Impact.on(victims), () -> {
            for (String node : victims) {
                disks.of(node).remount();
                cluster.launch(node);
            }
        }));
    }
}
