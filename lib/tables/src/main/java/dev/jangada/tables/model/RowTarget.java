package dev.jangada.tables.model;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.common.type.ExternalRows;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decides how the rows of a job are written for an external table. Implementations are immutable. */
public interface RowTarget extends ExternalRows {

    /** Returns the suffix of the parts. */
    String extension();

    /**
     * Returns whether the rows of different partitions need their own files.
     *
     * @param partitionedBy what the job has passed to the method of that name
     * @throws JobDefinitionException if that contradicts the table
     */
    boolean isPartitioned(List<String> partitionedBy);

    /**
     * Returns how rows of a shape are written.
     *
     * @throws JobDefinitionException if the table cannot hold them
     */
    Encoding encoding(Shape.Struct rows, List<String> partitionedBy);

    /** Writes the rows of one shape. */
    interface Encoding {
        /** Returns the directory of a row's partition. It is called only if the table is partitioned. */
        default String directory(Object row) throws FormatException {
            throw new UnsupportedOperationException("the table has no partitions");
        }

        WriteFormat.Writer<Object> open(OutputStream part) throws IOException;

        /** Returns how another writer can make a part, if no value needs a conversion or a check. */
        Optional<Layout> layout();
    }

    /** The file of a part. Its columns are in the order of the rows. */
    sealed interface Layout {
        /** A Parquet file with these names and field ids, and these entries in its footer. */
        record Parquet(List<String> columns, List<Integer> ids, Map<String, String> entries) implements Layout {}

        /** A first line, and then the text format of PostgreSQL's {@code COPY}. */
        record CopyText(String firstLine) implements Layout {}
    }
}
