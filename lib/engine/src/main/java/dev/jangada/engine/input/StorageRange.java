package dev.jangada.engine.input;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.common.ExternalFile;
import dev.jangada.common.InputNote;
import dev.jangada.common.OutputNames;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskCancelledException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.formats.BulkInputStream;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.formats.Compression;
import dev.jangada.formats.ContentStream;
import dev.jangada.formats.TextEncoding;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The engine's {@link InputRange}: a range of a file in a storage. It detects compression, checks for cancellation on
 * each read, and fails if the file differs from the planned one. Owned by one thread.
 *
 * <p>A format is user code and may catch or wrap exceptions. This class therefore records its first failure, and the
 * engine reports that failure regardless of what the format does.
 */
public final class StorageRange implements InputRange, InputNote.Sink, ExternalFile.Source, Closeable {

    /** How much of a bzip2 file a format sees when it decides whether the file has independent lines. */
    private static final int EXAMINED_BYTES = 128 << 10;

    private final FileRange range;
    private final ReadableFile file;
    private final CancellationCheck cancellation;
    private final List<InputStream> decompressors = new ArrayList<>();

    /** The first bytes of the file, if the range starts there. They are read once and then served from here. */
    private byte[] head = new byte[0];

    private int headLength;
    private Optional<Compression> compression = Optional.empty();

    /** The stream that was opened last, if the range is part of a bzip2 file. */
    private @Nullable Bzip2Lines lines;

    /** Where the reader of a probe will probably stop, or 0. No single read crosses this offset. */
    private long expectedEnd;

    /** An {@link IOException} or a {@link TaskException}. */
    private @Nullable Exception failure;

    /**
     * The first report of corrupt compressed data, unless the format has ignored it. It must not hide a later failure.
     */
    private @Nullable Exception damage;

    private InputNote.Sink notes = note -> {};

    /** Takes ownership of an open file. Call {@link #prepare} or {@link #canSplit} next. */
    public StorageRange(FileRange range, ReadableFile file, CancellationCheck cancellation) {
        this.range = range;
        this.file = file;
        this.cancellation = cancellation;
    }

    /** Passes the notes of the format on. Without this call they are dropped. */
    public void reportTo(InputNote.Sink sink) {
        notes = sink;
    }

    @Override
    public void add(InputNote note) {
        notes.add(note);
    }

    /** Prepares the range for a reader that will probably read at most {@code expectedBytes}. */
    public void prepare(ReadFormat<?> format, long expectedBytes) throws IOException, TaskException {
        if (format.readsSequentially(fileName()) && !range.isBzip2Part()) {
            expectedEnd = expectedBytes < range.length() ? range.offset() + expectedBytes : 0;
            // A line reader starts one byte early, to see whether a line ends there.
            file.expect(Math.max(0, range.offset() - 1), expectedEnd > 0 ? expectedEnd : range.end());
        }
        checkUnchanged();
        readHead();
    }

    /** Returns whether the file, which this range must cover entirely, can be split for a format. */
    public boolean canSplit(ReadFormat<?> format) throws IOException, TaskException {
        try {
            readHead();
            boolean canSplit = compression.isEmpty() && format.canSplit(this);
            throwRecordedFailure();
            return canSplit;
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw explain(format, e);
        }
    }

    /** Returns whether this is a bzip2 file whose blocks can be read separately. Call {@link #canSplit} first. */
    public boolean canSplitAtBlocks(ReadFormat<?> format) throws IOException, TaskException {
        try {
            if (!compression.equals(Optional.of(Compression.BZIP2)) || format.splitting() != Splitting.LINES) {
                return false;
            }
            byte[] text = openStream(0).readNBytes(EXAMINED_BYTES);
            return TextEncoding.isPlainText(fileName(), text, 0, text.length)
                    && format.canSplit(new ByteArrayRange(fileName(), text, 0, text.length, false));
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            if (failure == null && damage != null) {
                return false; // One task then reads the file, and its format may ignore the damage.
            }
            throw explain(format, e);
        }
    }

    boolean startsInsideBzip2() {
        return range.isBzip2Part() && range.offset() > 0;
    }

    /** Returns the offset in the decompressed file from which the offsets of a reader count. This can be slow. */
    long contentOffset() throws IOException {
        return lines == null ? 0 : lines.contentOffset();
    }

    /** Returns words to append to an offset of a reader, unless it counts from the start of the file. */
    String origin() {
        return lines == null ? "" : lines.origin();
    }

    private void readHead() throws IOException {
        if (range.isBzip2Part()) {
            compression = Optional.of(Compression.BZIP2);
        } else if (range.offset() == 0 && range.length() > 0) {
            head = new byte[TextEncoding.HEAD_BYTES];
            headLength = read(0, head, 0, head.length);
            compression = Compression.detect(head, 0, headLength);
        }
    }

    @Override
    public String fileName() {
        return range.displayName();
    }

    @Override
    public long fileLength() throws IOException {
        try {
            return file.length();
        } catch (StorageException e) {
            throw record(e);
        }
    }

    @Override
    public Optional<ExternalFile> external() {
        return file.external();
    }

    @Override
    public String survey() {
        return range.survey();
    }

    @Override
    public long start() {
        // A start of 1 makes a line reader skip the partial line at the start of the blocks.
        return range.isBzip2Part() ? Math.min(1, range.offset()) : range.offset();
    }

    @Override
    public long end() {
        return compression.isPresent() ? Long.MAX_VALUE : range.end();
    }

    @Override
    public long firstLineNumber() {
        return range.firstLine();
    }

