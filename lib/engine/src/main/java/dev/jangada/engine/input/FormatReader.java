package dev.jangada.engine.input;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.common.type.RecordBatch;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the file ranges of a split in order, each with a reader of the job's {@link ReadFormat}. Owned by one thread.
 */
public final class FormatReader extends RecordReader {

    private final ReadFormat<?> format;
    private final RangeOpener ranges;
    private final CancellationCheck cancellation;
    private final CounterTally notes = new CounterTally();

    /** The current range and its reader; both are null before the first range and after the last. */
    private @Nullable StorageRange range;

    private ReadFormat.@Nullable Reader<?> reader;

    /** The current reader, if it has batches. */
    private RecordBatch.@Nullable Source batches;

    /** Totals of the ranges before the current one. */
    private long finishedBytes;

    private long finishedFilteredRecords;

    /**
     * The latch of a map task. Without one, offsets in part of a bzip2 file count from the first block of the range.
     */
    private @Nullable FailureLatch latch;

    private long expectedBytes = Long.MAX_VALUE;

    /** A reader that is already at its first record, which the first call of {@link #next()} returns. */
    private ReadFormat.@Nullable Reader<?> prefetched;

    /** Creates a reader. No file is opened until the first call of {@link #next()}. */
    public FormatReader(ReadFormat<?> format, Split split, Storage storage, CancellationCheck cancellation) {
        this.format = format;
        this.ranges = new RangeOpener(split.ranges(), storage);
        this.cancellation = cancellation;
    }

    /** Returns the reader of a map task. */
    public static FormatReader ofTask(
            ReadFormat<?> format, Split split, TaskEnvironment environment, FailureLatch latch) {
        FormatReader task = new FormatReader(format, split, environment.storage(), environment.cancellation());
        task.latch = latch;
        return task;
    }

    /** Returns a reader for about the first {@code bytes} of a split. It has already fetched the first record. */
    public static FormatReader ofProbe(ReadFormat<?> format, Split split, TaskEnvironment environment, long bytes)
            throws IOException, TaskException {
        FormatReader probe = new FormatReader(format, split, environment.storage(), environment.cancellation());
        probe.expectedBytes = bytes + bytes / 4;

        try {
            probe.next();
            probe.prefetched = probe.reader;
            probe.reader = null;

            return probe;
        } catch (Throwable e) {
            probe.close();
            throw e;
        }
    }

    @Override
    public boolean next() throws IOException, TaskException {
        try {
            return (reader != null && reader.next()) || nextRange();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            if (range == null) {
                throw e;
            }
            throw range.explain(format, e);
        }
    }

    @Override
    public @Nullable RecordBatch nextBatch() throws IOException, TaskException {
        if (batches == null || range == null) {
            return null;
        }
        try {
            return batches.nextBatch();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw range.explain(format, e);
        }
    }

    /**
     * Moves to the first record of the next range that has one. Separate from {@link #next()}, which should be inlined.
     */
    private boolean nextRange() throws IOException, TaskException {
        if (prefetched != null) {
            reader = prefetched;
            prefetched = null;
            return true;
        }
        finishRange();
        while (ranges.hasNext()) {
            cancellation.check();
            StorageRange opened = new StorageRange(ranges.next(), ranges.open(), cancellation);
            range = opened;
            opened.reportTo(notes);
            opened.prepare(format, expectedBytes);
            reader = format.open(opened);
            batches = reader instanceof RecordBatch.Source source ? source : null;
            if (reader.next()) {
                return true;
            }
            finishRange();
        }
        return false;
    }

    private void finishRange() throws IOException, TaskException {
        if (range == null) {
            return;
        }
        finishedBytes = bytesRead();
        finishedFilteredRecords = filteredRecords();
        closeReader();
        range.verify();
        StorageRange finished = range;
        range = null;
        finished.close();
    }

    private void closeReader() throws IOException {
        ReadFormat.Reader<?> open = reader == null ? prefetched : reader;
        reader = null;
        batches = null;
        prefetched = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public Object record() {
        Object record = Objects.requireNonNull(reader).record();
        if (record == null) {
            throw new IllegalStateException("the format '" + format.id() + "' returned null for a record");
        }
        return record;
    }

    @Override
    public long bytesRead() {
        return finishedBytes + (reader == null ? 0 : reader.bytesRead());
    }

    @Override
    public long filteredRecords() {
        return finishedFilteredRecords + (reader == null ? 0 : reader.filteredRecords());
    }

    @Override
    public Counters counters() {
        return notes.snapshot();
    }

    @Override
    public @Nullable String fileOrNull() {
        return range == null ? null : range.fileName();
    }

    @Override
    public long offset() {
        if (reader == null || range == null) {
            return 0;
        }
        return reader.offset() + (latch == null ? 0 : contentOffset(range, latch));
    }

    /** User code is the caller, so a failure goes through the latch. It must not look like a bad record. */
    private long contentOffset(StorageRange current, FailureLatch failures) {
        try {
            return current.contentOffset();
        } catch (IOException e) {
            try {
                throw failures.record(current.explain(format, e));
            } catch (StorageException storage) {
                throw failures.record(storage);
            } catch (InputException changed) {
                throw failures.record(changed);
            }
        }
    }

    @Override
    public boolean isOffsetKnown() {
        return range == null || !range.startsInsideBzip2();
    }

    @Override
    public String position() {
        return reader == null || range == null ? super.position() : reader.position() + range.origin();
    }

    @Override
    public long lineNumber() {
        return reader == null ? 0 : reader.lineNumber();
    }

    @Override
    public void close() throws IOException {
        try (ranges;
                StorageRange open = range) {
            range = null;
            closeReader();
        }
    }
}
