package dev.jangada.worker.shuffle;

import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.SegmentUnavailableException;
import dev.jangada.formats.BulkInputStream;
import dev.jangada.protocol.ConnectBackoff;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.FetchAnswer;
import dev.jangada.protocol.v1.FetchRequest;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches map outputs from one other worker for one attempt. Requests are pipelined and answered in order, so small
 * segments do not cost a round trip each. If the connection breaks, the fetch resumes on a new one. Used by one thread.
 */
final class ShuffleClient implements Closeable {

    /** The maximum number of outstanding requests. */
    static final int REQUESTS_AHEAD = 32;

    /** The least number of tries per segment. */
    static final int MAX_TRIES = 3;

    /** Outlives the attempts, so that a later one waits longer for a slow worker. */
    private static final ConnectBackoff BACKOFF = new ConnectBackoff();

    private static final long PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 500;

    /** How often a pause checks for news from the leader. The attempt holds a slot that can replace the lost output. */
    private static final long PAUSE_POLL_MILLIS = 10;

    /** Supplies the worker's latest address. */
    private final Supplier<String> latestAddress;

    private final Predicate<AttemptRef> isLost;
    private final ShuffleClientTls tls;

    private final RetryRule retryRule;
    /**
     * The requests whose segments are not completely read. The first is the current one, with the offset at which to
     * resume.
     */
    private final Deque<FetchRequest> asked = new ArrayDeque<>();

    private @Nullable ShuffleConnection connection;
    private String address;
    private int failures;
    private ConnectBackoff.Turn turn;
    /** When the connection was begun, on the monotonic clock. */
    private long connectNanos;
    /** When the caller began to wait, on the monotonic clock. */
    private long waitsSinceNanos;

    /** The length of the current segment, or -1 until its response header has arrived. */
    private long total = -1;

    private long delivered;
    /** Whether the connection is positioned in the data of the current segment. */
    private boolean isAnswered;

    /** Decides whether to try again after {@link #MAX_TRIES} failures. */
    @FunctionalInterface
    interface RetryRule {
        boolean triesAgain(AttemptRef output, long failingMillis);
    }

    ShuffleClient(String address, ShuffleClientTls tls) {
        this(() -> address, tls, output -> false, (output, millis) -> false);
    }

    /** Creates a client that stops waiting for an output once {@code isLost} returns true for it. */
    ShuffleClient(
            Supplier<String> latestAddress, ShuffleClientTls tls, Predicate<AttemptRef> isLost, RetryRule retryRule) {
        this.retryRule = retryRule;

        this.tls = tls;
        this.isLost = isLost;
        this.latestAddress = latestAddress;
        this.address = latestAddress.get();
        this.turn = BACKOFF.next(address);
    }

    private boolean isLost() {
        return isLost.test(asked.element().getMap());
    }

    private boolean hasMoved() {
        return !address.equals(latestAddress.get());
    }

    /** Returns the number of outstanding requests. */
    int asked() {
        return asked.size();
    }

    /** Returns the map tasks of the outstanding requests. The first is the current one. */
    List<Integer> outstanding() {
        return asked.stream().map(request -> request.getMap().getIndex()).toList();
    }

    /** Requests more segments without waiting for them. */
    void ask(List<FetchRequest> requests) {
        asked.addAll(requests);
        try {
            if (connection == null) {
                connect();
            } else {
                send(connection, requests);
            }
        } catch (IOException e) {
            failed(e); // The next read retries.
        }
    }

    private ShuffleConnection connect() throws IOException {
        turn = BACKOFF.next(address);
        int factor = turn.factor();
        connectNanos = System.nanoTime();
        ShuffleConnection opened = ShuffleConnection.open(
                address,
                (int) ConnectBackoff.FIRST.toMillis() * factor,
                tls,
                asked.element().getHolder().getWorker(),
                new FetchTimeout(() -> isLost() || hasMoved(), factor));
        connection = opened;
        send(opened, asked);
        return opened;
    }

    private static void send(ShuffleConnection connection, Collection<FetchRequest> requests) throws IOException {
        for (FetchRequest request : requests) {
            connection.request(request);
        }
        connection.flush();
    }

