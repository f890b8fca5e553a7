package dev.jangada.cli;

import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.common.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Makes a background call to the masters while the command line is being parsed, and discards the result. Most of the
 * time of a first call goes into class loading, which this moves to another core.
 */
final class ConnectionWarmUp {
    private static final Set<String> CLUSTER_COMMANDS = Set.of(
            "run", "stream", "jobs", "output", "uploads", "access", "workers", "masters", "status", "top", "events");
    private static final String OPTION = "--masters";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private ConnectionWarmUp() {}

    /** Starts the call if the command uses a cluster. Errors in the command line are ignored here. */
    static void begin(String[] arguments) {
        if (arguments.length == 0 || !CLUSTER_COMMANDS.contains(arguments[0])) {
            return;
        }
        findMasters(arguments).filter(masters -> !masters.isBlank()).ifPresent(masters -> {
            DaemonThreads.start("connection-warm-up", () -> call(masters));
        });
    }

    private static Optional<String> findMasters(String[] arguments) {
        for (int i = 1; i < arguments.length; i++) {
            if (arguments[i].startsWith(OPTION + "=")) {
                return Optional.of(arguments[i].substring(OPTION.length() + 1));
            }
            if (arguments[i].equals(OPTION) && i + 1 < arguments.length) {
                return Optional.of(arguments[i + 1]);
            }
        }
        return Optional.ofNullable(System.getenv(Jangada.MASTERS_VARIABLE));
    }

    private static void call(String masters) {
        try (MasterClient client = new MasterClient(MasterAddresses.parse(masters), TIMEOUT)) {
            client.masterList();
        } catch (IllegalArgumentException | JangadaException e) {
            // The command will hit the same error and report it.
        }
    }
}
