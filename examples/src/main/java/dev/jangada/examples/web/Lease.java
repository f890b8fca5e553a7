package dev.jangada.examples.web;

import dev.jangada.api.WriteOnceStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A lease that lets only one attempt at a time compute an entry of the write-once store. Not thread-safe.
 *
 * <p>The lease is a sequence of numbered entries. The holder renews it by adding one every second. An attempt that sees
 * no renewal for five seconds assumes that the holder has died, and takes over by adding the next entry. The protocol
 * does not compare the clocks of different hosts.
 */
final class Lease {
    private static final Duration RENEWAL = Duration.ofSeconds(1);
    private static final Duration EXPIRY = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 100;

    private final WriteOnceStore store;
    private final String name;
    private final byte[] holder = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
    private int next;

    Lease(WriteOnceStore store, String name) {
        this.store = store;
        this.name = name;
    }

    /**
     * Waits until another attempt has created the entry and returns it, or acquires the lease and returns empty. In the
     * second case, the caller must create the entry.
     */
    Optional<byte[]> readOrAcquire() throws InterruptedException {
        Optional<byte[]> entry = store.read(name);
        while (entry.isEmpty() && !extend()) {
            long end = System.nanoTime() + EXPIRY.toNanos();
            while (entry.isEmpty()
                    && System.nanoTime() - end < 0
                    && store.read(nextName()).isEmpty()) {
                Thread.sleep(POLL_MILLIS);
                entry = store.read(name);
            }
        }
        return entry;
    }

    /** Renews the lease until {@code work} completes, and returns its result. The work must have its own timeout. */
    <T> T holdUntil(Future<T> work) throws InterruptedException, ExecutionException {
        while (true) {
            try {
                return work.get(RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                extend();
            }
        }
    }

    private boolean extend() {
        boolean isMine = Arrays.equals(store.create(nextName(), holder), holder);
        next++;
        return isMine;
    }

    private String nextName() {
        return "lease " + next + " " + name;
    }
}
