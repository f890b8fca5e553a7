package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.RowColumns.Absence;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.describe.DescribedRows;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.FileFormat;
import dev.jangada.tables.model.RowProblem;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ShapeCodec;
import dev.jangada.tables.model.TableReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the rows of a range as {@link Row}s, by the description of their table.
 *
 * <p>To its {@link TableSource}, a row looks like a record. Its first field is the row. Each further field is a
 * column that a condition tests. Owned by one thread.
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
    private final boolean wantsHeader;
    private final RowColumns columns;
    private final DescribedRows rows;
    private boolean hasGivenHeader;

    private RowScanner(TableOptions options, TableDescription table, Scan scan) throws IOException {
        InputRange range = scan.range();
        this.scan = scan;
        this.wantsHeader = scan.shape().constructor() == HEADER;
        this.rows = new DescribedRows(
                options,
                table,
                range,
                new DescribedRows.Selection(
                        table.names(), names -> true, scan.options().zone()));
        List<Shape.Field> fields = table.columns().stream()
                .map(column -> Shape.Field.of(column.name(), shapeOf(column)))
                .toList();
        Absence absence =
                options.allowsMissingColumns() ? Absence.ALLOWED : rows.isJson() ? Absence.WRITTEN : Absence.REFUSED;
        FileFormat format = options.formatOf(range);
        boolean isUnchanged = wantsHeader
                && !(format instanceof CsvDialect)
                && ShapeCodec.areEqual(Shape.Struct.ofArrays(fields), format.describe(range));
        this.columns =
                new RowColumns(RowColumns.of(fields, absence).encoded, isUnchanged ? format.metadata(range) : Map.of());
    }

    /** In JSON, a column without one type may get a narrower one in an output. */
    private Shape shapeOf(TableDescription.Column column) {
        Shape shape = column.shape();
        String doubt = column.reading().doubt();
        if (!doubt.isEmpty()) {
            return new Shape.Maybe(Shape.Scalar.of(Primitive.STRING).withForm(DetectedValues.IN_DOUBT + doubt));
        }
        return rows.isJson() && shape.content().equals(Shape.Scalar.of(Primitive.JSON))
                ? new Shape.Maybe(MEMBER)
                : shape;
    }

    /** Returns the shapes that the components of a record declare for some columns of rows. */
    static Map<String, Shape> declared(Shape.Struct rows, Shape.Struct declared) {
        if (!isRows(rows)
                || !declared.fields().stream()
                        .allMatch(field -> field.shape().content() instanceof Shape.Scalar scalar
                                && scalar.constants().isEmpty()
                                && scalar.kind() != Primitive.TEXT)) {
            throw new JobDefinitionException("types(" + declared.typeName() + ".class) needs a format from rows(), and"
                    + " components that are single values: use a String for a Utf8 or an enum, and leave"
                    + " out nested values");
        }
        Map<String, Shape> shapes = new LinkedHashMap<>();
        declared.fields().forEach(field -> shapes.put(field.column(), field.shape()));
        return shapes;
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
            TableOptions table,
            TableDescription description,
            Scan scan,
            TableReader.Mode mode,
            Function<TableReader<T>, T> result)
            throws IOException {
        RowScanner rows = new RowScanner(table, description, scan);
        Scan.Options options = rows.wantsHeader ? Scan.Options.DEFAULT : scan.options();
        Scan outer = new Scan(scan.range(), scan.shape(), Map.of(), options);
        return new TableReader<>(outer, rows, rows.wantsHeader ? TableReader.Mode.GOOD : mode, result);
    }

    @Override
    public boolean next(Object[] values) throws IOException {
        if (wantsHeader && !rows.isJson()) {
            values[0] = new Row(columns, new Object[0]);
            boolean isFirst = !hasGivenHeader && scan.range().start() == 0;
            hasGivenHeader = true;
            return isFirst;
        } else if (!rows.next()) {
            return false;
        } else if (rows.problem().isPresent()) {
            RowProblem cause = rows.reader().problem();
            reject(new RowProblem(cause.kind(), rows.problem().get(), "", cause.column()));
            return true;
        }
        try {
            Row row = rows.unknownMember().isPresent()
                    ? withUnknownMembers()
                    : new Row(columns, Arrays.copyOf(rows.record(), columns.names.size()));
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

    /** Returns the current row with the JSON members that the sample lacked. A column that has any stays JSON. */
    private Row withUnknownMembers() {
        Object[] read = rows.record();
        List<Shape.Field> fields = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        for (int i = 0; i < columns.names.size(); i++) {
            boolean fits = rows.unknownMember(i).isEmpty();
            fields.add(fits ? columns.field(i) : Shape.Field.of(columns.names.get(i), new Shape.Maybe(MEMBER)));
            values.add(
                    fits
                            ? read[i]
                            : Optional.of(JsonValue.parse(
                                    Row.json(rows.shape().fields().get(i).shape(), read[i]))));
        }
        ((Optional<?>) read[fields.size()])
                .ifPresent(rest -> ((JsonValue) rest).members().forEach((name, value) -> {
                    fields.add(Shape.Field.of(name, new Shape.Maybe(MEMBER)));
                    values.add(Optional.of(value).filter(RowScanner::isPresent));
                }));
        return new Row(columns.derive(fields, () -> RowColumns.of(fields, columns.absence)), values.toArray());
    }

    private static boolean isPresent(JsonValue value) {
        return value.kind() != JsonValue.Kind.NULL;
    }

    @Override
    public long offset() {
        return wantsHeader && !rows.isJson() ? 0 : rows.offset();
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
