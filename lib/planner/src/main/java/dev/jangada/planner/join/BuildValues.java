package dev.jangada.planner.join;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.type.Type;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The right values of one key of a join. The first {@link #MAX_HELD_BYTES} stay in memory, and the others go to a file.
 * Callers must call {@link #finishKey} after each key. User code can only read the list. Owned by one thread.
 */
public final class BuildValues extends AbstractList<Object> implements RandomAccess {
    /** A constant, so that the memory of a worker does not decide which values are decoded again. */
    static final long MAX_HELD_BYTES = 32L << 20;

    /** Estimated memory overhead of one decoded value, in bytes. */
    private static final int OVERHEAD = 64;

    private final Type<Object> type;
    private final List<Object> held = new ArrayList<>(1);
    private long heldBytes;
    private int size;
    private SpillSpace.@Nullable SpilledValues spilled;

    /** Creates an empty list for values of a type. */
    public BuildValues(Type<Object> type) {
        this.type = type;
    }

    /**
     * Appends a value.
     *
     * @param space where to spill, or null if all values are in memory anyway
     */
    public void append(Object value, int encodedBytes, @Nullable SpillSpace space) {
        if (heldBytes < MAX_HELD_BYTES || space == null) {
            heldBytes += encodedBytes + OVERHEAD;
            held.add(value);
        } else {
            spill(value, space);
        }
        size++;
    }

    private void spill(Object value, SpillSpace space) {
        if (size == Integer.MAX_VALUE) {
            throw new JobDefinitionException("the right side of the join has more than " + Integer.MAX_VALUE
                    + " values for this key: swap the two sides of the join, or filter the values first");
        }
        if (spilled == null) {
            spilled = space.createSpill(type);
        }
        spilled.add(value);
    }

    /** Returns the values for user code. Unless some are on disk, that is a list of the JDK, which checks can copy. */
    List<Object> forUser() {
        return spilled == null ? Collections.unmodifiableList(held) : this;
    }

    /** Deletes the file, if there is one. The values in memory stay readable, because user code may keep the list. */
    public void finishKey() {
        if (spilled != null) {
            spilled.delete();
            spilled = null;
        }
    }

    /** Empties the list for the next key. */
    public void reset() {
        finishKey();
        held.clear();
        heldBytes = 0;
        size = 0;
    }

    @Override
    public Object get(int index) {
        if (index < held.size()) {
            return held.get(index);
        }
        Objects.checkIndex(index, size);
        if (spilled == null) {
            throw new IllegalStateException("the values of a large key are available only during the call that"
                    + " receives them: copy those that you need later");
        }
        return spilled.get(index - held.size());
    }

    @Override
    public int size() {
        return size;
    }
}
