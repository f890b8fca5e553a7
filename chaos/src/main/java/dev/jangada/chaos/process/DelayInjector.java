package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.proxy.Link;
import dev.jangada.chaos.proxy.LinkRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Adds latency to links or limits their bandwidth, using the proxies. */
final class DelayInjector implements FaultInjector {
    private static final int LONGEST_MILLIS = 1_500;
    private static final int NARROWEST = 8 << 10;

    private final ProcessCluster cluster;

    DelayInjector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) {
        Random random = fault.random();
        boolean everywhere = random.nextInt(4) == 0;
        String node = random.nextBoolean()
                ? roles.master(random)
                : roles.worker(random).orElseGet(() -> roles.master(random));
        List<String> others = new ArrayList<>(cluster.nodes());
        others.add(Link.CLIENT);
        List<String> ones = everywhere ? cluster.nodes() : List.of(node);
        String whose = everywhere ? "all links" : "the links of " + node;
        if (random.nextBoolean()) {
            Duration delay = Duration.ofMillis(20 + random.nextInt(everywhere ? LONGEST_MILLIS / 10 : LONGEST_MILLIS));
            cluster.links().between(ones, others, LinkRule.delayed(delay));
            return Optional.of(new ActiveFault(
                    whose + " are delayed by " + delay.toMillis() + " ms",
                    Impact.slowing(ones),
                    cluster.links()::heal));
        }
        int rate = NARROWEST << random.nextInt(6);
        cluster.links().between(ones, others, LinkRule.throttled(rate));
        return Optional.of(new ActiveFault(
                whose + " are limited to " + (rate >> 10) + " KiB/s per connection",
                Impact.slowing(ones),
                cluster.links()::heal));
    }
}
