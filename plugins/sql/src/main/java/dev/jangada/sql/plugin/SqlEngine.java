package dev.jangada.sql.plugin;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.common.plugin.QueryEngine;
import dev.jangada.sql.job.Queries;
import dev.jangada.sql.job.Query;
import dev.jangada.sql.result.RecordResult;
import dev.jangada.sql.script.Copy;
import dev.jangada.sql.script.FileReferences;
import dev.jangada.sql.script.Script;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
            Map<String, Utf8> columns,
            SortedMap<String, String> options,
            ReadFormat<R> result) {
        SortedMap<String, Optional<Query.Columns>> schemas = new TreeMap<>();
        for (String name : dataSets.keySet()) {
            schemas.put(name, Optional.ofNullable(columns.get(name)).map(file -> new Query.Columns(file, false)));
        }
        return Queries.result(
                job,
                new Query(text, inputs, schemas, options),
                List.copyOf(dataSets.values()),
                new RecordResult(result, true),
                result.type());
    }

    @Override
    public Resolved resolve(String text, List<String> tables, Map<String, String> options) throws IOException {
        Script script = Script.parse(text, Query.below(Query.PARAMETER, options));
        if (script.explains()) {
            throw new JobDefinitionException("a program cannot run EXPLAIN: use jangada plan sql");
        }
        try (FileReferences files = new FileReferences(
                tables, Path.of(options.getOrDefault("directory", "")).toAbsolutePath())) {
            List<String> queries = script.queries();
            String rewritten = files.rewrite(script.macros(), queries.subList(queries.size() - 1, queries.size()));
            SortedMap<String, String> all = new TreeMap<>(options);
            all.keySet().removeIf(name -> name.startsWith(Query.PARAMETER) || name.equals("directory"));
            all.putAll(files.options());
            script.timeZone().ifPresent(zone -> all.put("time-zone", zone));
            return new Resolved(
                    rewritten,
                    files.paths(),
                    all,
                    script.copy()
                            .map(copy -> new Output(
                                    checked(copy).path(),
                                    copy.format(),
                                    copy.partitions(),
                                    copy.replaced(),
                                    copy.overwrites(),
                                    copy.codec(),
                                    copy.separator(),
                                    copy.isForSpreadsheet())));
        }
    }

    private static Copy checked(Copy copy) {
        copy.options().forEach((name, value) -> {
            if (!name.equals("delimiter") && !(name.equals("header") && value.equalsIgnoreCase("true"))) {
                throw new JobDefinitionException(
                        "in a program, COPY cannot have the option " + name + ": remove it, or use jangada sql");
            }
        });
        return copy;
    }
}
