package dev.jangada.sql.result;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.staged.StageContext;
import dev.jangada.api.staged.StageTask;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.duck.TypeKind;
import dev.jangada.sql.job.Guesses;
import dev.jangada.sql.job.ResultSink;
import dev.jangada.tables.model.ChannelRange;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetFormat;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Emits the records that a format reads from a Parquet file with the rows of a task.
 *
 * @param hasTags whether structs carry what Parquet cannot. An interval then has the field {@code __microseconds}, with
 *     30 days in a month, as in DuckDB's own clients. A text with several readings has {@code __doubt} and {@code
 *     text}, and one whose type no row has shown has {@code __untyped}
 * @param check may refuse the columns of the result before any task runs
 */
public record RecordResult(ReadFormat<?> format, boolean hasTags, Guesses guesses, Consumer<Shape.Struct> check)
        implements ResultSink {
    private static final String NAME = "with the query's result";

    public RecordResult(ReadFormat<?> format, boolean hasTags) {
        this(format, hasTags, Guesses.NONE, columns -> {});
    }

    @Override
    public RecordResult knowing(Guesses known) {
        return new RecordResult(format, hasTags, known, check);
    }

    @Override
    public void check(Duck duck, List<Column> columns) throws IOException {
        check.accept(shape(duck, columns));
    }

    /** Returns the shape of the rows, and refuses columns that the format cannot read. */
    Shape.Struct shape(Duck duck, List<Column> columns) throws IOException {
        Column.checkExport(
                columns.stream().filter(column -> !isDuration(column)).toList());
        Path file = duck.newFile();
        copy(duck, Column.noRows(columns), columns, file);
        try (FileChannel in = FileChannel.open(file);
                ReadFormat.Reader<?> reader = format.open(new ChannelRange(NAME, in))) {
            reader.next();
            return ParquetFormat.INSTANCE.describe(new ChannelRange(NAME, in));
        }
    }

    @Override
    public long write(Duck duck, String query, List<Column> columns, StageTask task) throws Exception {
        return read(duck, query, columns, task::emit);
    }

    /** Runs a query, passes on its records, and returns their number. */
    long read(Duck duck, String query, List<Column> columns, StageContext.Visitor<Object> out) throws Exception {
        Path file = duck.newFile();
        long rows = copy(duck, query, columns, file);
        try (FileChannel in = FileChannel.open(file);
                ReadFormat.Reader<?> reader = format.open(new ChannelRange(NAME, in))) {
            while (reader.next()) {
                out.visit(reader.record());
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
}
