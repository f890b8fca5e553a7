package dev.jangada.chaos.cli;

import dev.jangada.chaos.inject.ChaosTarget;

/**
 * Closes a target if this JVM is terminated during a run. A watchdog would only kill its processes, and leave its
 * disks mounted.
 */
final class ShutdownHook implements AutoCloseable {
    private final Thread hook;

    private ShutdownHook(Thread hook) {
        this.hook = hook;
    }

    static ShutdownHook of(ChaosTarget target) {
        Thread hook = new Thread(() -> end(target), "chaos-end");
        Runtime.getRuntime().addShutdownHook(hook);
        return new ShutdownHook(hook);
    }

    private static void end(ChaosTarget target) {
        try {
            target.close();
        } catch (Exception e) {
            System.err.println("cannot stop the whole cluster: " + e);
        }
    }

    @Override
    public void close() {
        try {
            boolean unused = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down, so the hook is running.
        }
    }
}
