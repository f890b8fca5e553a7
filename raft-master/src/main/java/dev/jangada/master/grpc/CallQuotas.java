package dev.jangada.master.grpc;

import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;

/** Limits each user's concurrent calls and call rate at one master. The rate limit is a token bucket. Thread-safe. */
final class CallQuotas {
    /** Half the number of job watches that a leader serves. */
    static final int MAX_OPEN_CALLS = 500;

    static final int MAX_CALLS_PER_SECOND = 1_000;
    private static final int MAX_TRACKED_USERS = 1_000;

    private final LongSupplier nanos;
    private final Map<String, Quota> people = new HashMap<>();

    private static final class Quota {
        private int open;
        private double spent;
        private long at;
    }

    CallQuotas(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Counts a call as open until {@link #end}. Throws if the user is over quota. */
    synchronized void begin(String person) {
        if (people.size() > MAX_TRACKED_USERS) {
            people.values().removeIf(quota -> quota.open == 0);
        }
        Quota quota = people.computeIfAbsent(person, first -> new Quota());
        long now = nanos.getAsLong();
        quota.spent = quota.spent == 0 ? 0 : Math.max(0, quota.spent - (now - quota.at) / 1e9 * MAX_CALLS_PER_SECOND);
        quota.at = now;
        if (quota.open >= MAX_OPEN_CALLS || quota.spent >= MAX_CALLS_PER_SECOND) {
            throw Errors.exception(
                    ErrorCode.OVERLOADED,
                    person + " has " + MAX_OPEN_CALLS + " calls open, or makes more than " + MAX_CALLS_PER_SECOND
                            + " per second: reduce the number of calls");
        }
        quota.open++;
        quota.spent++;
    }

    synchronized void end(String person) {
        Objects.requireNonNull(people.get(person)).open--;
    }
}
