package dev.jangada.cli.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Additional launch options for one process of a local cluster.
 *
 * @param wrapper a command prefix, such as {@code unshare --mount}; it must preserve the process id
 * @param jvm additional JVM options, which must not contain whitespace
 * @param arguments additional arguments for the {@code jangada} command
 * @param environment additional environment variables
 */
public record NodeOptions(
        List<String> wrapper, List<String> jvm, List<String> arguments, Map<String, String> environment) {
    /** No additional options. */
    public static final NodeOptions NONE = new NodeOptions(List.of(), List.of(), List.of(), Map.of());

    /** Copies the collections. */
    public NodeOptions {
        wrapper = List.copyOf(wrapper);
        jvm = List.copyOf(jvm);
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
        for (String option : jvm) {
            if (option.isEmpty() || option.chars().anyMatch(Character::isWhitespace)) {
                throw new IllegalArgumentException(
                        "the JVM option '" + option + "' is empty or contains whitespace; the launcher splits options"
                                + " at spaces, so use a path without them");
            }
        }
    }

    /** Returns a copy with an additional JVM option. */
    public NodeOptions withJvm(String option) {
        return new NodeOptions(wrapper, append(jvm, List.of(option)), arguments, environment);
    }

    /** Returns a copy with additional arguments. */
    public NodeOptions withArguments(String... more) {
        return new NodeOptions(wrapper, jvm, append(arguments, List.of(more)), environment);
    }

    /** Returns a copy with {@code more} appended to the wrapper command. */
    public NodeOptions withWrapper(List<String> more) {
        return new NodeOptions(append(wrapper, more), jvm, arguments, environment);
    }

    /** Returns a copy with an additional environment variable. */
    public NodeOptions withVariable(String name, String value) {
        Map<String, String> variables = new TreeMap<>(environment);
        variables.put(name, value);
        return new NodeOptions(wrapper, jvm, arguments, variables);
    }

    private static List<String> append(List<String> list, List<String> more) {
        List<String> longer = new ArrayList<>(list);
        longer.addAll(more);
        return longer;
    }
}
