package dev.jangada.chaos.inject;

import static dev.jangada.chaos.fault.FaultKind.DELAY;
import static dev.jangada.chaos.fault.FaultKind.PARTITION;
import static dev.jangada.chaos.inject.Victim.FOLLOWER;
import static dev.jangada.chaos.inject.Victim.LEADER;
import static dev.jangada.chaos.inject.Victim.MASTER;
import static dev.jangada.chaos.inject.Victim.WORKER;

import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.fault.Variant.Injector;
import dev.jangada.chaos.inject.ChaosTarget.Effect;
import dev.jangada.chaos.inject.ChaosTarget.Feature;
import dev.jangada.chaos.proxy.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The faults of links, for any target. Only one fault may be in effect at a time. A method returns empty if there is no
 * suitable link.
 */
public final class NetworkFaults {
    private static final Duration HALF_FLAP = Duration.ofMillis(500);
    private static final int SLOWEST_KILOBITS_PER_SECOND = 512;
    private static final int MIN_LATENCY_MILLIS = 20;
    private static final int LATENCY_RANGE_MILLIS = 1_500;

    private final ChaosTarget target;
    private final List<String> masters;
    private final List<String> workers;

    /** Which links between a node and its peers a fault affects. */
    public enum Direction {
        /** The links in both directions. */
        BOTH,
        /** The links from the node to its peers. */
        OUTGOING,
        /** The links from the peers to the node. */
        INCOMING
    }

    /** Creates the faults for a target. */
    public NetworkFaults(ChaosTarget target) {
        this.target = target;
        this.masters = target.masters();
        this.workers = target.workers();
    }

    List<Variant> variants() {
        List<Variant> all = new ArrayList<>(cuts());
        if (target.has(Feature.RESET)) {
            all.add(new Variant(PARTITION, "leader-reset", LEADER.gets((node, random) -> reset(node))));
            all.add(new Variant(PARTITION, "follower-reset", FOLLOWER.gets((node, random) -> reset(node))));
        }
        if (target.has(Feature.DISCARD)) {
            all.add(new Variant(PARTITION, "replies-discarded", this::discardReplies));
            all.add(new Variant(PARTITION, "half-open", LEADER.gets(this::halfOpen)));
        }
        if (target.has(Feature.LOSS)) {
            all.add(new Variant(PARTITION, "packet-loss", (random, roles) -> losePackets()).covering("network-loss"));
        }
        if (target.has(Feature.LATENCY)) {
            Collections.addAll(
                    all,
                    new Variant(DELAY, "master-latency", MASTER.gets((node, random) -> delay(List.of(node), random))),
                    new Variant(DELAY, "worker-latency", WORKER.gets((node, random) -> delay(List.of(node), random))),
                    new Variant(DELAY, "all-latency", (random, roles) -> delay(target.nodes(), random)));
        }
        if (target.has(Feature.BANDWIDTH)) {
            Collections.addAll(
                    all,
                    new Variant(DELAY, "master-bandwidth", MASTER.gets((node, random) -> limit(List.of(node), random))),
                    new Variant(DELAY, "worker-bandwidth", WORKER.gets((node, random) -> limit(List.of(node), random))),
                    new Variant(DELAY, "all-bandwidth", (random, roles) -> limit(target.nodes(), random)));
        }
        if (target.has(Feature.HOSTS)) {
            all.add(new Variant(PARTITION, "worker-address", WORKER.gets((node, random) -> changeAddress(node))));
            all.add(new Variant(PARTITION, "worker-mount", WORKER.gets((node, random) -> unmount(node))));
        }
        return all;
    }

    /** The worker must follow the change, so this fault explains no loss. */
    private Optional<Injection> changeAddress(String worker) throws IOException {
        return Optional.of(
                new Injection(worker + " has another IP address", Impact.NONE, target.changeAddress(worker)));
    }

