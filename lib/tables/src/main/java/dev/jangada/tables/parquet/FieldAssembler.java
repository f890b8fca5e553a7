package dev.jangada.tables.parquet;

import static dev.jangada.tables.parquet.EncodingChecks.require;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.ColumnNames;
import dev.jangada.tables.model.Conversions;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.model.Times;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.parquet.format.Type;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the values of one field from its columns (Melnik et al., "Dremel", 2010). It checks every level that it
 * consumes, so columns that disagree about the structure of a row are never combined. Owned by one thread.
 */
final class FieldAssembler {

    /** The limit on the entries of one list or map. A few bytes of a file can claim billions of nulls. */
    private static final int MAX_ENTRIES = 1 << 22;

    static final String BAD_LEVELS = "the levels of a column do not fit its schema";

    private final RowReader rows;
    private final StoredField stored;
    private final Shape shape;
    private final String name;

    /** For a struct, one element for each field of the record, which is null if the file lacks it. */
    private final @Nullable FieldAssembler[] children;

    private final List<ColumnCursor> cursors = new ArrayList<>();

    /** Null for a field that only the file's table has. */
    private final @Nullable ColumnCursor first;

    /** The value of such a field. */
    private @Nullable Object constant;

    /** Reads a stored field of a struct whose wanted fields are all absent, to see where the struct is null. */
    private @Nullable FieldAssembler witness;

    FieldAssembler(Scan scan, RowReader rows, StoredField stored, Shape shape, String name) throws FormatException {
        this.rows = rows;
        this.stored = stored;
        this.shape = shape;
        this.name = name;
        Shape content = shape.content();
        if (stored.absence().isPresent()) {
            this.constant = constant(scan, stored.absence().get());
            this.children = new FieldAssembler[0];
        } else if (stored.kind() == StoredField.Kind.VALUE) {
            StoredColumn column = stored.leaves().get(0);
            cursors.add(new ColumnCursor(
                    column,
                    name,
                    content,
                    conversion(scan, column, content, name),
                    rows::reject,
                    new PageSource(scan.range())));
            this.children = new FieldAssembler[0];
        } else if (stored.kind() == StoredField.Kind.STRUCT && content instanceof Shape.Struct struct) {
            this.children = fieldsOf(scan, rows, stored, struct, name);
        } else if (stored.kind() == StoredField.Kind.LIST && content instanceof Shape.ListOf list) {
            this.children = new FieldAssembler[] {
                new FieldAssembler(scan, rows, stored.children().get(0), list.element(), name)
            };
        } else if (stored.kind() == StoredField.Kind.MAP && content instanceof Shape.MapOf map) {
            this.children = new FieldAssembler[] {
                new FieldAssembler(scan, rows, stored.children().get(0), map.key(), name),
                new FieldAssembler(scan, rows, stored.children().get(1), map.value(), name)
            };
        } else {
            throw scan.mismatch(name, stored.shape().content().typeName(), content);
        }
        Stream.of(children).filter(Objects::nonNull).forEach(child -> cursors.addAll(child.cursors));
        if (cursors.isEmpty() && Stream.of(children).anyMatch(Objects::nonNull)) {
            StoredField present = stored.children().stream()
                    .filter(child -> child.absence().isEmpty())
                    .findFirst()
                    .orElseThrow();
            witness = new FieldAssembler(scan, rows, present, present.shape(), name);
            cursors.addAll(witness.cursors);
        } else if (cursors.isEmpty() && stored.absence().isEmpty()) {
            throw scan.failure(
                    "has none of the components of " + content.typeName() + " in column " + PrintableText.quoted(name));
        }
        this.first = cursors.isEmpty() ? null : cursors.get(0);
    }

    private @Nullable Object constant(Scan scan, StoredField.Absence absence) throws FormatException {
        if (absence.value().isEmpty()) {
            return null;
        } else if (absence.shape().content() instanceof Shape.Scalar type
                && shape.content() instanceof Shape.Scalar wanted) {
            Optional<UnaryOperator<Object>> conversion =
                    Conversions.between(type.kind(), wanted, scan.options().zone());
            try {
                if (conversion.isPresent()) {
                    return conversion.get().apply(absence.value().get());
                }
            } catch (IllegalArgumentException e) {
                throw scan.failure("has a value in column " + PrintableText.quoted(name) + " that " + e.getMessage());
            }
        }
        throw scan.mismatch(name, absence.shape().content().typeName(), shape.content());
    }

