package dev.jangada.planner.shuffle;

import dev.jangada.api.text.ByteSink;

/**
 * An aggregate whose state has a fixed number of {@code long}s, so that a hash table can hold it without objects.
 *
 * <p>A value is given as one {@code long} for each 8 bytes of its encoding, decoded as a {@link
 * dev.jangada.api.type.Type#LONG}.
 */
public interface FixedAggregate {
    /** Returns the number of {@code long}s of a value. */
    int valueLength();

    /** Returns the number of {@code long}s of a state. */
    int stateLength();

    /** Initializes the state at {@code at} from the value at {@code from}. */
    void begin(long[] states, int at, long[] values, int from);

    /** Adds a value to a state. Returns false and leaves the state unchanged if it cannot hold the exact result. */
    boolean add(long[] states, int at, long[] values, int from);

    /** Encodes a state as a value of the shuffle. */
    void encode(long[] states, int at, ByteSink out);
}
