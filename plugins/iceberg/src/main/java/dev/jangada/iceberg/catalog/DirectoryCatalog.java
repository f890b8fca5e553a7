package dev.jangada.iceberg.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.StorageException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.BaseMetastoreCatalog;
import org.apache.iceberg.LocationProviders;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableMetadataParser;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.io.LocationProvider;
import org.jspecify.annotations.Nullable;

/**
 * A catalog without a server. A table is a directory, and a commit creates its next {@code vN.metadata.json}, which
 * only one writer can do. That is the layout of Iceberg's Hadoop catalog, so other engines read these tables.
 */
final class DirectoryCatalog extends BaseMetastoreCatalog {
    private static final Pattern VERSION = Pattern.compile("v([0-9]{1,9})(\\.gz)?\\.metadata\\.json(\\.gz)?");

    private final String name;
    private final String warehouse;

    DirectoryCatalog(String name, String warehouse) {
        this.name = name;
        this.warehouse = StorageFileIo.path(warehouse).replaceFirst("/+$", "");
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    protected TableOperations newTableOps(TableIdentifier table) {
        return new Versions(defaultWarehouseLocation(table) + "/metadata");
    }

    @Override
    protected String defaultWarehouseLocation(TableIdentifier table) {
        return warehouse + "/" + String.join("/", table.namespace().levels()) + "/" + table.name();
    }

    @Override
    public List<TableIdentifier> listTables(Namespace namespace) {
        throw new UnsupportedOperationException("no job lists tables");
    }

    @Override
    public boolean dropTable(TableIdentifier table, boolean purge) {
        throw new UnsupportedOperationException("no job drops a table");
    }

    @Override
    public void renameTable(TableIdentifier from, TableIdentifier to) {
        throw new UnsupportedOperationException("no job renames a table");
    }

    /** The versions of one table. Owned by one thread. */
    private static final class Versions implements TableOperations {
        private final String directory;
        private final StorageFileIo io = new StorageFileIo();
        private @Nullable TableMetadata current;
        private int version;
        private boolean isLoaded;

        Versions(String directory) {
            this.directory = directory;
        }

        @Override
        public @Nullable TableMetadata current() {
            return isLoaded ? current : refresh();
        }

        @Override
        public @Nullable TableMetadata refresh() {
            Optional<Matcher> latest =
                    StorageFileIo.unchecked(() -> StorageFileIo.files(directory).names(directory)).stream()
                            .map(VERSION::matcher)
                            .filter(Matcher::matches)
                            .max(Comparator.comparingInt(found -> Integer.parseInt(found.group(1))));
            int number = latest.map(found -> Integer.parseInt(found.group(1))).orElse(0);
            if (!isLoaded || number != version) {
                current = latest.map(found -> TableMetadataParser.read(io, directory + "/" + found.group()))
                        .orElse(null);
                version = number;
                isLoaded = true;
            }
            return current;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // A refresh keeps the object of an unchanged version.
        public void commit(@Nullable TableMetadata base, TableMetadata next) {
            byte[] content = TableMetadataParser.toJson(next).getBytes(UTF_8);
            if (base != refresh() || !create("v" + (version + 1) + ".metadata.json", content)) {
                throw new CommitFailedException("another writer has committed to %s", directory);
            }
            isLoaded = false;
            try {
                // Only other engines need the hint. They look for later versions themselves.
                MetadataStore files = StorageFileIo.files(directory);
                files.delete(directory + "/version-hint.text");
                files.create(
                        directory + "/version-hint.text",
                        String.valueOf(version + 1).getBytes(UTF_8));
            } catch (StorageException e) {
                throw new CommitStateUnknownException(e);
            }
        }

        private boolean create(String file, byte[] content) {
            try {
                MetadataStore files = StorageFileIo.files(directory);
                files.create(directory + "/" + file, content);
                return Arrays.equals(files.read(directory + "/" + file).orElse(null), content);
            } catch (StorageException e) {
                throw new CommitStateUnknownException(e);
            }
        }

        @Override
        public FileIO io() {
            return io;
        }

        @Override
        public String metadataFileLocation(String fileName) {
            return directory + "/" + fileName;
        }

        @Override
        public LocationProvider locationProvider() {
            return LocationProviders.locationsFor(directory.replaceFirst("/metadata$", ""), Map.of());
        }
    }
}
