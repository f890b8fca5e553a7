package dev.jangada.engine.input;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.Storage;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the file ranges of a split in order, each with a reader of the job's {@link ReadFormat}. Owned by one thread. */
public final class FormatReader extends RecordReader {

    private final ReadFormat<?> format;
    private final RangeOpener ranges;
    private final CancellationCheck cancellation;

    /** The current range and its reader; both are null before the first range and after the last. */
    private @Nullable StorageRange range;

    private ReadFormat.@Nullable Reader<?> reader;

    /** Totals of the ranges before the current one. */
    private long finishedBytes;

    private long finishedFilteredRecords;

    /** Creates a reader. No file is opened until the first call of {@link #next()}. */
    public FormatReader(ReadFormat<?> format, Split split, Storage storage, CancellationCheck cancellation) {
        this.format = format;
        this.ranges = new RangeOpener(split.ranges(), storage);
        this.cancellation = cancellation;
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

    /** Moves to the first record of the next range that has one. Separate from {@link #next()}, which should be inlined. */
    private boolean nextRange() throws IOException, TaskException {
        finishRange();
        while (ranges.hasNext()) {
            cancellation.check();
            StorageRange opened = new StorageRange(ranges.next(), ranges.open(), cancellation);
            range = opened;
            opened.prepare(format);
            reader = format.open(opened);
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
        ReadFormat.Reader<?> open = reader;
        reader = null;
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
    public @Nullable String fileOrNull() {
        return range == null ? null : range.fileName();
    }

    @Override
    public long offset() {
        return reader == null ? 0 : reader.offset();
    }

    @Override
    public String position() {
        return reader == null ? super.position() : reader.position();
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