    /** Jobs fail if the only worker lacks their files. */
    private Optional<Injection> unmount(String worker) throws IOException {
        return workers.size() < 2
                ? Optional.empty()
                : Optional.of(
                        new Injection(worker + " lacks the shared mount", Impact.on(worker), target.unmount(worker)));
    }

    private List<Variant> cuts() {
        return List.of(
                new Variant(PARTITION, "leader-unplugged", LEADER.gets((node, random) -> unplug(node))),
                new Variant(PARTITION, "follower-unplugged", FOLLOWER.gets((node, random) -> unplug(node))),
                new Variant(PARTITION, "worker-unplugged", WORKER.gets((node, random) -> unplug(node))),
                new Variant(PARTITION, "leader-from-masters", LEADER.gets((node, random) -> cut(node, masters)))
                        .covering("network-leader-cut-from-masters"),
                new Variant(PARTITION, "one-way", LEADER.gets(this::oneWay)).covering("network-one-way"),
                // The other followers still reach both ends of this cut.
                new Variant(PARTITION, "bridge", LEADER.gets((node, random) -> cut(node, one(masters, node, random))))
                        .covering("network-bridge"),
                new Variant(PARTITION, "flapping", LEADER.gets((node, random) -> flap(node)))
                        .covering("network-flapping"),
                new Variant(PARTITION, "worker-from-workers", WORKER.gets((node, random) -> cut(node, workers))),
                new Variant(
                                PARTITION,
                                "two-workers",
                                WORKER.gets((node, random) -> cut(node, one(workers, node, random))))
                        .covering("worker-reducer-cut-from-mapper"),
                new Variant(PARTITION, "random-master-master", randomCut(MASTER, masters)),
                new Variant(PARTITION, "random-master-worker", randomCut(MASTER, workers)),
                new Variant(PARTITION, "random-worker-master", randomCut(WORKER, masters)),
                new Variant(PARTITION, "random-worker-worker", randomCut(WORKER, workers)));
    }

    private static List<String> without(List<String> group, String node) {
        return group.stream().filter(other -> !other.equals(node)).toList();
    }

    /** Picks a member of the group other than the node, if there is one. */
    private static List<String> one(List<String> group, String node, Random random) {
        return Roles.pick(without(group, node), random).stream().toList();
    }

    private static List<Link> links(String node, List<String> group, Direction direction) {
        return without(group, node).stream()
                .map(peer -> new Link(node, peer))
                .flatMap(out -> switch (direction) {
                    case BOTH -> Stream.of(out, out.reversed());
                    case OUTGOING -> Stream.of(out);
                    case INCOMING -> Stream.of(out.reversed());
                })
                .toList();
    }

    /** Cuts a node off from one or all members of a group. Half of these cuts have only one direction. */
    private Injector randomCut(Victim victim, List<String> group) {
        return victim.gets((node, random) -> {
            List<String> peers = random.nextBoolean() ? group : one(group, node, random);
            return cut(node, peers, random.nextBoolean() ? Direction.BOTH : oneDirection(random));
        });
    }

    private static Direction oneDirection(Random random) {
        return random.nextBoolean() ? Direction.OUTGOING : Direction.INCOMING;
    }

    private Optional<Injection> oneWay(String leader, Random random) throws IOException {
        return cut(leader, masters, oneDirection(random));
    }

    /** Cuts the links between a node and a group of masters or of workers, in both directions. */
    public Optional<Injection> cut(String node, List<String> group) throws IOException {
        return cut(node, group, Direction.BOTH);
    }

    /** Cuts links between a node and a group of masters or of workers. The group may include the node. */
    public Optional<Injection> cut(String node, List<String> group, Direction direction) throws IOException {
        List<String> peers = without(group, node);
        if (peers.isEmpty()) {
            return Optional.empty();
        }
        String names = String.join(", ", peers);
        String description = switch (direction) {
            case BOTH -> node + " is cut off from " + names;
            case OUTGOING -> "nothing arrives from " + node + " at " + names;
            case INCOMING -> "nothing arrives from " + names + " at " + node;
        };
        // A worker that is cut off from a master may be unusable while that master is the leader.
        Impact impact = masters.contains(node) && workers.containsAll(peers)
                ? Impact.on(Stream.concat(Stream.of(node), peers.stream()).toList())
                : Impact.on(node).alsoTouching(peers);
        Healing healing = target.disturb(links(node, peers, direction), Effect.DROP);
        // Some links are often idle, such as those between followers or between workers.
        return Optional.of(new Injection(description, impact, healing).hittingIf(target::hasDroppedTraffic));
    }

