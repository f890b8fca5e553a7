package dev.jangada.cli.options;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.client.internal.shipping.WarehouseAccess;
import dev.jangada.data.Warehouse;
import dev.jangada.storage.StorageException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Finds the home of named data sets for a command. */
public final class WarehouseOption {
    @Option(
            names = "--home",
            paramLabel = "PLACE",
            description =
                    "where named data sets lie (default: JANGADA_HOME, else the cluster's home, and without a cluster ~/.local/share/jangada)")
    private @Nullable String home;

    public boolean isGiven() {
        return home != null;
    }

    /** Reads from a home. */
    @FunctionalInterface
    public interface Reader {
        void read(Warehouse home) throws StorageException;
    }

    /** Reads one data set, or lists all. It goes through the cluster if this host has no access to the storage. */
    public void read(Terminal terminal, Optional<MasterAddresses> masters, Optional<String> dataSet, Reader reader)
            throws StorageException {
        Warehouse found = find(terminal, masters);
        if (masters.isEmpty()) {
            reader.read(found);
            return;
        }
        boolean isOwnChoice =
                isGiven() || Warehouse.fromEnvironment(terminal.environment()).isPresent();
        try (MasterClient client = new MasterClient(masters.get(), Jangada.CALL_TIMEOUT)) {
            reader.read(WarehouseAccess.forReading(client, found, dataSet, isOwnChoice));
        }
    }

    public Warehouse find(Terminal terminal, Optional<MasterAddresses> masters) {
        if (home != null) {
            try {
                return Warehouse.at(home);
            } catch (IllegalArgumentException e) {
                throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
            }
        } else if (masters.isEmpty()
                || Warehouse.fromEnvironment(terminal.environment()).isPresent()) {
            return Warehouse.forUser(terminal.environment());
        }
        try (MasterClient client = new MasterClient(masters.get(), Jangada.CALL_TIMEOUT)) {
            return client.warehouse();
        }
    }
}
