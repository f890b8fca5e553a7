package dev.jangada.planner.staged;

import dev.jangada.api.text.Utf8;
import java.io.IOException;
import java.nio.file.Path;

/** What a planning attempt or a task provides to a {@link StagedOperator}. The operator must not catch its exceptions. */
public interface StageContext {
    /** Returns a directory for temporary files. A worker deletes it after the attempt, also after a crash. */
    Path scratchDirectory();

    /**
     * Reports progress, and restarts the attempt's timeout. Another thread may call this while the attempt's own thread is in native code.
     *
     * @param fraction the completed share of the attempt, from 0 to 1
     * @return false if the attempt has been cancelled
     */
    boolean progress(double fraction);

    /** Returns the number of tasks that wrote the result of a stage, or {@linkplain StagedOperator#resultOfInput a data set}. */
    int parts(int result);

    /** Reads the blocks in some partitions of a part, in the order in which they were written. A data set has one partition of encoded records. */
    void read(int result, int part, int firstPartition, int partitions, Visitor<Utf8> blocks) throws Exception;

    /** Receives values that are valid only during the call. */
    @FunctionalInterface
    interface Visitor<T> {
        void visit(T value) throws IOException;
    }
}
