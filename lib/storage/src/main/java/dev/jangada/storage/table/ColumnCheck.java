package dev.jangada.storage.table;

import dev.jangada.storage.StorageException;
import java.util.List;
import java.util.Optional;

/** Decides whether the readers of a table can combine new files with those that it has. */
@FunctionalInterface
public interface ColumnCheck {

    /**
     * A file of a table.
     *
     * @param path its absolute path or URI
     * @param types the entries of the {@link dev.jangada.common.type.RecordedTypes} of its output
     */
    record Existing(String path, long bytes, List<String> types) {}

    /**
     * Returns how the job's files differ from a file that stays, as a clause. Returns empty if they fit.
     *
     * @param table the name of the table in the job's output
     */
    Optional<String> conflict(String table, Existing file) throws StorageException;
}