    /**
     * Returns the oldest outstanding segment, and blocks until its header arrives. The previous segment must have been
     * closed.
     */
    Segment.Streamed next() throws SegmentUnavailableException {
        int map = asked.element().getMap().getIndex();
        waitsSinceNanos = System.nanoTime();
        try {
            while (total < 0) {
                begin();
            }
        } catch (IOException e) {
            throw new SegmentUnavailableException(map, e);
        }
        return new Segment.Streamed(map, total, new Content());
    }

    private void begin() throws IOException {
        try {
            answered();
        } catch (IOException e) {
            retry(e);
        }
    }

    /** Returns a connection that is positioned in the data of the current segment. Connects if necessary. */
    private ShuffleConnection answered() throws IOException {
        if (connection == null && failures > 0 && isLost()) {
            throw FetchException.broken("it does not answer, and its output has been declared lost", null);
        }
        ShuffleConnection open = connection == null ? connect() : connection;
        if (!isAnswered) {
            FetchAnswer answer = open.responses().next();

            if (!answer.getRefusal().isEmpty()) {
                throw FetchException.gone(answer.getRefusal(), null);
            }
            if (total >= 0 && total != answer.getTotalBytes()) {
                throw FetchException.gone("the segment's length changed during the fetch", null);
            }
            total = answer.getTotalBytes();
            isAnswered = true;
        }
        return open;
    }

    private int read(byte[] target, int offset, int length) throws IOException {
        waitsSinceNanos = System.nanoTime();
        while (delivered < total) {
            try {
                int count = answered().responses().read(target, offset, (int) Math.min(length, total - delivered));
                delivered += count;
                return count;
            } catch (IOException e) {
                retry(e);
            }
        }
        return -1;
    }

    private void failed(IOException cause) {
        if (cause instanceof SocketTimeoutException && !isLost() && !hasMoved()) {
            BACKOFF.expired(turn);
        }
        disconnect();
        failures++;
    }

    private void retry(IOException cause) throws IOException {
        failed(cause);
        String message = address + ": " + cause.getMessage();
        if (cause instanceof FetchException fetch && fetch.isGone()) {
            throw FetchException.gone(message, cause);
        }
        pauseUnlessLost(Math.min(MAX_PAUSE_MILLIS, PAUSE_MILLIS * failures));
        if (hasMoved()) { // Failures at the old address say nothing about the worker.
            address = latestAddress.get();
            failures = 0;
        }
        long failingMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - waitsSinceNanos);
        if (isLost()
                || (failures >= MAX_TRIES
                        && !retryRule.triesAgain(asked.element().getMap(), failingMillis))) {
            throw FetchException.broken(message, cause);
        }
    }

    private void pauseUnlessLost(long millis) throws InterruptedIOException {
        try {
            for (long left = millis; left > 0 && !isLost(); left -= PAUSE_POLL_MILLIS) {
                TimeUnit.MILLISECONDS.sleep(PAUSE_POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the attempt was told to stop");
        }
    }

    /** Closes the connection. The next connection repeats all outstanding requests, and resumes the current segment. */
    private void disconnect() {
        close();
        connection = null;
        isAnswered = false;
        asked.addFirst(asked.remove().toBuilder().setOffset(delivered).build());
    }

    private void finish() {
        if (delivered < total) {
            disconnect(); // Discard the unread rest of the segment.
        } else {
            BACKOFF.succeeded(turn, Duration.ofNanos(System.nanoTime() - connectNanos));
        }
        asked.remove();
        total = -1;
        delivered = 0;
        isAnswered = false;
        failures = 0;
    }

    @Override
    public void close() {
        if (connection != null) {
            try {
                connection.close();
            } catch (IOException e) {
                // No data is lost if closing fails.
            }
        }
    }

    /** The data of the current segment. */
    private final class Content extends BulkInputStream {

        private boolean isClosed;

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return length == 0 ? 0 : ShuffleClient.this.read(target, offset, length);
        }

        @Override
        public void close() {
            if (!isClosed) {
                isClosed = true;
                finish();
            }
        }
    }
}
