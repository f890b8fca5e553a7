package dev.jangada.api.internal.plugin;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import java.util.SortedMap;

/** A query language that a plugin offers to the language packages. It is found with {@link java.util.ServiceLoader}. */
public interface QueryEngine {
    /** Returns the name of the language. */
    String name();

    /**
     * Adds a query to a job.
     *
     * @param inputs the name of the job's input for each table of files
     * @param dataSets the other tables, as pieces of Parquet files; a piece has the prefix byte 1 if it starts a file,
     *     and otherwise 0
     * @param result reads the Parquet file with the rows of each task
     */
    <R> DataSet<R> query(
            JobBuilder job,
            String text,
            SortedMap<String, String> inputs,
            SortedMap<String, DataSet<Utf8>> dataSets,
            SortedMap<String, String> options,
            ReadFormat<R> result);
}
