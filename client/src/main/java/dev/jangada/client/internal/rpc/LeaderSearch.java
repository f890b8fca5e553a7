package dev.jangada.client.internal.rpc;

import dev.jangada.client.InterruptedCallException;
import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.rpc.CallFailure.Contact;
import dev.jangada.protocol.HostPort;
import dev.jangada.security.Credentials;
import dev.jangada.security.CredentialsException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gets one answer from the leader. It follows leader hints, otherwise tries each master in turn, pauses after each
 * full pass, and gives up at the {@link ClientTimeouts}. A slow master's call stays open while the others are asked.
 * One thread owns the search; only {@link #progressed} may be called from others.
 */
final class LeaderSearch {
    /** How long to wait for one master before also asking another. A paused process still accepts connections. */
    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(4);

    /** A call that is silent for this long is repeated, because its connection may be dead. The time then doubles. */
    static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    private static final Duration FIRST_NOTICE = Duration.ofSeconds(5);
    private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(15);
    private static final long MIN_PAUSE_MILLIS = 25;
    private static final long MAX_PAUSE_MILLIS = 200;

    /** Pausing for this part of the time so far finds a new leader soon after its election. */
    private static final int PAUSE_DIVISOR = 10;

    private final ClusterView view;
    private final ClientTimeouts timeouts;
    private final String call;
    private final Consumer<String> notices;
    private final RunningClock clock;
    private final Map<HostPort, CallFailure> responses = new LinkedHashMap<>();
    private final Set<HostPort> askedThisRound = new HashSet<>();
    private final Set<HostPort> authenticationFailures = new HashSet<>();
    private final Set<HostPort> seenRunning = new HashSet<>();
    private final AtomicBoolean hasProgressed = new AtomicBoolean();
    private Duration startedAt = Duration.ZERO;
    private Duration runningAt = Duration.ZERO;
    private Duration leaderAt = Duration.ZERO;
    private Duration nextNotice = FIRST_NOTICE;
    private boolean mayHaveTakenEffect;
    private HostPort target;

    /**
     * Starts a search.
     *
     * @param call the name of the request, for messages
     * @param notices receives messages for the user when the search takes long
     */
    LeaderSearch(ClusterView view, ClientTimeouts timeouts, String call, Consumer<String> notices, RunningClock clock) {
        this.view = view;
        this.timeouts = timeouts;
        this.call = call;
        this.notices = notices;
        this.clock = clock;
        this.target = view.leader().orElseGet(() -> view.masters().get(0));
        restart();
    }

    private record OpenCall<T>(PendingCall<T> call, Duration startedAt) {}

    /**
     * Calls masters until one of them succeeds. That call is left open, and all others are cancelled.
     *
     * @param maxSilence the running time without progress after which a call is repeated
     * @param fallback called after each failure; it may end the search with an answer or an exception
     * @throws JangadaException if a failure is final or a timeout has expired
     */
    <T> T run(Function<HostPort, CompletableFuture<T>> start, Duration maxSilence, Supplier<Optional<T>> fallback) {
        Map<HostPort, OpenCall<T>> open = new HashMap<>();
        Duration silence = maxSilence;
        try {
            while (true) {
                OpenCall<T> current = open.computeIfAbsent(
                        target, master -> new OpenCall<>(new PendingCall<>(() -> start.apply(master)), clock.now()));
                // A short timeout must leave time for the other masters.
                Duration turn = Collections.min(
                        List.of(RESPONSE_TIMEOUT, timeouts.total().dividedBy(4)));
                clock.await(
                        turn,
                        nanos -> current.call.awaitEnd(nanos) || answered(open).isPresent());
                Optional<HostPort> winner = answered(open);
                if (winner.isPresent()) {
                    target = winner.get();
                    restart();
                    return open.remove(target).call.answer().orElseThrow();
                }
                Optional<Throwable> error = current.call.error();
                if (hasProgressed.getAndSet(false)) {
                    restart();
                    continue;
                }
                Duration silentSince = Collections.max(List.of(startedAt, current.startedAt));
                if (error.isPresent() || since(silentSince).compareTo(silence) >= 0) {
                    open.remove(target);
                    current.call.close();
                    silence = error.isPresent() ? silence : silence.multipliedBy(2);
                }
                failed(error.map(CallFailure::of).orElseGet(CallFailure::silent));
                Optional<T> instead = fallback.get();
                if (instead.isPresent()) {
                    return instead.get();
                }
            }
        } catch (InterruptedException e) {
            throw interrupted();
        } finally {
            open.values().forEach(other -> other.call.close());
        }
    }

    private static <T> Optional<HostPort> answered(Map<HostPort, OpenCall<T>> open) {
        return open.entrySet().stream()
                .filter(entry -> entry.getValue().call.answer().isPresent())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Reports that the leader has accepted more of the request, which restarts the timeouts. */
    void progressed() {
        hasProgressed.set(true);
    }

    /** Returns the master to try next. */
    HostPort target() {
        return target;
    }

    /** Returns the running time since the leader last responded, or else since the search started. */
    Duration elapsed() {
        return since(startedAt);
    }

    private Duration since(Duration time) {
        return clock.now().minus(time);
    }

    /** Returns whether a leader may have executed one of the failed calls. */
    boolean mayHaveTakenEffect() {
        return mayHaveTakenEffect;
    }

    /** Returns the masters that refused their last call, and are therefore responsive. */
    List<HostPort> responsive() {
        return responses.keySet().stream()
                .filter(master -> has(master, Contact.REFUSED))
                .toList();
    }

    /** Returns whether a master names a leader to which this client cannot connect. */
    boolean isLeaderUnreachable() {
        return hints().anyMatch(master -> has(master, Contact.NONE));
    }

    /** Returns the leaders that the masters have named. */
    private Stream<HostPort> hints() {
        return responses.values().stream()
                .filter(response -> response.kind() != CallFailure.Kind.REFERRED)
                .flatMap(response -> response.hint().stream());
    }

    private boolean has(HostPort master, Contact contact) {
        CallFailure last = responses.get(master);
        return last != null && last.contact() == contact;
    }

    /** Returns the leader, if it is overloaded, or if a master names it and it accepts connections. */
    private Optional<HostPort> slowLeader() {
        return responses.entrySet().stream()
                .filter(response -> response.getValue().kind() == CallFailure.Kind.LATER)
                .map(Map.Entry::getKey)
                .findFirst()
                .or(() -> hints().filter(master -> !has(master, Contact.NONE)).findFirst());
    }

    /** Restarts the search and its timeouts, after a leader has responded. */
    private void restart() {
        if (!nextNotice.equals(FIRST_NOTICE)) {
            notices.accept("a master is responding again, after " + seconds(elapsed()));
        }
        nextNotice = FIRST_NOTICE;
        startedAt = clock.now();
        runningAt = startedAt;
        leaderAt = startedAt;
        askedThisRound.clear();
        responses.clear();
        authenticationFailures.clear();
    }

    /**
     * Records a failure of the current target and selects the next one, pausing if necessary.
     *
     * @throws JangadaException if the failure is final or a timeout has expired
     */
    void failed(CallFailure failure) {
        mayHaveTakenEffect |= failure.contact() == Contact.UNKNOWN;
        if (failure.kind() == CallFailure.Kind.FINAL) {
            throw failure.refusal().orElseThrow();
        }
        responses.put(target, failure);
        if (hasExpired()) {
            throw failure.refusal().orElseGet(this::giveUp);
        }
        if (elapsed().compareTo(nextNotice) >= 0) {
            checkCredentials();
            nextNotice = elapsed().plus(NOTICE_INTERVAL);
            notices.accept(describe("no leader has responded for ") + ". Still trying");
        }
        if (failure.kind() == CallFailure.Kind.LATER) {
            pause(elapsed()); // An overloaded leader is asked half as often each time.
            return;
        }
        if (failure.refusal().isPresent()
                && authenticationFailures.add(target)
                && 2 * authenticationFailures.size() > view.masters().size()) {
            throw failure.refusal().get();
        }
        view.forgetLeader(target);
        askedThisRound.add(target);
        target = choose(failure.hint());
    }

    private boolean hasExpired() {
        boolean hasLeader = slowLeader().isPresent();
        boolean hasComeUp = !has(target, Contact.NONE) && seenRunning.add(target);
        long running = responses.keySet().stream()
                .filter(master -> !has(master, Contact.NONE))
                .count();
        if (hasLeader) {
            leaderAt = clock.now();
        }
        if (hasLeader || hasComeUp || 2 * running > view.masters().size()) {
            runningAt = clock.now();
        }
        return since(runningAt).compareTo(timeouts.down()) >= 0
                || since(leaderAt).compareTo(timeouts.leaderless()) >= 0
                || elapsed().compareTo(timeouts.total()) >= 0;
    }

    /** A master that did not answer in time gets its next turn at once if another master still follows it. */
    private HostPort choose(Optional<HostPort> hint) {
        if (hint.isPresent()
                && (!askedThisRound.contains(hint.get()) || CallFailure.silent().equals(responses.get(hint.get())))) {
            return hint.get();
        }
        Optional<HostPort> unasked = firstUnasked();
        if (unasked.isPresent()) {
            return unasked.get();
        }
        pause(elapsed().dividedBy(PAUSE_DIVISOR));
        askedThisRound.clear();
        return hint.orElseGet(() -> nextAfter(target));
    }

    private Optional<HostPort> firstUnasked() {
        return view.masters().stream()
                .filter(master -> !askedThisRound.contains(master))
                .findFirst();
    }

    private HostPort nextAfter(HostPort master) {
        List<HostPort> masters = view.masters();
        return masters.get((masters.indexOf(master) + 1) % masters.size());
    }

    private void pause(Duration wanted) {
        long millis = Math.max(MIN_PAUSE_MILLIS, Math.min(MAX_PAUSE_MILLIS, wanted.toMillis()));
        try {
            clock.await(Duration.ofMillis(millis), nanos -> {
                TimeUnit.NANOSECONDS.sleep(nanos);
                return false;
            });
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static InterruptedCallException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedCallException("a leader");
    }

    /**
     * Validates the credentials only when a call fails or is slow, because it adds a tenth of a second to a command.
     */
    private void checkCredentials() {
        try {
            view.security().credentials().ifPresent(Credentials::checked);
        } catch (CredentialsException e) {
            throw new RefusedException(
                    RefusedException.Reason.NOT_ALLOWED, e.getMessage() + ": copy the whole profile again", e);
        }
    }

    private JangadaException giveUp() {
        checkCredentials();
        return new NoLeaderException(describe("no leader could be reached within ")
                + (slowLeader().isPresent()
                        ? ". Check the load and the disks of the masters"
                        : ". Check the addresses, and that a majority of the masters is running")
                + ", or wait longer with --client-timeout or " + Jangada.TIMEOUT_VARIABLE);
    }

    /** Says what is slow: the leader, the election or this process. */
    private String describe(String withoutLeader) {
        Duration skipped = clock.skipped();
        return slowLeader()
                        .map(leader -> "the leader " + leader + " is slow, and has not served " + call + " for ")
                        .orElse(withoutLeader)
                + seconds(elapsed())
                + (skipped.toSeconds() > 0
                        ? ", not counting " + seconds(skipped) + " in which this process was paused or short of CPU"
                        : "")
                + responses.entrySet().stream()
                        .map(response ->
                                response.getKey() + ": " + response.getValue().text())
                        .collect(Collectors.joining("; ", ": ", ""));
    }

    private static String seconds(Duration time) {
        return Math.max(1, Math.round(time.toMillis() / 1000.0)) + " s";
    }
}
