package dev.jangada.tables;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.Collector;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DynamicType;
import dev.jangada.tables.csv.CsvRowWriter;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ShapeCodec;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.Times;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the columns that all parts of an output of {@link Row}s have. Columns are matched by name. The result does not
 * depend on the order of the rows, or on how they are divided among tasks.
 *
 * @param format the output
 * @param isText whether the output stores every single value as text
 */
record RowSurvey(TableOutput format, boolean isText) implements DynamicType.Survey<Row> {

    /** The most digits that Spark and DuckDB support in a decimal. */
    private static final int MAX_DIGITS = 38;

    /** The type of a column without any values. */
    static final Shape.Scalar NULL = Shape.Scalar.of(Primitive.STRING).withForm("null");

    private static final Shape.Scalar TEXT = Shape.Scalar.of(Primitive.STRING);

    /**
     * The columns of some rows.
     *
     * @param origin one of the files of the rows, for messages
     * @param isComplete whether some row may lack no column of the output
     * @param metadata the entries that the metadata of all files have in common
     */
    record Summary(String origin, boolean isComplete, Map<String, Found> columns, Map<String, String> metadata) {

        static Summary decode(byte[] bytes) {
            return Type.record(Summary.class).decoder().decode(bytes, 0, bytes.length);
        }

        byte[] encode() {
            return Encoding.encode(Type.record(Summary.class), this).toByteArray();
        }

        /** Returns the columns of the output. A member of JSON objects keeps its form, so that it is converted. */
        List<Shape.Field> fields() {
            return columns.entrySet().stream()
                    .sorted(Comparator.comparingInt(each -> each.getValue().position()))
                    .map(each -> Shape.Field.of(each.getKey(), each.getValue().shape()))
                    .toList();
        }
    }

    /** A column, with the largest index that it has in any row, and the encoded shape of its values. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Found(int position, boolean isOptional, byte[] type) {

        static Found of(int position, boolean isOptional, Shape content) {
            ByteSink type = new ByteSink(16);
            ShapeCodec.writeShape(content, type);
            return new Found(position, isOptional, Arrays.copyOf(type.bytes(), type.length()));
        }

        Shape content() {
            return ShapeCodec.readShape(ByteBuffer.wrap(type));
        }

        Shape shape() {
            Shape content = content();
            if (isMember(content) && content instanceof Shape.Scalar number && number.precision() > 0) {
                Primitive kind = number.precision() > MAX_DIGITS ? Primitive.JSON : number.kind();
                content = member(kind, kind == Primitive.DECIMAL ? MAX_DIGITS : 0, number.scale());
            }
            return isOptional ? new Shape.Maybe(content) : content;
        }
    }

    @Override
    public Operator<Row, byte[]> operator() {
        return new Operator<>() {
            private @Nullable Collector<byte[]> out;
            private @Nullable TaskContext task;
            private @Nullable Summary all;
            private @Nullable RowColumns previous;
            private boolean isGenerated;

            @Override
            public void open(TaskContext context, Collector<byte[]> collector) {
                task = context;
                out = collector;
            }

            @Override
            public void accept(Row row) {
                if (row.columns != previous) {
                    Summary one = of(row, origin(Objects.requireNonNull(task)));
                    all = all == null ? one : merge(all, one);
                    boolean dependsOnValues = row.columns.shape.fields().stream()
                            .anyMatch(field -> isMember(field.shape().content()));
                    previous = dependsOnValues ? null : row.columns;
                }
            }

            private String origin(TaskContext context) {
                try {
                    return context.hasLocation() && !isGenerated ? context.file() : "";
                } catch (IllegalStateException generated) { // The location of such a record has no file.
                    isGenerated = true;
                    return "";
                }
            }

            @Override
            public void finish() throws Exception {
                if (all != null) {
                    Objects.requireNonNull(out).emit(all.encode());
                }
            }
        };
    }

    Summary of(Row row, String origin) {
        Map<String, Found> columns = new TreeMap<>();
        for (Shape.Field field : row.columns.shape.fields()) {
            Shape type = field.shape().content();
            if (type instanceof Shape.Scalar scalar && !scalar.form().startsWith(Times.DURATION)) {
                Shape.Scalar exact = isMember(scalar) ? typeOf((JsonValue) row.present(columns.size())) : scalar;
                type = isText ? asText(exact) : exact;
            }
            columns.put(field.column(), Found.of(columns.size(), field.shape().isOptional(), type));
        }
        return new Summary(origin, row.columns.absence == RowColumns.Absence.REFUSED, columns, row.columns.metadata);
    }

    private static Shape.Scalar asText(Shape.Scalar type) {
        if (type.equals(NULL)) {
            return NULL;
        }
        return type.kind() == Primitive.STRING || type.kind() == Primitive.TEXT ? TEXT : CsvRowWriter.UNQUOTED;
    }

    private static boolean isMember(Shape shape) {
        return shape instanceof Shape.Scalar scalar && scalar.form().equals(RowScanner.MEMBER.form());
    }

    private static Shape.Scalar member(Primitive kind, int precision, int scale) {
        return new Shape.Scalar(kind, Map.of(), precision, precision == 0 ? 0 : scale)
                .withForm(RowScanner.MEMBER.form());
    }

    /** Returns the narrowest type that holds a member exactly. A number has the digits that it needs. */
    private static Shape.Scalar typeOf(@Nullable JsonValue value) {
        if (value == null || !Row.isSingle(value)) {
            return value == null ? NULL : RowScanner.MEMBER;
        } else if (value.kind() != JsonValue.Kind.NUMBER) {
            return member(value.kind() == JsonValue.Kind.STRING ? Primitive.STRING : Primitive.BOOLEAN, 0, 0);
        } else if (value.text().matches(".*[eE][+-]?[0-9]{4,}")) {
            return RowScanner.MEMBER;
        }
        BigDecimal number = new BigDecimal(value.text());
        int scale = Math.max(0, number.scale());
        boolean isLong = number.scale() == 0 && number.toBigInteger().bitLength() < Long.SIZE;
        int digits = Math.max(0, number.precision() - number.scale()) + scale;
        return member(isLong ? Primitive.LONG : Primitive.DECIMAL, Math.max(1, digits), scale);
    }

