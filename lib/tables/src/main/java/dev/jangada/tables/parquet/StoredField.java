package dev.jangada.tables.parquet;

import dev.jangada.tables.model.OldCalendar;
import dev.jangada.tables.model.Shape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;

/**
 * A field of a Parquet schema, with the wrapper groups of lists and maps removed. The old forms of lists are resolved
 * by the "backward-compatibility rules" of the Parquet specification.
 *
 * @param element the element of the schema that names the field
 * @param kind the kind of field
 * @param isNullable whether the value may be null
 * @param definition the definition level from which the value is present; a list or map is not empty one level higher
 * @param repetition for a list or a map, the repetition level of its further entries
 * @param children the fields of a struct, the element of a list, or the key and the value of a map
 * @param leaves the columns at or below this field
 * @param absence for a field that only the file's table has
 */
record StoredField(
        SchemaElement element,
        Kind kind,
        boolean isNullable,
        int definition,
        int repetition,
        List<StoredField> children,
        List<StoredColumn> leaves,
        Optional<Absence> absence) {

    private static final int MAX_DEPTH = 100;

    /** The shape of a field that a file lacks, and the value that it has in all rows, as a decoder would return it. */
    record Absence(Shape shape, Optional<Object> value) {}

    private StoredField(
            SchemaElement element,
            Kind kind,
            boolean isNullable,
            int definition,
            int repetition,
            List<StoredField> children,
            List<StoredColumn> leaves) {
        this(element, kind, isNullable, definition, repetition, children, leaves, Optional.empty());
    }

    static StoredField absent(String name, Absence absence) {
        return new StoredField(
                new SchemaElement(name), Kind.VALUE, true, 0, 0, List.of(), List.of(), Optional.of(absence));
    }

    String name() {
        return element.getName();
    }

    StoredField withChildren(List<StoredField> others) {
        return new StoredField(element, kind, isNullable, definition, repetition, others, leaves);
    }

    enum Kind {
        VALUE,
        STRUCT,
        LIST,
        MAP
    }

    /** An element of the schema with its levels and its children. */
    private record Node(
            SchemaElement element, int definition, int repetition, List<Node> children, List<StoredColumn> leaves) {

        boolean is(FieldRepetitionType type) {
            return element.getRepetition_type() == type;
        }
    }

    /** Parses a schema, which lists its elements depth first. Throws {@link RuntimeException} if it is malformed. */
    static StoredField parse(List<SchemaElement> schema, Map<String, String> metadata) {
        Iterator<SchemaElement> elements = schema.iterator();
        Node root = new Parser(elements, metadata).node(0, 0, 0);
        if (elements.hasNext()) {
            throw new IllegalArgumentException("the schema is not one tree of columns");
        }
        return struct(root, false);
    }

    private static final class Parser {

        private final Iterator<SchemaElement> elements;
        private final OldCalendar calendar;
        private final Map<String, List<ArrowSchema.Unit>> units;
        private Iterator<ArrowSchema.Unit> leafUnits = Collections.emptyIterator();
        private int columns;

        /** The number of enclosing groups with a type such as VARIANT. */
        private int unknownGroups;

        Parser(Iterator<SchemaElement> elements, Map<String, String> metadata) {
            this.elements = elements;
            this.calendar = new OldCalendar(metadata);
            String arrow = metadata.get("ARROW:schema");
            this.units = arrow == null ? Map.of() : ArrowSchema.units(arrow);
        }

        Node node(int depth, int parentDefinition, int parentRepetition) {
            SchemaElement element = elements.next();
            FieldRepetitionType type = depth == 0 ? FieldRepetitionType.REQUIRED : element.getRepetition_type();
            if (depth > MAX_DEPTH || type == null) {
                throw new IllegalArgumentException(
                        "the schema is nested too deeply, or a field has no repetition type");
            }
            int definition = parentDefinition + (type == FieldRepetitionType.REQUIRED ? 0 : 1);
            int repetition = parentRepetition + (type == FieldRepetitionType.REPEATED ? 1 : 0);
            if (depth == 1) {
                leafUnits = units.getOrDefault(element.getName(), List.of()).iterator();
            }
            if (element.getNum_children() <= 0 && depth > 0) {
                ArrowSchema.Unit unit = leafUnits.hasNext() ? leafUnits.next() : ArrowSchema.Unit.NONE;
                StoredColumn column = StoredColumn.of(columns++, element, definition, repetition, calendar, unit);
                column = unknownGroups > 0 ? column.withForm(StoredForms.UNKNOWN) : column;
                return new Node(element, definition, repetition, List.of(), List.of(column));
            }
            LogicalType logical = element.getLogicalType();
            int unknown = logical == null || logical.isSetLIST() || logical.isSetMAP() ? 0 : 1;
            unknownGroups += unknown;
            List<Node> children = new ArrayList<>();
            List<StoredColumn> leaves = new ArrayList<>();
            for (int i = 0; i < element.getNum_children(); i++) {
                children.add(node(depth + 1, definition, repetition));
                leaves.addAll(children.get(i).leaves());
            }
            unknownGroups -= unknown;
            return new Node(element, definition, repetition, children, leaves);
        }
    }

    /** Converts a field. A repeated field without a list around it is a list itself. */
    private static StoredField field(Node node) {
        return node.is(FieldRepetitionType.REPEATED)
                ? new StoredField(
                        node.element(),
                        Kind.LIST,
                        false,
                        node.definition() - 1,
                        node.repetition(),
                        List.of(value(node, false)),
                        node.leaves())
                : value(node, node.is(FieldRepetitionType.OPTIONAL));
    }

    /** Converts one occurrence of a field. */
    private static StoredField value(Node node, boolean isNullable) {
        SchemaElement element = node.element();
        if (node.children().isEmpty()) {
            return new StoredField(element, Kind.VALUE, isNullable, node.definition(), 0, List.of(), node.leaves());
        }
        ConvertedType type = element.getConverted_type();
        boolean isList = type == ConvertedType.LIST
                || (element.isSetLogicalType() && element.getLogicalType().isSetLIST());
        boolean isMap = type == ConvertedType.MAP
                || type == ConvertedType.MAP_KEY_VALUE
                || (element.isSetLogicalType() && element.getLogicalType().isSetMAP());
        Node entry = node.children().get(0);
        if (!(isList || isMap) || node.children().size() != 1 || !entry.is(FieldRepetitionType.REPEATED)) {
            return struct(node, isNullable);
        }
        isMap &= entry.children().size() == 2;
        String name = entry.element().getName();
        boolean isElement = !isMap
                && (entry.children().size() != 1
                        || entry.children().get(0).is(FieldRepetitionType.REPEATED)
                        || name.equals("array")
                        || name.equals(element.getName() + "_tuple"));
        return new StoredField(
                element,
                isMap ? Kind.MAP : Kind.LIST,
                isNullable,
                node.definition(),
                entry.repetition(),
                isElement
                        ? List.of(value(entry, false))
                        : entry.children().stream().map(StoredField::field).toList(),
                node.leaves());
    }

    private static StoredField struct(Node node, boolean isNullable) {
        return new StoredField(
                node.element(),
                Kind.STRUCT,
                isNullable,
                node.definition(),
                0,
                node.children().stream().map(StoredField::field).toList(),
                node.leaves());
    }

    /** Returns the shape that reads this field without loss. */
    Shape shape() {
        return shape(column -> true);
    }

    /** Returns the same shape, but optional only where all columns at or below a field may have a null. */
    Shape shape(Predicate<StoredColumn> mayHaveNull) {
        if (absence.isPresent()) {
            return absence.get().shape();
        }
        Shape content = switch (kind) {
            case VALUE -> leaves.get(0).shape();
            case STRUCT ->
                Shape.Struct.ofArrays(children.stream()
                        .map(child -> Shape.Field.of(child.name(), child.shape(mayHaveNull)))
                        .toList());
            case LIST -> new Shape.ListOf(children.get(0).shape(mayHaveNull));
            case MAP ->
                new Shape.MapOf(
                        children.get(0).shape(mayHaveNull).content(),
                        children.get(1).shape(mayHaveNull));
        };
        return isNullable && leaves.stream().allMatch(mayHaveNull) ? new Shape.Maybe(content) : content;
    }
}
