package dev.jangada.cli.options;

import dev.jangada.cli.terminal.CommandException;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.security.Credentials;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of every command that talks to a cluster. */
public final class ClusterOptions {
    @Option(
            names = "--masters",
            paramLabel = "PROFILE",
            description =
                    "your profile, or PROFILE@HOST:PORT,...; without security only HOST:PORT,... (default: JANGADA_MASTERS)")
    private @Nullable String masters;

    @Option(names = "--verbose", description = "say more, with stack traces")
    private boolean verbose;

    private boolean hasWarned;

    public boolean verbose() {
        return verbose;
    }

    /** The masters named by the option or the environment, if any; a list that is none is a usage error. */
    public Optional<MasterAddresses> masters(Terminal terminal) {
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

    /** A client of the named masters. */
    public MasterClient client(Terminal terminal) {
        return new MasterClient(required(terminal), Jangada.CALL_TIMEOUT);
    }

    /** The masters, which this command cannot do without. */
    public MasterAddresses required(Terminal terminal) {
        return masters(terminal)
                .orElseThrow(() -> CommandException.usage(
                        "which cluster? Add --masters with your profile (without security: HOST:PORT,...), or set "
                                + Jangada.MASTERS_VARIABLE));
    }
}
