package dev.jangada.sql.result;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.staged.StageTask;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
import dev.jangada.sql.job.Guesses;
import dev.jangada.sql.job.ResultSink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * Emits the records that a format reads from a Parquet file with the rows of a task.
 *
 * @param hasTags whether structs carry what Parquet cannot. An interval then has the field {@code __microseconds}, with
 *     30 days in a month, as in DuckDB's own clients. A text with several readings has {@code __doubt} and {@code
 *     text}, and one whose type no row has shown has {@code __untyped}
 */
public record RecordResult(ReadFormat<?> format, boolean hasTags, Guesses guesses) implements ResultSink {
    public RecordResult(ReadFormat<?> format, boolean hasTags) {
        this(format, hasTags, Guesses.NONE);
    }

    @Override
    public RecordResult knowing(Guesses known) {
        return new RecordResult(format, hasTags, known);
    }

    @Override
    public void check(Duck duck, List<Column> columns) throws IOException {
        Column.checkExport(
                columns.stream().filter(column -> !isDuration(column)).toList());
        Path file = duck.newFile();
        copy(duck, Column.noRows(columns), columns, file);
        try (FileChannel in = FileChannel.open(file);
                ReadFormat.Reader<?> reader = format.open(new LocalFile(in, in.size()))) {
            reader.next();
        }
    }

    @Override
    public long write(Duck duck, String query, List<Column> columns, StageTask task) throws Exception {
        Path file = duck.newFile();
        long rows = copy(duck, query, columns, file);
        try (FileChannel in = FileChannel.open(file);
                ReadFormat.Reader<?> reader = format.open(new LocalFile(in, in.size()))) {
            while (reader.next()) {
                task.emit(reader.record());
            }
        } catch (BadRecordException e) {
            throw new FormatException("a row of the query does not fit its record: " + e.getMessage(), e);
        }
        return rows;
    }

    private boolean isDuration(Column column) {
        return hasTags && column.type().is(TypeKind.INTERVAL);
    }

    /** A program expects a sum of integers to be an integer. DuckDB refuses one that does not fit. */
    private String value(Column column) {
        String doubt = guesses.doubts().get(column.name());
        if (hasTags && doubt != null) {
            return "{__doubt: " + SqlText.literal(doubt) + ", text: " + column.sql() + "}";
        } else if (hasTags && guesses.lacksTypes() && column.type().is(TypeKind.VARCHAR)) {
            return "{__untyped: " + column.sql() + "}";
        }
        return isDuration(column)
                ? "{__microseconds: epoch_us(" + column.sql() + ")}"
                : column.exported(SqlType.BIGINT);
    }

    private long copy(Duck duck, String query, List<Column> columns, Path file) throws IOException {
        return duck.copyToParquet(
                "SELECT " + Column.select(columns, this::value) + " FROM (" + query + ")",
                file,
                "COMPRESSION uncompressed");
    }

    private static final class LocalFile implements InputRange {
        private final FileChannel channel;
        private final long fileLength;

        LocalFile(FileChannel channel, long fileLength) {
            this.channel = channel;
            this.fileLength = fileLength;
        }

        @Override
        public long fileLength() {
            return fileLength;
        }

        @Override
        public String fileName() {
            return "with the query's result";
        }

        @Override
        public long start() {
            return 0;
        }

        @Override
        public long end() {
            return fileLength;
        }

        @Override
        public long firstLineNumber() {
            return 0;
        }

        @Override
        public InputStream openStream(long position) throws IOException {
            return Channels.newInputStream(channel.position(position));
        }

        @Override
        public int read(long position, byte[] buffer, int offset, int length) throws IOException {
            return openStream(position).readNBytes(buffer, offset, length);
        }
    }
}
