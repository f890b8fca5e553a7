package dev.jangada.planner.join;

import dev.jangada.api.type.Type;

/** Temporary files for values that do not fit in memory. The values that the engine passes for a key implement it. */
public interface SpillSpace {
    /** Creates an empty file for values of a type. */
    SpilledValues createSpill(Type<Object> type);

    /** Values in a temporary file. A failure of the disk fails the attempt, even if user code catches it. */
    interface SpilledValues {
        void add(Object value);

        /** Decodes the value at an index. Consecutive indexes are the fastest. */
        Object get(int index);

        /** Deletes the file. */
        void delete();
    }
}
