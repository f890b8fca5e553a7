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
 * Lets one attempt at a time work on a note. The lease is a row of numbered notes: its holder adds one each second, and whoever sees
 * none added for five seconds takes the holder for dead and adds the next. No clocks are compared. Used by one thread.
 */
final class Lease {
    private static final Duration RENEWAL = Duration.ofSeconds(1);
    private static final Duration EXPIRY = Duration.ofSeconds(5);
    private static final long POLL_MILLIS = 100;

    private final WriteOnceStore notes;
    private final String name;
    private final byte[] holder = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
    private int next;

    Lease(WriteOnceStore notes, String name) {
        this.notes = notes;
        this.name = name;
    }

    /** The note, once another attempt has created it; empty if this one holds the lease now, and is to create it. */
    Optional<byte[]> readOrAcquire() throws InterruptedException {
        Optional<byte[]> note = notes.read(name);
        while (note.isEmpty() && !extend()) {
            long end = System.nanoTime() + EXPIRY.toNanos();
            while (note.isEmpty()
                    && System.nanoTime() - end < 0
                    && notes.read(nextName()).isEmpty()) {
                Thread.sleep(POLL_MILLIS);
                note = notes.read(name);
            }
        }
        return note;
    }

    /** Keeps the lease until some work is done, which must end by itself. */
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
        boolean isMine = Arrays.equals(notes.create(nextName(), holder), holder);
        next++;
        return isMine;
    }

    private String nextName() {
        return "lease " + next + " " + name;
    }
}
