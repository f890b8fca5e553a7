package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.proxy.Link;
import dev.jangada.chaos.proxy.LinkRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Cuts or resets links, using the proxies. */
final class PartitionInjector implements FaultInjector {
    private final ProcessCluster cluster;

    PartitionInjector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) {
        Random random = fault.random();
        String master = roles.leader().orElseGet(() -> roles.master(random));
        Optional<String> worker = roles.worker(random);
        return switch (random.nextInt(8)) {
            case 0 -> Optional.of(apart("leader cut off from the masters: ", List.of(master), otherMasters(master)));
            case 1 -> Optional.of(apart("leader cut off from all: ", List.of(master), allBut(master)));
            case 2 -> Optional.of(oneWay(random, master));
            case 3 -> worker.map(node -> apart("worker cut off from all: ", List.of(node), allBut(node)));
            case 4 -> worker.map(node -> apart("worker cut off from the workers: ", List.of(node), otherWorkers(node)));
            case 5 -> worker.map(node -> swallowed("replies discarded", new Link(master, node), node));
            case 6 -> Optional.of(reset(roles.master(random)));
            default ->
                halfOpenLink(cluster.masters(), master, random).map(link -> swallowed("half-open", link, link.from()));
        };
    }

    /** Returns a link from another master to the given one, or empty if there is no other master. */
    static Optional<Link> halfOpenLink(List<String> masters, String to, Random random) {
        List<String> others =
                masters.stream().filter(other -> !other.equals(to)).toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(new Link(others.get(random.nextInt(others.size())), to));
    }

    private List<String> allBut(String node) {
        List<String> others = new ArrayList<>(cluster.nodes());
        others.remove(node);
        others.add(Link.CLIENT);
        return others;
    }

    private List<String> otherMasters(String master) {
        return cluster.masters().stream().filter(other -> !other.equals(master)).toList();
    }

    private List<String> otherWorkers(String worker) {
        return cluster.workers().stream().filter(other -> !other.equals(worker)).toList();
    }

    private Injection apart(String what, List<String> ones, List<String> others) {
        cluster.links().between(ones, others, LinkRule.HOLD);
        boolean isAmongWorkers = cluster.workers().containsAll(others);
        Impact impact = Impact.on(ones).alsoTouching(isAmongWorkers ? others : List.of());
        return new ActiveFault(what + String.join(", ", ones), impact, cluster.links()::heal);
    }

    private Injection oneWay(Random random, String master) {
        boolean outward = random.nextBoolean();
        Map<Link, LinkRule> cuts = new HashMap<>();
        for (String other : otherMasters(master)) {
            Link link = new Link(master, other);
            cuts.put(outward ? link : link.reversed(), LinkRule.HOLD);
        }
        cluster.links().set(cuts);
        return new ActiveFault(
                "one-way cut, nothing " + (outward ? "from " : "to ") + master + " among masters",
                Impact.on(master),
                cluster.links()::heal);
    }

    private Injection swallowed(String what, Link link, String victim) {
        cluster.links().set(Map.of(link, LinkRule.SWALLOW));
        return new ActiveFault(what + ": " + link, Impact.on(victim), cluster.links()::heal);
    }

    private Injection reset(String node) {
        cluster.links().between(List.of(node), allBut(node), LinkRule.RESET);
        return new ActiveFault("connections of " + node + " reset", Impact.on(node), cluster.links()::heal);
    }
}
