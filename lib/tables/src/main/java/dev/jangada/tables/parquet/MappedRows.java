package dev.jangada.tables.parquet;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableMapping;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Writes the rows of a range as its {@linkplain TableMapping external table} has them, for a library that decodes only
 * {@linkplain Footer#isPlain plain} files. Owned by one thread.
 */
final class MappedRows {
    private final InputRange file;
    private final ParquetRowReader rows;
    private final Object[] values;

    /** All columns of the table. Those that are not read are missing in every row. */
    private final Shape.Struct written;

    private boolean hasRow;

    MappedRows(InputRange file, Footer footer, Predicate<String> isRead) throws IOException {
        List<Shape.Field> read = new ArrayList<>();
        List<Shape.Field> all = new ArrayList<>();
        List<Integer> positions = new ArrayList<>();
        for (Shape.Field field : TableMapping.of(file).orElseThrow().shape().fields()) {
            boolean isWanted = isRead.test(field.column());
            positions.add(isWanted ? read.size() : -1);
            all.add(
                    isWanted
                            ? field
                            : Shape.Field.of(
                                    field.column(),
                                    new Shape.Maybe(field.shape().content())));
            if (isWanted) {
                read.add(field);
            }
        }
        int[] indexes = positions.stream().mapToInt(Integer::intValue).toArray();
        this.file = file;
        this.rows = new ParquetRowReader(
                new Scan(file, Shape.Struct.ofArrays(read), Map.of(), Scan.Options.DEFAULT), footer);
        this.values = new Object[read.size()];
        this.written = new Shape.Struct(
                "row",
                all,
                Object[]::clone,
                (row, index) -> indexes[index] < 0 ? Optional.empty() : ((Object[]) row)[indexes[index]]);
        advance();
    }

    /** Returns a file with the columns of a range's table, and no rows. */
    static byte[] empty(InputRange file) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new ParquetRowWriter(out, TableMapping.of(file).orElseThrow().shape(), BlockCodec.NONE, Map.of()).close();
        return out.toByteArray();
    }

    private void advance() throws IOException {
        hasRow = rows.next(values);
        RowProblem problem = rows.takeProblem();
        if (problem != null) {
            throw new FormatException("file " + file.fileName() + ", " + rows.position() + ": " + problem.message());
        }
    }

    boolean hasRows() {
        return hasRow;
    }

    long bytesRead() {
        return rows.bytesRead();
    }

    /** Writes the next rows as one file, which ends soon after it has {@code maxBytes}. */
    void write(OutputStream out, long maxBytes) throws IOException {
        try (ParquetRowWriter writer = new ParquetRowWriter(out, written, BlockCodec.NONE, Map.of())) {
            while (hasRow && writer.bytes() < maxBytes) {
                writer.write(values);
                advance();
            }
        }
    }
}
