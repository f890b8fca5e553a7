package dev.jangada.sql.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.ExternalTable;
import dev.jangada.common.plugin.JobCommand;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.result.FileResult;
import dev.jangada.sql.script.Copy;
import dev.jangada.sql.script.FileReferences;
import dev.jangada.sql.script.Script;
import dev.jangada.tables.model.DetectedValues;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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
        description = "Run a query or a script in the SQL dialect of DuckDB on Parquet, CSV, JSON or Avro files"
                + " (experimental). Without --output or COPY, print the first rows.",
        customSynopsis = "jangada sql [OPTIONS] [QUERY | -f FILE] [NAME=PATH...]",
        footer = {
            "  jangada sql \"SELECT country, sum(amount) FROM 'sales.csv' GROUP BY ALL\"",
            "  jangada sql -f report.sql orders=s3://shop/orders items=items --output report",
            "  jangada plan sql -f report.sql orders=s3://shop/orders items=items",
            "%nThe exit codes are those of 'jangada run'."
        })
public final class SqlCommand implements JobCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "[QUERY] NAME=PATH...",
            hideParamSyntax = true,
            description =
                    "the script (default: standard input), and each named table as a file, directory or quoted glob pattern")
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
    private @Nullable Format format;

    @Option(
            names = "--partition-by",
            paramLabel = "COLUMN",
            split = ",",
            description = "columns whose values become the directories of --output")
    private List<String> partitions = new ArrayList<>();

    @Option(
            names = "--replace-partitions",
            description =
                    "with --partition-by, or for an Iceberg table: replace only the partitions that get rows, and keep the others")
    private boolean replacesPartitions;

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            description = "the value of $NAME: a number, true, false, or else text; may be repeated")
    private Map<String, String> parameters = new TreeMap<>();

    @Option(names = "--max-rows", paramLabel = "N", description = "number of rows to print (default: 40)")
    private @Nullable Integer maxRows;

    @Option(
            names = "--read",
            paramLabel = "TABLE.OPTION=VALUE",
            description = "an option of a named table, such as sales.nulls=NA; may be repeated")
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

    /** The standard input can be read only once. */
    private @Nullable Script script;

    /** The formats of an output. */
    enum Format {
        PARQUET,
        CSV,
        JSON
    }

    @Override
    public String name() {
        return "sql";
    }

    @Override
    public Class<SqlJob> definition() {
        return SqlJob.class;
    }

    @Override
    public boolean asksForPlan() {
        return script().explains();
    }

    @Override
    public Prepared prepare(boolean mayPrint, String output) {
        List<String> inputs = new ArrayList<>(words.subList(hasQuery() ? 1 : 0, words.size()));
        Set<String> tables = new TreeSet<>();
        for (String input : inputs) {
            if (!input.matches("(?s)[A-Za-z][\\w-]*=.*")) {
                throw new IllegalArgumentException("'" + input
                        + "' is not a table: write NAME=PATH, and put the query and any glob pattern in quotes");
            }
            tables.add(input.substring(0, input.indexOf('=')));
        }
        if (readOptions.keySet().stream().anyMatch(option -> !option.contains("."))) {
            throw new IllegalArgumentException("--read needs the name of a table, as in sales.nulls=NA");
        }
        Optional<Copy> copy = script().copy();
        boolean prints = mayPrint && copy.isEmpty();
        Map<String, String> arguments = new TreeMap<>(readOptions);
        arguments.putAll(copy.isPresent() ? resultOf(copy.get(), output) : resultOf(prints, output));
        List<String> queries = script().queries();
        try (FileReferences files = new FileReferences(tables, Path.of("").toAbsolutePath())) {
            arguments.putAll(SqlJob.argumentsOf(files.rewrite(
                    script().macros(), prints ? queries : queries.subList(queries.size() - 1, queries.size()))));
            arguments.putAll(files.options());
            files.paths().forEach((table, paths) -> paths.forEach(path -> inputs.add(table + "=" + path)));
            tables.addAll(files.paths().keySet());
        } catch (IOException | JobDefinitionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        arguments.put("tables", String.join(",", tables));
        arguments.put(
                "time-zone",
                script().timeZone()
                        .orElse(timeZone == null ? TimeZone.getDefault().getID() : timeZone));
        Optional.ofNullable(memory).ifPresent(size -> arguments.put("memory", size));
        Optional.ofNullable(broadcastLimit).ifPresent(size -> arguments.put("broadcast-limit", size));
        return new Prepared(
                arguments,
                inputs,
                copy.map(each -> new Output(
                        each.path(), each.overwrites(), each.format().equals("parquet") ? "" : each.codec())),
                prints || queries.size() == 1
                        ? List.of()
                        : List.of("only the last query has an output, so the earlier ones do not run"));
    }

    private Map<String, String> resultOf(boolean prints, String output) {
        if (replacesPartitions && partitions.isEmpty() && !ExternalTable.isExternal(output)) {
            throw new IllegalArgumentException("--replace-partitions needs --partition-by");
        } else if (prints ? format != null || !partitions.isEmpty() : maxRows != null) {
            throw new IllegalArgumentException(
                    prints
                            ? "--format and --partition-by are for files: add --output DIR"
                            : "--max-rows is for printed rows: use LIMIT");
        } else if (prints) {
            return Map.of("max-rows", String.valueOf(maxRows == null ? 40 : maxRows));
        }
        String id = format != null
                ? format.name().toLowerCase(Locale.ROOT)
                : Copy.formatOf(output).orElse("parquet");
        Map<String, String> arguments = new TreeMap<>(Map.of("format", id));
        if (!partitions.isEmpty()) {
            arguments.put("partition-by", String.join(",", partitions));
        }
        if (replacesPartitions) {
            arguments.put(SqlJob.REPLACED, "");
        }
        return arguments;
    }

    private Map<String, String> resultOf(Copy copy, String output) {
        if (!output.isEmpty() || format != null || maxRows != null || !partitions.isEmpty() || replacesPartitions) {
            throw new IllegalArgumentException("COPY describes the output: remove --output, --format, --partition-by,"
                    + " --replace-partitions and --max-rows");
        }
        Map<String, String> arguments = new TreeMap<>(Map.of("format", copy.format()));
        if (copy.isForSpreadsheet()) {
            arguments.put(SqlJob.WRITE + FileResult.SPREADSHEET, "true");
        }
        if (!copy.partitions().isEmpty() || ExternalTable.isExternal(copy.path())) {
            if (!copy.partitions().isEmpty()) {
                arguments.put("partition-by", String.join(",", copy.partitions()));
            }
            copy.replaced().ifPresent(named -> arguments.put(SqlJob.REPLACED, String.join("\n", named)));
            arguments.put(SqlJob.WRITE + "delimiter", String.valueOf(copy.separator()));
            return arguments;
        }
        copy.options().forEach((name, value) -> arguments.put(SqlJob.WRITE + name, value));
        if (copy.format().equals("parquet") && !copy.codec().isEmpty()) {
            arguments.put(SqlJob.WRITE + "compression", SqlText.literal(copy.codec()));
        }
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

    private boolean hasQuery() {
        return file == null && !words.isEmpty() && !words.get(0).matches("(?s)[\\w-]+=.*");
    }

    private Script script() {
        if (script == null) {
            Map<String, String> values = new TreeMap<>();
            parameters.forEach((name, value) -> values.put(
                    name,
                    DetectedValues.numeral(value) != null || DetectedValues.isBoolean(value)
                            ? value
                            : SqlText.literal(value)));
            try {
                script = Script.parse(text(), values);
            } catch (JobDefinitionException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        }
        return script;
    }

    @SuppressWarnings("SystemConsoleNull") // Java 25 again has no console if a stream is redirected.
    private static boolean isOnTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    private String text() {
        String text;
        try {
            text = file != null
                    ? Files.readString(file)
                    : hasQuery() ? words.get(0) : isOnTerminal() ? "" : new String(System.in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "the query file " + file
                            + (e instanceof NoSuchFileException ? " does not exist" : " cannot be read as UTF-8: " + e),
                    e);
        }
        if (text.isBlank() || (text.endsWith(".sql") && !text.contains(" "))) {
            throw new IllegalArgumentException(
                    "give a query as the first argument, or a file with -f; see jangada sql --help");
        }
        return text;
    }
}
