package dev.jangada.examples;

import dev.jangada.api.JobDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A built-in job with its arguments and inputs, as on the command line. */
record ExampleCase(String job, Map<String, String> arguments, List<String> inputs) {
    /** The directory of the sample inputs. */
    static final Path DATA = Path.of("data").toAbsolutePath();

    static final Path REFERENCE = Path.of("reference").toAbsolutePath();

    ExampleCase(String job, Map<String, String> arguments, String... inputs) {
        this(job, arguments, List.of(inputs));
    }

    /** Returns the cases that have a reference implementation. */
    static List<ExampleCase> withReference() {
        try {
            return Files.readAllLines(REFERENCE.resolve("cases.txt")).stream()
                    .map(ExampleCase::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ExampleCase parse(String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ")));
        Map<String, String> arguments = new TreeMap<>();
        for (int i = words.indexOf("--arg"); i >= 0; i = words.indexOf("--arg")) {
            String[] argument = words.remove(i + 1).split("=", 2);
            arguments.put(argument[0], argument[1]);
            words.remove(i);
        }
        return new ExampleCase(words.get(0), arguments, words.subList(1, words.size()));
    }

    JobDefinition definition() throws ReflectiveOperationException {
        BuiltInJobs.BuiltInJob listed = Objects.requireNonNull(BuiltInJobs.all().get(job));
        return Class.forName(listed.className())
                .asSubclass(JobDefinition.class)
                .getConstructor()
                .newInstance();
    }

    /** Returns the reference output, with floating-point values in this JVM's format. */
    List<String> expected() throws IOException {
        return Files.readAllLines(REFERENCE.resolve("expected").resolve(job)).stream()
                .map(ExampleCase::sameNumbers)
                .toList();
    }

    /** Reformats the floating-point values of a line as this JVM prints them. */
    static String sameNumbers(String line) {
        String[] columns = line.split("\t", -1);
        for (int i = 0; i < columns.length; i++) {
            if (columns[i].matches("-?[0-9]+[.][0-9]+([eE][+-]?[0-9]+)?|-?[0-9]+[eE][+-]?[0-9]+")) {
                columns[i] = Double.toString(Double.parseDouble(columns[i]));
            }
        }
        return String.join("\t", columns);
    }
}
