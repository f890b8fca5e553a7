package dev.jangada.worker.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.jangada.protocol.v1.WorkerMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends Hellos to the masters until one of them welcomes the worker.
 *
 * <p>Each round asks each master at most once, so redirects cannot loop. A master that does not answer delays the
 * search by one second: its Hello stays open while the others are asked. The first Welcome wins. Concurrent Hellos are
 * safe because their content changes only while the worker is attached.
 *
 * <p>Times are in nanoseconds of the caller's clock. Not thread-safe.
 */
final class LeaderSearch {
    /** A follower holds a Hello for up to 800 ms, so a master that is silent for longer may never answer. */
    private static final long HEDGE = MILLISECONDS.toNanos(1_000);

    /** Shorter than the lease, so that a stranded connection to the leader is replaced before the worker is fenced. */
    private static final long HELLO_TIMEOUT = MILLISECONDS.toNanos(4_000);

    /**
     * Gives more time to the first search, whose TLS handshakes are slow, and to a master whose last Hello has failed.
     */
    private static final int SLOW_FACTOR = 3;

    /** Limits the timeout of a Hello to about an hour. */
    private static final int MAX_DOUBLINGS = 8;

    /**
     * For this long after losing the leader, rounds follow each other quickly, because an election takes about a
     * second.
     */
    private static final long EAGER = MILLISECONDS.toNanos(4_000);

    private static final long EAGER_PAUSE = MILLISECONDS.toNanos(50);

    private final List<String> configured;
    private final MasterStream.Network network;
    private final Supplier<WorkerMessage> newHello;
    private final LeaderConnection.Backoff pauses;
    private final Set<String> masters;
    private final Map<String, Hello> open = new LinkedHashMap<>();
    private final Set<String> askedThisRound = new HashSet<>();
    private final Set<String> answered = new HashSet<>();
    private final Set<String> failed = new LinkedHashSet<>();
    /** How many Hellos in a row each master has left unanswered. */
    private final Map<String, Integer> timeouts = new HashMap<>();

    private @Nullable String hint;
    private @Nullable MasterStream latest;
    private int position;
    private int slowness = SLOW_FACTOR;
    private long beganAt;
    private long askAt;
    private String lastError = "no master has been contacted yet";

    private record Hello(MasterStream stream, long sentAt, long timeout, boolean isConnected) {
        /**
         * The master gets the Hello only after the handshake, which on a busy machine can use up most of the timeout.
         */
        Hello at(long now) {
            return isConnected || !stream.isReady()
                    ? this
                    : new Hello(stream, sentAt, Math.max(timeout, now - sentAt + HELLO_TIMEOUT), true);
        }
    }

    LeaderSearch(
            List<String> configured,
            MasterStream.Network network,
            Supplier<WorkerMessage> newHello,
            LeaderConnection.Backoff pauses) {
        this.configured = List.copyOf(configured);
        this.masters = new LinkedHashSet<>(configured);
        this.network = network;
        this.newHello = newHello;
        this.pauses = pauses;
    }

    /**
     * Records the leader's list of masters. They are asked before the configured ones, which may all have been
     * replaced.
     */
    void learn(List<String> addresses) {
        masters.clear();
        addresses.stream().filter(address -> !address.isEmpty()).forEach(masters::add);
        masters.addAll(configured);
    }

    List<String> masters() {
        return List.copyOf(masters);
    }

    /** Returns the latest reason why the worker has no leader. */
    String lastError() {
        return lastError;
    }

    /** Starts a search whose first round skips the master that was lost. */
    void begin(String lost, String reason, long now) {
        askedThisRound.add(lost);
        lastError = lost + ": " + reason;
        beganAt = now;
        askAt = now;
    }

    /** Records that the leader could not be reached directly, so that the first Hello already asks for a relay. */
    void expectRelayTo(String leader) {
        failed.add(leader);
        answered.addAll(masters);
    }

    /** Asks {@code address} next, if it is not empty. */
    void hint(String address) {
        if (!address.isEmpty()) {
            hint = address;
        }
    }

    /** Sends a Hello to {@code address} now. The next master is asked after {@code waitNanos} without an answer. */
    void ask(String address, long now, long waitNanos) {
        WorkerMessage.Builder hello = newHello.get().toBuilder();
        if (answered.contains(address)) {
            // Request a relay only on the second try, because the leader may be reachable at another configured
            // address.
            hello.getHelloBuilder().addAllUnreachableMasters(unreachable(now));
        }
        MasterStream stream = network.open(address);
        askedThisRound.add(address);
        long timeout = timeout(address);
        open.put(address, new Hello(stream, now, timeout, stream.isReady()));
        latest = stream;
        askAt = now + waitNanos;
        stream.send(hello.build());
    }

