package dev.jangada.sql.result;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.staged.StageTask;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.sql.job.ResultSink;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Lets DuckDB write each part of the output. A record has the number of rows that it adds, in eight bytes, and the next
 * bytes of the part.
 */
public enum FileResult implements ResultSink, WriteFormat<Utf8> {
    PARQUET,
    CSV,
    JSON;

    /** Writes the rows of a query to a file, and returns their number. */
    private long copy(Duck duck, String query, List<Column> columns, Path file) throws IOException {
        return this == PARQUET
                ? duck.copyToParquet(
                        "SELECT " + Column.select(columns, column -> column.exported(new SqlType("DECIMAL(38, 0)")))
                                + " FROM (" + query + ")",
                        file,
                        "COMPRESSION zstd")
                : duck.copy(query, file, "FORMAT " + id());
    }

    @Override
    public void check(Duck duck, List<Column> columns) throws IOException {
        Column.checkExport(this == PARQUET ? columns : List.of());
    }

    @Override
    public long write(Duck duck, String query, List<Column> columns, StageTask task) throws Exception {
        Path file = duck.newFile();
        long rows = copy(duck, query, columns, file);
        ByteBuffer record = ByteBuffer.allocate(256 << 10).putLong(rows);
        try (FileChannel in = FileChannel.open(file)) {
            for (; in.read(record) > 0; record.clear().putLong(0)) {
                task.emit(Utf8.wrap(record.array(), 0, record.position()));
            }
        }
        return rows;
    }

    @Override
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String extension() {
        return "." + id();
    }

    @Override
    public Optional<WriteFormat<Utf8>> withCodec(Codec codec) {
        if (this == PARQUET && codec != Codec.ZSTD) {
            throw new JobDefinitionException("a query compresses Parquet with zstd: remove --compress");
        }
        return this == PARQUET ? Optional.of(this) : Optional.empty();
    }

    @Override
    public Writer<Utf8> open(OutputStream part, Type<Utf8> type) {
        return new Writer<>() {
            @Override
            public void write(Utf8 record) throws IOException {
                part.write(record.bytes(), record.offset() + Long.BYTES, record.length() - Long.BYTES);
            }

            @Override
            public long rows(Utf8 record) {
                return ByteBuffer.wrap(record.bytes()).getLong(record.offset());
            }
        };
    }
}
