package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.spi.BuiltInFormats;
import dev.jangada.api.type.RecordType;

/**
 * Tab-separated lines without a header or quotes, as {@link DataSet#writeText()} writes them. For files with a header,
 * use {@code Csv} from the module {@code jangada-tables}. The format is immutable and thread-safe.
 */
public final class Tsv {
    private Tsv() {}

    /**
     * Reads each line as a Java record, with one column for each component; {@link RecordType} describes the columns. A
     * CR at the end of a line is ignored. A malformed line fails the job, unless the job is allowed to skip bad
     * records.
     *
     * @param <R> the record type
     * @param record the class of the records
     * @return the format
     * @throws JobDefinitionException if the records have no text form
     */
    public static <R> ReadFormat<R> of(Class<R> record) {
        return BuiltInFormats.get().tsv(record);
    }
}
