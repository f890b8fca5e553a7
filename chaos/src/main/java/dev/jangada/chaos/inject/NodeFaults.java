package dev.jangada.chaos.inject;

import static dev.jangada.chaos.fault.FaultKind.DISK_FULL;
import static dev.jangada.chaos.fault.FaultKind.KILL;
import static dev.jangada.chaos.fault.FaultKind.PAUSE;
import static dev.jangada.chaos.fault.FaultKind.PREEMPT;
import static dev.jangada.chaos.fault.FaultKind.SLOW;
import static dev.jangada.chaos.fault.FaultKind.TRANSFER;
import static dev.jangada.chaos.inject.Victim.FOLLOWER;
import static dev.jangada.chaos.inject.Victim.LEADER;
import static dev.jangada.chaos.inject.Victim.WORKER;

import dev.jangada.chaos.fault.Healing;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.fault.Variant;
import dev.jangada.chaos.inject.ChaosTarget.Feature;
import dev.jangada.chaos.system.Poll;
import dev.jangada.chaos.system.Signals;
import dev.jangada.client.JangadaException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * The faults of processes and disks, for any target. Only one fault may be in effect at a time. A method returns empty
 * if there is no suitable node or the system refuses.
 */
public final class NodeFaults {
    /** The time between SIGTERM and SIGKILL. It exceeds a worker's default drain grace period of 30 s. */
    private static final Duration NOTICE = Duration.ofSeconds(45);

    /** Longer than a lease, and than any timer of the Raft layer. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(12);

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration ELECTION_POLL = Duration.ofMillis(50);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(10);

    private final ChaosTarget target;

    public NodeFaults(ChaosTarget target) {
        this.target = target;
    }

    List<Variant> variants() {
        List<Variant> all = new ArrayList<>(kills());
        Collections.addAll(
                all,
                new Variant(TRANSFER, "follower", FOLLOWER.gets((node, random) -> transfer(node))),
                new Variant(PAUSE, "leader", LEADER.gets((node, random) -> pause(node)))
                        .covering("master-stopped-past-election"),
                new Variant(PAUSE, "follower", FOLLOWER.gets((node, random) -> pause(node))),
                new Variant(PAUSE, "worker", WORKER.gets((node, random) -> pause(node)))
                        .covering("worker-stopped-past-lease"),
                new Variant(PAUSE, "worker-without-executors", WORKER.gets((node, random) -> pauseServer(node))),
                new Variant(PAUSE, "all-masters", (random, roles) -> pause(target.masters())).lasting(LONG_PAUSE),
                new Variant(PAUSE, "all-nodes", (random, roles) -> pause(target.nodes())).lasting(LONG_PAUSE),
                new Variant(SLOW, "leader", LEADER.gets((node, random) -> slow(node, 20))),
                new Variant(SLOW, "worker", WORKER.gets((node, random) -> slow(node, 5))).covering("worker-slow"),
                new Variant(PREEMPT, "with-notice", WORKER.gets((node, random) -> preemptWithNotice(node))),
                new Variant(PREEMPT, "without-notice", (random, roles) -> preemptWithoutNotice()));
        if (target.has(Feature.DISKS)) {
            all.add(new Variant(DISK_FULL, "master", (random, roles) -> fillDiskOfOne(target.masters(), random)));
            all.add(new Variant(DISK_FULL, "worker", (random, roles) -> fillDiskOfOne(target.workers(), random)));
        }
        return all;
    }

    private List<Variant> kills() {
        return List.of(
                new Variant(KILL, "leader", LEADER.gets((node, random) -> kill(List.of(node))))
                        .covering("master-killed-at-transitions"),
                new Variant(KILL, "follower", FOLLOWER.gets((node, random) -> kill(List.of(node)))),
                new Variant(KILL, "majority", (random, roles) -> kill(majority(random)))
                        .covering("master-majority-lost"),
                new Variant(KILL, "all-masters", (random, roles) -> kill(target.masters()))
                        .covering("master-all-killed"),
                new Variant(KILL, "two-leaders", LEADER.gets((node, random) -> killLeaders(node, 2, false))),
                new Variant(KILL, "three-leaders", LEADER.gets((node, random) -> killLeaders(node, 3, true)))
                        .covering("master-new-leader-killed-thrice"),
                new Variant(KILL, "rolling-restart", (random, roles) -> rollingRestart())
                        .covering("master-rolling-restart"),
                new Variant(KILL, "worker", WORKER.gets((node, random) -> kill(List.of(node))))
                        .covering("worker-killed-in-map"),
                new Variant(KILL, "all-workers", (random, roles) -> kill(target.workers())).covering("worker-all-gone"),
                new Variant(KILL, "master-and-workers", (random, roles) -> kill(masterAndWorkers(random, roles))),
                new Variant(KILL, "executor", WORKER.gets((node, random) -> killExecutor(node))));
    }

    private List<String> majority(Random random) {
        List<String> masters = new ArrayList<>(target.masters());
        Collections.shuffle(masters, random);
        return masters.stream().limit(masters.size() / 2 + 1).sorted().toList();
    }

    private static List<String> masterAndWorkers(Random random, Roles roles) {
        List<String> victims = new ArrayList<>(List.of(roles.master(random)));
        roles.workers().stream().filter(worker -> random.nextBoolean()).forEachOrdered(victims::add);
        return victims;
    }

    private void launch(List<String> nodes) throws IOException {
        for (String node : nodes) {
            target.launch(node);
        }
    }

    private Optional<Injection> kill(List<String> nodes) throws IOException {
        for (String node : nodes) {
            target.kill(node);
        }
        String description = String.join(", ", nodes) + (nodes.size() == 1 ? " is killed" : " are killed");
        return Optional.of(new Injection(description, Impact.restarting(nodes), () -> launch(nodes)));
    }

    /**
     * Kills the leader, and each successor as soon as it is elected.
     *
     * @param restartsEarlier whether each victim is restarted when the next one is killed, so that a majority remains
     */
    private Optional<Injection> killLeaders(String first, int count, boolean restartsEarlier) throws IOException {
        List<String> victims = new ArrayList<>();
        List<String> dead = new ArrayList<>();
        Optional<String> next = Optional.of(first);
        while (next.isPresent()) {
            String victim = next.get();
            target.kill(victim);
            if (restartsEarlier) {
                launch(dead);
                dead.clear();
            }
            dead.add(victim);
            victims.add(victim);
            next = victims.size() < count ? awaitSuccessor(victim) : Optional.empty();
        }
        return Optional.of(new Injection(
                "leaders are killed in a row: " + String.join(", ", victims), Impact.on(dead), () -> launch(dead)));
    }

