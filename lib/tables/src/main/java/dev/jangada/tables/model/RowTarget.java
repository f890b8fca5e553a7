package dev.jangada.tables.model;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.common.type.ExternalRows;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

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
    }
}
