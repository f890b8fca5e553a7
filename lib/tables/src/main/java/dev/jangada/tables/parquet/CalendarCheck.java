package dev.jangada.tables.parquet;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.RowGroup;

/**
 * Refuses dates in the Julian calendar before DuckDB or Arrow reads a row group, because both ignore the metadata that
 * names the calendar. It decodes a chunk only if that metadata exists and the chunk's bounds do not rule them out.
 */
final class CalendarCheck {

    private static final int BUFFER_BYTES = 256 << 10;
    private static final int BATCH_VALUES = 1_024;

    private CalendarCheck() {}

    /** Checks the columns of a group below the fields with these names. */
    static void run(InputRange file, Footer footer, RowGroup group, Predicate<String> fields) throws FormatException {
        for (StoredColumn column : footer.root().leaves()) {
            ColumnMetaData chunk = group.getColumns().get(column.index()).getMeta_data();
            if (column.mayBeJulian()
                    && fields.test(chunk.getPath_in_schema().get(0))
                    && ChunkBounds.of(footer, column, chunk).isEmpty()) {
                decode(file, column, chunk);
            }
        }
    }

    private static void decode(InputRange file, StoredColumn column, ColumnMetaData chunk) throws FormatException {
        String name = "column " + PrintableText.quoted(String.join(".", chunk.getPath_in_schema()));
        if (!PageSource.supports(chunk.getCodec())) {
            throw new FormatException("file " + file.fileName() + " may have dates in the Julian calendar in " + name
                    + ", and is compressed with " + chunk.getCodec() + ": write it with zstd, Snappy, gzip or LZ4");
        }
        StringBuilder problem = new StringBuilder();
        ColumnCursor cursor = new ColumnCursor(
                column,
                name,
                column.shape(),
                UnaryOperator.identity(),
                (unused, value, cause) -> problem.append(cause.getMessage()),
                new PageSource(file));
        try {
            file.willRead(Footer.start(chunk), Footer.start(chunk) + chunk.getTotal_compressed_size());
            cursor.start(chunk, BUFFER_BYTES, BATCH_VALUES);
            for (int level; problem.isEmpty() && (level = cursor.definition()) != ColumnCursor.END; ) {
                if (level == column.descriptor().getMaxDefinitionLevel()) {
                    cursor.takeValue();
                } else {
                    cursor.advance();
                }
            }
        } catch (IOException | RuntimeException e) {
            // If the storage has failed, the framework reports that failure instead of this one.
            throw ParquetFormat.corrupt(file, ParquetFormat.describe(e));
        }
        if (!problem.isEmpty()) {
            throw new FormatException("file " + file.fileName() + " has a value in " + name + " that " + problem);
        }
    }
}
