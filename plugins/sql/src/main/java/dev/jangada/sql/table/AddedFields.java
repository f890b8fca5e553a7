package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.literal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.api.format.FormatException;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Refuses a file that has a field that its table lacks, if the query uses the whole row or struct. DuckDB's readers
 * would drop the field. Immutable.
 */
final class AddedFields {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final TableAccess scan;

    /** The name of the original file. */
    private final String file;

    AddedFields(TableAccess scan, String file) {
        this.scan = scan;
        this.file = file;
    }

    /** Checks the columns of a Parquet or CSV file. */
    void checkColumns(List<Column> own) throws FormatException {
        Table table = scan.table();
        if (!scan.wholeStructs().isEmpty() && !table.isOn(ReaderOption.UNION_BY_NAME) && !own.equals(table.stored())) {
            check(SqlType.ofRow(table.stored()), structure(SqlType.ofRow(own)), "");
        }
    }

    /** Checks the keys in a local copy of a JSON file. That takes another pass over the file. */
    void checkKeys(Duck duck, Path copy) throws IOException {
        Table table = scan.table();
        if (table.options().has(ReaderOption.AUTO_DETECT)
                || table.isOn(ReaderOption.IGNORE_ERRORS)
                || (scan.wholeStructs().isEmpty() && !readsAllKeys())) {
            return;
        }
        SqlType row = table.options().hasText(ReaderOption.RECORDS, "false")
                ? table.stored().get(0).type()
                : SqlType.ofRow(table.stored());
        if (!row.structs().isEmpty()) {
            // The merged structure is a row with every key.
            String merged = duck.value("SELECT json_group_structure(json) FROM read_json_objects(" + literal(copy)
                    + ", hive_partitioning = false)");
            check(row, JSON.readTree(merged), "");
        }
    }

    /** DuckDB refuses any unknown key if a query reads all columns of a JSON table. */
    private boolean readsAllKeys() {
        return scan.table().kind() == Table.Kind.JSON
                && scan.table().stored().stream().map(Column::name).allMatch(scan.columns()::containsKey);
    }

    /** Describes a type in the form of DuckDB's {@code json_structure}. */
    private static JsonNode structure(SqlType type) {
        ObjectNode fields = JSON.createObjectNode();
        type.fields().forEach((name, field) -> fields.set(name, structure(field)));
        return type.element()
                .<JsonNode>map(element -> JSON.createArrayNode().add(structure(element)))
                .orElse(fields);
    }

    private void check(SqlType known, JsonNode found, String path) throws FormatException {
        if (known.element().isPresent()) {
            for (JsonNode element : found) {
                check(known.element().get(), element, path);
            }
        } else if (!known.fields().isEmpty()) {
            checkFields(known.fields(), found, path);
        }
    }

    private void checkFields(Map<String, SqlType> fields, JsonNode found, String path) throws FormatException {
        Table table = scan.table();
        boolean isJson = table.kind() == Table.Kind.JSON;
        boolean isWhole = readsAllKeys() || scan.wholeStructs().contains(List.copyOf(fields.keySet()));
        Map<String, SqlType> known = isJson ? new TreeMap<>() : new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        known.putAll(fields);
        for (var field : found.properties()) {
            String name = path + field.getKey();
            SqlType type = known.get(field.getKey());
            if (type != null) {
                check(type, field.getValue(), name + ".");
            } else if (isWhole && !table.comesFromPath(name)) {
                throw new FormatException(
                        ("file %s has the field %s, which would be lost because %s: give the option %s.%s (--read on"
                                        + " the command line)")
                                .formatted(
                                        file,
                                        name,
                                        isJson ? "the sampled rows lack it" : "the first file of its table lacks it",
                                        table.name(),
                                        isJson
                                                ? "sample_size=-1, or choose the fields with " + table.name()
                                                        + ".columns"
                                                : "union_by_name=true"));
            }
        }
    }
}
