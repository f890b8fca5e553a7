package dev.jangada.sql.plugin;

import dev.jangada.api.internal.plugin.JobCommand;
import dev.jangada.sql.result.FileResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code jangada sql}. */
@Command(
        description = "Run a query in the SQL dialect of DuckDB on Parquet, CSV or JSON files (experimental). Without"
                + " --output, print its first rows.",
        customSynopsis = "jangada sql [OPTIONS] (QUERY | -f FILE) NAME=PATH...",
        footer = {
            "  jangada sql 'SELECT country, sum(amount) FROM t GROUP BY ALL' t=sales.csv",
            "  jangada sql -f report.sql orders=s3://shop/orders items=items --output report",
            "  jangada plan sql -f report.sql orders=s3://shop/orders items=items",
            "%nThe exit codes are those of 'jangada run'."
        })
public final class SqlCommand implements JobCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "[QUERY] NAME=PATH...",
            hideParamSyntax = true,
            description = "the query, and each table as a file, directory or quoted glob pattern")
    private List<String> words = new ArrayList<>();

    @Option(
            names = {"-f", "--from-file"},
            paramLabel = "FILE",
            description = "read the query from this file")
    private @Nullable Path file;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "parquet, csv or json, for --output (default: its extension, or parquet)")
    private @Nullable FileResult format;

    @Option(names = "--max-rows", paramLabel = "N", description = "number of rows to print (default: 40)")
    private @Nullable Integer maxRows;

    @Option(
            names = "--read",
            paramLabel = "TABLE.OPTION=VALUE",
            description = "an option of DuckDB's reader, such as sales.nullstr=NA; may be repeated")
    private Map<String, String> readOptions = new TreeMap<>();

    @Option(names = "--memory", paramLabel = "SIZE", description = "memory of each task (default: 1GiB)")
    private @Nullable String memory;

    @Option(
            names = "--broadcast-limit",
            paramLabel = "SIZE",
            description = "hash any larger side of a join (default: a 16th of --memory)")
    private @Nullable String broadcastLimit;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "time zone of the query (default: that of this machine)")
    private @Nullable String timeZone;

    @Override
    public String name() {
        return "sql";
    }

    @Override
    public Class<SqlJob> definition() {
        return SqlJob.class;
    }

    @Override
    public List<String> inputs() {
        return words.stream().skip(file == null ? 1 : 0).toList();
    }

    @Override
    public Map<String, String> arguments(boolean prints, String output) {
        Map<String, String> arguments = new TreeMap<>(readOptions);
        Set<String> tables = new TreeSet<>();
        for (String input : inputs()) {
            if (!input.matches("(?s)[A-Za-z][\\w-]*=.*")) {
                throw new IllegalArgumentException("'" + input
                        + "' is not a table: write NAME=PATH, and put the query and any glob pattern in quotes");
            }
            tables.add(input.substring(0, input.indexOf('=')));
        }
        if (readOptions.keySet().stream().anyMatch(option -> !option.contains("."))) {
            throw new IllegalArgumentException("--read needs the name of a table, as in sales.nullstr=NA");
        } else if (prints ? format != null : maxRows != null) {
            throw new IllegalArgumentException(
                    prints ? "--format is for files: add --output DIR" : "--max-rows is for printed rows: use LIMIT");
        } else if (prints) {
            arguments.put("max-rows", String.valueOf(maxRows == null ? 40 : maxRows));
        } else {
            arguments.put(
                    "format",
                    format != null
                            ? format.id()
                            : output.matches(".*\\.csv/?")
                                    ? "csv"
                                    : output.matches(".*\\.(nd)?jsonl?/?") ? "json" : "parquet");
        }
        arguments.putAll(Map.of(
                "query",
                text(),
                "tables",
                String.join(",", tables),
                "time-zone",
                timeZone == null ? TimeZone.getDefault().getID() : timeZone));
        Optional.ofNullable(memory).ifPresent(size -> arguments.put("memory", size));
        Optional.ofNullable(broadcastLimit).ifPresent(size -> arguments.put("broadcast-limit", size));
        return arguments;
    }

    @Override
    public List<String> example(String input, String output) {
        return List.of(
                name(),
                "SELECT k, count(*) FROM t a(k) JOIN t b(k) USING (k) WHERE k IS NOT NULL GROUP BY k ORDER"
                        + " BY k LIMIT 9",
                "t=" + input,
                "--memory=128MiB",
                "--reduce-tasks=2",
                "--output=" + output);
    }

    private String text() {
        if (file == null && (words.isEmpty() || words.get(0).matches("[\\w-]+=.*|\\S+\\.sql"))) {
            throw new IllegalArgumentException(
                    "give a query as the first argument, or a file with -f; see jangada sql --help");
        }
        try {
            return file == null ? words.get(0) : Files.readString(file).replaceFirst("^\ufeff", "");
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the query file " + file
                            + (e instanceof NoSuchFileException ? " does not exist" : " cannot be read as UTF-8: " + e),
                    e);
        }
    }
}
