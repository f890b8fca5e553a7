package dev.jangada.sql.plugin;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.common.type.ExternalRows;
import dev.jangada.planner.DataSetTypes;
import dev.jangada.planner.graph.StatedCode;
import dev.jangada.sql.job.Guesses;
import dev.jangada.sql.job.Queries;
import dev.jangada.sql.job.Query;
import dev.jangada.sql.result.FileResult;
import dev.jangada.sql.result.PrintedResult;
import dev.jangada.sql.result.RecordResult;
import dev.jangada.sql.result.TargetResult;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Json;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.RejectedRow;
import dev.jangada.tables.Row;
import dev.jangada.tables.TableOutput;
import dev.jangada.tables.model.RowTarget;
import dev.jangada.usercode.CallSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The job that {@code jangada sql} submits. Its arguments are {@code query}, {@code tables} with names that are
 * separated by commas, and the {@linkplain Query#options options}. To print the results, it also needs
 * {@code max-rows}. To write the last, it needs {@code format}, and takes {@code partition-by} and {@code
 * write:OPTION}.
 */
public final class SqlJob implements JobDefinition, StatedCode {
    /** The prefix of the arguments for DuckDB's writer. */
    static final String WRITE = "write:";

    /** The argument that has the partitions to replace, one on each line. Without a line, it is those with rows. */
    static final String REPLACED = WRITE + "replaced";

    /** The prefix of the arguments that continue a long query, in the order of their names. */
    private static final String MORE = "query:";

    /** The masters accept values of this length. */
    private static final int ARGUMENT_LENGTH = 65_536;

    /** They accept a little more for all arguments and paths together. */
    private static final int MAX_LENGTH = 1_000_000;

    /** Returns the arguments for the text of a query. */
    static Map<String, String> argumentsOf(String query) {
        if (query.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("the query has " + query.length() + " characters, and the limit is "
                    + MAX_LENGTH + ": put a long list of values into a file, and write IN (FROM 'values.csv')");
        }
        Map<String, String> arguments = new TreeMap<>();
        for (int start = 0, end; start < query.length(); start = end) {
            end = Math.min(query.length(), start + ARGUMENT_LENGTH);
            end -= Character.isHighSurrogate(query.charAt(end - 1)) && end < query.length() ? 1 : 0;
            arguments.put(
                    start == 0 ? "query" : MORE + String.format(Locale.ROOT, "%03d", arguments.size()),
                    query.substring(start, end));
        }
        return arguments;
    }

    @Override
    public void define(JobBuilder job) {
        Arguments arguments = job.arguments();
        SortedMap<String, String> options = new TreeMap<>(arguments.asMap());
        options.keySet().forEach(arguments::string);
        SortedMap<String, String> writing = Query.below(WRITE, options);
        String text = arguments.string("query")
                + String.join("", Query.below(MORE, options).values());
        options.keySet().removeAll(List.of("query", "tables", "format", "max-rows", "partition-by"));
        options.keySet().removeIf(name -> name.startsWith(WRITE) || name.startsWith(MORE));
        SortedMap<String, String> inputs = new TreeMap<>();
        Stream.of(arguments.string("tables", "").split(","))
                .filter(name -> !name.isEmpty())
                .forEach(name -> inputs.put(name, name));
        Query query = new Query(text, inputs, new TreeMap<>(), options);
        // The id of a query's operator covers the other arguments, so a resume may keep some of its stages.
        SortedMap<String, String> code = new TreeMap<>(arguments.asMap());
        code.keySet()
                .removeIf(name ->
                        name.matches("query(:.*)?|tables|memory|broadcast-limit") || name.startsWith(Query.PARAMETER));
        Optional<ExternalRows> table = DataSetTypes.outputTable(job);
        CallSite.withCode(
                code.toString(),
                () -> CallSite.as("query", "", () -> {
                    if (arguments.contains("max-rows")) {
                        print(job, query, new PrintedResult(arguments.intValue("max-rows", 1, 1, 100_000)));
                    } else if (arguments.contains("partition-by")
                            || (table.isPresent() && arguments.contains(REPLACED))
                            || (table.orElse(null) instanceof RowTarget target && target.isPartitioned(List.of()))) {
                        writePartitions(job, query, arguments, writing);
                    } else if (table.isPresent()) {
                        TargetResult parts = new TargetResult(table.get());
                        Queries.result(job, query, List.of(), parts, Type.TEXT).write(parts);
                    } else {
                        FileResult files = new FileResult(arguments.string("format", "parquet"), writing);
                        Queries.result(job, query, List.of(), files, Type.TEXT).write(files);
                    }
                    return query;
                }));
    }

    @Override
    public boolean covers(String argument) {
        return true;
    }

    private static void print(JobBuilder job, Query query, PrintedResult sink) {
        List<DataSet<Utf8>> texts = new ArrayList<>();
        for (int i = 0; i < query.script().queries().size(); i++) {
            texts.add(Queries.run(job, query, i, List.of(), sink, Type.TEXT));
        }
        Queries.rejects(job, query)
                .ifPresent(rows -> texts.add(rows.keyBy(RejectedRow::file)
                        .count()
                        .map((file, count) -> Utf8.of("(skipped " + count + " bad " + (count == 1 ? "row" : "rows")
                                + " of " + file + "; with --output, _rejects lists them)"))));
        if (texts.size() == 1) {
            texts.get(0).writeText();
            return;
        }
        IntStream.range(0, texts.size())
                .mapToObj(i -> texts.get(i).keyBy(text -> i))
                .reduce(KeyedDataSet::union)
                .orElseThrow()
                .sortByKey()
                .values()
                .writeText();
    }

    /**
     * Our own writers divide the rows, so that each directory gets one file, and records the types of its keys. They
     * also know what an external table needs.
     */
    private static void writePartitions(JobBuilder job, Query query, Arguments arguments, Map<String, String> writing) {
        TableOutput output = switch (arguments.string("format", "parquet")) {
            case "csv" -> {
                TableOutput csv =
                        Csv.output(writing.getOrDefault("delimiter", ",").charAt(0));
                yield writing.containsKey(FileResult.SPREADSHEET) ? csv.forSpreadsheets() : csv;
            }
            case "json" -> Json.output();
            default -> Parquet.output();
        };
        if (arguments.contains(REPLACED)) {
            output = output.replacePartitions(arguments.string(REPLACED).lines().toArray(String[]::new));
        }
        Parquet<Row> rows = Parquet.rows();
        String keys = arguments.string("partition-by", "");
        List<String> partitions = keys.isEmpty() ? List.of() : List.of(keys.split(",", -1));
        ExternalRows table = DataSetTypes.outputTable(job).orElse(ExternalRows.UNSEEN);
        RecordResult result = new RecordResult(rows, false, Guesses.NONE, columns -> {
            if (table instanceof RowTarget target) {
                var unused = target.encoding(columns, partitions);
            }
        });
        DynamicType<Row> type = (DynamicType<Row>) rows.type();
        Queries.result(job, query, List.of(), result, type)
                .write(type.uniform(output.partitionedBy(partitions.toArray(String[]::new))));
    }
}
