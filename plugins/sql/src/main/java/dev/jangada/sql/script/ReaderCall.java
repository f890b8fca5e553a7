package dev.jangada.sql.script;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.tables.describe.TableOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A call such as {@code read_csv('a.csv', delim = ';')}, in the options that all languages share. Immutable.
 *
 * @param casts the declared types that our readers lack, by their columns. A reader delivers text or JSON for them
 * @param selected the only columns, or an empty list for all
 */
record ReaderCall(
        List<String> paths, SortedMap<String, String> options, Map<String, String> casts, List<String> selected) {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Map<String, String> FORMATS = Map.of(
            "read_csv",
            "csv",
            "read_csv_auto",
            "csv",
            "read_parquet",
            "parquet",
            "parquet_scan",
            "parquet",
            "read_json",
            "json",
            "read_json_auto",
            "json",
            "read_ndjson",
            "json",
            "read_ndjson_auto",
            "json",
            "read_avro",
            "avro");

    /** DuckDB's options that only have another name here. */
    private static final Map<String, String> RENAMED = Map.of(
            "delim",
            "separator",
            "sep",
            "separator",
            "delimiter",
            "separator",
            "nullstr",
            "nulls",
            "skip",
            "skip_lines",
            "null_padding",
            "allow_ragged_rows",
            "union_by_name",
            "allow_missing_columns",
            "hive_partitioning",
            "partitions",
            "max_line_size",
            "max_record_bytes",
            "maximum_line_size",
            "max_record_bytes");

    /** These tune DuckDB's own reader, or state what ours finds out. */
    private static final List<String> IGNORED = List.of(
            "auto_detect",
            "compression",
            "parallel",
            "buffer_size",
            "new_line",
            "maximum_object_size",
            "strict_mode",
            "files_to_sniff",
            "maximum_sample_files",
            "store_rejects",
            "hive_types_autocast",
            "records");

    private static final Map<String, String> TYPES = Map.ofEntries(
            Map.entry("VARCHAR", "string"),
            Map.entry("BIGINT", "long"),
            Map.entry("INTEGER", "int"),
            Map.entry("SMALLINT", "short"),
            Map.entry("TINYINT", "byte"),
            Map.entry("DOUBLE", "double"),
            Map.entry("FLOAT", "float"),
            Map.entry("BOOLEAN", "boolean"),
            Map.entry("DATE", "date"),
            Map.entry("TIME", "time"),
            Map.entry("TIMESTAMP", "date_time"),
            Map.entry("UUID", "uuid"),
            Map.entry("JSON", "json"));

    static boolean isReader(String function) {
        return FORMATS.containsKey(function.toLowerCase(Locale.ROOT));
    }

    /** Returns the call that a bare path stands for. */
    static ReaderCall of(String path) {
        return new ReaderCall(List.of(path), new TreeMap<>(), Map.of(), List.of());
    }

    /** Evaluates the arguments of a reading function, which must be constants. */
    static ReaderCall parse(String function, Tokens arguments, Duck duck) throws IOException {
        Builder call = new Builder(Objects.requireNonNull(FORMATS.get(function.toLowerCase(Locale.ROOT))), duck);
        List<String> paths = new ArrayList<>();
        for (Tokens argument : arguments.split(",")) {
            int start =
                    Math.max(argument.skip(1, ":", "="), Math.max(argument.skip(1, "="), argument.skip(1, "=", ">")));
            String value = argument.text(start > 1 ? start : 0, argument.size());
            // Only a table function takes a name such as VARCHAR for text, as a reader does.
            JsonNode constant = JSON.readTree(duck.value("SELECT to_json(#1) FROM repeat(" + value + ", 1)"));
            if (start > 1) {
                call.add(argument.content(0).toLowerCase(Locale.ROOT), constant);
            } else if (argument.size() == 1 && argument.kind(0) == Tokens.Kind.WORD) {
                throw Script.refusal("the path of " + function + " must be a constant or a parameter", arguments);
            } else {
                paths.addAll(texts(constant));
            }
        }
        if (paths.isEmpty()) {
            throw Script.refusal(function + " needs a path", arguments);
        } else if (Set.copyOf(paths).size() < paths.size()) {
            throw Script.refusal(
                    "a table has each file once, but " + function + " repeats a path: remove it, or use UNION ALL",
                    arguments);
        }
        return call.build(paths);
    }

    private static List<String> texts(JsonNode value) {
        List<String> texts = new ArrayList<>();
        (value.isArray() ? value : List.of(value)).forEach(each -> texts.add(each.asText()));
        return texts;
    }

    /** Returns the name that DuckDB gives to the table of a path. */
    String baseName() {
        List<String> parts = Stream.of(paths.get(0).split("/", -1))
                .filter(part -> !part.isEmpty() && !part.contains("*"))
                .toList();
        String name = parts.isEmpty() ? "files" : parts.get(parts.size() - 1);
        return name.indexOf('.') > 0 ? name.substring(0, name.indexOf('.')) : name;
    }

    /** Returns what replaces the call, given the name of its table and the directory of relative paths. */
    String table(String name, Path directory) {
        String column = options.get("file_column");
        String path = paths.get(0);
        if (column == null || path.startsWith("/") || path.contains("://")) {
            return withCasts(name);
        }
        // A job has absolute paths, and DuckDB shows a path as it was written.
        int dots = 0;
        while (path.startsWith("./", dots) || path.startsWith("../", dots)) {
            dots = path.indexOf('/', dots) + 1;
        }
        String lead = path.substring(0, dots);
        String base = (directory.resolve(lead).normalize() + "/").replace("//", "/");
        return withCasts(
                "(SELECT * REPLACE (CASE WHEN starts_with(%1$s, %2$s) THEN %3$s || substr(%1$s, length(%2$s) + 1) ELSE %1$s END AS %1$s) FROM %4$s)"
                        .formatted(identifier(column), SqlText.literal(base), SqlText.literal(lead), name));
    }

    private String withCasts(String name) {
        UnaryOperator<String> value = column -> casts.containsKey(column)
                ? "CAST(" + identifier(column) + " AS " + casts.get(column) + ") AS " + identifier(column)
                : identifier(column);
        if (!selected.isEmpty()) {
            return "(SELECT " + list(selected, value) + " FROM " + name + ")";
        }
        return casts.isEmpty() ? name : "(SELECT * REPLACE (" + list(casts.keySet(), value) + ") FROM " + name + ")";
    }

    private static final class Builder {
        private final String format;
        private final Duck duck;
        private final SortedMap<String, String> options = new TreeMap<>();
        private final ObjectNode types = JSON.createObjectNode();
        private final ArrayNode patterns = JSON.createArrayNode();
        private final Map<String, String> casts = new LinkedHashMap<>();
        private final List<String> selected = new ArrayList<>();

        Builder(String format, Duck duck) {
            this.format = format;
            this.duck = duck;
            options.put("format", format);
        }

        void add(String name, JsonNode value) throws IOException {
            String text = value.asText();
            String flag = String.valueOf(List.of("true", "1").contains(text.toLowerCase(Locale.ROOT)));
            boolean isOn = flag.equals("true");
            switch (name) {
                case "types", "dtypes", "column_types", "hive_types" -> declare(name, value);
                case "columns" -> {
                    declare(name, value);
                    List<String> names =
                            value.properties().stream().map(Map.Entry::getKey).toList();
                    if (format.equals("csv")) {
                        add("names", JSON.valueToTree(names));
                    } else {
                        selected.addAll(names);
                    }
                }
                case "names", "column_names" -> {
                    options.put("columns", value.toString());
                    options.putIfAbsent("header", "auto");
                }
                case "nullstr", "nulls" ->
                    options.put("nulls", JSON.valueToTree(texts(value)).toString());
                case "header", "null_padding", "union_by_name", "hive_partitioning" ->
                    options.put(RENAMED.getOrDefault(name, name), flag);
                case "all_varchar" -> options.put("detect_types", String.valueOf(!isOn));
                case "ignore_errors" -> options.put("on_error", isOn ? "skip" : "fail");
                case "sample_size" ->
                    options.put("sample", text.equals("-1") ? "all" : Math.max(4 << 20, 256 * value.asLong()) + "");
                case "dateformat", "date_format", "timestampformat", "timestamp_format" -> patterns.add(text);
                case "decimal_separator" -> options.put("decimal_comma", String.valueOf(text.equals(",")));
                case "comment" -> putUnlessEmpty("comments", text);
                case "filename" -> putUnlessEmpty("file_column", value.isTextual() ? text : isOn ? "filename" : "");
                case "quote" ->
                    options.put(
                            "no_quotes",
                            String.valueOf(require(name, text, "\"", "").isEmpty()));
                case "escape" ->
                    options.put(
                            "backslash_escapes",
                            String.valueOf(require(name, text, "\"", "", "\\").equals("\\")));
                case "format" -> require(name, text, "auto", "array", "newline_delimited", "nd", "unstructured");
                default -> {
                    if (!IGNORED.contains(name) || (name.equals("records") && text.equals("false"))) {
                        options.put(
                                TableOption.named(RENAMED.getOrDefault(name, name))
                                        .id(),
                                value.isValueNode() ? text : value.toString());
                    }
                }
            }
        }

        private void putUnlessEmpty(String option, String text) {
            if (!text.isEmpty()) {
                options.put(option, text);
            }
        }

        private static String require(String name, String text, String... allowed) {
            if (!List.of(allowed).contains(text)) {
                throw new JobDefinitionException("the option " + name + " of a reader must be one of "
                        + list(List.of(allowed), SqlText::literal) + ", not " + SqlText.literal(text));
            }
            return text;
        }

        private void declare(String option, JsonNode declared) throws IOException {
            if (!declared.isObject()) {
                throw new JobDefinitionException(
                        "the option " + option + " needs the names of its columns, as in {'zip': 'VARCHAR'}");
            }
            for (Map.Entry<String, JsonNode> column : declared.properties()) {
                String type = duck.value(
                        "SELECT typeof(CAST(NULL AS " + column.getValue().asText() + "))");
                String own = type.startsWith("DECIMAL(") && type.endsWith(")")
                        ? type.toLowerCase(Locale.ROOT)
                        : TYPES.get(type);
                types.put(column.getKey(), own != null ? own : format.equals("json") ? "json" : "string");
                if (own == null) {
                    casts.put(column.getKey(), type);
                }
            }
        }

        ReaderCall build(List<String> paths) {
            putUnlessEmpty("types", types.isEmpty() ? "" : types.toString());
            putUnlessEmpty("patterns", patterns.isEmpty() ? "" : patterns.toString());
            return new ReaderCall(List.copyOf(paths), options, casts, selected);
        }
    }
}
