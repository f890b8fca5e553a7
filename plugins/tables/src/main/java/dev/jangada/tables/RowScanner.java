package dev.jangada.tables;

import com.fasterxml.jackson.core.JsonParser;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.RowColumns.Absence;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the rows of a range as {@link Row}s, with the format's reader and a shape for all columns of the file.
 *
 * <p>To its {@link TableSource}, a row looks like a record. Its first field is the row, and has the shape of the
 * declared columns. Each further field is a column that a condition tests. Owned by one thread.
 */
final class RowScanner extends RowReader {

    /** The shape of a member of a JSON object. An output gives it the narrowest type that holds all of its values. */
    static final Shape.Scalar MEMBER = Shape.Scalar.of(Primitive.JSON).withForm("member");

    /** These two objects tell the shapes of rows and of headers from all others. */
    private static final Function<Object[], Object> ROW = RowScanner::first;

    private static final Function<Object[], Object> HEADER = RowScanner::first;

    static final Shape.Struct ROWS = new Shape.Struct(
            "Row", List.of(Shape.Field.of("", Shape.Struct.ofArrays(List.of()))), ROW, (row, index) -> row);

    private final Scan scan;
    private final boolean isJson;
    private final boolean wantsHeader;
    private final RowColumns columns;
    private final List<String> directories;
    private final TableReader<Object> rows;
    private boolean hasGivenHeader;

    private RowScanner(FileFormat format, Scan scan) throws IOException {
        InputRange range = scan.range();
        List<Shape.Field> stored = format.describe(range).fields();
        List<Shape.Field> fields = new ArrayList<>(stored);
        this.scan = scan;
        this.isJson = fields.isEmpty();
        this.wantsHeader = scan.shape().constructor() == HEADER;
        fields.replaceAll(field -> field.shape().content() instanceof Shape.Scalar text
                        && text.form().equals("text")
                ? Shape.Field.of(field.column(), new Shape.Maybe(Shape.Scalar.of(Primitive.STRING)))
                : field);
        this.directories = List.copyOf(PartitionPath.parse(range.fileName()).keySet());
        directories.stream()
                .filter(key -> !names(fields).contains(key))
                .forEach(key -> fields.add(Shape.Field.of(key, new Shape.Maybe(Shape.Scalar.of(Primitive.STRING)))));
        declare(fields);
        Absence absence =
                scan.options().allowsMissingColumns() ? Absence.ALLOWED : isJson ? Absence.WRITTEN : Absence.REFUSED;
        try {
            byte[] encoded = RowColumns.of(fields, absence).encoded;
            boolean isUnchanged = wantsHeader && fields.equals(stored);
            this.columns = new RowColumns(encoded, isUnchanged ? format.metadata(range) : Map.of());
        } catch (IllegalArgumentException e) {
            throw scan.failure("cannot be read as rows, because " + e.getMessage());
        }
        Shape.Struct shape = Shape.Struct.ofArrays(fields);
        Map<Integer, Object> constants =
                PartitionPath.constants(range.fileName(), shape, scan.options().zone());
        Scan all = new Scan(range, shape, constants, scan.options().withFilters(List.of()));
        this.rows = new TableReader<>(all, format.open(all), TableReader.Mode.ALL, TableReader::goodRecord);
    }

    /** Returns a shape of rows in which some columns have the types of the fields of a record. */
    static Shape.Struct declaring(Shape.Struct rows, Shape.Struct declared) {
        if (!isRows(rows)
                || !declared.fields().stream()
                        .allMatch(field -> field.shape().content() instanceof Shape.Scalar scalar
                                && scalar.constants().isEmpty()
                                && scalar.kind() != Primitive.TEXT)) {
            throw new JobDefinitionException("types(" + declared.typeName() + ".class) needs a format from rows(), and"
                    + " components that are single values: use a String for a Utf8 or an enum, and leave"
                    + " out nested values");
        }
        List<Shape.Field> fields = new ArrayList<>(rows.fields());
        fields.set(0, Shape.Field.of("", declared));
        return new Shape.Struct("Row", fields, ROW, rows.accessor());
    }

    private static Object first(Object[] values) {
        return values[0];
    }

    static boolean isRows(Shape.Struct shape) {
        return shape.constructor() == ROW || shape.constructor() == HEADER;
    }

    /** Returns a shape of rows with one more column to test. */
    static Shape.Struct testing(Shape.Struct rows, String column, Shape.Scalar type) {
        Shape.Field tested = Shape.Field.of(column, new Shape.Maybe(type));
        List<Shape.Field> fields =
                Stream.concat(rows.fields().stream(), Stream.of(tested)).toList();
        return new Shape.Struct(rows.typeName(), fields, ROW, rows.accessor());
    }

