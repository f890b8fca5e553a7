package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.staged.Size;
import dev.jangada.sql.duck.Column;
import dev.jangada.tables.describe.TableDescription;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What planning has found out about a table. Immutable.
 *
 * @param stored the columns in the files. In a converted table, these are all columns of its description
 * @param fromPaths the columns whose values come from the paths of the files
 * @param size the estimated rows, and the stored bytes
 * @param pieces the number of files, or of parts of a data set
 * @param options the user's options, by their names
 * @param description the encoded {@link TableDescription}, or an empty string for a data set
 */
public record Table(
        String name,
        Kind kind,
        List<Column> stored,
        List<Column> fromPaths,
        Size size,
        int pieces,
        SortedMap<String, String> options,
        String description,
        Texts texts) {

    /**
     * What is special about the text files of a table in one query.
     *
     * @param copied the columns with several readings that the query only copies
     * @param kept the columns of times that are text, because the query only copies them to a file of text
     */
    public record Texts(List<String> copied, List<String> kept) {
        static final Texts NONE = new Texts(List.of(), List.of());
    }

    /** How the rows reach DuckDB. */
    public enum Kind {
        /** DuckDB reads copies of the needed column chunks. */
        PARQUET,
        /** Our readers parse the files, and a task converts their rows to Parquet. */
        CONVERTED,
        /** In Parquet files that an earlier step has written as blocks. */
        DATA_SET
    }

    /** Returns a table that the job computes. */
    public static Table ofDataSet(String name, List<Column> columns, Size size, int parts) {
        return new Table(name, Kind.DATA_SET, columns, List.of(), size, parts, new TreeMap<>(), "", Texts.NONE);
    }

    /** Returns all columns. */
    public List<Column> columns() {
        Map<String, Column> all = new LinkedHashMap<>();
        Stream.concat(stored.stream(), fromPaths.stream())
                .forEach(column -> all.putIfAbsent(column.name().toLowerCase(Locale.ROOT), column));
        return List.copyOf(all.values());
    }

    /** Returns the message for each column that has several readings, and is therefore text. */
    public Map<String, String> doubts() {
        Map<String, String> doubts = new LinkedHashMap<>();
        List<TableDescription.Column> described =
                kind == Kind.CONVERTED ? TableDescription.decode(description).columns() : List.of();
        for (int i = 0; i < described.size(); i++) {
            String doubt = described.get(i).reading().doubt();
            if (!doubt.isEmpty()) {
                doubts.put(stored.get(i).name(), "in the table " + name + ", " + doubt);
            }
        }
        return doubts;
    }

    /** Returns whether some columns are text only because the table has no rows. */
    public boolean lacksTypes() {
        return kind == Kind.CONVERTED && TableDescription.decode(description).lacksTypes();
    }

    /** Returns whether a column is the same for all rows of a file. */
    public boolean comesFromPath(String column) {
        return fromPaths.stream().anyMatch(each -> each.name().equalsIgnoreCase(column));
    }

    /** Returns a call of DuckDB's reader for local files. */
    static String reader(List<Path> files, String options) {
        return "read_parquet([" + list(files, file -> literal(file)) + "], hive_partitioning = false" + options + ")";
    }
}
