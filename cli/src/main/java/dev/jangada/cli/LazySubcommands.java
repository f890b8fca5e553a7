package dev.jangada.cli;

import java.lang.reflect.Method;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Adds only the invoked subcommand to a command group, such as {@code list} for {@code jangada jobs list}. Groups set
 * {@code addMethodSubcommands = false}, because reading the annotations of every subcommand slows startup.
 */
final class LazySubcommands {
    private LazySubcommands() {}

    /**
     * Returns the group with the subcommand {@code called}. If no subcommand has that name, all are added, for help and
     * suggestions.
     */
    static CommandLine complete(Object command, String called) {
        if (command instanceof CommandLine whole) {
            return whole;
        }
        CommandLine line = new CommandLine(command);
        List<Method> all = CommandLine.getCommandMethods(command.getClass(), null);
        List<Method> one =
                all.stream().filter(verb -> nameOf(verb).equals(called)).toList();
        for (Method verb : one.isEmpty() ? all : one) {
            line.addSubcommand(nameOf(verb), new CommandLine(verb));
        }
        return line;
    }

    private static String nameOf(Method verb) {
        return verb.getAnnotation(Command.class).name();
    }
}