    @Override
    public byte[] merge(byte[] first, byte[] second) {
        return merge(Summary.decode(first), Summary.decode(second)).encode();
    }

    private static Summary merge(Summary first, Summary second) {
        Map<String, Found> columns = new TreeMap<>(first.columns());
        columns.putAll(second.columns());
        if (columns.size() > ColumnNames.MAX_COLUMNS) {
            throw new JobDefinitionException("the rows of an output have more than " + ColumnNames.MAX_COLUMNS
                    + " different columns: select some of them, or write JSON");
        }
        columns.replaceAll((name, any) -> {
            Found left = first.columns().get(name);
            Found right = second.columns().get(name);
            if (left != null && right != null) {
                return merge(left, right)
                        .orElseThrow(() -> new JobDefinitionException("column " + PrintableText.quoted(name)
                                + " of an output is " + describe(left) + " in " + rows(first) + ", and "
                                + describe(right) + " in " + rows(second)
                                + ": declare one type with types(...), or convert the column with Row.with"));
            } else if ((left == null ? first : second).isComplete()) {
                throw new JobDefinitionException("column " + PrintableText.quoted(name) + " of an output is in "
                        + rows(left == null ? second : first) + ", but not in "
                        + rows(left == null ? first : second)
                        + ": give all rows the same columns, or call allowMissingColumns() on the formats"
                        + " that read them");
            }
            return new Found(any.position(), true, any.type());
        });
        Map<String, String> metadata = new TreeMap<>(first.metadata());
        metadata.entrySet().retainAll(second.metadata().entrySet());
        boolean isFirstOrigin = first.isComplete() == second.isComplete()
                ? first.origin().compareTo(second.origin()) <= 0
                : first.isComplete();
        return new Summary(
                (isFirstOrigin ? first : second).origin(),
                first.isComplete() || second.isComplete(),
                columns,
                metadata);
    }

    private static Optional<Found> merge(Found left, Found right) {
        Shape type = left.content();
        if (Arrays.equals(left.type(), right.type()) || right.content().equals(NULL) || type.equals(NULL)) {
            type = type.equals(NULL) ? right.content() : type;
        } else if (List.of(type, right.content()).contains(CsvRowWriter.UNQUOTED)
                && List.of(type, right.content()).contains(TEXT)) {
            type = TEXT;
        } else if (!isMember(type) || !isMember(right.content())) {
            return Optional.empty();
        } else {
            type = widen((Shape.Scalar) type, (Shape.Scalar) right.content());
        }
        return Optional.of(
                Found.of(Math.max(left.position(), right.position()), left.isOptional() || right.isOptional(), type));
    }

    private static Shape.Scalar widen(Shape.Scalar left, Shape.Scalar right) {
        if (left.precision() == 0 || right.precision() == 0) {
            return RowScanner.MEMBER;
        }
        int scale = Math.max(left.scale(), right.scale());
        int whole = Math.max(left.precision() - left.scale(), right.precision() - right.scale());
        return member(left.kind() == right.kind() ? left.kind() : Primitive.DECIMAL, whole + scale, scale);
    }

    private static String rows(Summary summary) {
        return summary.origin().isEmpty() ? "some rows" : "rows of " + summary.origin();
    }

    private static String describe(Found column) {
        if (!(column.content() instanceof Shape.Scalar type)) {
            return "a " + column.content().typeName() + " of its own structure";
        }
        return type.typeName()
                + (type.precision() == 0 ? "" : "(" + type.precision() + ", " + type.scale() + ")")
                + (type.form().isEmpty() ? "" : " (" + type.form() + ")");
    }

    @Override
    public WriteFormat<Object> output(Supplier<byte[]> summary) {
        return format.withColumns(new OutputRows.Surveyed(() -> {
            if (summary.get().length == 0) {
                return new Summary("", false, Map.of(), Map.of());
            }
            Summary all = Summary.decode(summary.get());
            if (all.columns().isEmpty()) {
                throw new JobDefinitionException("the rows of an output have no columns: keep one, or write JSON");
            }
            return all;
        }));
    }

    /** Returns the value of a row for a column of the output. */
    static Object value(Row row, Shape.Field column) {
        int index = row.columns.indexOf(column.column());
        Object value = index < 0 ? null : row.present(index);
        if (value != null && column.shape().content() instanceof Shape.Scalar wanted) {
            if (wanted.kind() == Primitive.STRING && !(value instanceof String)) {
                Shape.Scalar stored =
                        (Shape.Scalar) row.columns.field(index).shape().content();
                boolean isSingle = isMember(stored) && Row.isSingle((JsonValue) value);
                value = isSingle ? ((JsonValue) value).text() : TextValues.format(stored, value);
            } else if (isMember(wanted)) {
                value = row.find(column.column(), wanted).orElseThrow();
            }
        }
        return column.shape().isOptional() ? Optional.ofNullable(value) : Objects.requireNonNull(value);
    }
}
