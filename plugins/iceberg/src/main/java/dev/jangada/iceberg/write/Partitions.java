package dev.jangada.iceberg.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.text.Utf8;
import dev.jangada.iceberg.types.IcebergTypes;
import dev.jangada.iceberg.types.IcebergValues;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.PartitionPath;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.transforms.Transform;
import org.apache.iceberg.transforms.UnknownTransform;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.util.NaNUtil;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a table. A partition is a list with Iceberg's form of a value, or null, for each field of the spec.
 * A shorter list stands for all partitions that start with it. Immutable.
 */
record Partitions(PartitionSpec spec) {
    private static final Pattern TRANSFORM =
            Pattern.compile("(?i)(year|month|day|hour|(?:bucket|truncate)\\[([0-9]{1,9})])\\((.+)\\)");

    private static final Pattern PLAIN_VALUE = Pattern.compile("[A-Za-z0-9.-]{1,64}");

    /**
     * Returns the partitions that a job asks for, each a column or a transform such as {@code day(time)}.
     *
     * @throws JobDefinitionException if they do not fit the schema
     */
    static Partitions parse(Schema schema, List<String> asked) {
        PartitionSpec.Builder spec = PartitionSpec.builderFor(schema);
        ColumnNames columns =
                new ColumnNames(schema.columns().stream().map(NestedField::name).toList());
        for (String each : asked) {
            Matcher call = TRANSFORM.matcher(each);
            boolean isCall = call.matches();
            List<Integer> matches = columns.matches(isCall ? call.group(3) : each);
            try {
                if (matches.size() != 1) {
                    throw new IllegalArgumentException("the columns are " + columns);
                }
                String column = columns.get(matches.getFirst());
                switch (isCall ? call.group(1).toLowerCase(Locale.ROOT).replaceFirst("\\[.*", "") : "") {
                    case "year" -> spec.year(column);
                    case "month" -> spec.month(column);
                    case "day" -> spec.day(column);
                    case "hour" -> spec.hour(column);
                    case "bucket" -> spec.bucket(column, Integer.parseInt(call.group(2)));
                    case "truncate" -> spec.truncate(column, Integer.parseInt(call.group(2)));
                    default -> spec.identity(column);
                }
                var unused = spec.build();
            } catch (IllegalArgumentException | ValidationException e) {
                throw new JobDefinitionException(
                        "cannot partition by " + PrintableText.quoted(each) + ": " + e.getMessage()
                                + ". Name a column, or write day(COLUMN) or bucket[16](COLUMN)",
                        e);
            }
        }
        return new Partitions(spec.build());
    }

    /** Returns the fields as {@link #parse} takes them. */
    List<String> describe() {
        return spec.fields().stream()
                .filter(field -> !field.transform().isVoid())
                .map(field -> field.transform().isIdentity()
                        ? spec.schema().findColumnName(field.sourceId())
                        : field.transform() + "(" + spec.schema().findColumnName(field.sourceId()) + ")")
                .toList();
    }

    Type type(int field) {
        return spec.partitionType().fields().get(field).type();
    }

    /** Returns the function that computes the partition of a row that {@link RowFit} has fitted. */
    Function<Object, List<@Nullable Object>> of(Shape.Struct rows) {
        List<Function<Object, @Nullable Object>> fields =
                spec.fields().stream().map(field -> of(rows, field)).toList();
        return row -> {
            List<@Nullable Object> values = new ArrayList<>(fields.size());
            fields.forEach(field -> values.add(field.apply(row)));
            return values;
        };
    }

    @SuppressWarnings("unchecked") // The transform is bound to the type of the values.
    private Function<Object, @Nullable Object> of(Shape.Struct rows, PartitionField field) {
        NestedField source = spec.schema().asStruct().field(field.sourceId());
        if (field.transform().isVoid()) {
            return row -> null;
        } else if (source == null || field.transform() instanceof UnknownTransform) {
            throw new JobDefinitionException("the table's partition " + field.name() + " comes from a nested field or"
                    + " an unknown transform, which is not supported for writing");
        }
        int index = rows.fields().stream().map(Shape.Field::column).toList().indexOf(source.name());
        Function<Object, Object> transform = ((Transform<Object, Object>) field.transform()).bind(source.type());
        return row -> {
            Shape shape = index < 0 ? null : rows.fields().get(index).shape();
            Object value = shape == null ? null : RowWriter.present(shape, rows.get(row, index));
            return shape == null || value == null
                    ? null
                    : transform.apply(IcebergValues.toIceberg((Shape.Scalar) shape.content(), value));
        };
    }

