package dev.jangada.planner.graph;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.DataSetNames;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns the inputs that a job is given to what its definition reads. An input has a name when it begins with one that the
 * definition reads, and {@code =}; other places with that sign in them, such as {@code day=2026-12-22}, stay what they are.
 *
 * @param names the names that the definition reads
 * @param readsUnnamed whether it reads inputs without a name, too
 */
public record InputNames(Set<String> names, boolean readsUnnamed) {
    /** Begins the name of an input that the definition gives itself, by {@code load}. */
    static final String LOADED = "load:";

    /**
     * An input.
     *
     * @param name its name; empty if it has none
     * @param path where it is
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
            }
        }
        return new InputNames(names, readsUnnamed);
    }

    /** What the user has given, and the data sets that the definition loads. */
    public List<String> withLoaded(List<String> given) {
        return Stream.concat(given.stream(), names.stream().filter(name -> name.startsWith(LOADED)))
                .toList();
    }

    /** The names by which users give inputs. */
    private List<String> userVisibleNames() {
        return names.stream().filter(name -> !name.startsWith(LOADED)).toList();
    }

    /** Takes apart what the user has given. */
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
     * Checks that each input is read, and that there is one for each source.
     *
     * @param job what to call the job in messages
     * @param given the inputs as the user has given them
     * @throws JobDefinitionException with a sentence that says what to do
     */
    public void check(String job, Collection<String> given) {
        Set<String> missing = new LinkedHashSet<>(userVisibleNames());
        boolean hasOthers = false;
        for (String each : given) {
            Input input = parse(each);
            if (input.name().isEmpty() && !readsUnnamed) {
                throw new JobDefinitionException(unread(job, each));
            } else if (input.path().isBlank()) {
                throw new JobDefinitionException("the input '" + input.name() + "' of " + job
                        + " is an empty text: name a place; perhaps a variable is not set");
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
                ? job + " reads no input: leave out " + input
                : job + " reads " + list() + ", and " + input + " is none of them: put its name before it, as in "
                        + userVisibleNames().get(0) + "=PATH";
    }

    /** Checks that an input which was given by its name is read. */
    public void checkRead(String job, String name) {
        if (!names.contains(name)) {
            throw new JobDefinitionException(job + " reads no input '" + name + "': it reads "
                    + (userVisibleNames().isEmpty() ? "none by a name" : list()));
        }
    }

    private String list() {
        return "'" + String.join("', '", userVisibleNames()) + "'";
    }
}
