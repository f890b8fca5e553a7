package dev.jangada.testing;

import dev.jangada.api.JobDefinition;
import dev.jangada.api.JobDefinitionException;
import dev.jangada.api.Utf8;
import dev.jangada.api.plan.InputNames;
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
 * <p><b>A view ends with its record</b>, as on a cluster: a program that keeps a {@link dev.jangada.api.Utf8} in a field or a
 * collection, and uses it later, fails with the line that does so. Keys and values of a reduce or a combiner may be kept.
 *
 * <p><b>Sums of {@code double}</b> that a program adds up itself depend on their order in the last digits, on a cluster too. So numbers
 * with a fraction are taken for the same in both runs when they differ by less than a billionth, or by less than 1e-9 near zero. What
 * a program makes of them, such as an order or a whole number, has to be the same. {@code sum()} and {@code average()} are exact.
 *
 * <p>Not thread-safe.
 */
public final class LocalRun {
    private final JobDefinition definition;
    private final Map<String, String> arguments = new TreeMap<>();
    private final Set<String> inputNames = new TreeSet<>();
    private final List<InputFile> inputs = new ArrayList<>();

    private final Map<String, Map<?, ?>> dataSets = new TreeMap<>();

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
     * Runs the program.
     *
     * @throws JobDefinitionException when the definition is refused, as it would be before a job begins
     * @throws LocalRunException when the program fails, with the words of the job that would have failed, or when its output depends
     *     on how it is run
     */
    public LocalResult run() {
        Program program = new Program(definition, arguments);
        checkInputs(program.inputNames());
        Utf8.takeMisuse(); // of an earlier run
        InputReader reader = new InputReader(program.inputNames(), inputs, new StoredObjects(dataSets));
        Interpreter.Outcome first = Interpreter.run(program, reader, Variation.NONE);
        Optional<LocalRunException> difference = difference(program, reader, first, Variation.ALL);
        if (difference.isPresent()) {
            String cause = Variation.SINGLE.stream()
                    .filter(each -> difference(program, reader, first, each).isPresent())
                    .findFirst()
                    .map(Variation::cause)
                    .orElse("tasks, combining and order were others, and only together make the difference");
            throw new LocalRunException(
                    "the result depends on how the job is run: "
                            + difference.get().getMessage() + "; there " + cause,
                    difference.get().getCause());
        }
        return LocalResult.of(first, program.outputNames());
    }

    private void checkInputs(InputNames names) {
        String job = definition.getClass().getSimpleName();
        inputNames.forEach(name -> names.checkRead(job, name));
        names.check(job, inputs.stream().map(InputFile::given).toList());
    }

    /** What comes out differently in another run, with its cause if that fails. */
    private static Optional<LocalRunException> difference(
            Program program, InputReader reader, Interpreter.Outcome first, Variation variation) {
        List<OutputRecord> second;
        try {
            second = Interpreter.run(program, reader, variation).records();
        } catch (LocalRunException e) {
            return Optional.of(new LocalRunException("one run succeeds, and in another one " + e.getMessage(), e));
        }
        return program.graph().deterministic()
                ? Comparison.difference(first.records(), second).map(LocalRunException::new)
                : Optional.empty();
    }
}
