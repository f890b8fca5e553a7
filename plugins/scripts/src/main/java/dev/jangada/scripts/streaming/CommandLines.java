package dev.jangada.scripts.streaming;

import dev.jangada.api.Command;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.error.JobDefinitionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the commands and variables that a user gives on the command line. Thread-safe. */
public final class CommandLines {
    private static final String SHELL_OPERATORS = "|&;<>";

    private CommandLines() {}

    /**
     * Splits a command at blanks outside quotes, as Hadoop Streaming does. Backslashes and dollar signs have no
     * meaning, except for {@code \"} between double quotes. A command with an unquoted shell operator is passed to bash
     * instead.
     *
     * @throws JobDefinitionException if the command is empty or a quote is not closed
     */
    public static Command parse(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = null;
        char quote = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote == 0 && SHELL_OPERATORS.indexOf(c) >= 0) {
                return Command.shell(text);
            } else if (quote == 0 && Character.isWhitespace(c)) {
                Optional.ofNullable(word).ifPresent(complete -> words.add(complete.toString()));
                word = null;
                continue;
            }
            word = word == null ? new StringBuilder() : word;
            if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
            } else if (quote != 0 && c == quote) {
                quote = 0;
            } else {
                word.append(quote == '"' && text.startsWith("\\\"", i) ? text.charAt(++i) : c);
            }
        }
        if (quote != 0) {
            throw new JobDefinitionException("the command `" + text + "` has a " + quote + " that is not closed");
        }
        Optional.ofNullable(word).ifPresent(complete -> words.add(complete.toString()));
        return Command.of(words.toArray(String[]::new));
    }

    /** Adds a variable that is given as {@code NAME=SECRET}, and declares that the job uses the secret. */
    public static Command withSecret(Command command, String variable, JobBuilder job) {
        int equals = variable.indexOf('=');
        if (equals < 0) {
            throw new JobDefinitionException("--secret takes the name of a variable and the name of a secret, as in"
                    + " --secret PGPASSWORD=warehouse-password");
        }
        return command.secret(variable.substring(0, equals), job.secret(variable.substring(equals + 1)));
    }

    /** Adds a variable that is given as {@code NAME=VALUE}, or as {@code NAME} for the worker's value. */
    public static Command withVariable(Command command, String variable) {
        int equals = variable.indexOf('=');
        return equals < 0
                ? command.env(variable)
                : command.env(variable.substring(0, equals), variable.substring(equals + 1));
    }
}
