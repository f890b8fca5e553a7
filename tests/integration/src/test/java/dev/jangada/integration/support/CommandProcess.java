package dev.jangada.integration.support;

import dev.jangada.cli.cluster.LaunchCommand;
import dev.jangada.cli.cluster.NodeOptions;
import java.util.List;

/** Builds the command line for a {@code jangada} process that a test starts. */
public final class CommandProcess {
    private CommandProcess() {}

    public static List<String> line(List<String> arguments) {
        return LaunchCommand.with(arguments, NodeOptions.NONE);
    }
}
