package dev.jangada.tables.model;

import dev.jangada.api.format.InputRange;
import dev.jangada.common.ExternalFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Says how the rows of a Parquet file become those of the external table that it belongs to. Immutable.
 *
 * @param root the columns of the table
 * @param constants the values of fields that the file may lack, by their ids; a string is the array of its bytes
 * @param deletions present if some rows of the file are deleted
 */
public record TableMapping(Field root, Map<Integer, Object> constants, Optional<Deletions> deletions)
        implements ExternalFile {

    /**
     * A field at any depth.
     *
     * @param id the id with which files store it, whatever its name was
     * @param aliases its names in files that have no ids
     * @param children the fields of a struct, the element of a list, or the key and the value of a map
     */
    public record Field(int id, String name, Shape shape, Set<String> aliases, List<Field> children) {}

    /** The deleted rows of a file. */
    @FunctionalInterface
    public interface Deletions {
        /** Returns the test of a row's number in the whole file, which starts at 0. */
        LongPredicate load() throws IOException;
    }

    /** Returns the mapping of a file, or empty if it is an ordinary one. */
    public static Optional<TableMapping> of(InputRange file) {
        return file instanceof ExternalFile.Source source
                ? source.external().map(TableMapping.class::cast)
                : Optional.empty();
    }

    public Shape.Struct shape() {
        return (Shape.Struct) root.shape();
    }

    /** Returns the test for deleted rows. */
    public LongPredicate deleted() throws IOException {
        return deletions.isEmpty() ? row -> false : deletions.get().load();
    }
}
