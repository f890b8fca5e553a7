package dev.jangada.common;

import java.util.Optional;

/**
 * What an {@link ExternalTable} knows about one of its files, such as its columns and its deleted rows. A storage
 * passes it through the engine to the reader of Parquet, which defines its content.
 */
public interface ExternalFile {

    /** An open file, or a range of one, that may belong to such a table. */
    interface Source {
        /** Returns empty for an ordinary file. */
        default Optional<ExternalFile> external() {
            return Optional.empty();
        }
    }
}
