package dev.jangada.tables;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.codec.EncodedBy;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.RowColumns.Absence;
import dev.jangada.tables.json.JsonFormat;
import dev.jangada.tables.json.JsonRowWriter;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A row with all columns of its table, for a table that has no record class.
 *
 * <pre>{@code
 * job.read(Csv.rows()).filter(row -> row.getLong("n") > 1).map(row -> row.drop("note")).write(Parquet.output());
 * }</pre>
 *
 * <p>Columns have the names and the types that Python, SQL and {@code jangada cat} see. Those of CSV, JSON and {@code
 * key=value} directories are detected from their values. A getter converts a value as reading it into a record
 * component would, and any single value has a text. Names must match exactly. Methods throw {@link
 * IllegalArgumentException} for an unknown name, or if a value cannot be converted. A column with several readings,
 * such as {@code 01/02/2026}, is text, and asking it for a number or a date fails the job.
 *
 * <p>Rows are equal if they have the same values under the same names, apart from missing values. A row cannot be a key
 * or a record component. It is immutable and thread-safe.
 */
@EncodedBy(RowType.class)
public final class Row {

    final RowColumns columns;

    /** In the form that the shapes of the columns describe. The header of a file is a row without values. */
    final Object[] values;

    Row(RowColumns columns, Object[] values) {
        this.columns = columns;
        this.values = values;
    }

    /** {@return the names of the columns, in order} */
    public List<String> columns() {
        return columns.names;
    }

    /**
     * {@return whether the row has a column, even if its value is missing}
     *
     * @param column the name
     */
    public boolean has(String column) {
        return columns.indexOf(column) >= 0;
    }

    /**
     * {@return a value, or empty if it is missing} After {@link TableFormat#allowMissingColumns()}, the column may be
     * absent.
     *
     * @param <T> the class of the value
     * @param column the name
     * @param type a class of single values, or {@link JsonValue}, which can hold any value
     */
    @SuppressWarnings("unchecked") // Class.cast would refuse long.class.
    public <T> Optional<T> find(String column, Class<T> type) {
        return (Optional<T>) find(column, RecordShapes.ofValues(type));
    }

