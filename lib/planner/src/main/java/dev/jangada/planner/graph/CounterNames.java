package dev.jangada.planner.graph;

import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.api.text.Utf8;
import java.util.Optional;
import java.util.Set;

/** Validates the names of user counters. They share one namespace with the engine's counters. */
public final class CounterNames {
    private static final int MAX_NAMES = 100;
    private static final int MAX_LENGTH = 100;
    private static final int SHOWN_LENGTH = 20;

    /** New engine counters use this prefix, so that they cannot collide with user counters. */
    private static final String RESERVED_PREFIX = "jangada.";

    private static final Set<String> RESERVED = Set.of(
            "map.input.records",
            "map.input.bytes",
            "map.batched.records",
            "map.output.records",
            "map.output.bytes",
            "combine.input.records",
            "combine.output.records",
            "combine.encoded.keys",
            "sorted.records",
            "spilled.records",
            "spilled.bytes",
            "shuffle.bytes",
            "reduce.input.records",
            "reduce.input.groups",
            "output.records",
            "output.bytes");

    private CounterNames() {}

    /** Returns whether only the engine may have a counter with this name. */
    public static boolean isReserved(String name) {
        return RESERVED.contains(name) || name.startsWith(RESERVED_PREFIX);
    }

    /**
     * Returns the reason why a new counter cannot have this name, or empty if the name is valid.
     *
     * @param inUse the number of counter names that the job already uses
     * @throws IllegalArgumentException if the name contains an unpaired surrogate, which UTF-8 cannot encode
     */
    public static Optional<String> rejectionReason(String name, int inUse) {
        if (name.isEmpty() || name.length() > MAX_LENGTH) {
            String shown = SecretMask.current().apply(name);
            return Optional.of("a counter name must have 1 to " + MAX_LENGTH + " characters, not " + name.length()
                    + ": '" + shown.substring(0, Math.min(SHOWN_LENGTH, shown.length())) + "...'");
        }
        Utf8.of(name);
        if (isReserved(name)) {
            return Optional.of("the name '" + name + "' is reserved for the engine's own counters: choose another one");
        }
        return inUse >= MAX_NAMES
                ? Optional.of(
                        "counter '" + name + "' exceeds the limit: a job can have at most " + MAX_NAMES + " names")
                : Optional.empty();
    }
}
