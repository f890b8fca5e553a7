package dev.jangada.testing;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.internal.EngineAccess;
import dev.jangada.api.text.Utf8;
import dev.jangada.pipe.CommandScope;
import dev.jangada.pipe.ShippedFiles;
import dev.jangada.planner.graph.InputNames;
import dev.jangada.usercode.check.CodeChecks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs a job in a unit test. The job runs in the calling thread and needs no cluster and no files.
 * <pre>{@code
 * LocalResult result = LocalRun.of(new VisitsByCountry())
 *         .input("visits", "ana\t/a\t100")
 *         .input("users", "ana\tBR")
 *         .run();
 * assertEquals(List.of("BR\t/a\t1"), result.output());
 * }</pre>
 *
 * <p><b>The job runs twice.</b> The second run spreads records and keys over many tasks, calls {@code define} again for
 * each task, combines values in other groups, and changes every order that is not guaranteed. A cluster may do all of
 * this too. If the results differ, the run fails with a differing line and the likely cause. A job that calls
 * {@code nonDeterministic()} also runs twice, but its results are not compared.
 *
 * <p><b>Outputs and counters must be identical</b> in both runs. If a job adds {@code double} values itself, the last
 * digits depend on the order of addition. Use {@code sum()} and {@code average()}, which are exact, or call
 * {@link #allowRounding}.
 *
 * <p><b>A text view expires with its record</b>, as on a cluster. If a job stores a {@link dev.jangada.api.text.Utf8}
 * input and uses it later, the run fails and names the source line. The keys and values passed to a reduce or combine
 * function may be stored.
 *
 * <p>Not thread-safe.
 */
public final class LocalRun {
    /** In a job with fewer operators, a stack overflow is attributed to a user function. */
    private static final int MANY_OPERATIONS = 200;

    private final JobDefinition definition;
    private final Map<String, String> arguments = new TreeMap<>();
    private final Map<String, String> secrets = new TreeMap<>();
    private final Set<String> inputNames = new TreeSet<>();
    private final List<InputFile> inputs = new ArrayList<>();

    private final Map<String, Map<?, ?>> dataSets = new TreeMap<>();

    private Map<String, Path> shippedFiles = Map.of();
    private boolean allowsRounding;

    private LocalRun(JobDefinition definition) {
        this.definition = definition;
    }

    /**
     * Prepares a run.
     *
     * @param definition the job; its {@code define} method is called once for each task
     * @return a run without inputs or arguments
     */
    public static LocalRun of(JobDefinition definition) {
        return new LocalRun(definition);
    }

    /**
     * Sets a job argument, like {@code --arg name=value}.
     *
     * @param name the name of the argument
     * @param value its value
     * @return this run
     */
    public LocalRun arg(String name, String value) {
        arguments.put(name, value);
        return this;
    }

    /**
     * Provides a {@linkplain dev.jangada.api.JobBuilder#secret secret}. The run reads no secret from a file, and does
     * not mask the value, so use one that is made for the test.
     *
     * @param name the name of the secret
     * @param value its value
     * @return this run
     */
    @Experimental
    public LocalRun secret(String name, String value) {
        secrets.put(name, value);
        return this;
    }

    /**
     * Adds a text file to the unnamed input.
     *
     * @param text the content of the file
     * @return this run
     */
    public LocalRun input(String text) {
        return input(text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Adds a binary file to the unnamed input.
     *
     * @param content the content of the file
     * @return this run
     */
    public LocalRun input(byte[] content) {
        return file("input-" + (inputs.size() + 1), content);
    }

    /**
     * Adds a text file to a named input.
     *
     * @param name the name under which the job reads the input
     * @param text the content of the file
     * @return this run
     */
    public LocalRun input(String name, String text) {
        return input(name, text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Adds a binary file to a named input.
     *
     * @param name the name under which the job reads the input
     * @param content the content of the file
     * @return this run
     */
    public LocalRun input(String name, byte[] content) {
        inputNames.add(name);
        return file(name + "=" + name + "-" + (inputs.size() + 1), content);
    }

    /**
     * Adds a text file with a given name. The job sees the name in documents and in {@code TaskContext.file()}.
     *
     * @param path the file name; use {@code users=people.tsv} to add the file to the input {@code users}
     * @param text the content of the file
     * @return this run
     */
    public LocalRun file(String path, String text) {
        return file(path, text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Adds a binary file with a given name.
     *
     * @param path the file name, as for {@link #file(String, String)}
     * @param content the content of the file
     * @return this run
     */
    public LocalRun file(String path, byte[] content) {
        inputs.add(new InputFile(path, Utf8.wrap(content.clone())));
        return this;
    }

    /**
     * Provides a named data set for the job to load. A data set that the job saves appears in the result as lines of
     * key, tab and value.
     *
     * @param name the name of the data set
     * @param objects its keys and values
     * @return this run
     */
    public LocalRun data(String name, Map<?, ?> objects) {
        dataSets.put(name, Map.copyOf(objects));
        return this;
    }

    /**
     * Ships a file or directory to the job's {@linkplain dev.jangada.api.DataSet#pipe(dev.jangada.api.Command)
     * commands}, like {@code --file}. The commands really run, on this machine.
     *
     * @param path a local file or directory; commands find it under its last name
     * @return this run
     * @throws IllegalArgumentException if another shipped file has that name
     */
    public LocalRun ship(Path path) {
        shippedFiles = ShippedFiles.with(shippedFiles, ShippedFiles.nameOf(path), path);
        return this;
    }

    /**
     * Accepts floating-point numbers that differ between the two runs by a relative error of at most 10<sup>-9</sup>.
     * The output on a cluster may then differ in its last digits. Anything that the job derives from such numbers, such
     * as a ranking, must still be identical.
     *
     * @return this run
     */
    public LocalRun allowRounding() {
        allowsRounding = true;
        return this;
    }

    /**
     * Runs the job twice and compares the results.
     *
     * @return the result of the first run
     * @throws JobDefinitionException if the definition or its inputs are invalid
     * @throws LocalRunException if the job fails, or if its result depends on how it is executed
     */
    public LocalResult run() {
        try (CommandScope unused = shippedFiles.isEmpty()
                ? null
                : ShippedFiles.localScope(shippedFiles).enter()) {
            return runTwice();
        } catch (IOException e) {
            throw new LocalRunException(String.valueOf(e.getMessage()), e);
        }
    }

    private LocalResult runTwice() {
        CodeChecks.check(definition.getClass());
        ProgramGraph program = new ProgramGraph(definition, arguments, secrets);
        if (definition.getClass().isHidden()) {
            program.graph().checkLambda();
        }
        checkInputs(program.inputNames());
        EngineAccess.takeMisuse(); // Discard any misuse from an earlier run.
        InputReader reader = new InputReader(program.inputNames(), inputs, new StoredObjects(dataSets));
        Interpreter.Outcome first = interpret(program, reader, Variation.NONE);
        Optional<LocalRunException> difference = difference(program, reader, first, Variation.ALL);
        if (difference.isPresent()) {
            String cause = Variation.SINGLE.stream()
                    .filter(each -> difference(program, reader, first, each).isPresent())
                    .findFirst()
                    .map(Variation::cause)
                    .orElse("the tasks, the combining and the order all differed,"
                            + " and no single change explains the difference");
            throw new LocalRunException(
                    "the result depends on how the job is run: "
                            + difference.get().getMessage() + "; in the second run, " + cause,
                    difference.get().getCause());
        }
        return LocalResult.of(first, program.outputNames());
    }

    /**
     * Runs the interpreter and explains a stack overflow. Unlike a cluster, the interpreter recurses through groupings.
     */
    private static Interpreter.Outcome interpret(ProgramGraph program, InputReader reader, Variation variation) {
        try {
            return Interpreter.run(program, reader, variation);
        } catch (StackOverflowError | LocalRunException e) {
            int operations = program.graph().nodes().size();
            if (e instanceof StackOverflowError
                    || (e.getCause() instanceof StackOverflowError && operations > MANY_OPERATIONS)) {
                throw new LocalRunException(
                        "the stack overflowed in a chain of up to " + operations
                                + " operations: repeat the work with iterate(...), or"
                                + " give the test a larger stack with -Xss",
                        e);
            }
            throw e;
        }
    }

    private void checkInputs(InputNames names) {
        String job = definition.getClass().getSimpleName();
        inputNames.forEach(name -> names.checkRead(job, name));
        names.check(job, inputs.stream().map(InputFile::given).toList());
    }

    /** Runs the job with a variation, and returns the difference from the first run or the failure. */
    private Optional<LocalRunException> difference(
            ProgramGraph program, InputReader reader, Interpreter.Outcome first, Variation variation) {
        Interpreter.Outcome second;
        try {
            second = interpret(program, reader, variation);
        } catch (LocalRunException e) {
            return Optional.of(new LocalRunException("one run succeeds, but in another run " + e.getMessage(), e));
        }
        return program.graph().deterministic()
                ? RunComparison.difference(first, second, allowsRounding).map(LocalRunException::new)
                : Optional.empty();
    }
}
