package dev.jangada.sql.table;

import static dev.jangada.sql.duck.SqlText.list;
import static dev.jangada.sql.duck.SqlText.literal;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ListedFile;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Writes the values that the paths of some files give to their rows as SQL. Immutable. */
public final class PathColumns {
    private final TableDescription description;
    private final List<Map<String, Optional<?>>> values = new ArrayList<>();

    PathColumns(TableDescription description, List<String> files) throws FormatException {
        this.description = description;
        for (String file : files) {
            values.add(description.pathValues(file, Optional.empty()));
        }
    }

    /** Returns the value of a column for the file with the number {@code file_index}. */
    String lookUp(String name, Column wanted) {
        TableDescription.Column column = description.columns().stream()
                .filter(each -> each.origin() != TableDescription.Origin.STORED
                        && each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow();
        String texts = list(
                values,
                file -> file.getOrDefault(column.name(), Optional.empty())
                        .map(value -> literal(
                                TextValues.format((Shape.Scalar) column.shape().content(), value)))
                        .orElse("NULL"));
        return "(CAST([" + texts + "] AS " + wanted.type() + "[]))[CAST(file_index AS BIGINT) + 1]";
    }

    /** Returns the indexes of the files whose paths fail a condition of a scan. */
    public static BitSet excluded(Duck duck, TableAccess scan, List<ListedFile> files) throws IOException {
        PathColumns paths = new PathColumns(
                TableDescription.decode(scan.table().description()),
                files.stream().map(ListedFile::name).toList());
        StringBuilder values = new StringBuilder("file_index");
        scan.columns().forEach((name, column) -> {
            if (scan.table().comesFromPath(name)) {
                values.append(", ")
                        .append(paths.lookUp(name, column))
                        .append(" AS ")
                        .append(column.sql());
            }
        });
        BitSet excluded = new BitSet();
        duck.rows("SELECT file_index FROM (SELECT " + values + " FROM range(" + files.size()
                        + ") t(file_index)) WHERE (" + String.join(" AND ", scan.pathFilters()) + ") IS NOT TRUE")
                .forEach(row -> excluded.set(Integer.parseInt(row.get(0))));
        // A file outside the directories of a column may store it.
        for (int i = 0; i < files.size(); i++) {
            Set<String> named = paths.values.get(i).keySet();
            if (scan.table().fromPaths().stream().anyMatch(column -> !named.contains(column.name()))) {
                excluded.clear(i);
            }
        }
        return excluded;
    }
}
