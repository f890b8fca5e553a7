package dev.jangada.sql.logical;

import static dev.jangada.sql.duck.SqlText.identifier;
import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.script.Macro;
import dev.jangada.sql.table.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.Util;

/**
 * A query that DuckDB has checked and optimized. A job does this once, because the result contains the current time.
 * Immutable.
 *
 * @param text the user's query
 * @param macros the macros that it may call
 * @param exported the optimized plan as SQL, or an empty string if DuckDB cannot export it
 * @param result the columns of the result
 */
public record BoundQuery(String text, List<Macro> macros, String exported, List<Table> tables, List<Column> result) {
    /** The exported plan reads table N from a file with this name, and with the extension N. */
    static final String STUB = "table.";

    private static final int MAX_DOUBTS = 3;

    /**
     * Binds a query to files that only claim the schemas and the sizes of its tables. They have no statistics from
     * which DuckDB could conclude anything.
     *
     * @param tables the tables, with the estimated distinct values of some columns
     * @throws FormatException if the query has a mistake
     */
    public static BoundQuery of(Duck duck, String text, List<Macro> macros, Map<Table, Map<String, Long>> tables)
            throws IOException {
        Path stubs = Files.createDirectory(duck.newFile());
        List<UntypedView> untypedViews = new ArrayList<>();
        int number = 0;
        for (var each : tables.entrySet()) {
            Table table = each.getKey();
            String stub = literal(writeStub(
                    duck,
                    stubs.resolve(STUB + number++),
                    Math.max(2, table.size().rows())));
            String distinct = list(
                    each.getValue().entrySet().stream()
                            .filter(column -> column.getValue() > 0)
                            .toList(),
                    column -> literal(identifier(column.getKey())) + ": MAP {'distinct_count': '" + column.getValue()
                            + "'}");
            String rows = "FROM read_parquet(" + stub
                    + ", hive_partitioning = false, bound_schema = " + Column.schema(table.columns())
                    + (distinct.isEmpty() ? "" : ", column_statistics = MAP {" + distinct + "}") + ")";
            String view = "CREATE OR REPLACE TEMP VIEW " + identifier(table.name()) + " AS ";
            duck.rows(view + rows);
            List<String> empty = each.getValue().entrySet().stream()
                    .filter(column -> column.getValue() == 0 && mentions(text, column.getKey()))
                    .map(Map.Entry::getKey)
                    .toList();
            if (!empty.isEmpty()) {
                untypedViews.add(new UntypedView(view, rows, empty));
            }
        }
        for (Macro macro : macros) {
            macro.create(duck);
        }
        useIfNeeded(untypedViews, duck, text);
        check(duck, text, tables.keySet());
        List<Column> result = duck.describe("FROM query(" + literal(text) + ")");
        String exported;
        try {
            exported = duck.rows("EXPLAIN (SQL) " + text)
                    .get(0)
                    .get(1)
                    .replace("\0", "' || chr(0) || '"); // It would end the text.
        } catch (FormatException notExportable) {
            exported = "";
        }
        return new BoundQuery(text, macros, exported, List.copyOf(tables.keySet()), result);
    }

    /** The two parts of the definition of a table's view, and its columns without values. */
    private record UntypedView(String start, String rows, List<String> columns) {
        void create(Duck duck, List<String> untyped) throws IOException {
            String nulls = list(untyped, column -> "NULL AS " + identifier(column));
            duck.rows(start + (untyped.isEmpty() ? "" : "SELECT * REPLACE (" + nulls + ") ") + rows);
        }
    }

    /**
     * A column without values is text. If the query takes it for something else, as {@code sum(n)} does, these views
     * make it a NULL without a type. Each other column stays text, because its {@code NA} may be Namibia.
     */
    private static void useIfNeeded(List<UntypedView> views, Duck duck, String text) throws IOException {
        if (views.isEmpty() || isValid(duck, text)) {
            return;
        }
        for (UntypedView view : views) {
            view.create(duck, view.columns());
        }
        if (!isValid(duck, text)) {
            return;
        }
        for (UntypedView view : views) {
            List<String> untyped = new ArrayList<>(view.columns());
            for (String column : view.columns()) {
                untyped.remove(column);
                view.create(duck, untyped);
                if (!isValid(duck, text)) {
                    untyped.add(column);
                }
            }
            view.create(duck, untyped);
        }
    }

    private static boolean isValid(Duck duck, String text) throws IOException {
        try {
            duck.check(text);
            return true;
        } catch (FormatException e) {
            return false;
        }
    }

    /** A column with several readings is text, which may be why DuckDB finds no function or comparison for it. */
    private static void check(Duck duck, String text, Set<Table> tables) throws IOException {
        try {
            duck.check(text);
        } catch (FormatException e) {
            List<String> doubts = tables.stream()
                    .flatMap(table -> table.doubts().entrySet().stream())
                    .filter(doubt -> mentions(text, doubt.getKey()))
                    .map(Map.Entry::getValue)
                    .limit(MAX_DOUBTS)
                    .toList();
            throw doubts.isEmpty()
                    ? e
                    : new FormatException(
                            String.join(". Also, ", doubts) + ". As it is, DuckDB says: " + e.getMessage(), e);
        }
    }

    private static boolean mentions(String text, String column) {
        return Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(column) + "(?!\\w)")
                .matcher(text)
                .find();
    }

    /** Returns the query, and the body of each macro as another one. */
    String bodies() {
        return Macro.withBodies(text, macros);
    }

    /**
     * Writes a file whose footer claims a number of rows. DuckDB 2.0 ignores the option {@code explicit_cardinality}.
     */
    private static Path writeStub(Duck duck, Path file, long rows) throws IOException {
        duck.rows("COPY (SELECT true AS __row) TO " + literal(file) + " (FORMAT parquet)");
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        int tail = bytes.limit() - 2 * Integer.BYTES; // The length of the footer, and the magic number.
        int start = tail - bytes.getInt(tail);
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(bytes.array(), start, tail - start));
        footer.setNum_rows(rows).getRow_groups().get(0).setNum_rows(rows);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes.array(), 0, start);
        Util.writeFileMetaData(footer, out);
        out.write(bytes.putInt(tail, out.size() - start).array(), tail, 2 * Integer.BYTES);
        return Files.write(file, out.toByteArray());
    }
}
