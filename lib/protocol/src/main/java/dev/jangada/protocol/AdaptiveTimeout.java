package dev.jangada.protocol;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * A timeout that doubles whenever it expires, like the retransmission timeout of TCP (RFC 6298, section 5.5). An
 * operation that is repeated under it completes in the end, however slow it is. Thread-safe.
 */
public final class AdaptiveTimeout {
    private static final Duration MAX = Duration.ofHours(1);

    /** After a success, the timeout is at most this many times as long as the operation took. */
    private static final int MARGIN = 4;

    private final Duration initial;
    private Duration current;

    /** Creates a timeout that is never shorter than {@code initial}, and grows to at most an hour. */
    public AdaptiveTimeout(Duration initial) {
        this.initial = initial;
        this.current = initial;
    }

    /** Returns the time that the next operation gets. */
    public synchronized Duration current() {
        return current;
    }

    /** Records that an operation was abandoned after {@code given}. Operations that expire together double it once. */
    public synchronized void expired(Duration given) {
        current = Collections.max(List.of(current, Collections.min(List.of(given.multipliedBy(2), MAX))));
    }

    /** Records that an operation has ended by itself. */
    public synchronized void completed(Duration took) {
        current = Collections.max(List.of(initial, Collections.min(List.of(current, took.multipliedBy(MARGIN)))));
    }
}
