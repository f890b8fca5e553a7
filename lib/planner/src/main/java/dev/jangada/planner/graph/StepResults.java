package dev.jangada.planner.graph;

import dev.jangada.api.WriteOnceStore;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.ElementTypes;
import dev.jangada.planner.transform.Pair;
import java.util.List;

/** Reads complete results of earlier steps, for broadcast variables and broadcast joins. */
@FunctionalInterface
public interface StepResults {
    /** The instance for a job without earlier steps. */
    StepResults NONE = (step, types) -> {
        throw new IllegalStateException("step " + step + " has no result here");
    };

    /**
     * Returns all records or {@link Pair pairs} of a step, in part order.
     *
     * @param step the id of the step
     * @param types the encoding of the result
     */
    List<Object> read(String step, ElementTypes types);

    /** Returns the write-once store that all tasks share until the job ends. */
    default WriteOnceStore writeOnceStore() {
        throw new IllegalStateException("the write-once store is not available here");
    }

    /** Returns the approximate size of the run files of a side, without reading them. */
    default long storedBytes(ShuffledSide side) {
        throw new IllegalStateException("the steps " + side.steps() + " have no results here");
    }

    /** Returns the size of a side in a hash table. The method may stop counting once the size exceeds the limit. */
    default long tableBytes(ShuffledSide side, long limit) {
        return storedBytes(side);
    }

    /** Loads a side into a hash table, given its {@link #tableBytes}. */
    default BuildTable buildTable(ShuffledSide side, long bytes) {
        throw new IllegalStateException("the steps " + side.steps() + " have no results here");
    }

    /** Returns a test that passes all keys of a side and few others, given its {@link #storedBytes}. */
    default KeyFilter keyFilter(ShuffledSide side, long bytes) {
        return (key, offset, length) -> true;
    }

    /** A test of encoded keys. Thread-safe. */
    interface KeyFilter {
        boolean mayOccur(byte[] key, int offset, int length);
    }

    /** The build side of a broadcast join, held in memory. It looks up a batch of keys at once. Owned by one thread. */
    interface BuildTable {
        /** The maximum size of a batch. */
        int MAX_KEYS = 64;

        /** The match of a key that the table does not have. */
        int NO_MATCH = 0;

        /** Returns the type of the keys. */
        Type<Object> keyType();

        /** Returns the sink for the encoding of a key of the next batch. The indexes must count up from 0. */
        ByteSink key(int index);

        /** Looks up the keys that were set. */
        void lookUp(int count);

        /** Returns the match of a key of the batch, which stays valid. */
        int match(int index);

        /** Returns the last {@code limit} values of a match, in the order in which they were read. */
        List<Object> values(int match, int limit);
    }
}
