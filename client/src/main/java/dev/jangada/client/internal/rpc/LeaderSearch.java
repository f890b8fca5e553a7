package dev.jangada.client.internal.rpc;

import dev.jangada.client.InterruptedCallException;
import dev.jangada.client.JangadaException;
import dev.jangada.client.NoLeaderException;
import dev.jangada.client.RefusedException;
import dev.jangada.client.address.HostPort;
import dev.jangada.security.Credentials;
import dev.jangada.security.CredentialsException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds the leader for one call. It follows leader hints, otherwise tries each master in turn, backs off after each
 * full pass, and gives up at the timeout. Not thread-safe.
 */
final class LeaderSearch {
    private static final long FIRST_PAUSE_MILLIS = 25;
    private static final long MAX_PAUSE_MILLIS = 200;

    private final ClusterView view;
    private final Map<HostPort, String> responses = new LinkedHashMap<>();
    private final Set<HostPort> askedThisRound = new HashSet<>();
    private final Set<HostPort> authenticationFailures = new HashSet<>();
    private final Duration timeout;
    private long startedNanos;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private HostPort target;

    LeaderSearch(ClusterView view, Duration timeout) {
        this.view = view;
        this.timeout = timeout;
        this.startedNanos = System.nanoTime();
        this.target = view.leader().orElseGet(() -> view.masters().get(0));
    }

    /** Returns the master to try next. */
    HostPort target() {
        return target;
    }

    /** Returns the time until the timeout, but at least one millisecond. */
    Duration remaining() {
        return Duration.ofNanos(Math.max(
                1_000_000, TimeUnit.NANOSECONDS.convert(timeout) - elapsed().toNanos()));
    }

    /** Returns the time since the search started. */
    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startedNanos);
    }

    /** Restarts the search and its timeout, after a leader has responded. */
    void restart() {
        startedNanos = System.nanoTime();
        pauseMillis = FIRST_PAUSE_MILLIS;
        askedThisRound.clear();
        responses.clear();
        authenticationFailures.clear();
    }

    /**
     * Records a failure of the current target and selects the next one, pausing if necessary.
     *
     * @throws JangadaException if the failure is final or the timeout has expired
     */
    void failed(CallFailure failure) {
        if (failure.kind() == CallFailure.Kind.FINAL) {
            throw failure.refusal().orElseThrow();
        }
        responses.put(target, failure.text());
        if (elapsed().compareTo(timeout) >= 0) {
            throw failure.refusal().orElseGet(this::giveUp);
        }
        if (failure.kind() == CallFailure.Kind.LATER) {
            pause();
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

    /**
     * A master that did not answer in time is asked again if another master still follows it. The delay was then
     * probably in this process, and connecting to the remaining masters could use up the timeout.
     */
    private HostPort choose(Optional<HostPort> hint) {
        if (hint.isPresent()
                && (!askedThisRound.contains(hint.get()) || CallFailure.SILENT.equals(responses.get(hint.get())))) {
            return hint.get();
        }
        Optional<HostPort> unasked = firstUnasked();
        if (unasked.isPresent()) {
            return unasked.get();
        }
        pause();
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

    private void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(Math.min(pauseMillis, remaining().toMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedCallException("a leader");
        }
        pauseMillis = Math.min(MAX_PAUSE_MILLIS, pauseMillis * 2);
    }

    private JangadaException giveUp() {
        try {
            // Validate the credentials only now, because it adds a tenth of a second to a command.
            view.security().credentials().ifPresent(Credentials::checked);
        } catch (CredentialsException e) {
            return new RefusedException(
                    RefusedException.Reason.NOT_ALLOWED, e.getMessage() + ": copy the whole profile again", e);
        }
        StringBuilder text = new StringBuilder("no leader could be reached within ")
                .append(Math.max(1, timeout.toMillis()) / 1000.0)
                .append(" s:");
        responses.forEach((master, what) ->
                text.append(' ').append(master).append(": ").append(what).append(';'));
        text.setLength(text.length() - 1);
        return new NoLeaderException(text.append(". Check the addresses, and that a majority of the masters is running")
                .toString());
    }
}
