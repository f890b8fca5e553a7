package dev.jangada.tables.describe;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TimePattern;
import dev.jangada.tables.model.Times;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Derives the shapes of a table from those of its files. */
public final class Shapes {
    private static final int MAX_DIGITS = 38;
    private static final int LONG_DIGITS = 19;

    private Shapes() {}

    /** Returns a shape in which each single value is replaced, and then each struct. */
    public static Shape map(Shape shape, UnaryOperator<Shape.Scalar> scalars, UnaryOperator<Shape.Struct> structs) {
        if (shape instanceof Shape.Maybe maybe) {
            return new Shape.Maybe(map(maybe.content(), scalars, structs));
        } else if (shape instanceof Shape.ListOf list) {
            return new Shape.ListOf(map(list.element(), scalars, structs));
        } else if (shape instanceof Shape.MapOf entries) {
            return new Shape.MapOf(map(entries.key(), scalars, structs), map(entries.value(), scalars, structs), true);
        } else if (shape instanceof Shape.Struct struct) {
            return structs.apply(Shape.Struct.ofArrays(struct.fields().stream()
                    .map(field -> exact(field.column(), map(field.shape(), scalars, structs)))
                    .toList()));
        }
        return scalars.apply((Shape.Scalar) shape);
    }

    static Shape.Field exact(String name, Shape shape) {
        return new Shape.Field(name, name, shape, true);
    }

    static Shape optional(Shape shape) {
        return shape.isOptional() ? shape : new Shape.Maybe(shape);
    }

    /** Marks all single values as detected. */
    static Shape asGuess(Shape shape) {
        return map(
                shape,
                each -> each.kind() == Primitive.JSON ? each : each.withForm(DetectedValues.DETECTED),
                each -> each);
    }

    static Shape withoutGuesses(Shape shape) {
        return map(shape, each -> DetectedValues.isGuess(each) ? each.withForm("") : each, each -> each);
    }

    /** Turns the detected dates and times of JSON back into the strings that they are written as. */
    static Shape withoutTimes(Shape shape) {
        Shape.Scalar string = Shape.Scalar.of(Primitive.STRING).withForm(DetectedValues.DETECTED);
        return map(shape, each -> TimePattern.KINDS.contains(each.kind()) ? string : each, each -> each);
    }

    /** Returns whether a shape has a time of day at any depth, alone or with a date. */
    static boolean hasTimes(Shape shape) {
        return switch (shape) {
            case Shape.Maybe maybe -> hasTimes(maybe.content());
            case Shape.ListOf list -> hasTimes(list.element());
            case Shape.MapOf map -> hasTimes(map.value());
            case Shape.Struct struct -> struct.fields().stream().anyMatch(field -> hasTimes(field.shape()));
            case Shape.Scalar scalar -> scalar.kind() != Primitive.DATE && TimePattern.KINDS.contains(scalar.kind());
        };
    }

    /** Returns a shape that holds the values of two shapes, or empty if there is none. */
    static Optional<Shape> merge(Shape one, Shape other) {
        Shape left = one.content();
        Shape right = other.content();
        Optional<Shape> content = Optional.empty();
        if (hasNoValues(left) || hasNoValues(right)) {
            return Optional.of(new Shape.Maybe(hasNoValues(left) ? right : left));
        } else if (left instanceof Shape.Struct first && right instanceof Shape.Struct second) {
            content = merge(first, second);
        } else if (left instanceof Shape.ListOf first && right instanceof Shape.ListOf second) {
            content = merge(first.element(), second.element()).map(Shape.ListOf::new);
        } else if (left instanceof Shape.MapOf first && right instanceof Shape.MapOf second) {
            content = merge(first.key(), second.key())
                    .flatMap(key -> merge(first.value(), second.value()).map(value -> new Shape.MapOf(key, value)));
        } else if (left instanceof Shape.Scalar first && right instanceof Shape.Scalar second) {
            content = merge(first, second).map(Shape.class::cast);
        }
        return one.isOptional() || other.isOptional() ? content.map(Shape.Maybe::new) : content;
    }

