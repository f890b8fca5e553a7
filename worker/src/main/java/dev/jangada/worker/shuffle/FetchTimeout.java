package dev.jangada.worker.shuffle;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Limits how long a fetch waits for a worker that sends nothing.
 *
 * <p>The wait ends after {@link #MAX_MILLIS}, or as soon as the leader declares the output lost. A hung worker
 * therefore delays a job no more than a killed one does, plus the time that the leader needs to suspect it.
 */
final class FetchTimeout {
    /** The policy for connections that fetch no output. */
    static final FetchTimeout TIMEOUT_ONLY = new FetchTimeout(() -> false, 1);

    /** The socket's read timeout, which is how often {@link #isLost} is checked. */
    static final int POLL_MILLIS = 500;

    static final int MAX_MILLIS = 10_000;

    /** Tests whether the output being read has been declared lost, or its worker has a new address. */
    private final BooleanSupplier isLost;

    /** Multiplies the time, for a worker that has been too slow before. */
    private final int factor;

    FetchTimeout(BooleanSupplier isLost, int factor) {
        this.isLost = isLost;
        this.factor = factor;
    }

    BooleanSupplier isLost() {
        return isLost;
    }

    int factor() {
        return factor;
    }

    /** A blocking operation that can be repeated after a read timeout. */
    @FunctionalInterface
    interface Read {
        int run() throws IOException;
    }

    /** Repeats {@code read} until it returns, or until the wait ends. */
    int await(Read read) throws IOException {
        for (int waited = POLL_MILLIS; ; waited += POLL_MILLIS) {
            try {
                return read.run();
            } catch (SocketTimeoutException e) {
                if (waited >= MAX_MILLIS * factor || isLost.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    /** Returns a stream whose block reads wait as {@link #await} does. */
    InputStream around(InputStream socket) {
        return new FilterInputStream(socket) {
            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return await(() -> in.read(target, offset, length));
            }
        };
    }
}
