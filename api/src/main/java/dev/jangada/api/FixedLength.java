package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Newline;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.internal.spi.BuiltInFormats;
import dev.jangada.api.text.Utf8;
import java.util.Optional;

/**
 * Formats for records of a fixed length. They are immutable and thread-safe.
 */
public final class FixedLength {
    private FixedLength() {}

    /**
     * Reads records that have no separator, as views. A file whose first records are all followed by a newline is
     * rejected; declare the newline with {@link #of(int, Newline)}.
     *
     * @param recordBytes the length of a record in bytes without a newline, from 1 to 2<sup>28</sup>
     * @return the format
     * @throws JobDefinitionException if the length is out of range
     */
    public static ReadFormat<Utf8> of(int recordBytes) {
        return BuiltInFormats.get().fixedLength(recordBytes, Optional.empty());
    }

    /**
     * Reads records with a declared separator, as views. The newline stays at the end of each record, and is added to a
     * last record that lacks it. Any other record without it fails the job.
     *
     * @param recordBytes the length of a record in bytes without a newline, from 1 to 2<sup>28</sup>
     * @param newline the separator that follows each record
     * @return the format
     * @throws JobDefinitionException if the length is out of range
     */
    public static ReadFormat<Utf8> of(int recordBytes, Newline newline) {
        return BuiltInFormats.get().fixedLength(recordBytes, Optional.of(newline));
    }

    /**
     * Writes the bytes of each record, without separators and without checks. It does not accept pairs.
     *
     * @return the format
     */
    public static WriteFormat<Object> output() {
        return BuiltInFormats.get().rawOutput();
    }
}
