package dev.jangada.scripts;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.WholeFiles;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import dev.jangada.planner.SchemaSources;
import dev.jangada.planner.transform.Pair;
import dev.jangada.scripts.json.JsonStrings;
import dev.jangada.scripts.streaming.Lines;
import dev.jangada.scripts.table.ColumnBlocks;
import dev.jangada.scripts.table.JsonLinesOutput;
import dev.jangada.scripts.table.SchemaJson;
import dev.jangada.scripts.table.ScriptInput;
import dev.jangada.tables.Avro;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.TableOutput;
import dev.jangada.tables.describe.Caller;
import dev.jangada.tables.describe.TableOption;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.tables.model.ReplacedPartitions;
import dev.jangada.tables.parquet.ParquetPieces;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Interprets the nodes of a plan that read and write files and named data sets. */
public final class Endpoints {
    private Endpoints() {}

    static Elements read(JobBuilder job, PlanNode node) {
        String[] names = node.strings("names").toArray(String[]::new);
        String format = node.get("format").text();
        boolean skips = node.flag("skips");
        if (format.equals("text") && !skips) {
            return new Elements.Records(named(job.read(Text.utf8(), names), node)
                    .flatMap(Type.TEXT, (line, out) -> out.emit(Lines.withoutCr(line))));
        }
        return new Elements.Records(named(job.read(format(node), names), node));
    }

    /** Returns the format of a node that reads, given as JSON. A package can thereby read files without a job. */
    public static ReadFormat<Utf8> format(String node) {
        return format(new PlanNode(0, JsonValue.parse(node).members()));
    }

    private static ScriptInput<?> format(PlanNode node) {
        boolean skips = node.flag("skips");
        String format = node.get("format").text();
        SortedMap<String, String> given =
                new TreeMap<>(node.find("options").isPresent() ? node.texts("options") : Map.of());
        return switch (format) {
            case "text" -> new ScriptInput<>(Text.utf8(), Lines::withoutCr, Optional.empty(), skips);
            case "documents" ->
                new ScriptInput<>(
                        WholeFiles.documents(),
                        file -> Frames.pair(Utf8.of(file.name()), file.content()),
                        Optional.empty(),
                        skips);
            case "parquet-pieces" ->
                new ScriptInput<>(
                        new ParquetPieces(
                                node.find("columns").map(names -> node.strings("columns")), node.flag("footers")),
                        piece -> piece,
                        Optional.of(TableOptions.parse(given).with(TableOption.FORMAT, "parquet")),
                        skips);
            default -> {
                given.put("on_error", skips ? "skip" : "fail");
                if (!format.equals("table")) {
                    given.put("format", format);
                }
                JsonView rows = new JsonView(TableOptions.parse(given).from(Caller.PYTHON), true);
                yield new ScriptInput<>(
                        node.find("blocks")
                                .map(name ->
                                        ColumnBlocks.Content.valueOf(name.text().toUpperCase(Locale.ROOT)))
                                .<ReadFormat<Utf8>>map(content -> new ColumnBlocks(rows, content))
                                .orElse(rows),
                        row -> row,
                        Optional.of(rows.options()).filter(each -> node.flag("described")),
                        skips,
                        !node.flag("footers"));
            }
        };
    }

    private static DataSet<Utf8> named(DataSet<Utf8> source, PlanNode node) {
        return node.title().map(source::named).orElse(source);
    }

    private static char separator(PlanNode node) {
        String separator = node.find("separator").map(JsonValue::text).orElse(",");
        if (separator.length() != 1) {
            throw new JobDefinitionException(node + " needs a separator of one character");
        }
        return separator.charAt(0);
    }

    static Elements load(JobBuilder job, PlanNode node) {
        String name = node.get("name").text();
        List<String> schemas = ScriptPlan.schemas(job.arguments(), name)
                .orElseThrow(() -> new JobDefinitionException(
                        "there is no data set '" + name + "': list the data sets with jangada data list"));
        SchemaJson keys = new SchemaJson(schemas.get(0));
        SchemaJson values = new SchemaJson(schemas.get(1));
        Optional<List<Object>> selected = node.find("keys")
                .map(all -> all.elements().stream()
                        .map(key -> selectedKey(keys, key))
                        .toList());
        ByteSink key = new ByteSink(64);
        ByteSink value = new ByteSink(256);
        return new Elements.Pairs(SchemaSources.load(job, name, keys.type(), values.type(), selected)
                .map(Pair::new)
                .flatMapToPairs(Type.TEXT, Type.TEXT, (object, out) -> {
                    key.clear();
                    keys.toJson(object.key(), key);
                    value.clear();
                    values.toJson(object.value(), value);
                    out.emit(JsonStrings.view(key), JsonStrings.view(value));
                }));
    }

