package dev.jangada.chaos.docker;

import dev.jangada.chaos.docker.Firewall.Action;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Faults that cut or degrade the links between containers. */
final class NetworkFaults {
    private final ContainerCluster cluster;
    private final Firewall firewall;

    NetworkFaults(ContainerCluster cluster) {
        this.cluster = cluster;
        this.firewall = new Firewall(cluster.engine());
    }

    List<FaultVariant> variants() {
        return List.of(
                new FaultVariant("network-leader-cut-from-masters", this::leaderFromMasters),
                new FaultVariant("network-one-way", this::oneWay),
                new FaultVariant("network-bridge", this::bridge),
                new FaultVariant("network-loss", (random, roles) -> loss()),
                new FaultVariant("network-flapping", this::flapping),
                new FaultVariant("worker-reducer-cut-from-mapper", this::workersApart),
                new FaultVariant("", this::resets),
                new FaultVariant("", (random, roles) -> disconnected("leader", leader(random, roles))),
                new FaultVariant(
                        "", (random, roles) -> roles.worker(random).flatMap(id -> disconnected("worker", id))));
    }

    private static String leader(Random random, Roles roles) {
        return roles.leader().orElseGet(() -> roles.master(random));
    }

    private List<String> others(String master) {
        return cluster.masters().stream().filter(id -> !id.equals(master)).toList();
    }

    private Optional<Injection> leaderFromMasters(Random random, Roles roles) throws Exception {
        String leader = leader(random, roles);
        cut(leader, others(leader));
        return FaultVariant.begun(
                "leader " + leader + " cut off from the masters",
                Impact.on(leader),
                () -> firewall.clear(node(leader)));
    }

    private Optional<Injection> oneWay(Random random, Roles roles) throws Exception {
        String leader = leader(random, roles);
        boolean isOutward = random.nextBoolean();
        for (String other : others(leader)) {
            if (isOutward) {
                firewall.outgoing(node(leader), cluster.address(other), Action.DROPPED);
            } else {
                firewall.incoming(node(leader), cluster.address(other), Action.DROPPED);
            }
        }
        return FaultVariant.begun(
                "one-way cut, nothing " + (isOutward ? "from " : "to ") + "leader " + leader + " among the masters",
                Impact.on(leader),
                () -> firewall.clear(node(leader)));
    }

    /** Cuts the link between the leader and one follower. The other follower still reaches both. */
    private Optional<Injection> bridge(Random random, Roles roles) throws Exception {
        String leader = leader(random, roles);
        List<String> others = others(leader);
        String other = others.get(random.nextInt(others.size()));
        cut(leader, List.of(other));
        return FaultVariant.begun(
                "leader " + leader + " cut off from " + other + " only",
                Impact.on(leader),
                () -> firewall.clear(node(leader)));
    }

    private Optional<Injection> loss() throws Exception {
        for (String master : cluster.masters()) {
            for (String other : others(master)) {
                firewall.incoming(node(master), cluster.address(other), Action.LOSSY);
            }
        }
        return FaultVariant.begun(
                "30 % of the packets between the masters lost",
                Impact.slowing(cluster.masters()), () -> clear(cluster.masters()));
    }

    private Optional<Injection> flapping(Random random, Roles roles) throws Exception {
        String leader = leader(random, roles);
        FlappingFault flapping =
                FlappingFault.start(() -> cut(leader, others(leader)), () -> firewall.clear(node(leader)));
        return FaultVariant.begun(
                "the links of leader " + leader + " to the masters are flapping",
                Impact.slowing(List.of(leader)),
                flapping::stop);
    }

    private Optional<Injection> workersApart(Random random, Roles roles) throws Exception {
        List<String> pair = new ArrayList<>(roles.workers());
        while (pair.size() > 2) {
            pair.remove(random.nextInt(pair.size()));
        }
        if (pair.size() < 2) {
            return Optional.empty();
        }
        cut(pair.get(0), List.of(pair.get(1)));
        return FaultVariant.begun(
                "workers " + String.join(" and ", pair) + " cut off from each other",
                Impact.on(pair.get(0)).alsoTouching(pair),
                () -> clear(pair));
    }

    private Optional<Injection> resets(Random random, Roles roles) throws Exception {
        String leader = leader(random, roles);
        for (String other : cluster.nodes()) {
            if (!other.equals(leader)) {
                firewall.incoming(node(leader), cluster.address(other), Action.RESET);
            }
        }
        return FaultVariant.begun(
                "connections to leader " + leader + " are reset",
                Impact.on(leader),
                () -> firewall.clear(node(leader)));
    }

    /** Disconnects a container through the Docker API. It may get a new address when it is reconnected. */
    private Optional<Injection> disconnected(String who, String node) {
        cluster.engine().disconnect(node(node), cluster.network());
        return FaultVariant.begun(who + " " + node + " disconnected from the network", Impact.on(node), () -> {
            cluster.engine().connect(node(node), cluster.network(), node);
            cluster.refreshHosts();
        });
    }

    /** Drops all packets between a node and the others, in both directions. */
    private void cut(String node, List<String> others) throws IOException, InterruptedException {
        for (String other : others) {
            String address = cluster.address(other);
            firewall.incoming(node(node), address, Action.DROPPED);
            firewall.outgoing(node(node), address, Action.DROPPED);
        }
    }

    private void clear(List<String> nodes) throws IOException, InterruptedException {
        for (String node : nodes) {
            firewall.clear(node(node));
        }
    }

    private String node(String id) {
        return cluster.container(id);
    }
}