    /** Returns whether each of two shapes has a field that the other lacks in the same place, as after a renaming. */
    static boolean haveOwnFields(Shape one, Shape other) {
        if (one.content() instanceof Shape.ListOf first && other.content() instanceof Shape.ListOf second) {
            return haveOwnFields(first.element(), second.element());
        } else if (one.content() instanceof Shape.MapOf first && other.content() instanceof Shape.MapOf second) {
            return haveOwnFields(first.value(), second.value());
        } else if (one.content() instanceof Shape.Struct first && other.content() instanceof Shape.Struct second) {
            Map<String, Shape> known = new LinkedHashMap<>();
            first.fields().forEach(field -> known.put(field.column(), field.shape()));
            List<Shape.Field> shared = second.fields().stream()
                    .filter(field -> known.containsKey(field.column()))
                    .toList();
            return shared.size() < Math.min(known.size(), second.fields().size())
                    || shared.stream()
                            .anyMatch(field ->
                                    haveOwnFields(Objects.requireNonNull(known.get(field.column())), field.shape()));
        }
        return false;
    }

    private static boolean hasNoValues(Shape shape) {
        return shape instanceof Shape.Scalar scalar
                && List.of("null", DetectedValues.UNSEEN).contains(scalar.form());
    }

    private static Optional<Shape> merge(Shape.Struct first, Shape.Struct second) {
        Map<String, Shape> fields = new LinkedHashMap<>();
        Set<String> shared = new HashSet<>();
        first.fields().forEach(field -> fields.put(field.column(), field.shape()));
        for (Shape.Field field : second.fields()) {
            Shape known = fields.get(field.column());
            Optional<Shape> both = known == null ? Optional.of(field.shape()) : merge(known, field.shape());
            if (both.isEmpty()) {
                return both;
            } else if (known != null) {
                shared.add(field.column());
            }
            fields.put(field.column(), both.get());
        }
        return Optional.of(Shape.Struct.ofArrays(fields.entrySet().stream()
                .map(each -> exact(
                        each.getKey(), shared.contains(each.getKey()) ? each.getValue() : optional(each.getValue())))
                .toList()));
    }

    /** A reader refuses a number that the wider type would round. */
    private static Optional<Shape.Scalar> merge(Shape.Scalar first, Shape.Scalar second) {
        Primitive left = first.kind();
        Primitive right = second.kind();
        if (first.equals(second)) {
            return Optional.of(first);
        } else if (Times.isDuration(first) || Times.isDuration(second)) {
            // A plain number has no unit to convert.
            return Optional.of(Times.nanosOfUnit(first) < Times.nanosOfUnit(second) ? first : second)
                    .filter(any -> Times.isDuration(first) && Times.isDuration(second));
        } else if (left == right && left != Primitive.DECIMAL && !Conversions.isWhole(left)) {
            // Such as times in different units.
            Shape.Scalar finer = first.form().contains("nanos")
                    ? first
                    : second.form().contains("nanos") ? second : Shape.Scalar.of(left);
            Shape.Scalar plain = finer.withoutArrow();
            return Optional.of(
                    first.zone().isEmpty() || !first.zone().equals(second.zone())
                            ? plain
                            : plain.withArrow(first.zone()));
        } else if (!Conversions.isNumber(left) || !Conversions.isNumber(right)) {
            return Optional.empty();
        } else if (Conversions.isWhole(left) && Conversions.isWhole(right)) {
            return Optional.of(Shape.Scalar.of(Primitive.LONG));
        } else if (Stream.of(left, right).anyMatch(kind -> kind == Primitive.DOUBLE || kind == Primitive.FLOAT)) {
            return Optional.of(Shape.Scalar.of(Primitive.DOUBLE));
        }
        int scale = Math.max(first.scale(), second.scale());
        int digits = scale + Math.max(wholeDigits(first), wholeDigits(second));
        int allowed = Math.max(MAX_DIGITS, Math.max(first.precision(), second.precision()));
        return Optional.of(new Shape.Scalar(Primitive.DECIMAL, Map.of(), Math.min(digits, allowed), scale));
    }

    private static int wholeDigits(Shape.Scalar number) {
        return number.kind() == Primitive.DECIMAL ? number.precision() - number.scale() : LONG_DIGITS;
    }
}
