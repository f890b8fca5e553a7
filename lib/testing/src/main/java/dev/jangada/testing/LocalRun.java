package dev.jangada.testing;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;
import dev.jangada.planner.graph.InputNames;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs a program in a unit test, in the calling thread and in milliseconds, without a cluster or files:
 *
 * <pre>{@code
 * var run = LocalRun.of(new VisitsByCountry()).input("visits", "ana\t/a\t100").input("users", "ana\tBR").run();
 * assertEquals(List.of("BR\t/a\t1"), run.output());
 * }</pre>
 *
 * <p><b>Each program runs twice.</b> The second time its records and keys are spread over many tasks, each of which calls {@code
 * define} anew; values are combined in other groups, and come in another order where none is promised. A cluster does all that as
 * it sees fit. A program whose output depends on it fails here, with a line that differs and what it depends on. One that says
 * {@code nonDeterministic()} runs twice as well, and its outputs are not compared.
 *
 * <p><b>A view ends with its record</b>, as on a cluster: a program that keeps a {@link dev.jangada.api.text.Utf8} in a field or a
 * collection, and uses it later, fails with the line that does so. Keys and values of a reduce or a combiner may be kept.
 *
 * <p><b>Outputs and counters must be exactly the same</b> in both runs. Sums of {@code double} that a program adds up itself depend on
 * their order in the last digits, on a cluster too: use {@code sum()} and {@code average()}, which are exact, or {@link #allowRounding}.
 *
 * <p>Not thread-safe.
 */
public final class LocalRun {
    /** In a smaller program, a stack overflow is the fault of one of its functions. */
    private static final int MANY_OPERATIONS = 200;

    private final JobDefinition definition;
    private final Map<String, String> arguments = new TreeMap<>();
    private final Set<String> inputNames = new TreeSet<>();
    private final List<InputFile> inputs = new ArrayList<>();

    private final Map<String, Map<?, ?>> dataSets = new TreeMap<>();

    private boolean allowsRounding;

    private LocalRun(JobDefinition definition) {
        this.definition = definition;
    }

    /** Prepares a run of a program, whose {@code define} is called on this object for each task. */
    public static LocalRun of(JobDefinition definition) {
        return new LocalRun(definition);
    }

    /** Gives an argument, as {@code --arg name=value} does. */
    public LocalRun arg(String name, String value) {
        arguments.put(name, value);
        return this;
    }

    /** Gives the lines of an input without a name. Each call adds a file. */
    public LocalRun input(String text) {
        return input(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Gives the bytes of an input without a name, as for {@code readFixed}. */
    public LocalRun input(byte[] content) {
        return file("input-" + (inputs.size() + 1), content);
    }

    /** Gives the lines of the input that the program reads by a name. Each call adds a file. */
    public LocalRun input(String name, String text) {
        return input(name, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Gives the bytes of the input that the program reads by a name. */
    public LocalRun input(String name, byte[] content) {
        inputNames.add(name);
        return file(name + "=" + name + "-" + (inputs.size() + 1), content);
    }

    /**
     * Gives a file whose name the program sees, in documents and in {@code TaskContext.file()}.
     *
     * @param path what it is called; {@code users=people.tsv} if the program reads it as {@code users}
     * @param text what is in it
     */
    public LocalRun file(String path, String text) {
        return file(path, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Gives a file of bytes whose name the program sees. */
    public LocalRun file(String path, byte[] content) {
        inputs.add(new InputFile(path, Utf8.wrap(content.clone())));
        return this;
    }

    /** Gives the objects of a named data set that the program loads. What it saves is the result's output: key, tab and value. */
    public LocalRun data(String name, Map<?, ?> objects) {
        dataSets.put(name, Map.copyOf(objects));
        return this;
    }

    /**
     * Accepts runs in which numbers with a fraction differ by at most a billionth of their size. The output on a cluster may then
     * differ from this one in its last digits. What a program derives from such numbers, such as an order, must still be the same.
     */
    public LocalRun allowRounding() {
        allowsRounding = true;
        return this;
    }

    /**
     * Runs the program.
     *
     * @throws JobDefinitionException when the definition is refused, as it would be before a job begins
     * @throws LocalRunException when the program fails, with the words of the job that would have failed, or when its output depends
     *     on how it is run
     */
    public LocalResult run() {
        ProgramGraph program = new ProgramGraph(definition, arguments);
        checkInputs(program.inputNames());
        Utf8.takeMisuse(); // of an earlier run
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

    /** The interpreter recurses through all groupings of a program, which a cluster runs one after the other. */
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

    /** What comes out differently in another run, with its cause if that fails. */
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
