package dev.jangada.api;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An external program that {@link DataSet#pipe(Command)} runs.
 *
 * <pre>{@code
 * job.readText().pipe(Command.of("grep", "-i", "error").okExit(1)).writeText();
 * }</pre>
 *
 * <p>The program runs in a new working directory, which contains the files that were submitted with the job and is
 * first in its {@code PATH}. It gets only the variables {@code PATH}, {@code HOME}, {@code USER}, {@code LOGNAME} and
 * {@code LD_LIBRARY_PATH} from the worker, and those that you name. Its locale is {@code C.UTF-8}, and its time zone is
 * that of the submitter.
 *
 * <p>A command is immutable and thread-safe. Each option returns a changed copy.
 */
public final class Command {
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w./:=,+@%-]+");
    private static final int MAX_EXIT_CODE = 255;

    private final List<String> words;
    private final String text;
    private final Map<String, Optional<String>> variables;
    private final Map<String, Secret> secrets;
    private final Set<Integer> okExitCodes;
    private final boolean allowsPartialInput;

    private Command(
            List<String> words,
            String text,
            Map<String, Optional<String>> variables,
            Map<String, Secret> secrets,
            Set<Integer> okExitCodes,
            boolean allowsPartialInput) {
        this.words = words;
        this.text = text;
        this.variables = variables;
        this.secrets = secrets;
        this.okExitCodes = okExitCodes;
        this.allowsPartialInput = allowsPartialInput;
    }

    /**
     * Creates a command that runs a program directly. No shell interprets the arguments.
     *
     * @param words the name or path of the program, followed by its arguments
     * @return the command
     * @throws JobDefinitionException if the program is missing or blank
     */
    public static Command of(String... words) {
        if (words.length == 0 || words[0].isBlank()) {
            throw new JobDefinitionException("the command is empty: name a program, such as \"python3\"");
        }
        String text = Stream.of(words)
                .map(word -> PLAIN_WORD.matcher(word).matches() ? word : "'" + word + "'")
                .collect(Collectors.joining(" "));
        return new Command(List.of(words), text, Map.of(), Map.of(), Set.of(0), false);
    }

    /**
     * Creates a command that {@code bash -o pipefail} runs. It fails as soon as any of its programs fails, unless
     * the script tests that program with {@code if}, {@code &&} or {@code ||}.
     *
     * @param script a shell command, such as {@code cut -f2 | tr A-Z a-z}
     * @return the command
     * @throws JobDefinitionException if the script is blank
     */
    public static Command shell(String script) {
        if (script.isBlank()) {
            throw new JobDefinitionException("the shell command is empty: give a command, such as \"cut -f2\"");
        }
        return new Command(
                List.of("bash", "-o", "pipefail", "-c", script), script, Map.of(), Map.of(), Set.of(0), false);
    }

    /**
     * Sets an environment variable.
     *
     * @param name ASCII letters, digits and underscores, not starting with a digit
     * @param value the value
     * @return the changed command
     * @throws JobDefinitionException if the name is invalid
     */
    public Command env(String name, String value) {
        return with(name, Optional.of(value));
    }

    /**
     * Passes on an environment variable of the worker. On a cluster, the worker must list the variable in
     * {@code --executor-environment}, and every job can then read it. The job fails if the variable is not set.
     *
     * @param name ASCII letters, digits and underscores, not starting with a digit
     * @return the changed command
     * @throws JobDefinitionException if the name is invalid
     */
    public Command env(String name) {
        return with(name, Optional.empty());
    }

    /**
     * Sets an environment variable to the value of a secret. The value appears on no command line.
     *
     * <pre>{@code
     * Command load = Command.of("psql", "-c", "COPY words FROM STDIN").secret("PGPASSWORD", job.secret("warehouse"));
     * }</pre>
     *
     * @param name ASCII letters, digits and underscores, not starting with a digit
     * @param secret a secret from {@link JobBuilder#secret}; it replaces a value that {@code env} sets for the name
     * @return the changed command
     * @throws JobDefinitionException if the name is invalid
     */
    @Experimental
    public Command secret(String name, Secret secret) {
        checkVariable(name);
        Map<String, Secret> more = new TreeMap<>(secrets);
        more.put(name, secret);
        return new Command(words, text, variables, Collections.unmodifiableMap(more), okExitCodes, allowsPartialInput);
    }

    private static void checkVariable(String name) {
        if (!VARIABLE.matcher(name).matches()) {
            throw new JobDefinitionException("'" + name + "' is not a valid name for an environment variable: use"
                    + " letters, digits and underscores, and do not start with a digit");
        }
    }

    private Command with(String name, Optional<String> value) {
        checkVariable(name);
        Map<String, Optional<String>> more = new TreeMap<>(variables);
        more.put(name, value);
        return new Command(words, text, Collections.unmodifiableMap(more), secrets, okExitCodes, allowsPartialInput);
    }

    /**
     * Accepts an exit code besides 0 as success. For example, {@code grep} exits with 1 if no line matches.
     * A crashed script also exits with 1, so that code is accepted only if the command wrote nothing to standard error.
     *
     * @param code the exit code, from 0 to 255
     * @return the changed command
     * @throws JobDefinitionException if the code is out of range
     */
    public Command okExit(int code) {
        if (code < 0 || code > MAX_EXIT_CODE) {
            throw new JobDefinitionException("an exit code is a number from 0 to " + MAX_EXIT_CODE + ", not " + code);
        }
        Set<Integer> more = new TreeSet<>(okExitCodes);
        more.add(code);
        return new Command(words, text, variables, secrets, Collections.unmodifiableSet(more), allowsPartialInput);
    }

    /**
     * Lets the program exit before it has read all of its input, as {@code head} does. By default, that fails the
     * attempt.
     *
     * @return the changed command
     */
    public Command partialInput() {
        return new Command(words, text, variables, secrets, okExitCodes, true);
    }

    /**
     * Returns the program and its arguments.
     *
     * @return an unmodifiable list with at least one element
     */
    public List<String> words() {
        return words;
    }

    /**
     * Returns the variables that were added with the {@code env} methods.
     *
     * @return an unmodifiable map, in which an empty value stands for the worker's value
     */
    public Map<String, Optional<String>> variables() {
        return variables;
    }

    /**
     * Returns the variables that were added with {@link #secret}.
     *
     * @return an unmodifiable map from the names of the variables to their secrets
     */
    @Experimental
    public Map<String, Secret> secrets() {
        return secrets;
    }

    /**
     * Returns the exit codes that mean success.
     *
     * @return an unmodifiable set that contains 0
     */
    public Set<Integer> okExitCodes() {
        return okExitCodes;
    }

    /**
     * Tells whether the program may leave input unread.
     *
     * @return true if {@link #partialInput} was called
     */
    public boolean allowsPartialInput() {
        return allowsPartialInput;
    }

    /** Returns the command as one would type it, without its variables. */
    @Override
    public String toString() {
        return text;
    }
}
