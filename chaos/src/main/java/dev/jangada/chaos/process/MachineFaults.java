package dev.jangada.chaos.process;

import static dev.jangada.chaos.fault.FaultKind.CORRUPT;
import static dev.jangada.chaos.fault.FaultKind.POWER_CUT;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.fault.Variant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** The faults of a node's power and disk. */
record MachineFaults(ProcessCluster cluster, NodeDisks disks) {

    List<Variant> variants() {
        return List.of(
                new Variant(CORRUPT, "map-output", this::corruptMapOutput),
                new Variant(POWER_CUT, "all-masters", (random, roles) -> cutPower(cluster.masters(), false)),
                new Variant(POWER_CUT, "torn-write", (random, roles) -> cutPower(cluster.masters(), true)),
                new Variant(
                        POWER_CUT,
                        "one-node",
                        (random, roles) -> cutPower(
                                Roles.pick(disks.nodes(), random).stream().toList(), false)));
    }

    /** Flips a bit in a map output, which must then be recomputed. */
    private Optional<Injection> corruptMapOutput(Random random, Roles roles) throws IOException {
        Optional<String> worker = roles.worker(random);
        Optional<Path> run = worker.isEmpty()
                ? Optional.empty()
                : Roles.pick(NodeFiles.find(cluster.home(worker.get()), ".run"), random);
        if (run.isEmpty() || !NodeFiles.flipBit(run.get(), Long.MAX_VALUE, random)) {
            return Optional.empty();
        }
        return Optional.of(new Injection(
                        "a bit of a map output on " + worker.orElseThrow() + " is flipped",
                        Impact.NONE.alsoTouching(worker.stream().toList()),
                        Healing.NONE)
                .hittingIfCostly());
    }

    /**
     * Kills the nodes and discards the data that they have not synced.
     *
     * @param tearsLog whether half an entry remains at the end of each master's log
     */
    private Optional<Injection> cutPower(List<String> victims, boolean tearsLog) throws IOException {
        if (disks.nodes().isEmpty()) {
            return Optional.empty();
        }
        for (String node : victims) {
            disks.of(node).cutPower();
        }
        victims.forEach(cluster::kill);
        String description =
                "power cut on " + String.join(", ", victims) + (tearsLog ? ", in the middle of a write" : "");
        return Optional.of(new Injection(description, Impact.on(victims), () -> {
            for (String node : victims) {
                disks.of(node).remount();
                if (tearsLog) {
                    NodeFiles.tearLog(cluster.home(node));
                }
                cluster.launch(node);
            }
        }));
    }
}
