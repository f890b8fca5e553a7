package dev.jangada.planner.graph;

import dev.jangada.api.text.Utf8;
import java.util.Optional;
import java.util.Set;

/** Decides which names a program may count under. The program's counters and the engine's are reported in one map. */
public final class CounterNames {
    private static final int MAX_NAMES = 100;
    private static final int MAX_LENGTH = 100;
    private static final int SHOWN_LENGTH = 20;

    /** New counters of the engine use this prefix, so that they cannot collide with a program's. */
    private static final String RESERVED_PREFIX = "jangada.";

    private static final Set<String> RESERVED = Set.of(
            "map.input.records",
            "map.input.bytes",
            "map.output.records",
            "map.output.bytes",
            "combine.input.records",
            "combine.output.records",
            "spilled.records",
            "spilled.bytes",
            "shuffle.bytes",
            "reduce.input.records",
            "reduce.input.groups",
            "output.records",
            "output.bytes");

    private CounterNames() {}

    /**
     * Says why a program cannot have a new counter with this name; empty if it can.
     *
     * @param inUse how many other names it uses already
     * @throws IllegalArgumentException if the name has a lone surrogate, which UTF-8 cannot encode
     */
    public static Optional<String> rejectionReason(String name, int inUse) {
        if (name.isEmpty() || name.length() > MAX_LENGTH) {
            return Optional.of("the name of a counter has 1 to " + MAX_LENGTH + " characters, not " + name.length()
                    + ": '" + name.substring(0, Math.min(SHOWN_LENGTH, name.length())) + "...'");
        }
        Utf8.of(name);
        if (RESERVED.contains(name) || name.startsWith(RESERVED_PREFIX)) {
            return Optional.of("the name '" + name + "' is reserved for the engine's own counters: choose another one");
        }
        return inUse >= MAX_NAMES
                ? Optional.of(
                        "counter '" + name + "' is one too many: a job counts under at most " + MAX_NAMES + " names")
                : Optional.empty();
    }
}
