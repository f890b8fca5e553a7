package dev.jangada.common.plugin;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
     * @param columns an empty Parquet file for some of these tables, with which mistakes are found before they exist
     * @param result reads the Parquet file with the rows of each task
     */
    <R> DataSet<R> query(
            JobBuilder job,
            String text,
            SortedMap<String, String> inputs,
            SortedMap<String, DataSet<Utf8>> dataSets,
            Map<String, Utf8> columns,
            SortedMap<String, String> options,
            ReadFormat<R> result);

    /**
     * Finds the files that a text names. A client calls this before it submits the job, and makes them its inputs.
     *
     * @param tables the names of the tables that the user has given
     */
    Resolved resolve(String text, List<String> tables, Map<String, String> options) throws IOException;

    /**
     * A text without paths.
     *
     * @param paths the paths of each table that replaces one
     * @param options the options of the query and of all its tables
     * @param output where the text asks its result to be written
     */
    record Resolved(
            String text, Map<String, List<String>> paths, Map<String, String> options, Optional<Output> output) {}

    /**
     * An output that a text names.
     *
     * @param replaced the partitions to replace, or an empty list for those that get rows; absent for a whole output
     * @param compression the name of a codec, or an empty string
     */
    record Output(
            String path,
            String format,
            List<String> partitions,
            Optional<List<String>> replaced,
            boolean overwrites,
            String compression,
            char separator,
            boolean isForSpreadsheet) {}
}
