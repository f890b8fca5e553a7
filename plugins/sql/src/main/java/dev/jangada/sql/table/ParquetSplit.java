package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.staged.Size;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.sql.duck.SqlText;
import dev.jangada.sql.duck.SqlType;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.parquet.ParquetExcerpt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Copies the column chunks that a scan needs from the Parquet files of a split. */
final class ParquetSplit implements SplitCopy {
    private final Duck duck;
    private final TableAccess scan;
    private final Table table;
    private final TableDescription description;
    private final List<Copy> copies = new ArrayList<>();
    private final Map<Object, List<Column>> columnsBySchema = new HashMap<>();
    private final Map<List<Column>, List<Column>> matchedByColumns = new HashMap<>();
    private final Set<String> readNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private Size size = Size.ZERO;

    /** A local file, the name of its original, and the columns to read it with. */
    private record Copy(Path file, String original, List<Column> columns) {}

    ParquetSplit(Duck duck, TableAccess scan) throws FormatException {
        this.duck = duck;
        this.scan = scan;
        this.table = scan.table();
        this.description = TableDescription.decode(table.description());
        scan.columns().keySet().forEach(name -> Collections.addAll(readNames, name, name.replaceFirst("_\\d+$", "")));
        for (TableDescription.Column column : description.columns()) {
            if (!column.conflict().isEmpty() && scan.columns().containsKey(column.name())) {
                throw new FormatException(column.conflict());
            }
        }
    }

    @Override
    public Size size() {
        return size;
    }

    @Override
    public void add(InputRange range) throws IOException {
        Path file = duck.newFile(range.fileName());
        ParquetExcerpt excerpt = new ParquetExcerpt(range);
        List<Column> own = columnsBySchema.get(excerpt.schemaKey());
        if (own == null || !scan.boundsOfRowGroups().isEmpty()) {
            excerpt.writeFooter(file);
        }
        if (own == null) {
            own = duck.describe("FROM " + Table.reader(List.of(file), ""));
            columnsBySchema.put(excerpt.schemaKey(), own);
        }
        excerpt.drop(excludedGroups(file, own), scan.maxRows() - size.rows());
        if (excerpt.rows() > 0) {
            List<Column> matched = matchedByColumns.get(own);
            if (matched == null) {
                checkFields(SqlType.ofRow(table.stored()), SqlType.ofRow(own), range.fileName());
                matched = matched(own);
                matchedByColumns.put(own, matched);
            }
            // DuckDB renames a column that has no name, or the name of another one.
            Predicate<String> isRead = name -> name.isEmpty() || readNames.contains(name);
            size = size.plus(new Size(excerpt.rows(), excerpt.write(file, isRead)));
            copies.add(new Copy(file, range.fileName(), matched));
        }
    }

    /**
     * Returns the table's columns that a file has, each with the file's type if a conversion could round
     * it.
     */
    private List<Column> matched(List<Column> own) {
        List<Column> columns = new ArrayList<>();
        Map<String, Column> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        own.forEach(column -> byName.putIfAbsent(column.name(), column));
        for (Column column : table.stored()) {
            Column found = byName.get(column.name());
            if (found != null) {
                SqlType type = column.type().withScalarsOf(found.type());
                columns.add(new Column(column.name(), type));
            }
        }
        return columns;
    }

    /** Returns the row groups whose statistics show that they have no wanted row. */
    private Set<Integer> excludedGroups(Path footer, List<Column> own) throws IOException {
        List<String> tests = scan.boundsOfRowGroups().stream()
                .filter(bound -> own.contains(bound.column()))
                .map(bound -> "path_in_schema = %s AND TRY_CAST(stats_%s_value AS %s) %s %s"
                        .formatted(
                                literal(bound.column().name()),
                                bound.lower() ? "max" : "min",
                                bound.column().type(),
                                bound.lower() ? "<" : ">",
                                bound.constant()))
                .toList();
        return tests.isEmpty()
                ? Set.of()
                : duck
                        .rows("SELECT row_group_id FROM parquet_metadata(" + literal(footer)
                                + ") WHERE type <> 'INT96' AND (" + String.join(" OR ", tests) + ")")
                        .stream()
                        .map(row -> Integer.valueOf(row.get(0)))
                        .collect(Collectors.toSet());
    }

