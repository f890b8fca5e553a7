package dev.jangada.sql.plugin;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.graph.CallSite;
import dev.jangada.sql.job.Query;
import dev.jangada.sql.job.QueryOperator;
import dev.jangada.sql.job.ResultSink;
import dev.jangada.sql.result.FileResult;
import dev.jangada.sql.result.PrintedResult;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The job that {@code jangada sql} submits. Its arguments are {@code query}, {@code tables} with names that are
 * separated by commas, either {@code format} or {@code max-rows}, and the {@linkplain Query#options options}.
 */
public final class SqlJob implements JobDefinition {
    @Override
    public void define(JobBuilder job) {
        Arguments arguments = job.arguments();
        SortedMap<String, String> options = new TreeMap<>(arguments.asMap());
        options.keySet().removeAll(List.of("query", "tables", "format", "max-rows"));
        options.keySet().forEach(arguments::string);
        SortedMap<String, String> inputs = new TreeMap<>();
        Stream.of(arguments.string("tables", "").split(","))
                .filter(name -> !name.isEmpty())
                .forEach(name -> inputs.put(name, name));
        Query query = new Query(arguments.string("query"), inputs, new TreeMap<>(), options);
        ResultSink sink = arguments.contains("max-rows")
                ? new PrintedResult(arguments.intValue("max-rows", 1, 1, 100_000))
                : FileResult.valueOf(arguments.string("format", "parquet").toUpperCase(Locale.ROOT));
        CallSite.as("query", "", () -> {
            DataSet<Utf8> result = job.runStages(new QueryOperator(query, sink), List.of(), Type.TEXT);
            if (sink instanceof FileResult files) {
                result.write(files);
            } else {
                result.writeText();
            }
            return result;
        });
    }
}
