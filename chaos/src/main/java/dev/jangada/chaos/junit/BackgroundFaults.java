package dev.jangada.chaos.junit;

import dev.jangada.chaos.check.CheckResults;
import dev.jangada.chaos.fault.FaultKind;
import dev.jangada.chaos.fault.FaultSchedule;
import dev.jangada.chaos.inject.ChaosTarget;
import dev.jangada.chaos.run.FaultLoop;
import dev.jangada.chaos.run.Timeline;
import dev.jangada.common.DaemonThreads;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/** Injects the faults of a {@link Chaos} annotation on a background thread while a test runs. */
final class BackgroundFaults {
    private static final Duration BOUND = Duration.ofSeconds(90);

    private final long seed;
    private final Timeline timeline = new Timeline(entry -> {});
    private final FaultLoop loop;
    private final FutureTask<Boolean> work;

    private BackgroundFaults(ChaosTarget target, Chaos wanted, CheckResults findings) {
        this.seed = wanted.seed();
        Set<FaultKind> kinds = EnumSet.copyOf(List.of(wanted.faults()));
        target.unavailable().forEach((kind, why) -> {
            if (kinds.remove(kind)) {
                timeline.add(Timeline.Kind.SKIPPED, kind.option() + ": " + why);
            }
        });
        loop = new FaultLoop(target, new FaultSchedule(seed, target.variants(), kinds), timeline, findings, BOUND);
        work = new FutureTask<>(() -> {
            boolean keepGoing = true;
            while (keepGoing) {
                keepGoing = loop.once();
            }
            return keepGoing;
        });
    }

    static BackgroundFaults start(ChaosTarget target, Chaos wanted, CheckResults findings) {
        BackgroundFaults faults = new BackgroundFaults(target, wanted, findings);
        DaemonThreads.start("chaos-faults", faults.work);
        return faults;
    }

    /** Heals the current fault and waits for the thread to end. */
    void stop() throws Exception {
        loop.stop();
        work.get();
    }

    /** Returns the seed and the timeline, for reproducing a failure. */
    @Override
    public String toString() {
        return timeline.entries().stream()
                .map(Timeline.Entry::toString)
                .collect(Collectors.joining("\n  ", "\nFaults of seed " + seed + ":\n  ", "\n"));
    }
}