    /**
     * Refuses a field that the survey has not seen, if the query uses its whole row or struct. DuckDB would drop it.
     */
    private void checkFields(SqlType known, SqlType found, String file) throws FormatException {
        if (known.equals(found)) {
            return;
        } else if (known.element().isPresent() && found.element().isPresent()) {
            checkFields(known.element().get(), found.element().get(), file);
        }
        for (Map.Entry<String, SqlType> field : found.fields().entrySet()) {
            Optional<SqlType> type = known.field(field.getKey());
            if (type.isPresent()) {
                checkFields(type.get(), field.getValue(), file);
            } else if (scan.wholeStructs().contains(List.copyOf(known.fields().keySet()))) {
                throw new FormatException("file " + file + " has the field " + field.getKey() + ", which the sampled"
                        + " files of its table lack: set the option " + table.name() + ".sample to all");
            }
        }
    }

    @Override
    public String query() throws IOException {
        List<String> runs = new ArrayList<>();
        for (int from = 0, to = 1; to <= copies.size(); to++) {
            if (to == copies.size()
                    || !copies.get(to).columns().equals(copies.get(from).columns())) {
                runs.add(query(copies.subList(from, to)));
                from = to;
            }
        }
        return runs.isEmpty() ? Column.noRows(scan.columns().values()) : SqlText.orderedUnion(runs);
    }

    private String query(List<Copy> alike) throws IOException {
        List<Column> present = alike.get(0).columns();
        Map<String, Column> byName = new HashMap<>();
        present.forEach(column -> byName.put(column.name(), column));
        Map<Column, String> values = new LinkedHashMap<>();
        PathColumns paths = new PathColumns(
                duck, description, alike.stream().map(Copy::original).toList());
        for (var column : scan.columns().entrySet()) {
            Column wanted = column.getValue();
            Optional<String> stored =
                    Optional.ofNullable(byName.get(column.getKey())).map(read -> converted(read, wanted));
            if (table.comesFromPath(column.getKey())) {
                String named = paths.lookUp(column.getKey(), wanted);
                values.put(
                        wanted,
                        stored.map(value -> agreed(value, named, column.getKey()))
                                .orElse(named));
            } else {
                values.put(wanted, stored.orElse(wanted.cast("NULL")));
            }
        }
        return "SELECT " + Column.select(values.keySet(), column -> Objects.requireNonNull(values.get(column)))
                + " FROM "
                + Table.reader(
                        alike.stream().map(Copy::file).toList(),
                        present.isEmpty() ? "" : ", bound_schema = " + Column.schema(present));
    }

    /** Fails if the common type of the files would round a value, as a double does with a large integer. */
    private static String converted(Column read, Column wanted) {
        if (read.type().equals(wanted.type())) {
            return read.sql();
        }
        String stored = read.type().inUtc(read.sql(), wanted.type());
        String value = wanted.cast(stored);
        return "CASE WHEN TRY_%s <> %s THEN error(%s || CAST(%s AS VARCHAR) || %s) ELSE %s END"
                .formatted(
                        read.cast(value),
                        read.cast(stored),
                        literal("the column " + read.sql() + " has the type " + wanted.type() + ", which cannot hold "),
                        read.sql(),
                        literal(
                                ": read the files of each type as separate tables, and cast the column before UNION ALL"),
                        value);
    }

    /** Fails if a file contradicts its directory, which may have its name for another reason than partitioning. */
    private static String agreed(String stored, String named, String column) {
        return "CASE WHEN %1$s <> %2$s THEN error(%3$s) ELSE coalesce(%1$s, %2$s) END"
                .formatted(
                        stored,
                        named,
                        literal("a value of the column " + column + " differs from its key=value directory: rename the"
                                + " directory, or set the option partitions to false"));
    }

    /** Reads each copy on its own, because DuckDB's messages do not always name a damaged file. */
    @Override
    public void findDamage() throws IOException {
        for (Copy copy : copies) {
            try {
                duck.rows("SELECT max(hash(*COLUMNS(*))) FROM (" + query(List.of(copy)) + ")");
            } catch (FormatException e) {
                throw new FormatException("file " + copy.original() + " cannot be read: " + e.getMessage(), e);
            }
        }
    }
}
