package dev.jangada.chaos.docker;

import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.Preemption;
import dev.jangada.chaos.fault.Roles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Faults that kill containers or processes in them. */
final class KillFaults {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(15);
    private static final long POLL_MILLIS = 50;
    private static final int LEADERS = 3;
    private static final String JAVA = "java ";

    private final ContainerCluster cluster;

    KillFaults(ContainerCluster cluster) {
        this.cluster = cluster;
    }

    List<FaultVariant> variants() {
        return List.of(
                new FaultVariant(
                        "master-killed-at-transitions",
                        (random, roles) -> killed("leader", List.of(leader(random, roles)))),
                new FaultVariant("master-new-leader-killed-thrice", this::leaderAfterLeader),
                new FaultVariant("master-all-killed", (random, roles) -> killed("all masters:", cluster.masters())),
                new FaultVariant("master-majority-lost", (random, roles) -> killed("a majority:", majority(random))),
                new FaultVariant("master-rolling-restart", (random, roles) -> rollingRestart()),
                new FaultVariant(
                        "worker-killed-in-map",
                        (random, roles) -> roles.worker(random).flatMap(id -> killed("worker", List.of(id)))),
                new FaultVariant("worker-all-gone", (random, roles) -> killed("all workers:", cluster.workers())),
                new FaultVariant("", this::executor));
    }

    List<FaultVariant> preemptions() {
        return List.of(
                new FaultVariant("", (random, roles) -> roles.worker(random).map(this::preemptWithNotice)),
                new FaultVariant("", (random, roles) -> Optional.of(preemptWithoutNotice(Preemption.WORKER))));
    }

    private Injection preemptWithNotice(String worker) {
        cluster.stop(worker);
        return Preemption.withNotice(worker, () -> cluster.launch(List.of(worker)));
    }

    private Injection preemptWithoutNotice(String worker) {
        cluster.kill(worker);
        return Preemption.withoutNotice(worker, () -> cluster.launch(List.of(worker)));
    }

    private static String leader(Random random, Roles roles) {
        return roles.leader().orElseGet(() -> roles.master(random));
    }

    private List<String> majority(Random random) {
        List<String> victims = new ArrayList<>(cluster.masters());
        while (victims.size() > cluster.masters().size() / 2 + 1) {
            victims.remove(random.nextInt(victims.size()));
        }
        return victims;
    }

    private Optional<Injection> killed(String who, List<String> nodes) {
        nodes.forEach(cluster::kill);
        return FaultVariant.begun(
                "SIGKILL of " + who + " " + String.join(", ", nodes), Impact.on(nodes), () -> cluster.launch(nodes));
    }

    /** Kills three leaders in a row. Earlier victims are restarted, so that a majority remains. */
    private Optional<Injection> leaderAfterLeader(Random random, Roles roles) throws Exception {
        List<String> victims = new ArrayList<>();
        Optional<String> next = Optional.of(leader(random, roles));
        while (next.isPresent() && victims.size() < LEADERS) {
            String victim = next.get();
            cluster.kill(victim);
            cluster.launch(victims.stream().filter(id -> !id.equals(victim)).toList());
            victims.add(victim);
            if (victims.size() < LEADERS) {
                next = otherLeader(victim);
            }
        }
        return FaultVariant.begun(
                "SIGKILL of leaders in a row: " + String.join(", ", victims),
                Impact.on(List.of(victims.get(victims.size() - 1))),
                () -> cluster.launch(cluster.masters()));
    }

    private Optional<String> otherLeader(String than) throws InterruptedException {
        long deadline = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
        Optional<String> leader = Optional.empty();
        while (leader.isEmpty() && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            leader = cluster.health().roles().leader().filter(id -> !id.equals(than));
        }
        return leader;
    }

    /** Restarts the masters one by one with SIGTERM, as in an upgrade. */
    private Optional<Injection> rollingRestart() throws Exception {
        for (String master : cluster.masters()) {
            cluster.stop(master);
            cluster.launch(List.of(master));
            List<String> unused = cluster.health().awaitHealthy(ELECTION_TIMEOUT); // Health is checked after the fault.
        }
        return FaultVariant.begun("rolling restart of all masters", Impact.NONE, () -> {});
    }

    /** Kills an executor, which is a child JVM of the worker. */
    private Optional<Injection> executor(Random random, Roles roles) {
        Optional<String> worker = roles.worker(random);
        if (worker.isEmpty()) {
            return Optional.empty();
        }
        List<DockerEngine.ContainerProcess> all = cluster.engine().processes(cluster.container(worker.get()));
        return all.stream()
                .filter(process -> process.command().contains(JAVA)
                        && all.stream()
                                .anyMatch(parent -> parent.pid() == process.parent()
                                        && parent.command().contains(JAVA)))
                .findFirst()
                .flatMap(child -> {
                    boolean isGone = ProcessHandle.of(child.pid())
                            .map(ProcessHandle::destroyForcibly)
                            .isEmpty();
                    return isGone
                            ? Optional.empty()
                            : FaultVariant.begun(
                                    "SIGKILL of an executor of " + worker.get(),
                                    Impact.NONE.alsoTouching(List.of(worker.get())),
                                    () -> {});
                });
    }
}
