package dev.jangada.tables.model;

import dev.jangada.api.format.ListedFile;
import dev.jangada.api.type.Schema.Primitive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Excludes files of an external table by what the table knows about them. Implementations are found with
 * {@link ServiceLoader}.
 */
public interface FilePruner {
    /** The {@link ListedFile#types} of such a file has this prefix, which is followed by the state of its table. */
    String PREFIX = "external ";

    /**
     * A condition that all wanted rows satisfy.
     *
     * @param kind the kind as which the column is read, or empty for the table's own
     * @param constants as {@link TextValues#format} writes them
     */
    record Condition(String column, Optional<Primitive> kind, ColumnFilter.Relation relation, List<String> constants) {}

    /** Returns the names of the files that may have a wanted row. */
    Set<String> mayMatch(String table, List<Condition> conditions) throws IOException;

    static boolean isOfExternalTable(ListedFile file) {
        return file.types().startsWith(PREFIX);
    }

    /** Returns a test that is false only for those of some files that have no wanted row. */
    static Predicate<ListedFile> of(List<ListedFile> files, List<Condition> conditions) {
        Map<String, Set<String>> byTable = new HashMap<>();
        for (ListedFile file : files) {
            if (!conditions.isEmpty() && isOfExternalTable(file) && !byTable.containsKey(file.types())) {
                FilePruner pruner = ServiceLoader.load(FilePruner.class, FilePruner.class.getClassLoader())
                        .findFirst()
                        .orElseThrow();
                try {
                    byTable.put(file.types(), pruner.mayMatch(file.types().substring(PREFIX.length()), conditions));
                } catch (IOException e) {
                    // Two attempts must not plan different files.
                    throw new UncheckedIOException(e.getMessage(), e);
                }
            }
        }
        return file ->
                !byTable.containsKey(file.types()) || byTable.get(file.types()).contains(file.name());
    }
}
