package dev.jangada.chaos.inject;

import dev.jangada.chaos.fault.Healing;
import dev.jangada.common.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Applies and heals a fault again and again, on its own thread. */
final class Flapping {
    private Flapping() {}

    /** Starts by applying the fault. The result stops with the fault healed, and rethrows a failure of the thread. */
    static Healing start(Callable<Healing> fault, Duration applied, Duration healed) {
        CountDownLatch stopping = new CountDownLatch(1);
        FutureTask<Boolean> work = new FutureTask<>(() -> {
            do {
                Healing healing = fault.call();
                boolean unused = stopping.await(applied.toMillis(), TimeUnit.MILLISECONDS);
                healing.run();
            } while (!stopping.await(healed.toMillis(), TimeUnit.MILLISECONDS));
            return true;
        });
        DaemonThreads.start("chaos-flapping", work);
        return () -> {
            stopping.countDown();
            boolean unused = work.get();
        };
    }
}
