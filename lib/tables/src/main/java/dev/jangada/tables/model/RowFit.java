package dev.jangada.tables.model;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.ExactSum;
import dev.jangada.api.type.Schema.Primitive;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Fits the rows of a job to the columns of a table that exists. Columns are matched by name, as for reading. A pair of
 * types that would always lose something is refused, and any other value is checked when it is converted.
 */
public final class RowFit {
    private static final UnaryOperator<Object> SAME = UnaryOperator.identity();

    private final String table;

    /** The shape that values have after a conversion. */
    private record Fitted(Shape shape, UnaryOperator<Object> conversion) {}

    private RowFit(String table) {
        this.table = table;
    }

    /**
     * Returns a shape of the same objects with the names and the types of the table. It keeps the order of the fields,
     * and lacks the optional columns that the rows lack. Its accessor throws {@link JobDefinitionException} for a value
     * that does not fit.
     *
     * @param table the name of the table, for messages
     * @throws JobDefinitionException if the shapes do not fit
     */
    public static Shape.Struct of(Shape.Struct rows, Shape.Struct columns, String table) {
        return new RowFit(table).struct("", rows, columns);
    }

    /**
     * Returns whether rows of single values fit as they are.
     *
     * @param fitted what {@link #of} has returned for the rows
     */
    public static boolean keepsAll(Shape.Struct rows, Shape.Struct fitted) {
        return rows.accessor() == fitted.accessor()
                && IntStream.range(0, rows.fields().size())
                        .allMatch(i -> rows.fields().get(i).shape().content() instanceof Shape.Scalar own
                                && fitted.fields().get(i).shape().content() instanceof Shape.Scalar column
                                && column.form().isEmpty()
                                && (column.kind() != Primitive.DECIMAL
                                        || column.precision() == 0
                                        || (column.precision() == own.precision() && column.scale() == own.scale())));
    }

    private Shape.Struct struct(String path, Shape.Struct given, Shape.Struct wanted) {
        ColumnNames columns = ColumnNames.of(wanted.fields());
        ColumnNames own = ColumnNames.of(given.fields());
        Set<Integer> taken = new HashSet<>();
        List<Shape.Field> fields = new ArrayList<>();
        List<UnaryOperator<Object>> conversions = new ArrayList<>();
        for (Shape.Field field : given.fields()) {
            List<Integer> matches = columns.matches(field, own);
            if (matches.size() != 1 || !taken.add(matches.getFirst())) {
                throw refusal(
                        ColumnNames.child(path, field.column()),
                        (matches.isEmpty() ? "is not in the table" : "does not match one column") + "; the table has "
                                + columns + ": rename it, leave it out, or add it to the table");
            }
            Shape.Field column = wanted.fields().get(matches.getFirst());
            String name = ColumnNames.child(path, column.column());
            Fitted fitted = fit(name, field.shape(), column.shape());
            fields.add(new Shape.Field(field.component(), column.column(), fitted.shape()));
            conversions.add(fitted.conversion() == SAME ? SAME : value -> convert(name, fitted, value));
        }
        for (int i = 0; i < wanted.fields().size(); i++) {
            if (!taken.contains(i) && !wanted.fields().get(i).shape().isOptional()) {
                throw refusal(ColumnNames.child(path, columns.get(i)), "is required, and the job's rows lack it");
            }
        }
        // A writer has a faster path for records that it can take as they are.
        return conversions.stream().allMatch(each -> each == SAME)
                ? new Shape.Struct(given.typeName(), fields, given.constructor(), given.accessor())
                : new Shape.Struct(
                        given.typeName(),
                        fields,
                        Object[]::clone,
                        (row, index) -> conversions.get(index).apply(given.get(row, index)));
    }

    private Object convert(String column, Fitted fitted, Object value) {
        try {
            return fitted.conversion().apply(value);
        } catch (IllegalArgumentException e) {
            Object shown = value instanceof Optional<?> maybe
                    ? maybe.map(Object.class::cast).orElse("null")
                    : value;
            throw refusal(column, "has a value that " + e.getMessage() + ": " + TextValues.quote(shown));
        }
    }

