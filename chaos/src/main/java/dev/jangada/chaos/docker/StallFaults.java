package dev.jangada.chaos.docker;

import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import java.util.List;
import java.util.Optional;

/** Faults that pause containers or limit their CPU time. */
final class StallFaults {
    private static final double SLOW_WORKER = 0.05;
    private static final double SLOW_MASTER = 0.2;

    private final ContainerCluster cluster;

    StallFaults(ContainerCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the variants that freeze a whole container with {@code docker pause}. */
    List<FaultVariant> pauses() {
        return List.of(
                new FaultVariant(
                        "master-stopped-past-election",
                        (random, roles) -> paused("leader", roles.leader().orElseGet(() -> roles.master(random)))),
                new FaultVariant(
                        "worker-stopped-past-lease",
                        (random, roles) -> roles.worker(random).flatMap(id -> paused("worker", id))),
                new FaultVariant(
                        "",
                        (random, roles) ->
                                roles.followers().stream().findFirst().flatMap(id -> paused("follower", id))));
    }

    /** Returns the variants that limit a container to a fraction of a CPU with {@code docker update --cpus}. */
    List<FaultVariant> limits() {
        return List.of(
                new FaultVariant(
                        "worker-slow",
                        (random, roles) -> roles.worker(random).flatMap(id -> limited("worker", id, SLOW_WORKER))),
                new FaultVariant(
                        "",
                        (random, roles) ->
                                limited("leader", roles.leader().orElseGet(() -> roles.master(random)), SLOW_MASTER)));
    }

    private Optional<Injection> paused(String who, String node) {
        String container = cluster.container(node);
        if (!cluster.engine().pause(container)) {
            return Optional.empty();
        }
        return FaultVariant.begun(
                "pause of " + who + " " + node,
                Impact.on(node),
                () -> cluster.engine().unpause(container));
    }

    private Optional<Injection> limited(String who, String node, double processors) {
        String container = cluster.container(node);
        cluster.engine().limitCpu(container, processors);
        return FaultVariant.begun(
                who + " " + node + " gets " + Math.round(processors * 100) + " % of a processor",
                Impact.slowing(List.of(node)),
                () -> cluster.engine().unlimitCpu(container));
    }
}
