package dev.jangada.benchmarks.support;

import dev.jangada.client.NoLeaderException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for a state of a cluster, by calling a probe once in each {@code interval} until the {@code timeout}. */
public final class Poller {
    private final Duration interval;
    private final Duration timeout;

    public Poller(Duration interval, Duration timeout) {
        this.interval = interval;
        this.timeout = timeout;
    }

    /** Returns the first value that {@code probe} finds. {@code what} names it in the message of a timeout. */
    public <T> T await(String what, Supplier<Optional<T>> probe) throws InterruptedException {
        Instant deadline = Instant.now().plus(timeout);
        while (Instant.now().isBefore(deadline)) {
            try {
                Optional<T> found = probe.get();
                if (found.isPresent()) {
                    return found.get();
                }
            } catch (NoLeaderException e) {
                // Expected during an election. The deadline bounds the retries.
            }
            Thread.sleep(interval.toMillis());
        }
        throw new IllegalStateException("timed out after " + timeout.toSeconds() + " s waiting for " + what);
    }
}