    /** Sends a Hello to {@code address} now, and waits for its answer as usual. */
    void ask(String address, long now) {
        ask(address, now, HEDGE * slowness);
    }

    /**
     * Returns the time that the next Hello gets. It doubles from the third unanswered one on, because the connection or
     * the commit of the registration may take any time. A master that is down fails at once, and so causes no backoff.
     */
    private long timeout(String address) {
        int doublings = Math.min(Math.max(0, timeouts.getOrDefault(address, 0) - 1), MAX_DOUBLINGS);
        return (HELLO_TIMEOUT * (failed.contains(address) ? SLOW_FACTOR : slowness)) << doublings;
    }

    private Set<String> unreachable(long now) {
        Set<String> addresses = new LinkedHashSet<>(failed);
        open.forEach((address, hello) -> {
            // A link can fail after the connection is made. The longer timeout of a second Hello would outlast the
            // lease.
            if (hello.stream().isReady() && now - hello.sentAt() < HELLO_TIMEOUT * slowness) {
                addresses.remove(address);
            } else if (now - hello.sentAt() >= HEDGE * slowness) {
                addresses.add(address);
            }
        });
        return addresses;
    }

    /** Returns whether a Hello on {@code stream} waits for its answer. */
    boolean waitsFor(MasterStream stream) {
        Hello hello = open.get(stream.address());
        return hello != null && hello.stream() == stream;
    }

    /** Handles a master's response that is not a Welcome. */
    void refused(MasterStream stream, String reason, long now) {
        answered.add(stream.address());
        failed.remove(stream.address());
        timeouts.remove(stream.address());
        drop(stream, reason, now);
    }

    /** Handles a stream that ended without a response. */
    void failed(MasterStream stream, String reason, long now) {
        failed.add(stream.address());
        drop(stream, reason, now);
    }

    private void drop(MasterStream stream, String reason, long now) {
        open.remove(stream.address());
        stream.close();
        lastError = stream.address() + ": " + reason;
        if (stream == latest || (hint != null && mayAsk(hint))) {
            askAt = Math.min(askAt, now);
        }
    }

    /** Ends the search and closes every stream except {@code winner}. */
    void end(@Nullable MasterStream winner) {
        open.values().stream()
                .map(Hello::stream)
                .filter(stream -> stream != winner)
                .forEach(MasterStream::close);
        open.clear();
        askedThisRound.clear();
        answered.clear();
        failed.clear();
        timeouts.clear();
        hint = null;
        latest = null;
        slowness = 1;
    }

    /** Abandons the Hellos that have timed out, and sends the next one if it is due. */
    void act(long now) {
        open.replaceAll((address, hello) -> hello.at(now));
        for (Hello hello : List.copyOf(open.values())) {
            if (now - hello.sentAt() >= hello.timeout()) {
                timeouts.merge(hello.stream().address(), 1, Integer::sum);
                failed(hello.stream(), "no answer within " + hello.timeout() / 1_000_000 + " ms", now);
            }
        }
        if (now < askAt) {
            return;
        }
        Optional<String> next = next();
        if (next.isPresent()) {
            ask(next.get(), now);
        } else {
            askedThisRound.clear();
            latest = null;
            askAt = now + pause(now);
        }
    }

    private long pause(long now) {
        return (now - beganAt < EAGER ? EAGER_PAUSE : pauses.roundNanos())
                + pauses.jitterNanos().getAsLong();
    }

    private boolean mayAsk(String address) {
        return !askedThisRound.contains(address) && !open.containsKey(address);
    }

    private Optional<String> next() {
        String named = hint;
        if (named != null && mayAsk(named)) {
            hint = null;
            return Optional.of(named);
        }
        List<String> all = new ArrayList<>(masters);
        for (int i = 0; i < all.size(); i++) {
            String address = all.get((position + i) % all.size());
            if (mayAsk(address)) {
                position = (position + i + 1) % all.size();
                return Optional.of(address);
            }
        }
        return Optional.empty();
    }

    /** Returns the time at which {@link #act} must next be called. */
    long dueAt() {
        long due = askAt;
        for (Hello hello : open.values()) {
            due = Math.min(due, hello.sentAt() + hello.timeout());
        }
        return due;
    }
}
