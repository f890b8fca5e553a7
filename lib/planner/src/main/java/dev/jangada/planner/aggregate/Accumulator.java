package dev.jangada.planner.aggregate;

import dev.jangada.api.text.ByteSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes one aggregate for many groups. Owned by one thread.
 *
 * <p>The state of a group is {@link #width} longs in an array that the caller owns. Zeros are the state of no values. A
 * state that does not fit into longs holds a reference into the accumulator's list of objects.
 *
 * <p>Values arrive in batches. The caller first {@link #stage stages} one value for each row, and then names the group
 * of each row in {@link #update}.
 */
abstract class Accumulator {
    /** The number of longs in the state of a group. */
    final int width;

    private final List<Object> objects = new ArrayList<>();

    /** The estimated memory of {@link #objects}. */
    long objectBytes;

    /** The row at which {@link #update} has called a function that failed, or -1. */
    int failedRow = -1;

    Accumulator(int width) {
        this.width = width;
    }

    /** Notes the value of a row. Null stands for a row that the aggregate leaves out. */
    abstract void stage(int row, @Nullable Object value);

    /** Returns whether a batch may have more than one row. */
    boolean takesBatches() {
        return true;
    }

    /** Returns the form in which {@link NumberAccumulator#words} holds the values of a primitive class, if it can. */
    Optional<NumberAccumulator.WordForm> wordForm(Class<?> primitive) {
        return Optional.empty();
    }

    /** Adds the value of each row to the state at {@code groups[row] + offset}. */
    abstract void update(long[] states, int[] groups, int offset, int rows) throws Exception;

    /** Appends a state. */
    abstract void write(long[] states, int at, ByteSink out) throws Exception;

    /** Returns whether {@link #write} has left a part of a large state for another partial result. */
    boolean hasMore(long[] states, int at) {
        return false;
    }

    /** Adds what {@link #write} has written for later values of the same group. */
    abstract void merge(long[] states, int at, PartialResult in) throws Exception;

    /**
     * Returns the result of a group. Only counts and sums have one without values.
     *
     * @param divisor the number of values for an average, and 0 otherwise
     * @param component the class of a numeric result, or {@code Object} for the class of the values
     */
    abstract Object result(long[] states, int at, long divisor, Class<?> component) throws Exception;

    /** Returns the object of a positive reference. */
    final Object get(long reference) {
        return objects.get((int) reference - 1);
    }

    /**
     * Replaces the object of a reference, or adds one of about {@code bytes} if the reference is 0. Returns the
     * reference.
     */
    final long put(long reference, Object object, long bytes) {
        if (reference > 0) {
            objects.set((int) reference - 1, object);
            return reference;
        }
        objects.add(object);
        objectBytes += bytes;
        return objects.size();
    }

    final int objectCount() {
        return objects.size();
    }

    /** Forgets the objects of all groups. */
    void clear() {
        if (!objects.isEmpty()) {
            objects.clear();
            objectBytes = 0;
        }
    }
}
