package dev.jangada.engine.input;

import dev.jangada.common.type.RecordBatch;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.RecordLocation;
import dev.jangada.engine.task.TaskException;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads the records that belong to a split, in input order. Owned by one thread. */
public abstract class RecordReader implements RecordLocation, Closeable {

    /** Advances to the next record; returns false at the end of the split. */
    public abstract boolean next() throws IOException, TaskException;

    /**
     * Returns the current record, which may be valid only until the next call of {@link #next()}. An exception means
     * that the record is bad, so call this method where failures of user functions are handled.
     */
    public abstract Object record();

    /** Like {@link RecordBatch.Source#nextBatch()}. By default, there are no batches. */
    public @Nullable RecordBatch nextBatch() throws IOException, TaskException {
        return null;
    }

    /** Returns the size in bytes of the records so far, including their separators. */
    public abstract long bytesRead();

    /**
     * Returns how many bytes of named data sets were fetched from storage so far because the worker's cache lacked
     * them.
     */
    public long fetchedBytes() {
        return 0;
    }

    /** Returns the built-in counters for the work of the reader itself, such as a sort. */
    public Counters counters() {
        return Counters.NONE;
    }

    /** Returns how many records were dropped so far by a filter that was pushed down into the reader. */
    public long filteredRecords() {
        return 0;
    }

    @Override
    public @Nullable String fileOrNull() {
        return null;
    }

    @Override
    public long lineNumber() {
        return 0;
    }

    @Override
    public void close() throws IOException {}
}
