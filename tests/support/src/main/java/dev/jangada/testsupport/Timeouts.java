package dev.jangada.testsupport;

import java.time.Duration;

/**
 * How long a test waits before it fails. A passing test never uses up a timeout, so they are generous. On a slow
 * machine, {@code -Dtest.timeout.scale=2} doubles all of them.
 *
 * <p>A duration that is the subject of a test, such as a lease or a promised time to exit, stays in that test.
 */
public final class Timeouts {
    private static final double SCALE = scale(System.getProperty("test.timeout.scale", "1"));

    /** 30 seconds, for a thread, a call or a server in the test's own JVM. It is also Awaitility's default. */
    public static final Duration SHORT = scaled(30);

    /** 90 seconds, for another process to start, answer or exit. */
    public static final Duration MEDIUM = scaled(90);

    /** 4 minutes, for a job on a cluster, including its recovery from faults. */
    public static final Duration LONG = scaled(240);

    private Timeouts() {}

    private static double scale(String text) {
        if (!text.matches("[0-9]*[.]?[0-9]+") || Double.parseDouble(text) == 0) {
            throw new IllegalArgumentException(
                    "test.timeout.scale must be a positive number such as 2 or 0.5, but is '" + text + "'");
        }
        return Double.parseDouble(text);
    }

    private static Duration scaled(int seconds) {
        return Duration.ofSeconds((long) Math.ceil(seconds * SCALE));
    }
}
