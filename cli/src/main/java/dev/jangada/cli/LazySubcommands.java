package dev.jangada.cli;

import java.lang.reflect.Method;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The methods of a group of commands, such as {@code list} of {@code jangada jobs}. Groups leave them to this class with
 * {@code addMethodSubcommands = false}, because reading the annotations of all takes a short command noticeable time.
 */
final class LazySubcommands {
    private LazySubcommands() {}

    /** A command with the verb that is called; with all when it has none of that name, for its help and for proposals. */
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
