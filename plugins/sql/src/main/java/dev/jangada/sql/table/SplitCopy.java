package dev.jangada.sql.table;

import dev.jangada.api.format.InputRange;
import dev.jangada.api.staged.Size;
import dev.jangada.sql.duck.Duck;
import java.io.Closeable;
import java.io.IOException;

/** Copies the ranges of a task's split to local files, and presents them to DuckDB as one table. */
public sealed interface SplitCopy extends Closeable permits ParquetSplit, ConvertedSplit {
    /** Starts the copy for a scan. It is owned by the task's thread. */
    static SplitCopy of(Duck duck, TableAccess scan) throws IOException {
        return scan.table().kind() == Table.Kind.PARQUET
                ? new ParquetSplit(duck, scan)
                : new ConvertedSplit(duck, scan);
    }

    /** Copies the rows that start in a range. */
    void add(InputRange range) throws IOException;

    /** Returns the bytes that were read, and their rows. */
    Size size();

    /** Ends the copy, and returns a query for its rows in input order. */
    String query() throws IOException;

    /** After a failure, throws an exception that names a damaged file, if there is one. */
    default void findDamage() throws IOException {}

    @Override
    default void close() throws IOException {}
}
