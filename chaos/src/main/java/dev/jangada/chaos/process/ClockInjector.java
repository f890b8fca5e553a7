package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.FakeClock;
import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/**
 * Restarts a node with a wall clock that is off by an hour. Healing restarts it with the correct time, so its clock
 * jumps twice.
 */
final class ClockInjector implements FaultInjector {
    private static final Duration HOUR = Duration.ofHours(1);

    private final ProcessCluster cluster;

    ClockInjector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<String> unavailableReason() {
        return FakeClock.unavailableReason();
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) {
        Random random = fault.random();
        String node = random.nextBoolean()
                ? roles.master(random)
                : roles.worker(random).orElseGet(() -> roles.master(random));
        Duration offset = random.nextBoolean() ? HOUR : HOUR.negated();
        FakeClock clock =
                FakeClock.in(cluster.directory().resolve(node + ".clock")).orElseThrow();
        clock.set(offset);
        cluster.overrideOptions(node, clock::on);
        cluster.kill(node);
        cluster.launch(node);
        return Optional.of(new ActiveFault(
                node + " is restarted with a clock offset of " + offset.toSeconds() + " s", Impact.on(node), () -> {
                    cluster.resetOptions(node);
                    cluster.kill(node);
                    cluster.launch(node);
                }));
    }
}
