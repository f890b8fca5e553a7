package dev.jangada.chaos.cli;

import dev.jangada.cli.CommandExtension;
import dev.jangada.cli.terminal.Terminal;
import picocli.CommandLine;

/** Adds {@code chaos} to the {@code jangada} command. */
public final class ChaosExtension implements CommandExtension {
    @Override
    public String name() {
        return "chaos";
    }

    @Override
    public CommandLine command(Terminal terminal) {
        CommandLine chaos = new CommandLine(new ChaosCommand());
        chaos.addSubcommand(new ChaosRunCommand(terminal));
        chaos.addSubcommand(new ChaosDockerCommand(terminal));
        chaos.addSubcommand(new ChaosSimCommand(terminal));
        return chaos;
    }
}
