package dev.jangada.chaos.process;

import dev.jangada.chaos.cluster.ProcessCluster;
import dev.jangada.chaos.fault.ActiveFault;
import dev.jangada.chaos.fault.Impact;
import dev.jangada.chaos.fault.Injection;
import dev.jangada.chaos.fault.PlannedFault;
import dev.jangada.chaos.fault.Roles;
import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.hook.HookFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Makes one sync of a master's log fail, after which the master must exit, or makes every sync take five seconds. */
final class FsyncInjector implements FaultInjector {
    private static final String SYNC = "org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream#flush";
    private static final Duration SLOW = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ProcessCluster cluster;

    FsyncInjector(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Optional<Injection> inject(PlannedFault fault, Roles roles) {
        Random random = fault.random();
        String master = roles.master(random);
        if (cluster.pid(master).isEmpty()) {
            return Optional.empty();
        }
        boolean isSlow = random.nextInt(3) == 0;
        Hook hook = isSlow
                ? Hook.delay(SYNC, Position.ENTRY, SLOW)
                : Hook.fail(SYNC, Position.ENTRY, IOException.class).onTime(1);
        HookFile hooks = cluster.hooks(master);
        hooks.add(hook);
        if (!cluster.awaitArmed(master, TIMEOUT)) {
            hooks.remove(hook);
            return Optional.empty(); // The master is exiting or still starting.
        }
        String what = isSlow ? "each sync of the log takes 5 s on " : "a sync of the log fails on ";
        Impact impact = isSlow ? Impact.slowing(List.of(master)) : Impact.on(master);
        ActiveFault begun = new ActiveFault(what + master, impact, () -> {
            hooks.remove(hook);
            cluster.launch(master); // Does nothing if it is still running.
        });
        return Optional.of(isSlow ? begun : begun.withReactionCheck(() -> checkReaction(master, hooks, hook)));
    }

    private Optional<String> checkReaction(String master, HookFile hooks, Hook hook) {
        if (hooks.timesReached(hook) == 0 || cluster.awaitEnd(master, TIMEOUT)) {
            return Optional.empty();
        }
        return Optional.of(master + " kept running after a sync of its log failed: it must exit");
    }
}
