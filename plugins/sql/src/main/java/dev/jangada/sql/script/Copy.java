package dev.jangada.sql.script;

import dev.jangada.common.ExternalTable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A statement {@code COPY ... TO}. Immutable.
 *
 * @param format csv, json or parquet
 * @param partitions the columns that become directories
 * @param replaced the partitions to replace, or an empty list for those that get rows; absent for a whole output
 * @param codec the compression, or an empty string
 * @param overwrites whether an earlier output is replaced
 * @param isForSpreadsheet whether a person opens the CSV files, so that no field may be a formula
 * @param options the other options of DuckDB's writer, as SQL by their names in lower case
 */
public record Copy(
        String query,
        String path,
        String format,
        List<String> partitions,
        Optional<List<String>> replaced,
        String codec,
        boolean overwrites,
        boolean isForSpreadsheet,
        SortedMap<String, String> options) {

    /** These only divide the rows among files and row groups, which tasks do in their own way. */
    private static final List<String> IGNORED = List.of(
            "per_thread_output",
            "file_size_bytes",
            "row_group_size",
            "row_group_size_bytes",
            "row_groups_per_file",
            "filename_pattern",
            "use_tmp_file",
            "compression_level",
            "preserve_order");

    private static final List<String> PASSED_ON = List.of(
            "header",
            "delimiter",
            "quote",
            "escape",
            "nullstr",
            "force_quote",
            "dateformat",
            "timestampformat",
            "array");

    /** Returns the format that the extension of an output implies. */
    public static Optional<String> formatOf(String path) {
        List<String> parts =
                List.of(path.toLowerCase(Locale.ROOT).replace("/", "./").split("\\.", -1));
        List<String> last = parts.stream()
                .filter(part -> !List.of("/", "gz", "zst").contains(part))
                .toList();
        return switch (last.size() < 2 ? "" : last.get(last.size() - 1)) {
            case "csv", "tsv" -> Optional.of("csv");
            case "json", "jsonl", "ndjson" -> Optional.of("json");
            case "parquet" -> Optional.of("parquet");
            default -> Optional.empty();
        };
    }

    static Copy parse(Tokens statement) {
        int to = statement.find(0, "to");
        if (statement.find(0, "from") < to || statement.kind(to + 1) != Tokens.Kind.STRING) {
            throw Script.refusal(
                    "write COPY (query) TO 'path', and read files with CREATE TABLE name AS FROM 'path'", statement);
        }
        String query = statement.is(1, "(")
                ? statement.text(2, to - 1)
                : (statement.is(2, "(") ? "SELECT " + statement.text(3, to - 1) + " " : "") + "FROM "
                        + statement.text(1);
        SortedMap<String, Tokens> given = options(statement, statement.skip(to + 2, "with"));
        String path = path(statement.content(to + 1), given);
        boolean isTable = ExternalTable.isExternal(path);
        String format = take(given, "format")
                .map(each -> each.content(0))
                .or(() -> formatOf(path))
                .orElse("csv")
                .toLowerCase(Locale.ROOT);
        String codec = take(given, "compression")
                .map(each -> each.content(0).toLowerCase(Locale.ROOT))
                .orElse(path.endsWith(".gz") ? "gzip" : path.endsWith(".zst") ? "zstd" : "");
        List<String> partitions =
                take(given, "partition_by").map(Copy::elements).orElse(List.of());
        Optional<List<String>> replaced =
                replaced(given, isTable || !partitions.isEmpty(), statement.slice(to, statement.size()));
        // DuckDB replaces a single file without being asked.
        boolean overwrites = take(given, "overwrite")
                        .filter(value -> !value.is(0, "false", "0"))
                        .isPresent()
                || (!isTable && partitions.isEmpty() && !given.containsKey("per_thread_output"));
        boolean isForSpreadsheet = take(given, "spreadsheet")
                .filter(value -> !value.is(0, "false", "0"))
                .isPresent();
        if (isForSpreadsheet && !format.equals("csv")) {
            throw Script.refusal("SPREADSHEET is an option of CSV: remove it", statement.slice(to, statement.size()));
        }
        SortedMap<String, String> options =
                writerOptions(given, path, !partitions.isEmpty(), statement.slice(to, statement.size()));
        if (!List.of("csv", "json", "parquet").contains(format)) {
            throw Script.refusal("COPY writes csv, json or parquet", statement.slice(to, statement.size()));
        }
        return new Copy(query, path, format, partitions, replaced, codec, overwrites, isForSpreadsheet, options);
    }

    /** An external table has the option APPEND in its location. */
    private static String path(String named, Map<String, Tokens> given) {
        boolean appends = ExternalTable.isExternal(named)
                && take(given, "append")
                        .filter(value -> !value.is(0, "false", "0"))
                        .isPresent();
        return appends ? ExternalTable.appending(named) : named;
    }

    private static List<String> elements(Tokens list) {
        Tokens inner = list.is(0, "(", "[") ? list.slice(1, list.size() - 1) : list;
        return inner.split(",").stream().map(name -> name.content(0)).toList();
    }

    private static Optional<List<String>> replaced(Map<String, Tokens> given, boolean hasPartitions, Tokens place) {
        Optional<Tokens> value = take(given, "replace_partitions").filter(each -> !each.is(0, "false", "0"));
        // DuckDB then writes over the files of the same names, unless a pattern gives each file a new one.
        boolean writesOver = take(given, "overwrite_or_ignore")
                        .filter(each -> !each.is(0, "false", "0"))
                        .isPresent()
                && !given.containsKey("filename_pattern")
                && hasPartitions;
        if (given.containsKey("append")) {
            throw Script.refusal(
                    "COPY cannot APPEND: use REPLACE_PARTITIONS, which adds partitions and keeps the others", place);
        } else if (value.isPresent() && !hasPartitions) {
            throw Script.refusal("REPLACE_PARTITIONS needs PARTITION_BY", place);
        }
        return value.map(each -> each.size() == 0 || each.is(0, "true", "1") ? List.<String>of() : elements(each))
                .or(() -> writesOver ? Optional.of(List.of()) : Optional.empty());
    }

    private static SortedMap<String, String> writerOptions(
            Map<String, Tokens> given, String path, boolean isPartitioned, Tokens place) {
        SortedMap<String, String> options = new TreeMap<>();
        given.keySet().removeAll(IGNORED);
        given.forEach((name, value) -> options.put(name, value.size() == 0 ? "true" : value.toString()));
        if (path.endsWith(".tsv")) {
            options.putIfAbsent("delimiter", "'\t'");
        }
        for (String name : options.keySet()) {
            boolean isDefault =
                    name.equals("header") && Tokens.of(options.get(name)).is(0, "true", "1");
            if (!PASSED_ON.contains(name) || (isPartitioned && !name.equals("delimiter") && !isDefault)) {
                throw Script.refusal("this COPY cannot have the option " + name + ": remove it", place);
            }
        }
        return options;
    }

    private static SortedMap<String, Tokens> options(Tokens statement, int start) {
        if (start < statement.size() && !statement.is(start, "(")) {
            throw Script.refusal("write the options of COPY in parentheses", statement.slice(start, statement.size()));
        }
        SortedMap<String, Tokens> options = new TreeMap<>();
        for (Tokens option : statement.slice(start + 1, statement.size() - 1).split(",")) {
            String name = option.content(0).toLowerCase(Locale.ROOT);
            options.put(
                    switch (name) {
                        case "delim", "sep", "separator" -> "delimiter";
                        case "null" -> "nullstr";
                        case "codec" -> "compression";
                        default -> name;
                    },
                    option.slice(option.skip(1, "="), option.size()));
        }
        return options;
    }

    private static Optional<Tokens> take(Map<String, Tokens> options, String name) {
        return Optional.ofNullable(options.remove(name));
    }

    /** Returns the character between the fields of CSV. */
    public char separator() {
        String text = Tokens.of(options.getOrDefault("delimiter", "','")).content(0);
        return text.contains("\\t") ? '\t' : text.isEmpty() ? ',' : text.charAt(0);
    }
}
