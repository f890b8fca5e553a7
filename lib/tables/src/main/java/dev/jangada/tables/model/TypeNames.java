package dev.jangada.tables.model;

import dev.jangada.api.type.Schema.Primitive;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of column types in options, in file names and in Python, such as {@code long} or {@code decimal(18,2)}. */
public final class TypeNames {
    private static final Pattern DECIMAL = Pattern.compile("decimal\\(([0-9]{1,3}), ?([0-9]{1,3})\\)");

    private TypeNames() {}

    /** Returns the type of single values with a name, or empty if there is none. */
    public static Optional<Shape.Scalar> parse(String name) {
        Matcher size = DECIMAL.matcher(name);
        if (size.matches()) {
            int precision = Integer.parseInt(size.group(1));
            int scale = Integer.parseInt(size.group(2));
            return Optional.of(new Shape.Scalar(Primitive.DECIMAL, Map.of(), precision, scale))
                    .filter(shape -> precision > 0 && scale <= precision);
        }
        return Stream.of(Primitive.values())
                .filter(kind -> kind != Primitive.TEXT && kind != Primitive.EXACT_SUM)
                .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(name))
                .map(Shape.Scalar::of)
                .findFirst();
    }

    /** Returns the name of a type. It does not say which values may be missing. */
    public static String of(Shape shape) {
        Shape content = shape.content();
        if (content instanceof Shape.ListOf list) {
            return "list(" + of(list.element()) + ")";
        } else if (content instanceof Shape.MapOf map) {
            return "map(" + of(map.key()) + "," + of(map.value()) + ")";
        } else if (content instanceof Shape.Struct struct) {
            return struct.fields().stream()
                    .map(field -> field.column() + ":" + of(field.shape()))
                    .collect(Collectors.joining(",", "record(", ")"));
        }
        Shape.Scalar scalar = (Shape.Scalar) content;
        return switch (scalar.kind()) {
            case STRING, TEXT -> scalar.form().equals(DetectedValues.WITH_OFFSET) ? "instant" : "string";
            case EXACT_SUM -> "double";
            case DECIMAL ->
                scalar.precision() == 0 ? "decimal" : "decimal(" + scalar.precision() + "," + scalar.scale() + ")";
            default -> scalar.kind().name().toLowerCase(Locale.ROOT);
        };
    }
}
