package dev.jangada.chaos.docker;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Applies and reverts a fault once per second, on its own thread, until it is stopped. */
final class FlappingFault {
    private static final long HALF_PERIOD_MILLIS = 500;

    private final CountDownLatch stopping = new CountDownLatch(1);
    private final FutureTask<Boolean> work;

    /** Applies or reverts the fault. */
    @FunctionalInterface
    interface Change {
        void run() throws Exception;
    }

    private FlappingFault(Change there, Change gone) {
        work = new FutureTask<>(() -> {
            boolean keepGoing = true;
            while (keepGoing) {
                there.run();
                keepGoing = !stopping.await(HALF_PERIOD_MILLIS, TimeUnit.MILLISECONDS);
                gone.run();
                keepGoing = keepGoing && !stopping.await(HALF_PERIOD_MILLIS, TimeUnit.MILLISECONDS);
            }
            return true;
        });
    }

    /** Starts by applying the fault. */
    static FlappingFault start(Change there, Change gone) {
        FlappingFault flapping = new FlappingFault(there, gone);
        Thread thread = new Thread(flapping.work, "flapping");
        thread.setDaemon(true);
        thread.start();
        return flapping;
    }

    /** Stops with the fault reverted, and rethrows any exception from the thread. */
    void stop() throws Exception {
        stopping.countDown();
        boolean unused = work.get();
    }
}