    private Optional<String> awaitSuccessor(String leader) {
        return Poll.forValue(
                () -> target.health().roles().leader().filter(id -> !id.equals(leader)),
                ELECTION_TIMEOUT,
                ELECTION_POLL);
    }

    /** Restarts the masters one by one with SIGTERM, as in an upgrade. */
    private Optional<Injection> rollingRestart() throws IOException {
        for (String master : target.masters()) {
            target.terminate(master, NOTICE);
            target.launch(master);
            List<String> unused = target.health().awaitHealthy(ELECTION_TIMEOUT); // Health is checked after the fault.
        }
        return Optional.of(new Injection("rolling restart of all masters", Impact.NONE, Healing.NONE));
    }

    private Optional<Injection> killExecutor(String worker) {
        Optional<ProcessHandle> executor = target.server(worker)
                .flatMap(server ->
                        server.descendants().filter(ChaosTarget::isJvm).findFirst());
        if (executor.isEmpty() || !executor.get().destroyForcibly()) {
            return Optional.empty();
        }
        return Optional.of(new Injection(
                        "an executor of " + worker + " is killed",
                        Impact.NONE.alsoTouching(List.of(worker)),
                        Healing.NONE)
                .hittingIfCostly());
    }

    /** Uses the call that operators use. */
    private Optional<Injection> transfer(String follower) {
        try (MasterClient client =
                new MasterClient(MasterAddresses.parse(target.masterAddresses()), TRANSFER_TIMEOUT)) {
            String what = "the leadership is transferred to " + client.transferLeadership(follower);
            return Optional.of(new Injection(what, Impact.NONE, Healing.NONE));
        } catch (JangadaException e) {
            String what = "a transfer of the leadership to " + follower + " failed: " + e.getMessage();
            return Optional.of(new Injection(what, Impact.NONE, Healing.NONE).hittingIfCostly());
        }
    }

    /** Pauses a node with all of its child processes. */
    public Optional<Injection> pause(String node) {
        return target.pause(node)
                .map(resume -> new Injection(node + " is paused", Impact.interrupting(List.of(node)), resume));
    }

    private Optional<Injection> pause(List<String> nodes) {
        List<Healing> resumes =
                nodes.stream().flatMap(node -> target.pause(node).stream()).toList();
        return Optional.of(new Injection(String.join(", ", nodes) + " are paused", Impact.interrupting(nodes), () -> {
            for (Healing resume : resumes) {
                resume.run();
            }
        }));
    }

    private Optional<Injection> pauseServer(String worker) {
        return target.server(worker).map(List::of).map(server -> {
            Signals.stop(server);
            return new Injection(
                    worker + " is paused, but its executors are not",
                    Impact.interrupting(List.of(worker)),
                    () -> Signals.resume(server));
        });
    }

    private Optional<Injection> slow(String node, int percent) {
        return Optional.of(new Injection(
                node + " runs only " + percent + "% of the time",
                Impact.slowing(List.of(node)),
                target.limitCpu(node, percent)));
    }

    /**
     * Reclaims a worker's machine as a cloud does. The worker has time to store its outputs, so the fault explains no
     * loss. A worker deletes its old outputs when it starts, so restarting it is equivalent to a new machine.
     */
    private Optional<Injection> preemptWithNotice(String worker) throws IOException {
        target.terminate(worker, NOTICE);
        return preempted(worker, "with notice", Set.of());
    }

    /**
     * Kills the preemptible worker. The outputs that it had not stored yet are lost. A step ends only when they are
     * stored, so the fault explains no rollback.
     */
    private Optional<Injection> preemptWithoutNotice() throws IOException {
        Optional<String> worker = target.preemptibleWorker();
        if (worker.isEmpty()) {
            return Optional.empty();
        }
        target.kill(worker.get());
        return preempted(worker.get(), "without notice", Set.of(worker.get()));
    }

    private Optional<Injection> preempted(String worker, String how, Set<String> touched) {
        return Optional.of(new Injection(
                worker + " is preempted " + how,
                new Impact(touched, Set.of(worker), false, Impact.Damage.NO_ROLLBACK),
                () -> target.launch(worker)));
    }

    private Optional<Injection> fillDiskOfOne(List<String> nodes, Random random) throws IOException {
        Optional<String> node = Roles.pick(
                nodes.stream().filter(target.nodesWithDisks()::contains).toList(), random);
        return node.isPresent() ? fillDisk(node.get()) : Optional.empty();
    }

    /** Fills a node's disk. A worker's attempts then fail. A master exits, so healing starts it again. */
    public Optional<Injection> fillDisk(String node) throws IOException {
        Healing free = target.fillDisk(node);
        return Optional.of(new Injection("the disk of " + node + " is full", Impact.on(node), () -> {
                    free.run();
                    target.launch(node);
                })
                .hittingIf(() -> target.server(node).isEmpty()));
    }
}