    private Fitted fit(String name, Shape given, Shape wanted) {
        boolean hasNoValues =
                given.content() instanceof Shape.Scalar scalar && scalar.form().equals("null");
        Fitted content =
                hasNoValues ? new Fitted(wanted.content(), SAME) : content(name, given.content(), wanted.content());
        UnaryOperator<Object> inner = content.conversion();
        if (!given.isOptional()) {
            return content;
        } else if (wanted.isOptional()) {
            return new Fitted(
                    new Shape.Maybe(content.shape()), inner == SAME ? SAME : value -> ((Optional<?>) value).map(inner));
        }
        return new Fitted(
                content.shape(),
                value -> inner.apply(((Optional<?>) value)
                        .orElseThrow(() -> new IllegalArgumentException("is missing, although it is required"))));
    }

    private Fitted content(String name, Shape given, Shape wanted) {
        if (given instanceof Shape.Struct own && wanted instanceof Shape.Struct column) {
            return new Fitted(struct(name, own, column), SAME);
        } else if (given instanceof Shape.ListOf own && wanted instanceof Shape.ListOf column) {
            Fitted element = fit(name, own.element(), column.element());
            return new Fitted(
                    new Shape.ListOf(element.shape()),
                    element.conversion() == SAME
                            ? SAME
                            : value -> ((List<?>) value)
                                    .stream().map(element.conversion()).toList());
        } else if (given instanceof Shape.MapOf own && wanted instanceof Shape.MapOf column) {
            Fitted key = fit(name, own.key(), column.key());
            Fitted entry = fit(name, own.value(), column.value());
            return new Fitted(new Shape.MapOf(key.shape(), entry.shape(), true), value -> {
                Map<Object, Object> converted = new LinkedHashMap<>();
                for (Object each : ValueOrder.sortedEntries(value, own)) {
                    Map.Entry<?, ?> pair = (Map.Entry<?, ?>) each;
                    converted.put(
                            key.conversion().apply(pair.getKey()),
                            entry.conversion().apply(pair.getValue()));
                }
                return converted;
            });
        } else if (given instanceof Shape.Scalar own && wanted instanceof Shape.Scalar column) {
            Optional<UnaryOperator<Object>> conversion = between(own, column);
            if (conversion.isPresent()) {
                return new Fitted(column, conversion.get());
            }
        }
        throw refusal(
                name,
                "is " + TypeNames.of(given) + " in the job, and " + TypeNames.of(wanted)
                        + " in the table: convert it in the job, or change the table");
    }

    private static Optional<UnaryOperator<Object>> between(Shape.Scalar given, Shape.Scalar wanted) {
        Primitive from = given.kind();
        Primitive to = wanted.kind();
        boolean isText = from == Primitive.STRING || from == Primitive.TEXT;
        if (from == to && given.constants().isEmpty()) {
            return Optional.of(wanted.form().startsWith("fixed ") ? value -> fixed(value, wanted) : SAME);
        } else if (to == Primitive.STRING && (isText || from == Primitive.UUID || from == Primitive.JSON)) {
            return Optional.of(value -> TextValues.format(given, value));
        } else if (isText && (to == Primitive.UUID || to == Primitive.JSON)) {
            Function<Utf8, Object> parser = TextValues.parser(wanted, Optional.empty());
            return Optional.of(value -> parser.apply(Utf8.of(TextValues.format(given, value))));
        } else if (from == Primitive.EXACT_SUM) {
            return between(Shape.Scalar.of(Primitive.DOUBLE), wanted)
                    .map(rest -> value -> rest.apply(((ExactSum) value).value()));
        }
        boolean hasFraction = !Conversions.isWhole(from) && !(given.precision() > 0 && given.scale() == 0);
        boolean loses = (hasFraction && Conversions.isWhole(to)) || (from == Primitive.DOUBLE && to == Primitive.FLOAT);
        return Conversions.isNumber(from) && Conversions.isNumber(to) && !loses
                ? Optional.of(value -> Conversions.number(value, to))
                : Optional.empty();
    }

    private static Object fixed(Object value, Shape.Scalar wanted) {
        if (!wanted.form().equals("fixed " + ((byte[]) value).length)) {
            throw new IllegalArgumentException("does not have the length of the type " + wanted.form());
        }
        return value;
    }

    private JobDefinitionException refusal(String column, String problem) {
        return new JobDefinitionException(
                "cannot write " + table + ": column " + PrintableText.quoted(column) + " " + problem);
    }
}
