package dev.jangada.cli.terminal;

/**
 * A shutdown hook that runs on SIGINT or SIGTERM unless it has been closed. The action runs concurrently with the
 * command, which stops reporting its own errors from then on.
 */
public final class InterruptHook implements AutoCloseable {
    private static volatile boolean ending;

    private final Thread hook;

    public InterruptHook(Runnable action) {
        hook = new Thread(
                () -> {
                    markEnding();
                    action.run();
                },
                "interrupt");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Records that the process is shutting down. Call this from shutdown hooks that do not use this class. */
    public static void markEnding() {
        ending = true;
    }

    /** Returns whether the process is shutting down. Later failures are side effects and are not reported. */
    public static boolean isEnding() {
        return ending;
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // Shutdown has begun, so the hook is running or has already run.
        }
    }
}
