package dev.jangada.scripts.streaming;

import dev.jangada.api.Arguments;
import dev.jangada.api.Command;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.error.JobDefinitionException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The options of a streaming job. They travel in the job's arguments, under the names of the command-line options.
 * Methods throw {@link JobDefinitionException} for an invalid value. Use it only while the job is being defined.
 */
public record StreamingOptions(Arguments arguments) {
    /**
     * The start of each argument's name. The values of a repeated option are numbered, as in {@code streaming.env.0}.
     */
    public static final String PREFIX = "streaming.";

    /** Hadoop's settings that would change the result, and the options that replace them. */
    private static final Map<String, String> HADOOP_SETTINGS = Map.of(
            "stream\\.num\\..*key\\.fields", "--key-fields",
            "stream\\..*separator|.*\\.key\\.field\\.separator|.*textoutputformat\\.separator", "--separator",
            ".*keypartitioner\\.options|.*key\\.partitioner\\.options|num\\.key\\.fields\\.for\\.partition",
                    "--partition-fields",
            ".*keycomparator\\.options|.*key\\.comparator\\.(options|class)", "--sort",
            "mapreduce\\.job\\.reduces|mapred\\.reduce\\.tasks", "--reduce-tasks",
            "stream\\.non\\.zero\\.exit\\.is\\.failure", "--ok-exit",
            "mapreduce\\.output\\.fileoutputformat\\.compress.*|mapred\\.output\\.compress.*", "--compress");

    Optional<String> text(String option) {
        return Optional.of(PREFIX + option)
                .filter(name -> arguments.asMap().containsKey(name))
                .map(arguments::string);
    }

    /** Returns the code, for a resume, of an operator that depends on these options. */
    String code(String... options) {
        return Arrays.stream(options).map(this::text).toList().toString();
    }

    boolean flag(String option) {
        return text(option).isPresent();
    }

    private List<String> all(String option) {
        return IntStream.iterate(0, i -> flag(option + "." + i), i -> i + 1)
                .mapToObj(i -> text(option + "." + i).orElseThrow())
                .toList();
    }

    Optional<Integer> fieldCount(String option) {
        return text(option).map(value -> {
            if (!value.matches("[1-9][0-9]{0,5}")) {
                throw new JobDefinitionException("--" + option + " must be at least 1, not " + value);
            }
            return Integer.parseInt(value);
        });
    }

    /** Returns the function that adds the variables, secrets and exit codes of the job to a command. */
    UnaryOperator<Command> commandOptions(JobBuilder job) {
        List<String> variables = new ArrayList<>();
        for (String name : arguments.asMap().keySet()) {
            if (!name.startsWith(PREFIX)) {
                variables.add(variableName(name) + "=" + arguments.string(name));
            }
        }
        variables.addAll(all("env"));
        List<String> secrets = all("secret");
        List<String> exitCodes = all("ok-exit");
        boolean allowsPartialInput = flag("partial-input");
        return plain -> {
            Command command = allowsPartialInput ? plain.partialInput() : plain;
            for (String variable : variables) {
                command = CommandLines.withVariable(command, variable);
            }
            for (String secret : secrets) {
                command = CommandLines.withSecret(command, secret, job);
            }
            for (String code : exitCodes) {
                command = command.okExit(Integer.parseInt(code));
            }
            return command;
        };
    }

    private static String variableName(String argument) {
        HADOOP_SETTINGS.forEach((pattern, option) -> {
            if (argument.matches(pattern)) {
                throw new JobDefinitionException(
                        "--arg " + argument + " would only set a variable, and not change the job: use " + option);
            }
        });
        return argument.replaceAll("[^A-Za-z0-9]", "_");
    }
}