    /** Returns an assembler for each field of a record, or null for a field that is not read from the file. */
    static @Nullable FieldAssembler[] fieldsOf(
            Scan scan, RowReader rows, StoredField stored, Shape.Struct struct, String path) throws FormatException {
        int[] found = scan.match(
                struct, stored.children().stream().map(StoredField::name).toList(), path);
        @Nullable FieldAssembler[] fields = new FieldAssembler[found.length];
        for (int i = 0; i < found.length; i++) {
            if (found[i] != ColumnNames.MISSING) {
                StoredField child = stored.children().get(found[i]);
                fields[i] = new FieldAssembler(
                        scan, rows, child, struct.fields().get(i).shape(), ColumnNames.child(path, child.name()));
            }
        }
        return fields;
    }

    private static UnaryOperator<Object> conversion(Scan scan, StoredColumn column, Shape content, String name)
            throws FormatException {
        if (column.isAlwaysNull()) {
            return value -> {
                throw new IllegalArgumentException("has a value, although its type is null");
            };
        } else if (content instanceof Shape.Scalar scalar) {
            String form = column.shape().form();
            if (form.startsWith(Times.DURATION)
                    && !form.equals(Times.DURATION + 1)
                    && !scalar.form().startsWith(Times.DURATION)
                    && !scalar.form().equals(Times.NANOSECONDS)) {
                throw scan.failure("has a duration in column " + TextValues.quote(name) + ", whose unit depends on the"
                        + " program that wrote it: read it as a long with @Nanoseconds");
            }
            // INT96 does not say whether it is an instant, as in Spark, or a local time, as in Impala.
            Optional<ZoneId> zone = column.element().getType() == Type.INT96 && scalar.kind() == Primitive.DATE_TIME
                    ? scan.options().zone().or(() -> Optional.of(ZoneOffset.UTC))
                    : scan.options().zone();
            Optional<UnaryOperator<Object>> found =
                    Conversions.between(column.shape().kind(), scalar, zone);
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw scan.mismatch(name, column.shape().typeName(), content);
    }

    /** Returns the cursors of the columns that this field reads. */
    List<ColumnCursor> cursors() {
        return cursors;
    }

    /** Reads the next value, whose entries must have a repetition level. */
    Object read(int repetition) throws IOException {
        if (first == null) {
            return rows.store(shape, name, constant instanceof byte[] bytes ? bytes.clone() : constant);
        }
        int definition = first.definition();
        if (definition < stored.definition()) {
            require(stored.isNullable() && definition == stored.definition() - 1, BAD_LEVELS);
            skip(repetition, definition);
            return rows.store(shape, name, null);
        }
        return rows.store(
                shape,
                name,
                switch (stored.kind()) {
                    case VALUE -> {
                        require(first.repetition() == repetition && definition == stored.definition(), BAD_LEVELS);
                        yield first.takeValue();
                    }
                    case STRUCT -> struct(repetition);
                    case LIST, MAP -> entries(first, repetition);
                });
    }

    /** Consumes the entry with which each column marks a null or an empty list. */
    private void skip(int repetition, int definition) throws IOException {
        for (ColumnCursor cursor : cursors) {
            require(cursor.repetition() == repetition && cursor.definition() == definition, BAD_LEVELS);
            cursor.advance();
        }
    }

    private Object struct(int repetition) throws IOException {
        Shape.Struct struct = (Shape.Struct) shape.content();
        Object[] values = RowReader.missingValues(struct);
        readFields(children, repetition, values);
        if (witness != null) {
            var unused = witness.read(repetition);
        }
        return rows.construct(struct, values);
    }

    static void readFields(@Nullable FieldAssembler[] fields, int repetition, Object[] values) throws IOException {
        for (int i = 0; i < fields.length; i++) {
            FieldAssembler field = fields[i];
            if (field != null) {
                values[i] = field.read(repetition);
            }
        }
    }

    private Object entries(ColumnCursor lead, int repetition) throws IOException {
        List<Object> parts = new ArrayList<>();
        if (lead.definition() == stored.definition()) {
            skip(repetition, stored.definition());
        } else {
            do {
                require(
                        parts.size() < MAX_ENTRIES * children.length,
                        "a list has more than " + MAX_ENTRIES + " entries");
                int level = parts.isEmpty() ? repetition : stored.repetition();
                for (FieldAssembler child : children) {
                    parts.add(Objects.requireNonNull(child).read(level));
                }
            } while (lead.repetition() == stored.repetition());
        }
        if (stored.kind() == StoredField.Kind.LIST) {
            return Collections.unmodifiableList(parts);
        }
        Map<Object, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < parts.size(); i += 2) {
            rows.put(map, name, parts.get(i), parts.get(i + 1));
        }
        return Collections.unmodifiableMap(map);
    }
}
