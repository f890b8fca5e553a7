package dev.jangada.tables.describe;

import dev.jangada.api.format.ListedFile;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.common.type.RecordedTypes;
import dev.jangada.common.type.RecordedTypes.Path;
import dev.jangada.tables.csv.CsvDialect;
import dev.jangada.tables.csv.CsvSniffer.Choice;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.DetectedValues;
import dev.jangada.tables.model.FilePruner;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TypeNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Replaces the guesses for a CSV or JSON table with what our own writers have recorded. Immutable. */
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

    private static final int MAX_DIGITS = 38;
    private static final String DIGITS = "digits ";
    private static final String SCALE = "scale ";

    /** What a survey detects for whole numbers beyond 64 bits. */
    private static final Shape.Scalar LARGE_INTEGER =
            new Shape.Scalar(Primitive.DECIMAL, Map.of(), MAX_DIGITS, 0, DetectedValues.DETECTED);

    private final RecordedTypes types = new RecordedTypes();

    /** Collects the types of some files. None apply if a file lacks them, because its values could be anything. */
    WrittenTypes(List<ListedFile> files) {
        if (files.stream().noneMatch(file -> file.types().isEmpty() || FilePruner.isOfExternalTable(file))) {
            files.stream()
                    .map(ListedFile::types)
                    .distinct()
                    .forEach(text -> types.addAll(text.lines().toList()));
        }
    }

    /** Returns the options of CSV files, with the separator and the header of their writer unless they are given. */
    TableOptions withLayout(TableOptions options, CsvDialect implied) {
        TableOptions known = options.with(
                implied.with(CsvDialect.Trait.VERBATIM, types.hasHeader().isPresent()));
        if (!options.given().contains(Choice.SEPARATOR)
                && types.separator().filter(implied::allowsSeparator).isPresent()) {
            known = known.with(TableOption.SEPARATOR, types.separator().get().toString());
        }
        if (Collections.disjoint(options.given(), List.of(Choice.HEADER, Choice.NO_HEADER))
                && types.hasHeader().isPresent()) {
            known = known.with(TableOption.HEADER, types.hasHeader().get().toString());
        }
        return known;
    }

    /** Returns the names of all columns, including those that no row of the sample has. */
    List<String> columns() {
        return types.columns();
    }

    /** Returns whether the writer has recorded the type of a column. */
    boolean has(String column) {
        return !types.isEmpty() && !types.at(Path.ROW.member(column)).isEmpty();
    }

    /** Returns whether the writer has recorded that a column is text. */
    boolean isText(String column) {
        return has(column) && types.at(Path.ROW.member(column)).equals(List.of("string"));
    }

    /** Returns the shape of a column. */
    Shape apply(String column, Shape guess) {
        return types.isEmpty() ? guess : apply(Path.ROW.member(column), guess);
    }

    private Shape apply(Path path, Shape guess) {
        if (guess instanceof Shape.Maybe maybe) {
            return new Shape.Maybe(apply(path, maybe.content()));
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
            return common(names).filter(written -> fits(written, scalar)).orElse(scalar);
        }
        return guess;
    }

    /** Returns the type of single values that holds those of all entries of a place, if there is one. */
    private static Optional<Shape.Scalar> common(List<String> entries) {
        if (entries.contains("integer")) {
            return Optional.of(LARGE_INTEGER)
                    .filter(any -> List.of("integer", "long").containsAll(entries));
        }
        Optional<Shape> common = Optional.empty();
        for (String name : entries) {
            if (!name.startsWith(DIGITS) && !name.startsWith(SCALE)) {
                Optional<Shape.Scalar> next = name.equals("decimal") ? decimalFor(entries) : TypeNames.parse(name);
                common = next.isPresent() && common.isPresent()
                        ? Shapes.merge(common.get(), next.get())
                        : next.map(Shape.class::cast);
                if (common.isEmpty()) {
                    break;
                }
            }
        }
        return common.map(Shape.Scalar.class::cast)
                .filter(type -> type.kind() != Primitive.JSON)
                .map(type -> DETECTABLE.contains(type.kind()) ? type.withForm(DetectedValues.DETECTED) : type);
    }

    /** Returns the size for decimals whose writer had none, unless they need more digits than SQL has. */
    private static Optional<Shape.Scalar> decimalFor(List<String> entries) {
        int scale = largest(SCALE, entries);
        return Optional.of(new Shape.Scalar(Primitive.DECIMAL, Map.of(), MAX_DIGITS, scale))
                .filter(any -> largest(DIGITS, entries) + scale <= MAX_DIGITS);
    }

    private static int largest(String prefix, List<String> entries) {
        return entries.stream()
                .filter(entry -> entry.matches(prefix + "[0-9]{1,2}"))
                .mapToInt(entry -> Integer.parseInt(entry.substring(prefix.length())))
                .max()
                .orElse(0);
    }

    /**
     * Returns false if the sample has values that a recorded type cannot hold. Examples are times with nanoseconds, the
     * date {@code infinity} of SQL, and a text that stands for missing values.
     */
    private static boolean fits(Shape.Scalar written, Shape.Scalar guess) {
        boolean hasValues = guess.form().equals(DetectedValues.DETECTED);
        if (!hasValues || TEXTUAL.contains(written.kind()) || written.kind() == guess.kind()) {
            return true;
        }
        return Conversions.isNumber(written.kind())
                && Conversions.isNumber(guess.kind())
                && guess.kind() != Primitive.DECIMAL;
    }
}
