package dev.jangada.iceberg.catalog;

import dev.jangada.storage.StorageException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.TableProperties;

/**
 * What a catalog says about a table. That is enough to read it, and to write files for it.
 *
 * @param metadata the file with its present state; empty if the table does not exist
 * @param data the directory for new data files
 * @param directories the directories that hold its files
 */
public record TablePlace(String metadata, String data, List<String> directories) {
    /** In the sandbox, this holds the places of the job's tables, by their names. */
    private static final String VARIABLE = "JANGADA_ICEBERG_TABLES";

    private record Passed(Map<String, TablePlace> tables) {}

    /** Returns the place of a table that exists. */
    public static TablePlace of(TableName name) throws StorageException {
        TablePlace place = find(name, false);
        if (place.metadata().isEmpty()) {
            throw StorageException.permanent("There is no table " + name + ": check its name.");
        }
        return place;
    }

    /** Returns the place that a table has, or that it would have. */
    public static TablePlace toWrite(TableName name) throws StorageException {
        return find(name, true);
    }

    private static TablePlace find(TableName name, boolean mayCreate) throws StorageException {
        String passed = System.getenv(VARIABLE);
        TablePlace known = passed == null
                ? null
                : JsonText.read(passed, Passed.class).tables().get(name.toString());
        return known != null
                ? known
                : OpenCatalog.with(
                        name,
                        catalog -> catalog.load()
                                .map(TablePlace::of)
                                .orElseGet(() -> new TablePlace(
                                        "",
                                        mayCreate ? directory(catalog.futureLocation()) + "/data" : "",
                                        List.of())));
    }

    private static TablePlace of(BaseTable table) {
        Map<String, String> properties = table.properties();
        String root = directory(table.location());
        String data = directory(properties.getOrDefault(TableProperties.WRITE_DATA_LOCATION, root + "/data"));
        String metadata = directory(properties.getOrDefault(TableProperties.WRITE_METADATA_LOCATION, root));
        return new TablePlace(
                table.operations().current().metadataFileLocation(),
                data,
                Stream.of(root, data, metadata)
                        .filter(each -> !each.startsWith(root + "/"))
                        .distinct()
                        .toList());
    }

    private static String directory(String location) {
        return StorageFileIo.path(location).replaceFirst("/+$", "");
    }

    /** Adds the places of some tables to the environment of an executor, which then needs no catalog. */
    public static void pass(List<String> locations, Map<String, String> environment) throws StorageException {
        Map<String, TablePlace> places = new TreeMap<>();
        for (String location : locations) {
            TableName name = TableName.parse(location);
            places.put(name.toString(), toWrite(name));
        }
        environment.put(VARIABLE, JsonText.write(new Passed(places)));
    }
}
