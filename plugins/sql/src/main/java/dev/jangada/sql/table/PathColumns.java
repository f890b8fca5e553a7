package dev.jangada.sql.table;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.sql.duck.Column;
import dev.jangada.sql.duck.Duck;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TextValues;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Passes the values that the paths of some files give to their rows to DuckDB. Anyone who can name a directory chooses
 * them, so they are never a part of a statement's text. Owned by the thread of its database.
 */
public final class PathColumns {
    private static final Shape.Struct TEXTS = Shape.Struct.ofArrays(
            List.of(Shape.Field.of("texts", new Shape.ListOf(new Shape.Maybe(Shape.Scalar.of(Primitive.STRING))))));

    private final Duck duck;
    private final TableDescription description;
    private final List<Map<String, Optional<?>>> values = new ArrayList<>();

    PathColumns(Duck duck, TableDescription description, List<String> files) throws FormatException {
        this.duck = duck;
        this.description = description;
        for (String file : files) {
            values.add(description.pathValues(file, Optional.empty()));
        }
    }

    /** Returns the value of a column for the file with the number {@code file_index}. */
    String lookUp(String name, Column wanted) throws IOException {
        TableDescription.Column column = description.columns().stream()
                .filter(each -> each.origin() != TableDescription.Origin.STORED
                        && each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow();
        List<Optional<String>> texts = values.stream()
                .map(file -> file.getOrDefault(column.name(), Optional.empty())
                        .map(value ->
                                TextValues.format((Shape.Scalar) column.shape().content(), value)))
                .toList();
        Path file = duck.newFile();
        try (OutputStream out = Files.newOutputStream(file);
                ParquetRowWriter writer = new ParquetRowWriter(out, TEXTS, BlockCodec.NONE, Map.of())) {
            writer.write(new Object[] {texts});
        }
        String list =
                duck.variable("SELECT CAST(texts AS " + wanted.type() + "[]) FROM " + Table.reader(List.of(file), ""));
        return list + "[CAST(file_index AS BIGINT) + 1]";
    }

    /** Returns the indexes of the files whose paths fail a condition of a scan. */
    public static BitSet excluded(Duck duck, TableAccess scan, List<ListedFile> files) throws IOException {
        PathColumns paths = new PathColumns(
                duck,
                TableDescription.decode(scan.table().description()),
                files.stream().map(ListedFile::name).toList());
        StringBuilder values = new StringBuilder("file_index");
        for (Map.Entry<String, Column> column : scan.columns().entrySet()) {
            if (scan.table().comesFromPath(column.getKey())) {
                values.append(", ")
                        .append(paths.lookUp(column.getKey(), column.getValue()))
                        .append(" AS ")
                        .append(column.getValue().sql());
            }
        }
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
