package dev.jangada.tables.parquet;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.internal.text.PrintableText;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableMapping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;

/**
 * Gives the schema of a file the fields of its external table. They are matched by their ids, so a renamed column keeps
 * its values, and a new column with an old name does not get them. Used once, by one thread.
 */
final class MappedSchema {
    /** These entries of a footer describe the columns by their old names. */
    private static final Set<String> OUTDATED_KEYS = Set.of("ARROW:schema", "pandas", "geo");

    /** No table has a column with such a name. */
    private static final String DROPPED = "\0dropped ";

    private final InputRange file;
    private final TableMapping mapping;
    private boolean isPlain;

    private MappedSchema(InputRange file, TableMapping mapping) {
        this.file = file;
        this.mapping = mapping;
        this.isPlain = mapping.deletions().isEmpty();
    }

    /** Renames the columns in a footer, and returns it with the fields of the table. */
    static Footer apply(InputRange file, Footer footer, TableMapping mapping) throws FormatException {
        FileMetaData metadata = footer.metadata();
        if (metadata.isSetKey_value_metadata()) {
            metadata.getKey_value_metadata().removeIf(entry -> OUTDATED_KEYS.contains(entry.getKey()));
        }
        boolean hasIds = footer.root().children().stream()
                .anyMatch(field -> field.element().isSetField_id());
        boolean hasAliases = mapping.root().children().stream()
                .anyMatch(field -> !field.aliases().isEmpty());
        if (!hasIds && !hasAliases && !metadata.getRow_groups().isEmpty()) {
            throw new FormatException("file " + file.fileName() + " has no field ids, and its table has no name"
                    + " mapping: set the table's property schema.name-mapping.default");
        }
        MappedSchema schema = new MappedSchema(file, mapping);
        StoredField root = schema.struct(footer.root(), mapping.root(), true);
        for (StoredField column : footer.root().children()) {
            for (RowGroup group : metadata.getRow_groups()) {
                column.leaves().stream()
                        .map(leaf -> group.getColumns()
                                .get(leaf.index())
                                .getMeta_data()
                                .getPath_in_schema())
                        .filter(path -> !path.isEmpty())
                        .forEach(path -> path.set(0, column.name()));
            }
        }
        metadata.getSchema().forEach(SchemaElement::unsetField_id);
        return new Footer(metadata, root, footer.length(), schema.isPlain);
    }

    private StoredField struct(StoredField stored, TableMapping.Field table, boolean isRoot) throws FormatException {
        Map<Integer, StoredField> byId = new HashMap<>();
        Map<String, StoredField> byAlias = new HashMap<>();
        for (StoredField child : stored.children()) {
            if (child.element().isSetField_id()) {
                byId.put(child.element().getField_id(), child);
            } else {
                byAlias.put(child.name(), child);
            }
            child.element().setName(DROPPED + (byId.size() + byAlias.size()));
        }
        List<StoredField> children = new ArrayList<>();
        for (TableMapping.Field field : table.children()) {
            Optional<StoredField> found = Optional.ofNullable(byId.get(field.id()))
                    .or(() -> field.aliases().stream()
                            .map(byAlias::get)
                            .filter(Objects::nonNull)
                            .findFirst());
            if (found.isPresent()) {
                found.get().element().setName(field.name());
                children.add(field(found.get(), field));
            } else {
                children.add(absent(field));
            }
        }
        // Libraries find the columns of a table by their names, but the fields of a struct by their positions.
        isPlain &= children.size() == stored.children().size()
                && (isRoot || names(children).equals(names(stored.children())));
        if (!isRoot && children.stream().allMatch(child -> child.absence().isPresent())) {
            children.add(stored.children().getFirst()); // Only a stored column tells where the struct is null.
        }
        return stored.withChildren(children);
    }

    private static List<String> names(List<StoredField> fields) {
        return fields.stream().map(StoredField::name).toList();
    }

    private StoredField absent(TableMapping.Field field) {
        isPlain = false;
        return StoredField.absent(
                field.name(),
                new StoredField.Absence(
                        field.shape(), Optional.ofNullable(mapping.constants().get(field.id()))));
    }

    private StoredField field(StoredField stored, TableMapping.Field table) throws FormatException {
        Shape wanted = table.shape().content();
        StoredField.Kind kind = switch (wanted) {
            case Shape.Struct _ -> StoredField.Kind.STRUCT;
            case Shape.ListOf _ -> StoredField.Kind.LIST;
            case Shape.MapOf _ -> StoredField.Kind.MAP;
            case Shape.Scalar _, Shape.Maybe _ -> StoredField.Kind.VALUE;
        };
        if (stored.kind() != kind) {
            throw new FormatException("file " + file.fileName() + " stores column " + PrintableText.quoted(table.name())
                    + " in another structure than its table declares: rewrite the file");
        } else if (kind == StoredField.Kind.STRUCT) {
            return struct(stored, table, false);
        }
        isPlain &= kind != StoredField.Kind.VALUE
                || stored.leaves().getFirst().shape().equals(wanted);
        List<StoredField> children = new ArrayList<>();
        for (int i = 0; i < stored.children().size(); i++) {
            children.add(field(stored.children().get(i), table.children().get(i)));
        }
        return stored.withChildren(children);
    }
}