    /** Cuts a node off from all other nodes and from clients. */
    public Optional<Injection> unplug(String node) throws IOException {
        return Optional.of(new Injection(node + " is unplugged", Impact.on(node), target.unplug(node)));
    }

    private Optional<Injection> flap(String leader) {
        List<Link> links = links(leader, masters, Direction.BOTH);
        return Optional.of(new Injection(
                "the links of " + leader + " to the masters are flapping",
                Impact.slowing(List.of(leader)),
                Flapping.start(() -> target.disturb(links, Effect.DROP), HALF_FLAP, HALF_FLAP)));
    }

    private Optional<Injection> reset(String master) throws IOException {
        List<String> callers =
                Stream.concat(target.nodes().stream(), Stream.of(Link.CLIENT)).toList();
        Healing healing = target.disturb(links(master, callers, Direction.INCOMING), Effect.RESET);
        return Optional.of(new Injection("the connections of " + master + " are reset", Impact.on(master), healing));
    }

    private Optional<Injection> discardReplies(Random random, Roles roles) throws IOException {
        String leader = roles.leaderOrMaster(random);
        Optional<String> worker = roles.worker(random);
        return worker.isPresent() ? discard(new Link(leader, worker.get()), worker.get()) : Optional.empty();
    }

    private Optional<Injection> halfOpen(String leader, Random random) throws IOException {
        List<String> follower = one(masters, leader, random);
        return follower.isEmpty() ? Optional.empty() : discard(new Link(follower.get(0), leader), follower.get(0));
    }

    private Optional<Injection> discard(Link link, String victim) throws IOException {
        Healing healing = target.disturb(List.of(link), Effect.DISCARD);
        return Optional.of(new Injection("the data on " + link + " is discarded", Impact.on(victim), healing));
    }

    private Optional<Injection> losePackets() throws IOException {
        List<Link> links = masters.stream()
                .flatMap(master -> links(master, masters, Direction.INCOMING).stream())
                .toList();
        return Optional.of(new Injection(
                "30% of the packets between the masters are lost",
                Impact.slowing(masters), target.disturb(links, Effect.LOSE)));
    }

    /** If all links are delayed, the latency is lower, so that a leader can still be elected. */
    private Optional<Injection> delay(List<String> nodes, Random random) throws IOException {
        int range = nodes.size() > 1 ? LATENCY_RANGE_MILLIS / 10 : LATENCY_RANGE_MILLIS;
        Duration latency = Duration.ofMillis(MIN_LATENCY_MILLIS + random.nextInt(range));
        return slowed(nodes, "delayed by " + latency.toMillis() + " ms", target.addLatency(nodes, latency));
    }

    private Optional<Injection> limit(List<String> nodes, Random random) throws IOException {
        return limit(nodes, SLOWEST_KILOBITS_PER_SECOND << random.nextInt(6));
    }

    /** Limits the bandwidth of each of the nodes. */
    public Optional<Injection> limit(List<String> nodes, int kilobitsPerSecond) throws IOException {
        Healing healing = target.limitBandwidth(nodes, kilobitsPerSecond);
        return slowed(nodes, "limited to " + kilobitsPerSecond + " kbit/s", healing);
    }

    private static Optional<Injection> slowed(List<String> nodes, String how, Healing healing) {
        return Optional.of(new Injection(
                "the links of " + String.join(", ", nodes) + " are " + how, Impact.slowing(nodes), healing));
    }
}
