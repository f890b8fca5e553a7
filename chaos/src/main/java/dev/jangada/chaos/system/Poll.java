package dev.jangada.chaos.system;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition by polling it. An interrupt ends the wait like a timeout, and stays set. */
public final class Poll {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private Poll() {}

    /** Waits until a condition holds. Returns false on timeout. */
    public static boolean until(BooleanSupplier condition, Duration timeout) {
        return forValue(() -> Optional.of(condition.getAsBoolean()).filter(holds -> holds), timeout, INTERVAL)
                .isPresent();
    }

    /** Waits until {@code source} returns a value. Returns empty on timeout. */
    public static <T> Optional<T> forValue(Supplier<Optional<T>> source, Duration timeout, Duration interval) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Optional<T> found = source.get();
        while (found.isEmpty()
                && System.nanoTime() < deadline
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(interval.toNanos());
            found = source.get();
        }
        return found;
    }
}
