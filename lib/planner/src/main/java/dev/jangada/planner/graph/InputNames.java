package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.common.DataSetNames;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Matches the inputs given to a job with the sources of its definition.
 *
 * <p>An input is named if it has the form {@code NAME=PATH} and the definition reads {@code NAME}. Any other input that
 * contains an equals sign, such as {@code day=2026-12-22}, is a plain path.
 *
 * @param names the input names that the definition reads
 * @param readsUnnamed whether the definition also reads unnamed inputs
 */
public record InputNames(Set<String> names, boolean readsUnnamed) {
    /** The prefix of the internal input name of a data set that the definition opens with {@code load}. */
    static final String LOADED = "load:";

    /**
     * A parsed input.
     *
     * @param name the input name, or an empty string for an unnamed input
     * @param path the location of the input
     */
    public record Input(String name, String path) {}

    /** Collects the input names from the source nodes of a graph. */
    public static InputNames of(List<Node> nodes) {
        Set<String> names = new LinkedHashSet<>();
        boolean readsUnnamed = false;
        for (Node node : nodes) {
            if (node instanceof Node.Read read && read.source().isInput()) {
                names.addAll(read.inputNames());
                readsUnnamed |= read.inputNames().isEmpty();
            } else if (node instanceof Node.Staged staged) {
                names.addAll(staged.operator().inputNames());
            }
        }
        return new InputNames(names, readsUnnamed);
    }

    /** Returns the given inputs followed by the data sets that the definition loads. */
    public List<String> withLoaded(List<String> given) {
        return Stream.concat(given.stream(), names.stream().filter(name -> name.startsWith(LOADED)))
                .toList();
    }

    /** Returns the inputs of one source as the user has named them. */
    public static String display(List<String> names) {
        return String.join(", ", names).replace(LOADED, "");
    }

    private List<String> userVisibleNames() {
        return names.stream().filter(name -> !name.startsWith(LOADED)).toList();
    }

    /** Splits an input, as the user wrote it, into name and path. */
    public Input parse(String given) {
        if (given.startsWith(LOADED) && names.contains(given)) {
            return new Input(given, DataSetNames.PREFIX + given.substring(LOADED.length()));
        }
        int sign = given.indexOf('=');
        return sign > 0 && userVisibleNames().contains(given.substring(0, sign))
                ? new Input(given.substring(0, sign), given.substring(sign + 1))
                : new Input("", given);
    }

    /**
     * Checks that the job reads every given input and that every source has an input.
     *
     * @param job the name of the job in messages
     * @param given the inputs as the user wrote them
     * @throws JobDefinitionException if an input is missing, empty or unexpected
     */
    public void check(String job, Collection<String> given) {
        checkParsed(job, given.stream().map(this::parse).toList());
    }

    /** Like {@link #check}, for inputs whose names are known. */
    public void checkParsed(String job, List<Input> given) {
        Set<String> missing = new LinkedHashSet<>(userVisibleNames());
        boolean hasOthers = false;
        for (Input input : given) {
            if (!input.name().isEmpty()) {
                checkRead(job, input.name());
            }
            if (input.name().isEmpty() && !readsUnnamed) {
                throw new JobDefinitionException(unread(job, input.path()));
            } else if (input.path().isBlank()) {
                throw new JobDefinitionException("the input '" + input.name() + "' of " + job
                        + " is empty: give a path, and check for an unset shell variable");
            }
            missing.remove(input.name());
            hasOthers |= input.name().isEmpty();
        }
        if (readsUnnamed && !hasOthers) {
            throw new JobDefinitionException(job + " reads input and was given none: name at least one INPUT");
        }
        if (!missing.isEmpty()) {
            String name = missing.iterator().next();
            throw new JobDefinitionException(
                    job + " reads an input '" + name + "' and was not given it: add " + name + "=PATH");
        }
    }

    private String unread(String job, String input) {
        return userVisibleNames().isEmpty()
                ? job + " reads no input: remove " + input
                : job + " reads " + list() + ", and " + input
                        + " has none of these names: put the name before the path, as in "
                        + userVisibleNames().get(0) + "=PATH";
    }

    /** Checks that the job reads an input with this name. */
    public void checkRead(String job, String name) {
        if (!names.contains(name)) {
            throw new JobDefinitionException(job + " reads no input '" + name + "': it reads "
                    + (userVisibleNames().isEmpty() ? "no named inputs" : list()));
        }
    }

    private String list() {
        return "'" + String.join("', '", userVisibleNames()) + "'";
    }
}
