package dev.jangada.cli.options;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.SessionRequest;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.ClientTimeouts;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.security.Credentials;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options shared by all commands that connect to a cluster. */
public final class ClusterOptions {
    @Option(
            names = "--masters",
            paramLabel = "PROFILE",
            description = "the cluster: a profile directory, PROFILE@HOST:PORT,..., or HOST:PORT,..."
                    + " without security (default: JANGADA_MASTERS)")
    private @Nullable String masters;

    @Option(
            names = "--client-timeout",
            paramLabel = "TIME",
            description = "how long to wait for a leader without progress (default: JANGADA_CLIENT_TIMEOUT, or 15s if"
                    + " the masters are down, 3m during an election, and 10m for a slow leader)")
    private @Nullable Duration timeout;

    @Option(names = "--verbose", description = "print more detail, including stack traces")
    private boolean verbose;

    private boolean hasWarned;

    public boolean verbose() {
        return verbose;
    }

    /**
     * Returns the masters from {@code --masters} or the environment, or empty if neither names any. Warns once if the
     * user's certificate expires soon.
     *
     * @throws CommandException if the value is malformed
     */
    public Optional<MasterAddresses> masters(Terminal terminal) {
        SessionRequest request = terminal.request();
        if (request != null) {
            return request.isEmbedded()
                    ? Optional.empty()
                    : Optional.of(request.client().masters());
        }
        String named = masters;
        String from = "--masters";
        if (named == null) {
            named = terminal.environment().get(Jangada.MASTERS_VARIABLE);
            from = Jangada.MASTERS_VARIABLE;
            if (named == null || named.isBlank()) {
                return Optional.empty();
            }
        }
        try {
            MasterAddresses parsed = MasterAddresses.parse(named);
            if (!hasWarned) {
                hasWarned = true;
                parsed.security()
                        .credentials()
                        .filter(own -> own.expiry().isAfter(Instant.now()))
                        .flatMap(Credentials::warning)
                        .ifPresent(warning -> terminal.printMessage(warning + " Ask an operator for a new one."));
            }
            return Optional.of(parsed);
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, from + ": " + e.getMessage(), e);
        }
    }

    /** Returns a new client for the masters. The caller must close it. */
    public MasterClient client(Terminal terminal) {
        SessionRequest request = terminal.request();
        return request == null
                ? client(terminal, required(terminal), ClientTimeouts.DEFAULT)
                : request.client().share(timeout().map(ClientTimeouts::of), terminal::printMessage);
    }

    /** Returns a new client that has the user's timeout, or else {@code defaults}. The caller must close it. */
    public MasterClient client(Terminal terminal, MasterAddresses addresses, ClientTimeouts defaults) {
        ClientTimeouts timeouts;
        try {
            timeouts = timeout == null ? defaults.overriddenBy(terminal.environment()) : ClientTimeouts.of(timeout);
        } catch (IllegalArgumentException e) {
            throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
        return new MasterClient(addresses, timeouts, terminal::printMessage);
    }

    /** Returns the value of {@code --client-timeout}. */
    public Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }

    /** Returns the masters, or throws a usage error if none were given. */
    public MasterAddresses required(Terminal terminal) {
        return masters(terminal)
                .orElseThrow(() -> CommandException.usage(
                        "no cluster specified: pass --masters with your profile (or HOST:PORT,..."
                                + " without security), or set " + Jangada.MASTERS_VARIABLE));
    }
}
