package dev.jangada.cli;

import dev.jangada.cli.terminal.Terminal;
import picocli.CommandLine;

/**
 * A subcommand that another module adds to {@code jangada}. Extensions are loaded with {@link java.util.ServiceLoader},
 * and only if the command line names no built-in command.
 */
public interface CommandExtension {
    /** Returns the name of the subcommand, such as {@code chaos}. */
    String name();

    /** Creates the subcommand, including its own subcommands. */
    CommandLine command(Terminal terminal);
}
