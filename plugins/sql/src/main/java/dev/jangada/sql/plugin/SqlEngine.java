package dev.jangada.sql.plugin;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.internal.plugin.QueryEngine;
import dev.jangada.api.text.Utf8;
import dev.jangada.sql.job.Query;
import dev.jangada.sql.job.QueryOperator;
import dev.jangada.sql.result.RecordResult;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs the queries of the language packages. */
public final class SqlEngine implements QueryEngine {
    @Override
    public String name() {
        return "sql";
    }

    @Override
    public <R> DataSet<R> query(
            JobBuilder job,
            String text,
            SortedMap<String, String> inputs,
            SortedMap<String, DataSet<Utf8>> dataSets,
            SortedMap<String, String> options,
            ReadFormat<R> result) {
        SortedMap<String, Optional<Utf8>> schemas = new TreeMap<>();
        dataSets.keySet().forEach(name -> schemas.put(name, Optional.empty()));
        QueryOperator operator = new QueryOperator(new Query(text, inputs, schemas, options), new RecordResult(result));
        return job.runStages(operator, List.copyOf(dataSets.values()), result.type());
    }
}