    /** Returns the shape that reads the header of each file. JSON has none, so all of its good rows are read. */
    static Shape.Struct headers(Shape.Struct rows) {
        return new Shape.Struct(rows.typeName(), rows.fields(), HEADER, rows.accessor());
    }

    static <T> TableReader<T> open(
            FileFormat format, Scan scan, TableReader.Mode mode, Function<TableReader<T>, T> result)
            throws IOException {
        RowScanner rows = new RowScanner(format, scan);
        Scan.Options options = rows.wantsHeader ? Scan.Options.DEFAULT : scan.options();
        Scan outer = new Scan(scan.range(), scan.shape(), Map.of(), options);
        return new TableReader<>(outer, rows, rows.wantsHeader ? TableReader.Mode.GOOD : mode, result);
    }

    private static List<String> names(List<Shape.Field> fields) {
        return fields.stream().map(Shape.Field::column).toList();
    }

    /** Gives the declared columns their types. The reader looks for those that the header does not have. */
    private void declare(List<Shape.Field> fields) {
        Shape.Struct declared = (Shape.Struct) scan.shape().fields().get(0).shape();
        List<String> names = names(fields);
        for (Shape.Field field : declared.fields()) {
            List<Integer> matches = ColumnNames.matches(field.column(), names);
            if (matches.size() == 1) {
                fields.set(
                        matches.get(0), new Shape.Field(field.component(), names.get(matches.get(0)), field.shape()));
            } else if (isJson
                    || matches.size() > 1
                    || !field.shape().isOptional()
                    || !scan.options().allowsMissingColumns()) {
                fields.add(field);
            }
        }
    }

    @Override
    public boolean next(Object[] values) throws IOException {
        if (wantsHeader && !isJson) {
            values[0] = new Row(columns, new Object[0]);
            boolean isFirst = !hasGivenHeader && scan.range().start() == 0;
            hasGivenHeader = true;
            return isFirst;
        } else if (!rows.next()) {
            return false;
        }
        try {
            Row row = new Row(columns, (Object[]) rows.record());
            row = isJson ? withMembers(row) : row;
            values[0] = row;
            for (int i = 1; i < values.length && !wantsHeader; i++) {
                Shape.Field tested = scan.shape().fields().get(i);
                values[i] =
                        row.find(tested.column(), (Shape.Scalar) tested.shape().content());
            }
        } catch (BadRecordException | IllegalArgumentException e) {
            reject(String.valueOf(e.getMessage()));
        }
        return true;
    }

    /**
     * Returns all members of the current object. {@code known} has those that are declared or come from directories.
     */
    private Row withMembers(Row known) throws IOException {
        Map<String, Object> values = new LinkedHashMap<>();
        try (JsonParser parser = JsonFormat.FACTORY.createParser(rows.text())) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                if (values.put(name, Optional.of(JsonFormat.readValue(parser)).filter(RowScanner::isPresent)) != null) {
                    throw new BadRecordException("column '" + name + "' occurs twice");
                }
            }
        }
        directories.forEach(key -> values.putIfAbsent(key, Optional.empty()));
        List<String> names = List.copyOf(values.keySet());
        Map<String, Shape> shapes = new LinkedHashMap<>();
        for (int i = 0; i < known.values.length; i++) {
            for (int match : ColumnNames.matches(columns.names.get(i), names)) {
                // The reader decides whether a similar name is the declared column.
                if (known.present(i) != null || columns.indexOf(names.get(match)) == i) {
                    shapes.put(names.get(match), columns.field(i).shape());
                    values.put(names.get(match), known.values[i]);
                }
            }
        }
        RowColumns all = columns.derive(
                List.of(names, shapes),
                () -> RowColumns.of(
                        names.stream()
                                .map(name -> Shape.Field.of(name, shapes.getOrDefault(name, new Shape.Maybe(MEMBER))))
                                .toList(),
                        columns.absence));
        return new Row(all, values.values().toArray());
    }

    private static boolean isPresent(JsonValue value) {
        return value.kind() != JsonValue.Kind.NULL;
    }

    @Override
    public long offset() {
        return wantsHeader && !isJson ? 0 : rows.offset();
    }

    @Override
    public String position() {
        return rows.position();
    }

    @Override
    public long bytesRead() {
        return rows.bytesRead();
    }

    @Override
    public String text() {
        return rows.text();
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
