package dev.jangada.iceberg.catalog;

import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.iceberg.BaseTable;
import org.apache.iceberg.CatalogProperties;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.SessionCatalog;
import org.apache.iceberg.catalog.SupportsNamespaces;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.NoSuchNamespaceException;
import org.apache.iceberg.exceptions.NoSuchTableException;
import org.apache.iceberg.rest.HTTPClient;
import org.apache.iceberg.rest.RESTSessionCatalog;
import org.apache.iceberg.rest.RESTUtil;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/** A connection to the catalog of one table. Owned by one thread. */
public final class OpenCatalog {
    /** The settings of a catalog take precedence. Without the timeouts, a silent server would block a task for ever. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "rest.client.connection-timeout-ms", "20000",
            "rest.client.socket-timeout-ms", "120000",
            "rest.client.max-retries", "2",
            "rest-metrics-reporting-enabled", "false");

    private final TableName name;
    private final Catalog catalog;

    /** Work with a catalog. */
    @FunctionalInterface
    public interface Work<T> {
        T run(OpenCatalog catalog) throws IOException;
    }

    private OpenCatalog(TableName name, Catalog catalog) {
        this.name = name;
        this.catalog = catalog;
    }

    /** Connects to the catalog of a table for some work, and explains its failures. */
    public static <T> T with(TableName name, Work<T> work) throws StorageException {
        Map<String, String> settings = new HashMap<>(DEFAULTS);
        settings.putAll(CatalogSettings.read(name.catalog()));
        return Failures.explaining(name.toString(), () -> {
            if (!settings.containsKey(CatalogProperties.URI)) {
                String warehouse = Objects.requireNonNull(settings.get(CatalogProperties.WAREHOUSE_LOCATION));
                return work.run(new OpenCatalog(name, new DirectoryCatalog(name.catalog(), warehouse)));
            }
            try (RESTSessionCatalog rest = new RESTSessionCatalog(
                    config -> HTTPClient.builder(config)
                            .uri(config.get(CatalogProperties.URI))
                            .withHeaders(RESTUtil.configHeaders(config))
                            .build(),
                    (session, config) -> new StorageFileIo())) {
                rest.initialize(name.catalog(), settings);
                return work.run(new OpenCatalog(name, rest.asCatalog(SessionCatalog.SessionContext.createEmpty())));
            }
        });
    }

    /** Returns the table in its present state, or empty if it does not exist. */
    public Optional<BaseTable> load() throws StorageException {
        Table table;
        try {
            table = catalog.loadTable(name.identifier());
        } catch (NoSuchTableException | NoSuchNamespaceException e) {
            return Optional.empty();
        }
        if (table instanceof BaseTable stored) {
            return Optional.of(stored);
        }
        throw StorageException.permanent(name + " is a table of metadata, which is not supported.");
    }

    /** Begins to create the table. It appears only when the transaction commits. */
    public Transaction create(Schema schema, PartitionSpec spec) {
        Namespace namespace = name.identifier().namespace();
        if (catalog instanceof SupportsNamespaces namespaces && !namespaces.namespaceExists(namespace)) {
            try {
                namespaces.createNamespace(namespace);
            } catch (AlreadyExistsException e) {
                // Another job was faster.
            }
        }
        return catalog.buildTable(name.identifier(), schema)
                .withPartitionSpec(spec)
                .createTransaction();
    }

    /** Returns the directory that the catalog would give to the table, which does not exist. */
    public String futureLocation() {
        return create(
                        new Schema(NestedField.optional(1, "any", Types.IntegerType.get())),
                        PartitionSpec.unpartitioned())
                .table()
                .location();
    }
}