    /** Returns a different directory for each partition. Only people read its name. */
    @SuppressWarnings("unchecked")
    String directory(List<@Nullable Object> partition) {
        StringJoiner path = new StringJoiner("/");
        for (int i = 0; i < partition.size(); i++) {
            PartitionField field = spec.fields().get(i);
            Object value = partition.get(i);
            String text = value == null
                    ? "__null__"
                    : ((Transform<Object, Object>) field.transform()).toHumanString(type(i), value);
            if (value != null && !PLAIN_VALUE.matcher(text).matches()) {
                text = plain(text) + "_" + UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
            }
            path.add(plain(field.name()) + "=" + text);
        }
        return path.toString();
    }

    private static String plain(String text) {
        return text.substring(0, Math.min(40, text.length())).replaceAll("^_|[^A-Za-z0-9_]", "-");
    }

    /**
     * Parses a name such as {@code country=BR/time_day=2026-03-03}, as Iceberg prints it.
     *
     * @throws JobDefinitionException if it names no partition
     */
    List<@Nullable Object> named(String name) {
        String[] levels = name.replaceFirst("/+$", "").split("/", -1);
        List<@Nullable Object> values = new ArrayList<>();
        try {
            for (int i = 0; i < levels.length; i++) {
                Optional<Utf8> text = i < spec.fields().size()
                        ? PartitionPath.parse(levels[i] + "/")
                                .get(spec.fields().get(i).name())
                        : null;
                if (text == null) {
                    throw new IllegalArgumentException("has no such level");
                }
                values.add(text.isEmpty() ? null : value(i, text.get()));
            }
            return values;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new JobDefinitionException(
                    PrintableText.quoted(name) + " names no partition of this table: write "
                            + spec.fields().stream()
                                    .map(field -> field.name() + "=VALUE")
                                    .collect(Collectors.joining("/")),
                    e);
        }
    }

    private Object value(int field, Utf8 text) {
        return switch (spec.fields().get(field).transform().toString()) {
            case "year" -> Integer.parseInt(text.toString()) - LocalDate.EPOCH.getYear();
            case "month" ->
                Math.toIntExact(
                        ChronoUnit.MONTHS.between(YearMonth.from(LocalDate.EPOCH), YearMonth.parse(text.toString())));
            case "hour" ->
                Math.toIntExact(ChronoUnit.HOURS.between(
                        LocalDate.EPOCH.atStartOfDay(),
                        LocalDateTime.parse(text.toString().replaceFirst("-(\\d\\d)$", "T$1:00"))));
            default -> IcebergValues.parse(IcebergTypes.scalar(type(field)).orElseThrow(), text);
        };
    }

    /** Returns the filter for the rows of some partitions. Its depth is logarithmic, because Iceberg recurses. */
    Expression rowsOf(List<List<@Nullable Object>> partitions, Schema current) {
        if (partitions.size() != 1) {
            int half = partitions.size() / 2;
            return partitions.isEmpty()
                    ? Expressions.alwaysFalse()
                    : Expressions.or(
                            rowsOf(partitions.subList(0, half), current),
                            rowsOf(partitions.subList(half, partitions.size()), current));
        }
        Expression all = Expressions.alwaysTrue();
        for (int i = 0; i < partitions.getFirst().size(); i++) {
            all = Expressions.and(
                    all, rowsOf(spec.fields().get(i), partitions.getFirst().get(i), current));
        }
        return all;
    }

    @SuppressWarnings("unchecked")
    private static Expression rowsOf(PartitionField field, @Nullable Object value, Schema current) {
        if (field.transform().isVoid()) {
            return Expressions.alwaysTrue();
        }
        String column = current.findColumnName(field.sourceId());
        ValidationException.check(column != null, "the column of its partition %s was dropped", field.name());
        if (value == null) {
            return Expressions.isNull(column);
        } else if (NaNUtil.isNaN(value)) {
            return Expressions.isNaN(column);
        }
        return field.transform().isIdentity()
                ? Expressions.equal(column, value)
                : Expressions.equal(
                        Expressions.transform(column, (Transform<Object, Object>) field.transform()), value);
    }
}
