package dev.jangada.scripts;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.Text;
import dev.jangada.api.WholeFiles;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import dev.jangada.planner.SchemaSources;
import dev.jangada.planner.transform.Pair;
import dev.jangada.scripts.json.JsonKeys;
import dev.jangada.scripts.json.JsonText;
import dev.jangada.scripts.json.JsonValue;
import dev.jangada.scripts.streaming.Lines;
import dev.jangada.scripts.table.JsonLinesOutput;
import dev.jangada.scripts.table.JsonRows;
import dev.jangada.scripts.table.SchemaJson;
import dev.jangada.tables.Avro;
import dev.jangada.tables.Csv;
import dev.jangada.tables.Parquet;
import dev.jangada.tables.TableOutput;
import dev.jangada.tables.csv.CsvDialect;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/** Interprets the nodes of a plan that read and write files and named data sets. */
final class Endpoints {
    private Endpoints() {}

    static Elements read(JobBuilder job, PlanNode node) {
        String[] names = node.strings("names").toArray(String[]::new);
        String format = node.get("format").string();
        ByteSink json = new ByteSink(256);
        return new Elements.Records(
                switch (format) {
                    case "text" ->
                        job.read(Text.utf8(), names).flatMap(Type.TEXT, (line, out) -> {
                            json.clear();
                            JsonText.writeString(Lines.withoutCr(line), json);
                            out.emit(JsonText.view(json));
                        });
                    case "documents" ->
                        job.read(WholeFiles.documents(), names).flatMap(Type.TEXT, (file, out) -> {
                            json.clear();
                            json.write((byte) '[');
                            JsonText.writeString(Utf8.of(file.name()), json);
                            json.write((byte) ',');
                            JsonText.writeString(file.content(), json);
                            json.write((byte) ']');
                            out.emit(JsonText.view(json));
                        });
                    default -> job.read(JsonRows.of(format, dialect(node)).withQuotedDecimals(), names);
                });
    }

    private static CsvDialect dialect(PlanNode node) {
        CsvDialect csv = CsvDialect.DEFAULT
                .withSeparator(separator(node))
                .withColumns(node.strings("columns"))
                .withCharset(charset(node));
        return node.flag("backslash_escapes") ? csv.with(CsvDialect.Quoting.BACKSLASH) : csv;
    }

    private static Charset charset(PlanNode node) {
        String name = node.find("encoding").map(JsonValue::string).orElse("UTF-8");
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException e) {
            throw new JobDefinitionException(
                    node + " names the unknown encoding '" + name + "': write, for example, windows-1252", e);
        }
    }

    private static char separator(PlanNode node) {
        String separator = node.find("separator").map(JsonValue::string).orElse(",");
        if (separator.length() != 1) {
            throw new JobDefinitionException(node + " needs a separator of one character");
        }
        return separator.charAt(0);
    }

    static Elements load(JobBuilder job, PlanNode node) {
        String name = node.get("name").string();
        List<String> schemas = ScriptPlan.schemas(job.arguments(), name)
                .orElseThrow(() -> new JobDefinitionException(
                        "there is no data set '" + name + "': list the data sets with jangada data list"));
        SchemaJson keys = new SchemaJson(schemas.get(0));
        SchemaJson values = new SchemaJson(schemas.get(1));
        Optional<List<Object>> selected = node.find("keys")
                .map(all -> all.elements().stream()
                        .map(key -> selectedKey(keys, key))
                        .toList());
        ByteSink json = new ByteSink(256);
        ByteSink key = new ByteSink(64);
        return new Elements.Pairs(SchemaSources.load(job, name, keys.type(), values.type(), selected)
                .map(Pair::new)
                .flatMapToPairs(JsonKeys.TYPE, Type.TEXT, (object, out) -> {
                    json.clear();
                    keys.toJson(object.key(), json);
                    Utf8 encoded = Elements.key(new JsonValue(JsonText.view(json)), key);
                    json.clear();
                    values.toJson(object.value(), json);
                    out.emit(encoded, JsonText.view(json));
                }));
    }

    /** Converts a key through its encoding, so that it has the text under which it was saved. */
    private static Object selectedKey(SchemaJson keys, JsonValue key) {
        try {
            return storedKey(keys, Elements.key(key, new ByteSink(64)));
        } catch (IOException e) {
            throw new JobDefinitionException("the key " + key + " cannot be converted: " + e.getMessage(), e);
        }
    }

    private static Object storedKey(SchemaJson keys, Utf8 key) throws IOException {
        ByteSink json = new ByteSink(key.length() + 2);
        JsonKeys.toJson(key, json);
        return keys.fromJson(JsonText.view(json));
    }

    static void save(JobBuilder job, PlanNode node, KeyedDataSet<Utf8, Utf8> pairs) {
        String name = node.get("name").string();
        List<String> usual = ScriptPlan.schemas(job.arguments(), name)
                .filter(existing -> node.flag("append"))
                .orElse(List.of("text", "json"));
        SchemaJson keys =
                new SchemaJson(node.find("key_schema").map(JsonValue::string).orElse(usual.get(0)));
        SchemaJson values =
                new SchemaJson(node.find("value_schema").map(JsonValue::string).orElse(usual.get(1)));
        KeyedDataSet<Object, Object> objects = pairs.map(Elements.Entry::new)
                .flatMapToPairs(
                        keys.type(),
                        values.type(),
                        (entry, out) -> out.emit(storedKey(keys, entry.key()), values.fromJson(entry.value())));
        if (node.flag("append")) {
            objects.append(name);
        } else {
            objects.save(name);
        }
    }

    static void write(PlanNode node, DataSet<Utf8> records) {
        Optional<String> output = node.find("output").map(JsonValue::string);
        String format = node.get("format").string();
        if (format.equals("text")) {
            ByteSink line = new ByteSink(256);
            DataSet<Utf8> lines = records.flatMap(Type.TEXT, (json, out) -> {
                line.clear();
                new JsonValue(json).readString(line);
                out.emit(JsonText.view(line));
            });
            output.ifPresentOrElse(lines::writeText, lines::writeText);
        } else if (format.equals("json")) {
            write(records, JsonLinesOutput.INSTANCE, output);
        } else {
            TableOutput table = switch (format) {
                case "csv" -> Csv.output(separator(node));
                case "parquet" -> Parquet.output();
                case "avro" -> Avro.output();
                default -> throw new IllegalArgumentException("unknown output format '" + format + "'");
            };
            for (JsonValue each : node.find("decimals").map(JsonValue::elements).orElse(List.of())) {
                List<JsonValue> size = each.elements();
                table = table.decimal(size.get(0).string(), (int) size.get(1).integer(), (int)
                        size.get(2).integer());
            }
            SchemaJson rows = new SchemaJson(node.get("schema").string());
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
