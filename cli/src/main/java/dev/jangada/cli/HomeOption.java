package dev.jangada.cli;

import dev.jangada.client.Jangada;
import dev.jangada.client.rpc.MasterAddresses;
import dev.jangada.client.rpc.MasterClient;
import dev.jangada.data.Home;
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
