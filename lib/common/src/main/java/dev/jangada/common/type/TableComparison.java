package dev.jangada.common.type;

import dev.jangada.api.format.InputRange;
import java.io.IOException;
import java.util.Optional;

/** Compares the columns of two files of a table. The module of the table formats provides it as a service. */
public interface TableComparison {

    /** A whole file, with the types that its writer has recorded, if any. */
    record TableFile(InputRange content, RecordedTypes types) {}

    /**
     * Returns why programs could not read two files of one format as one table, as a clause, or empty if they can.
     *
     * @throws IOException if a file cannot be read
     */
    Optional<String> conflict(TableFile existing, TableFile added) throws IOException;
}