    Optional<Object> find(String column, Shape.Scalar wanted) {
        int index = columns.find(column);
        Object value = index < 0 ? null : present(index);
        if (value instanceof String
                && wanted.readsMarkers()
                && columns.field(index).shape().content() instanceof Shape.Scalar stored
                && stored.form().startsWith(DetectedValues.IN_DOUBT)) {
            throw new JobDefinitionException(stored.form().substring(DetectedValues.IN_DOUBT.length()));
        }
        try {
            return value == null ? Optional.empty() : Optional.of(convert(index, value, wanted));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "column " + PrintableText.quoted(column) + " " + e.getMessage() + ": "
                            + TextValues.quote(json(index)),
                    e);
        }
    }

    private Object convert(int index, Object value, Shape.Scalar wanted) {
        Shape stored = columns.field(index).shape().content();
        if (wanted.kind() == Primitive.JSON) {
            return json(index);
        } else if (value instanceof String && wanted.kind() == Primitive.STRING && wanted.isText()) {
            return value;
        } else if (!(stored instanceof Shape.Scalar scalar) || (value instanceof JsonValue json && !isSingle(json))) {
            throw new IllegalArgumentException("is not a single value (ask for a JsonValue)");
        } else if (value instanceof String || value instanceof JsonValue) {
            String text = value instanceof JsonValue json ? json.text() : (String) value;
            return TextValues.parser(wanted, Optional.empty()).apply(Utf8.of(text));
        } else if (wanted.kind() == Primitive.STRING && wanted.isText() && scalar.kind() != Primitive.BYTES) {
            return TextValues.format(scalar, value);
        } else {
            return Conversions.between(scalar.kind(), wanted, Optional.empty())
                    .orElseThrow(() -> new IllegalArgumentException(
                            "is a " + scalar.typeName() + ", which cannot be read as " + wanted.typeName()))
                    .apply(value instanceof byte[] bytes ? bytes.clone() : value);
        }
    }

    static boolean isSingle(JsonValue value) {
        return List.of(JsonValue.Kind.STRING, JsonValue.Kind.NUMBER, JsonValue.Kind.BOOLEAN)
                .contains(value.kind());
    }

    /**
     * {@return a value that must not be missing}
     *
     * @param <T> the class of the value
     * @param column the name
     * @param type a class as for {@link #find}
     */
    public <T> T get(String column, Class<T> type) {
        return find(column, type)
                .orElseThrow(() -> new IllegalArgumentException("column " + PrintableText.quoted(column)
                        + " has a missing value: use find(name, class), which returns an Optional"));
    }

    /**
     * {@return a text that must not be missing}
     *
     * @param column the name
     */
    public String getString(String column) {
        return get(column, String.class);
    }

    /**
     * {@return a whole number that must not be missing}
     *
     * @param column the name
     */
    public long getLong(String column) {
        return get(column, Long.class);
    }

    /**
     * {@return a number that must not be missing}
     *
     * @param column the name
     */
    public double getDouble(String column) {
        return get(column, Double.class);
    }

    /**
     * {@return a row with only some columns}
     *
     * @param names the columns to keep, in their new order
     */
    public Row select(String... names) {
        List<String> kept = List.of(names);
        RowColumns result = change(List.of("select", kept), fields -> {
            fields.clear();
            kept.stream().mapToInt(columns::find).filter(i -> i >= 0).forEach(i -> fields.add(columns.field(i)));
        });
        return of(result, this::stored);
    }

    /**
     * {@return a row without some columns}
     *
     * @param names the columns to remove
     */
    public Row drop(String... names) {
        List<String> dropped = List.of(names);
        RowColumns result = change(List.of("drop", dropped), fields -> {
            dropped.forEach(columns::find);
            fields.removeIf(field -> dropped.contains(field.column()));
        });
        return of(result, this::stored);
    }

    /**
     * {@return a row in which a column has another name}
     *
     * @param column the old name
     * @param name the new name, which no other column may have
     */
    public Row rename(String column, String name) {
        int index = columns.find(column);
        Consumer<List<Shape.Field>> edit = fields ->
                fields.set(index, Shape.Field.of(name, fields.get(index).shape()));
        return index < 0 ? this : new Row(change(List.of("rename", index, name), edit), values);
    }

    /**
     * {@return a row in which a column is replaced, or added at the end}
     *
     * @param column the name
     * @param value a single value or a {@link JsonValue}, whose class becomes the type of the column
     */
    public Row with(String column, Object value) {
        if (value instanceof Optional) {
            throw new IllegalArgumentException("an Optional needs its class: call with(name, class, optional)");
        }
        return put(column, value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass(), value);
    }

    /**
     * {@return a row in which a column that may have missing values is replaced, or added at the end}
     *
     * @param <T> the class of the value
     * @param column the name
     * @param type the type of the column
     * @param value the value, or empty
     */
    public <T> Row with(String column, Class<T> type, Optional<T> value) {
        return put(column, type, value);
    }

    private Row put(String column, Class<?> type, Object value) {
        boolean isOptional = value instanceof Optional;
        Object stored = value instanceof Optional<?> optional ? optional.map(Row::retain) : retain(value);
        RowColumns result = change(List.of("with", column, type, isOptional), fields -> {
            Shape content = RecordShapes.ofValues(type == Utf8.class ? String.class : type);
            Shape.Field field = Shape.Field.of(column, isOptional ? new Shape.Maybe(content) : content);
            fields.removeIf(each -> each.column().equals(column));
            fields.add(has(column) ? columns.indexOf(column) : fields.size(), field);
        });
        return of(result, name -> name.equals(column) ? stored : stored(name));
    }

    /** Returns a value in the form that a row keeps. */
    static Object retain(Object value) {
        if (value instanceof Enum<?> constant) {
            return constant.name();
        }
        return value instanceof Utf8 text
                ? TextValues.string(text)
                : value instanceof byte[] bytes ? bytes.clone() : value;
    }

    /**
     * {@return a row with these columns and then those of another row} Use it after a join.
     *
     * @param other a row that has none of these columns; {@link #drop} or {@link #rename} those that it shares
     */
    public Row concat(Row other) {
        RowColumns result = columns.derive(Utf8.wrap(other.columns.encoded), () -> {
            List<Shape.Field> fields = new ArrayList<>(columns.shape.fields());
            fields.addAll(other.columns.shape.fields());
            return RowColumns.of(fields, columns.absence.or(other.columns.absence));
        });
        return of(result, name -> has(name) ? stored(name) : other.stored(name));
    }

    /**
     * {@return a row with these columns and then those of another row, if there is one} Use it after a left join.
     *
     * @param other a row as for {@link #concat(Row)}; if it is empty, every absent column counts as a missing value
     */
    public Row concat(Optional<Row> other) {
        return other.map(this::concat)
                .orElseGet(() -> new Row(
                        columns.derive(Absence.ALLOWED, () -> RowColumns.of(columns.shape.fields(), Absence.ALLOWED)),
                        values));
    }

    private RowColumns change(Object key, Consumer<List<Shape.Field>> edit) {
        return columns.derive(key, () -> {
            List<Shape.Field> fields = new ArrayList<>(columns.shape.fields());
            edit.accept(fields);
            return RowColumns.of(fields, columns.absence);
        });
    }

    private static Row of(RowColumns columns, Function<String, Object> value) {
        return new Row(columns, columns.names.stream().map(value).toArray());
    }

    private Object stored(String column) {
        return values[columns.indexOf(column)];
    }

    @Nullable
    Object present(int index) {
        return RowWriter.present(columns.field(index).shape(), values[index]);
    }

    /** Returns the {@code key=value} directories for some columns. */
    String directories(List<String> names) {
        List<Shape.Field> fields = new ArrayList<>();
        List<Object> keys = new ArrayList<>();
        for (String column : names) {
            int index = columns.find(column);
            Optional<Object> value = Optional.ofNullable(index < 0 ? null : present(index));
            Shape stored = value.isEmpty()
                    ? RowScanner.MEMBER
                    : columns.field(index).shape().content();
            if (!(stored instanceof Shape.Scalar scalar) || scalar.kind() == Primitive.JSON) {
                stored = Shape.Scalar.of(Primitive.STRING);
                value = find(column, (Shape.Scalar) stored);
            }
            fields.add(Shape.Field.of(column, new Shape.Maybe(stored)));
            keys.add(value);
        }
        return PartitionPath.withTypes(fields, keys);
    }

    JsonValue json(int index) {
        Object value = present(index);
        return value instanceof String text
                ? JsonValue.ofString(text)
                : value instanceof JsonValue json
                        ? json
                        : JsonValue.parse(json(columns.field(index).shape(), values[index]));
    }

    static String json(Shape shape, Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JsonFormat.FACTORY.createGenerator(text)) {
            JsonRowWriter.write(out, shape, "", value);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return text.toString();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Row row && Arrays.equals(RowType.ROW.identity(this), RowType.ROW.identity(row));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(RowType.ROW.identity(this));
    }

    /** Returns the row as a JSON object. */
    @Override
    public String toString() {
        return json(columns.shape, values);
    }
}
