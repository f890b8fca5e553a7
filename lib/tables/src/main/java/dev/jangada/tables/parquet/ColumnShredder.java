package dev.jangada.tables.parquet;

import dev.jangada.api.format.FormatException;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.ValueOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.ListType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MapType;
import org.apache.parquet.format.SchemaElement;

/**
 * Derives the Parquet schema of one field, and splits its values into the entries of its columns. Lists have the
 * standard three levels. Immutable.
 */
final class ColumnShredder {

    private final String name;
    private final Shape content;
    private final boolean isOptional;

    /** The repetition level of the further entries of a list or a map. */
    private final int repetition;

    /** The definition level of a value that is present, and of an empty list or map. */
    private final int definition;

    private final ColumnShredder[] children;
    private final int firstColumn;
    private final int endColumn;

    /** Appends a field to a schema. Its path is empty for the root, and the levels are the highest of its position. */
    ColumnShredder(
            List<String> path,
            Shape shape,
            int parentRepetition,
            int parentDefinition,
            List<SchemaElement> elements,
            List<ChunkWriter.Column> columns) {
        this.name = path.isEmpty() ? "schema" : path.get(path.size() - 1);
        this.content = shape.content();
        this.isOptional = shape.isOptional();
        int repeats = content instanceof Shape.ListOf || content instanceof Shape.MapOf ? 1 : 0;
        this.repetition = parentRepetition + repeats;
        this.definition = parentDefinition + (isOptional ? 1 : 0);
        this.firstColumn = columns.size();
        SchemaElement element = new SchemaElement(name)
                .setRepetition_type(isOptional ? FieldRepetitionType.OPTIONAL : FieldRepetitionType.REQUIRED);
        elements.add(element);
        List<String> parent = path;
        List<Shape.Field> fields = List.of();
        if (content instanceof Shape.Scalar scalar) {
            columns.add(new ChunkWriter.Column(
                    element, path, StoredForms.annotate(element, scalar), repetition, definition));
        } else if (content instanceof Shape.Struct struct) {
            fields = struct.fields();
            element.setNum_children(fields.size());
        } else if (content instanceof Shape.ListOf list) {
            fields = List.of(Shape.Field.of("element", list.element()));
            parent = append(path, "list");
            element.setConverted_type(ConvertedType.LIST).setLogicalType(LogicalType.LIST(new ListType()));
        } else if (content instanceof Shape.MapOf map) {
            fields = List.of(Shape.Field.of("key", map.key()), Shape.Field.of("value", map.value()));
            parent = append(path, "key_value");
            element.setConverted_type(ConvertedType.MAP).setLogicalType(LogicalType.MAP(new MapType()));
        }
        if (repeats > 0) {
            element.setNum_children(1);
            elements.add(new SchemaElement(parent.get(path.size()))
                    .setRepetition_type(FieldRepetitionType.REPEATED)
                    .setNum_children(fields.size()));
        }
        this.children = new ColumnShredder[fields.size()];
        for (int i = 0; i < children.length; i++) {
            List<String> child = append(parent, fields.get(i).column());
            children[i] = new ColumnShredder(
                    child, fields.get(i).shape(), repetition, definition + repeats, elements, columns);
        }
        this.endColumn = columns.size();
    }

    private static List<String> append(List<String> path, String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }

    /** Returns the shredder of a field of a record. */
    ColumnShredder child(int index) {
        return children[index];
    }

    /** Copies a value into the columns. {@code repeatedAt} is the repetition level of its first entry. */
    void write(Object stored, int repeatedAt, ChunkWriter[] columns) throws FormatException {
        Object value = isOptional ? ((Optional<?>) stored).orElse(null) : stored;
        if (value == null && !isOptional) {
            throw RowWriter.unwritable(name, "null", new IllegalArgumentException("has a null (use an Optional)"));
        } else if (value == null) {
            writeNulls(repeatedAt, definition - 1, columns);
        } else if (content instanceof Shape.Scalar scalar) {
            try {
                StoredForms.write(scalar, value, repeatedAt, columns[firstColumn]);
            } catch (IllegalArgumentException e) {
                throw RowWriter.unwritable(name, value, e);
            }
        } else if (content instanceof Shape.Struct struct) {
            for (int i = 0; i < children.length; i++) {
                children[i].write(struct.get(value, i), repeatedAt, columns);
            }
        } else {
            writeEntries(value, repeatedAt, columns);
        }
    }

    private void writeEntries(Object value, int repeatedAt, ChunkWriter[] columns) throws FormatException {
        List<?> entries = content instanceof Shape.MapOf map ? ValueOrder.sortedEntries(value, map) : (List<?>) value;
        int level = repeatedAt;
        for (Object entry : entries) {
            if (content instanceof Shape.MapOf) {
                children[0].write(((Map.Entry<?, ?>) entry).getKey(), level, columns);
                children[1].write(((Map.Entry<?, ?>) entry).getValue(), level, columns);
            } else {
                children[0].write(entry, level, columns);
            }
            level = repetition;
        }
        if (entries.isEmpty()) {
            writeNulls(repeatedAt, definition, columns);
        }
    }

    private void writeNulls(int repeatedAt, int definedAt, ChunkWriter[] columns) {
        for (int i = firstColumn; i < endColumn; i++) {
            columns[i].addEntry(repeatedAt, definedAt);
        }
    }
}