    @Override
    public void willRead(long from, long to) throws IOException {
        try {
            file.expect(from, to);
        } catch (StorageException e) {
            throw record(e);
        }
    }

    @Override
    public int read(long position, byte[] buffer, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, buffer.length);
        if (compression.isPresent()) {
            throw record(new FormatException("file " + fileName() + " is compressed with "
                    + compression.get().label() + ", but its format reads it by position: decompress the file first"));
        }
        int total = 0;
        while (total < length) {
            int count = readSome(position + total, buffer, offset + total, length - total);
            if (count < 0) {
                break;
            }
            total += count;
        }
        return total;
    }

    /** Reads at least one stored byte, or returns -1 at the end of the file. */
    private int readSome(long position, byte[] buffer, int offset, int length) throws IOException {
        if (position < headLength) {
            int count = Math.min(length, headLength - (int) position);
            System.arraycopy(head, (int) position, buffer, offset, count);
            return count;
        } else if (headLength > 0 && headLength < head.length) {
            return -1; // The head is the whole file.
        }
        try {
            cancellation.check();
            int wanted = position < expectedEnd ? (int) Math.min(length, expectedEnd - position) : length;
            int count = file.read(position, buffer, offset, wanted);
            if (count < 0 && position < range.end()) {
                throw new FormatException("file " + fileName() + " ends at byte " + position + ", but had at least "
                        + range.end() + " bytes when the job was planned: run the job on a copy of it");
            }
            return count;
        } catch (IOException | TaskCancelledException e) {
            throw record(e);
        }
    }

    @Override
    public InputStream openStream(long position) throws IOException {
        if (compression.isEmpty()) {
            return new ContentStream(new StoredStream(position));
        }
        if (OutputNames.isPart(range.path())) {
            throw record(
                    TextEncoding.ambiguousPart(fileName(), compression.get().label()));
        }
        if (range.length() != fileLength() && !range.isBzip2Part()) {
            throw new IllegalStateException("file " + fileName() + " is compressed and must not be split");
        }
        InputStream content = range.isBzip2Part()
                ? openBlocks()
                : new DecompressingStream(fileName(), compression.get(), new StoredStream(0), this::record);
        decompressors.add(content);
        if (position > 0) {
            content.skip(position); // InputStream.skip stops early only at the end of the stream.
        }
        return new ContentStream(content);
    }

    private InputStream openBlocks() throws IOException {
        Bzip2File.Source stored = new Bzip2File.Source() {
            @Override
            public byte[] read(long position, int length) throws IOException {
                byte[] bytes = new byte[length];
                if (new StoredStream(position).readNBytes(bytes, 0, length) < length) {
                    throw record(new FormatException(
                            "file " + fileName() + " became shorter while it was read: run the job on a copy of it"));
                }
                return bytes;
            }

            @Override
            public void expect(long from, long to) throws IOException {
                willRead(from, to);
            }
        };
        lines = new Bzip2Lines(new Bzip2File(stored, fileLength()), range, this::record);
        return lines;
    }

    /** Records a failure unless there is an earlier one, and returns the exception to throw at the format. */
    private IOException record(Exception thrown) {
        if (DecompressingStream.isDamage(thrown)) {
            damage = damage == null ? thrown : damage;
        } else if (failure == null) {
            failure = thrown;
        }
        return thrown instanceof IOException io ? io : new IOException(thrown.getMessage(), thrown);
    }

    @Override
    public void ignore(FormatException thrown) {
        if (DecompressingStream.isDamage(thrown)) {
            damage = null;
        }
    }

    private @Nullable Exception recorded() {
        return failure == null ? damage : failure;
    }

    /** Verifies, after the last record, that all reads succeeded and returned the planned content. */
    public void verify() throws IOException, TaskException {
        throwRecordedFailure();
        checkUnchanged();
    }

    private void throwRecordedFailure() throws IOException, TaskException {
        if (recorded() instanceof IOException io) {
            throw io;
        } else if (failure instanceof TaskException task) {
            throw task;
        }
    }

    private void checkUnchanged() throws StorageException, InputException {
        if (range.version() != FileRange.ANY_VERSION && !file.isVersion(range.version())) {
            throw new InputException(
                    "file " + fileName() + " changed after the job was planned (its content, permissions"
                            + " or links): run the job again, on a copy if the file is still being written");
        }
    }

    /**
     * Returns the task's failure for an exception that was thrown while a format read this range.
     *
     * @throws StorageException if the real cause is a failure of the storage
     * @throws InputException if the real cause is that the file has changed
     */
    public TaskException explain(ReadFormat<?> format, Throwable thrown) throws StorageException, InputException {
        Throwable cause = Objects.requireNonNullElse(recorded(), thrown);
        if (cause instanceof StorageException storage) {
            throw storage;
        } else if (cause instanceof TaskException task) {
            return task;
        }
        checkUnchanged();
        return cause instanceof FormatException
                ? new InputException(cause.getMessage() + (recorded() == null ? origin() : ""))
                : UserCodeException.of("the format '" + format.id() + "' failed to read file " + fileName(), cause);
    }

    @Override
    public void close() throws IOException {
        try (file) {
            for (InputStream decompressor : decompressors) {
                decompressor.close();
            }
        }
    }

    /** The stored bytes from a position on. Reads go directly into the caller's array. */
    private final class StoredStream extends BulkInputStream {

        private long position;

        StoredStream(long position) {
            this.position = position;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = length == 0 ? 0 : readSome(position, buffer, offset, length);
            position += Math.max(0, count);
            return count;
        }
    }
}
