package dev.jangada.sql.result;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.staged.StageTask;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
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
 * @param hasDurations whether an interval becomes a struct with the field {@code __microseconds}. A month then has 30
 *     days, as in DuckDB's own clients
 */
public record RecordResult(ReadFormat<?> format, boolean hasDurations) implements ResultSink {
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
        return hasDurations && column.type().is(TypeKind.INTERVAL);
    }

    private static String duration(Column column) {
        return "{__microseconds: epoch_us(" + column.sql() + ")}";
    }

    /** A program expects a sum of integers to be an integer. DuckDB refuses one that does not fit. */
    private long copy(Duck duck, String query, List<Column> columns, Path file) throws IOException {
        return duck.copyToParquet(
                "SELECT "
                        + Column.select(
                                columns,
                                column -> isDuration(column) ? duration(column) : column.exported(SqlType.BIGINT))
                        + " FROM (" + query + ")",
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
