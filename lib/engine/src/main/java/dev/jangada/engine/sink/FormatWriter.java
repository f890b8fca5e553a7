package dev.jangada.engine.sink;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.common.type.WritesRows;
import dev.jangada.engine.task.OutputException;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.planner.graph.OutputSpec;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.TableTypes;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.io.output.CloseShieldOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes one part file with a user-defined {@link WriteFormat}. A failure of the storage fails the task even if the
 * format catches it. Owned by one thread.
 */
final class FormatWriter implements Closeable {

    private static final int BUFFER_BYTES = 256 << 10;

    private final WriteFormat<Object> format;
    private final Type<Object> type;
    private final Consumer<Object> strings;
    private final PartStream part;
    private final OutputStream stream;

    /** Opened by the first record, or by {@link #finish} if there is none. Null again once it is closed. */
    private WriteFormat.@Nullable Writer<Object> writer;

    private Optional<byte[]> emptyFile = Optional.empty();

    FormatWriter(OutputSpec spec, Type<Object> type, PartStream.Target target) throws IOException {
        this.format = spec.format();
        this.type = type;
        // The writers of tables validate a string where they convert it.
        this.strings = format.getClass().isAnnotationPresent(WritesRows.class) ? record -> {} : WellFormedText.of(type);
        this.part = new PartStream(spec.codec(), target);
        this.stream = new BufferedOutputStream(part, BUFFER_BYTES);
    }

    /** Writes a record, and returns the number of rows that it stands for. */
    long write(Object record) throws StorageException, TaskException {
        try {
            strings.accept(record);
            writer().write(record);
            long rows = writer().rows(record);
            if (rows < 0) {
                throw new IllegalStateException("rows(...) returned " + rows + ": it must be at least 0");
            }
            return rows;
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw explain(e);
        }
    }

    /**
     * Closes the format's writer and passes all remaining bytes to the part.
     *
     * @param directory the directory of the part in the output
     * @param tables receives the types that the writer has recorded
     */
    void finish(String directory, Map<String, RecordedTypes> tables) throws StorageException, TaskException {
        try {
            WriteFormat.Writer<Object> open = writer();
            writer = null;
            open.close();
            emptyFile = open instanceof RecordedTypes.Source source ? source.emptyFile() : Optional.empty();
            if (open instanceof RecordedTypes.Source source
                    && !source.recordedTypes().isEmpty()) {
                tables.computeIfAbsent(TableTypes.tableOf(directory), absent -> new RecordedTypes())
                        .addAll(source.recordedTypes().entries());
            }
            stream.flush();
            part.finish();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            throw explain(e);
        }
        part.checkNotFailed();
    }

    /** Returns a file with the columns of the finished one, and no rows. */
    byte[] sample() throws IOException, TaskException {
        if (emptyFile.isPresent()) {
            return emptyFile.get();
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (FormatWriter empty = new FormatWriter(OutputSpec.directory(format), type, file::write)) {
            empty.finish("", new HashMap<>());
        }
        return file.toByteArray();
    }

    private WriteFormat.Writer<Object> writer() throws IOException {
        if (writer == null) {
            writer = format.open(CloseShieldOutputStream.wrap(stream), type);
        }
        return writer;
    }

    private TaskException explain(Throwable thrown) throws StorageException {
        part.checkNotFailed();
        return thrown instanceof FormatException || thrown instanceof JobDefinitionException
                ? new OutputException(String.valueOf(thrown.getMessage()))
                : UserCodeException.of("the format '" + format.id() + "' failed to write the output", thrown);
    }

    /** Releases the format's writer if the task failed before {@link #finish}. */
    @Override
    public void close() throws IOException {
        try (part) {
            if (writer != null) {
                writer.close();
            }
        }
    }
}
