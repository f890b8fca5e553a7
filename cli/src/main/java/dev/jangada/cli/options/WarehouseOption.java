package dev.jangada.cli.options;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.WarehouseAccess;
import dev.jangada.data.Version;
import dev.jangada.data.Warehouse;
import dev.jangada.storage.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --warehouse} option, which selects the location of named data sets. */
public final class WarehouseOption {
    @Option(
            names = "--warehouse",
            paramLabel = "LOCATION",
            description = "location of named data sets (default: JANGADA_WAREHOUSE, then the cluster's"
                    + " warehouse, or ~/.local/share/jangada without a cluster)")
    private @Nullable String location;

    public boolean isGiven() {
        return location != null;
    }

    /** An action that reads from a warehouse. */
    @FunctionalInterface
    public interface Reader {
        void read(Warehouse warehouse) throws StorageException;
    }

    /**
     * Runs {@code reader} on the warehouse. Reads go through the cluster if this host cannot access the storage.
     *
     * @param dataSet the data set that will be read, or empty if the reader lists all data sets
     */
    public void read(Terminal terminal, ClusterOptions cluster, Optional<String> dataSet, Reader reader)
            throws StorageException {
        Warehouse found = find(terminal, cluster);
        if (cluster.masters(terminal).isEmpty()) {
            reader.read(found);
            return;
        }
        boolean isExplicit =
                isGiven() || Warehouse.fromEnvironment(terminal.environment()).isPresent();
        try (MasterClient client = cluster.client(terminal)) {
            reader.read(WarehouseAccess.forReading(client, found, dataSet, isExplicit));
        }
    }

    /** Returns the key schema and the value schema of a data set as text, or empty if it does not exist. */
    public Optional<List<String>> schemas(Terminal terminal, ClusterOptions cluster, String dataSet) {
        List<String> schemas = new ArrayList<>();
        try {
            read(terminal, cluster, Optional.of(dataSet), warehouse -> {
                Version latest = warehouse.versions(dataSet).latest();
                if (latest.exists()) {
                    schemas.add(latest.schemas().keys().toString());
                    schemas.add(latest.schemas().values().toString());
                }
            });
        } catch (StorageException | JobDefinitionException e) {
            throw new CommandException(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
        return schemas.isEmpty() ? Optional.empty() : Optional.of(schemas);
    }

    /** Returns the warehouse that the user named, or else that of the cluster, or else the user's own. */
    public Warehouse find(Terminal terminal, ClusterOptions cluster) {
        if (cluster.masters(terminal).isEmpty()
                || isGiven()
                || Warehouse.fromEnvironment(terminal.environment()).isPresent()) {
            return findWithoutCluster(terminal);
        }
        try (MasterClient client = cluster.client(terminal)) {
            return client.warehouse();
        }
    }

    /** Returns the warehouse that the user named, or else the user's own. */
    public Warehouse findWithoutCluster(Terminal terminal) {
        try {
            return location == null ? Warehouse.forUser(terminal.environment()) : Warehouse.at(location);
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }
}
