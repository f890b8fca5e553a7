package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;
import static java.util.Objects.requireNonNull;

import dev.jangada.api.format.ListedFile;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.duck.SqlType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets DuckDB derive columns from {@code key=value} directories, by showing it local directories with the same names.
 * Owned by one thread.
 */
public final class PathColumns {
    static final Column FILE_NAME = new Column("filename", SqlType.VARCHAR);

    private final Duck duck;
    private final List<String> files;
    private final Path root;

    /** The number of each distinct chain of directories. A file at its end contains that number. */
    private final Map<String, Integer> numbers = new HashMap<>();

    PathColumns(Duck duck, List<String> files) {
        this.duck = duck;
        this.files = files;
        this.root = duck.newFile();
    }

    private static String directories(String file) {
        return Stream.of(file.substring(0, file.lastIndexOf('/') + 1).split("/"))
                .filter(name -> name.indexOf('=') > 0)
                .collect(Collectors.joining("/"));
    }

    private String reader(String options) throws IOException {
        for (String file : files) {
            if (numbers.putIfAbsent(directories(file), numbers.size()) == null) {
                String number = String.valueOf(numbers.size() - 1);
                Files.writeString(
                        Files.createDirectories(root.resolve(number).resolve(directories(file)))
                                .resolve("number"),
                        number);
            }
        }
        return "read_csv(" + literal(root + "/**")
                + ", columns = {__number: 'INTEGER'}, header = false, auto_detect = false" + options + ")";
    }

    /** Returns the columns, with any {@code hive_types} that the user has given. */
    List<Column> detect(Optional<String> types) throws IOException {
        String first = "/" + directories(files.get(0));
        return first.equals("/")
                ? List.of()
                : duck
                        .describe("FROM "
                                + reader(types.map(given -> ", hive_types = " + given)
                                        .orElse("")))
                        .stream()
                        .skip(1)
                        // The path of the scratch directory may contain an equals sign too.
                        .filter(column -> !root.toString().contains("/" + column.name() + "=")
                                || first.contains("/" + column.name() + "="))
                        .toList();
    }

    /** Returns the value of a column for the file with the number {@code file_index}. */
    String lookUp(Table table, String name) throws IOException {
        Column column = table.fromPaths().stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow();
        Function<String, String> value = SqlText::literal;
        if (!column.equals(FILE_NAME) || ("/" + files.get(0)).contains("/filename=")) {
            List<List<String>> rows = duck.rows("SELECT %1$s IS NULL, CAST(%1$s AS VARCHAR) FROM %2$s ORDER BY __number"
                    .formatted(column.sql(), reader(", hive_types = " + Column.schema(List.of(column)))));
            List<String> values = rows.stream()
                    .map(row -> row.get(0).equals("true") ? "NULL" : literal(row.get(1)))
                    .toList();
            value = file -> values.get(requireNonNull(numbers.get(directories(file))));
        }
        return "(CAST([" + list(files, value) + "] AS " + column.type() + "[]))[CAST(file_index AS BIGINT) + 1]";
    }

    /** Returns the indexes of the files whose paths fail a condition of a scan. */
    public static BitSet excluded(Duck duck, TableAccess scan, List<ListedFile> files) throws IOException {
        PathColumns paths =
                new PathColumns(duck, files.stream().map(ListedFile::name).toList());
        StringBuilder values = new StringBuilder("file_index");
        for (var column : scan.columns().entrySet()) {
            if (scan.table().comesFromPath(column.getKey())) {
                values.append(", ")
                        .append(paths.lookUp(scan.table(), column.getKey()))
                        .append(" AS ")
                        .append(column.getValue().sql());
            }
        }
        BitSet excluded = new BitSet();
        duck.rows("SELECT file_index FROM (SELECT " + values + " FROM range(" + files.size()
                        + ") t(file_index)) WHERE (" + String.join(" AND ", scan.pathFilters()) + ") IS NOT TRUE")
                .forEach(row -> excluded.set(Integer.parseInt(row.get(0))));
        return excluded;
    }
}
