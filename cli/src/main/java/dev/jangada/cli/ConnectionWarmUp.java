package dev.jangada.cli;

import dev.jangada.client.Jangada;
import dev.jangada.client.JangadaException;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * A call to the masters that nobody waits for, made while the command line is still being read: most of a first call's
 * time is loading classes, which another core can do meanwhile.
 */
final class ConnectionWarmUp {
    private static final Set<String> CALLERS =
            Set.of("run", "jobs", "output", "workers", "masters", "status", "top", "events", "logs", "why");
    private static final String OPTION = "--masters";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private ConnectionWarmUp() {}

    /** Begins, if the command is one that calls masters; what is wrong with the command line is said by others. */
    static void begin(String[] arguments) {
        if (arguments.length == 0 || !CALLERS.contains(arguments[0])) {
            return;
        }
        named(arguments).filter(masters -> !masters.isBlank()).ifPresent(masters -> {
            Thread thread = new Thread(() -> call(masters), "first-call");
            thread.setDaemon(true);
            thread.start();
        });
    }

    private static Optional<String> named(String[] arguments) {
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
            // the command itself meets the same, and says so
        }
    }
}
