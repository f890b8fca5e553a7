package dev.jangada.cli;

import dev.jangada.client.Jangada;
import dev.jangada.client.rpc.MasterAddresses;
import dev.jangada.client.rpc.MasterClient;
import dev.jangada.client.shipping.HomeAccess;
import dev.jangada.data.Home;
import dev.jangada.storage.StorageException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Finds the home of named data sets for a command. */
final class HomeOption {
    @Option(
            names = "--home",
            paramLabel = "PLACE",
            description =
                    "where named data sets lie (default: JANGADA_HOME, else the cluster's home, and without a cluster ~/.local/share/jangada)")
    private @Nullable String home;

    boolean isGiven() {
        return home != null;
    }

    /** Reads from a home. */
    @FunctionalInterface
    interface Reader {
        void read(Home home) throws StorageException;
    }

    /** Reads one data set, or lists all. It goes through the cluster if this host has no access to the storage. */
    void read(Console console, Optional<MasterAddresses> masters, Optional<String> dataSet, Reader reader)
            throws StorageException {
        Home found = find(console, masters);
        if (masters.isEmpty()) {
            reader.read(found);
            return;
        }
        boolean isOwnChoice = isGiven() || Home.named(console.environment()).isPresent();
        try (MasterClient client = new MasterClient(masters.get(), Jangada.CALL_PATIENCE)) {
            reader.read(HomeAccess.forReading(client, found, dataSet, isOwnChoice));
        }
    }

    Home find(Console console, Optional<MasterAddresses> masters) {
        if (home != null) {
            try {
                return Home.at(home);
            } catch (IllegalArgumentException e) {
                throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
            }
        } else if (masters.isEmpty() || Home.named(console.environment()).isPresent()) {
            return Home.ofUser(console.environment());
        }
        try (MasterClient client = new MasterClient(masters.get(), Jangada.CALL_PATIENCE)) {
            return client.home();
        }
    }
}
