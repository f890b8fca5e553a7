package dev.jangada.integration.support;

import dev.jangada.cli.cluster.LaunchCommand;
import java.util.List;

/** Builds the command line of a {@code jangada} process that a test starts, as people run it. */
public final class CommandProcess {
    private CommandProcess() {}

    public static List<String> line(List<String> arguments) {
        return LaunchCommand.with(arguments);
    }
}