    /** A number selects the key with its text if the keys are strings, as it does in a JavaScript object. */
    private static Object selectedKey(SchemaJson keys, JsonValue key) {
        boolean isQuoted = key.kind() == JsonValue.Kind.NUMBER && keys.type().schema() == Schema.Primitive.TEXT;
        try {
            return keys.fromJson(Utf8.of(isQuoted ? "\"" + key + "\"" : key.toString()));
        } catch (IOException e) {
            throw new JobDefinitionException("the key " + key + " cannot be converted: " + e.getMessage(), e);
        }
    }

    static void save(JobBuilder job, PlanNode node, DataSet<Utf8> pairs) {
        String name = node.get("name").text();
        List<String> usual = ScriptPlan.schemas(job.arguments(), name)
                .filter(existing -> node.flag("append"))
                .orElse(List.of("text", "json"));
        SchemaJson keys =
                new SchemaJson(node.find("key_schema").map(JsonValue::text).orElse(usual.get(0)));
        SchemaJson values =
                new SchemaJson(node.find("value_schema").map(JsonValue::text).orElse(usual.get(1)));
        KeyedDataSet<Object, Object> objects = pairs.flatMapToPairs(
                keys.type(),
                values.type(),
                (pair, out) -> out.emit(keys.fromJson(Frames.first(pair)), values.fromJson(Frames.second(pair))));
        if (node.flag("append")) {
            objects.append(name);
        } else {
            objects.save(name);
        }
    }

    static void write(PlanNode node, DataSet<Utf8> records) {
        Optional<String> output = node.find("output").map(JsonValue::text);
        String format = node.get("format").text();
        Optional<List<String>> replaced = node.find("replaced").map(named -> node.strings("replaced"));
        if (format.equals("text")) {
            output.ifPresentOrElse(records::writeText, records::writeText);
        } else if (format.equals("json")) {
            write(records, JsonLinesOutput.INSTANCE, output);
        } else if (format.equals("pieces") && node.flag("table")) {
            TableOutput table =
                    Parquet.output().partitionedBy(node.strings("partition_by").toArray(String[]::new));
            write(
                    records.transform(Parquet.rows().type(), PiecesAsRows::new),
                    replaced.map(named -> table.replacePartitions(named.toArray(String[]::new)))
                            .orElse(table),
                    output);
        } else if (format.equals("pieces")) {
            write(
                    records,
                    new PiecesOutput(
                            node.get("extension").text(),
                            node.get("empty").text(),
                            node.flag("directories"),
                            replaced.map(
                                    named -> ReplacedPartitions.spelledAsText(named, node.strings("partition_by")))),
                    output);
        } else {
            TableOutput table = switch (format) {
                case "csv" ->
                    node.flag("spreadsheet")
                            ? Csv.output(separator(node)).forSpreadsheets()
                            : Csv.output(separator(node));
                case "parquet" -> Parquet.output();
                case "avro" -> Avro.output();
                default -> throw new IllegalArgumentException("unknown output format '" + format + "'");
            };
            for (JsonValue each : node.find("decimals").map(JsonValue::elements).orElse(List.of())) {
                List<JsonValue> size = each.elements();
                table = table.decimal(
                        size.get(0).text(),
                        Integer.parseInt(size.get(1).text()),
                        Integer.parseInt(size.get(2).text()));
            }
            if (replaced.isPresent()) {
                table = table.replacePartitions(replaced.get().toArray(String[]::new));
            }
            SchemaJson rows = new SchemaJson(node.get("schema").text());
            if (!(rows.type().schema() instanceof Schema.Struct)) {
                throw new IllegalArgumentException("the schema of a table must be a record");
            }
            write(
                    records.flatMap(rows.type(), (json, out) -> out.emit(rows.fromJson(json))),
                    table.partitionedBy(node.strings("partition_by").toArray(String[]::new)),
                    output);
        }
    }

    private static <T> void write(DataSet<T> records, WriteFormat<? super T> format, Optional<String> output) {
        output.ifPresentOrElse(name -> records.write(format, name), () -> records.write(format));
    }
}
