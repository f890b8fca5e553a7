package dev.jangada.tables.describe;

import dev.jangada.api.format.ListedFile;
import dev.jangada.api.internal.RecordedTypes;
import dev.jangada.api.internal.RecordedTypes.Path;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TypeNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Replaces detected types with those that our own writers have recorded for a CSV or JSON table. Immutable. */
final class WrittenTypes {
    /** The kinds that a survey can detect. Their values keep its rules, which accept the spellings of all writers. */
    private static final Set<Primitive> DETECTABLE = Set.of(
            Primitive.STRING,
            Primitive.LONG,
            Primitive.DOUBLE,
            Primitive.BOOLEAN,
            Primitive.DATE,
            Primitive.TIME,
            Primitive.DATE_TIME,
            Primitive.INSTANT);

    /** The kinds whose values a survey takes for strings. */
    private static final Set<Primitive> TEXTUAL = Set.of(Primitive.STRING, Primitive.BYTES, Primitive.UUID);

    private final RecordedTypes types = new RecordedTypes();

    /** Collects the types of some files. None apply if a file lacks them, because its values could be anything. */
    WrittenTypes(List<ListedFile> files) {
        if (files.stream().noneMatch(file -> file.types().isEmpty())) {
            files.stream()
                    .map(ListedFile::types)
                    .distinct()
                    .forEach(text -> types.addAll(text.lines().toList()));
        }
    }

    /** Returns the shape of a column. */
    Shape apply(String column, Shape guess) {
        return types.isEmpty() ? guess : apply(Path.ROW.member(column), guess);
    }

    private Shape apply(Path path, Shape guess) {
        if (guess instanceof Shape.Maybe maybe) {
            return new Shape.Maybe(apply(path, maybe.content()), maybe.keepsEmptyText());
        }
        List<String> names = types.at(path);
        boolean isMap = names.equals(List.of("map"));
        if (guess instanceof Shape.ListOf list && names.equals(List.of("list"))) {
            return new Shape.ListOf(Shapes.optional(apply(path.elements(), list.element())));
        } else if (guess instanceof Shape.MapOf map && isMap) {
            return new Shape.MapOf(map.key(), apply(path.elements(), map.value()), map.isOrdered());
        } else if (guess instanceof Shape.Struct struct && (isMap || names.equals(List.of("record")))) {
            return Shape.Struct.ofArrays(struct.fields().stream()
                    .map(field -> Shapes.exact(
                            field.column(),
                            apply(isMap ? path.elements() : path.member(field.column()), field.shape())))
                    .toList());
        } else if (guess instanceof Shape.Scalar scalar) {
            return common(names)
                    .filter(written -> fits(written, scalar))
                    .<Shape>map(written ->
                            DETECTABLE.contains(written.kind()) ? written.withForm(DetectedValues.DETECTED) : written)
                    .orElse(guess);
        }
        return guess;
    }

    /** Returns the type of single values that holds those of all named types, if there is one. */
    private static Optional<Shape.Scalar> common(List<String> names) {
        Optional<Shape> common = Optional.empty();
        for (String name : names) {
            Optional<Shape.Scalar> next = TypeNames.parse(name);
            common = next.isPresent() && common.isPresent()
                    ? Shapes.merge(common.get(), next.get())
                    : next.map(Shape.class::cast);
            if (common.isEmpty()) {
                break;
            }
        }
        return common.map(Shape.Scalar.class::cast).filter(type -> type.kind() != Primitive.JSON);
    }

    /**
     * Returns false if the sample has values that a recorded type cannot hold. Examples are times with nanoseconds, a
     * text that stands for missing values, and the integers of Python and SQL that exceed 64 bits.
     */
    private static boolean fits(Shape.Scalar written, Shape.Scalar guess) {
        if (guess.kind() == Primitive.STRING && guess.form().equals(DetectedValues.DETECTED)) {
            return TEXTUAL.contains(written.kind());
        }
        return guess.kind() != Primitive.DECIMAL || written.kind() == Primitive.DECIMAL;
    }
}
