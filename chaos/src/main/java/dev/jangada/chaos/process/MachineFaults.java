package dev.jangada.chaos.process;

import static dev.jangada.chaos.fault.FaultKind.CORRUPT;
import static dev.jangada.chaos.fault.FaultKind.POWER_CUT;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** The faults of a node's power, disk and connections. */
final class MachineFaults {

    /** Longer than the time that a master first gives a connection, and than Netty's default for a TLS handshake. */
    private static final Duration SLOW_OPENING = Duration.ofSeconds(12);

    private final ProcessCluster cluster;
    private final NodeDisks disks;

    MachineFaults(ProcessCluster cluster, NodeDisks disks) {
        this.cluster = cluster;
        this.disks = disks;
    }

    List<Variant> variants() {
        return List.of(
                new Variant(
                        FaultKind.DELAY,
                        "slow-connections",
                        (random, roles) -> slowConnections(roles.leaderOrMaster(random))),
                new Variant(CORRUPT, "map-output", this::corruptMapOutput),
                new Variant(POWER_CUT, "all-masters", (random, roles) -> cutPower(cluster.masters(), false)),
                new Variant(POWER_CUT, "torn-write", (random, roles) -> cutPower(cluster.masters(), true)),
                new Variant(
                        POWER_CUT,
                        "one-node",
                        (random, roles) -> cutPower(
                                Roles.pick(disks.nodes(), random).stream().toList(), false)));
    }

    /** Forces an election in which every connection between the masters opens slowly. */
    private Optional<Injection> slowConnections(String leader) {
        for (String master : cluster.masters()) {
            cluster.links()
                    .delayOpening(HostPort.parse(cluster.master(master).raft()).port(), SLOW_OPENING);
        }
        cluster.kill(leader);
        return Optional.of(new Injection(
                leader + " is killed, and each connection between the masters takes " + SLOW_OPENING.toSeconds()
                        + " s to open",
                Impact.restarting(List.of(leader)),
                () -> {
                    cluster.links().heal();
                    cluster.launch(leader);
                }));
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
