package dev.jangada.scripts;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.Row;
import dev.jangada.tables.model.ChannelRange;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the Parquet file that a task of a language package has encoded as {@linkplain PiecesOutput pieces}. An
 * external table needs its rows, because it decides on their types and files itself.
 */
final class PiecesAsRows implements Operator<Utf8, Row> {
    private @Nullable Collector<Row> out;
    private @Nullable FileChannel file;

    @Override
    public void open(TaskContext context, Collector<Row> collector) {
        out = collector;
    }

    @Override
    public void accept(Utf8 piece) throws IOException {
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile("jangada-rows-", ".parquet"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        PiecesOutput.checkPosition(piece, file.position());
        Utf8 bytes = Frames.second(piece);
        Channels.newOutputStream(file).write(bytes.bytes(), bytes.offset(), bytes.length());
    }

    @Override
    public void finish() throws Exception {
        if (file != null) {
            try (ReadFormat.Reader<Row> rows = Parquet.rows().open(new ChannelRange("with the job's rows", file))) {
                while (rows.next()) {
                    Objects.requireNonNull(out).emit(rows.record());
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
