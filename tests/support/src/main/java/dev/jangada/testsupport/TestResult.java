package dev.jangada.testsupport;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The end of a test or of a test class, in the form that a test JVM passes to {@link BuildSummary}.
 *
 * @param className the qualified name of the top-level class
 * @param test the name of the test; empty for the class as a whole
 * @param module the directory of the class's module
 * @param reason why it failed or was skipped, in one line
 */
record TestResult(Outcome outcome, String className, String test, Duration time, Path module, String reason) {
    private static final int MAX_TEXT = 200;

    enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    TestResult {
        test = oneLine(test);
        reason = oneLine(reason);
    }

    private static String oneLine(String text) {
        String line = text.replaceAll("[\\s\\p{Cntrl}\\p{Cs}]+", " ").strip();
        return line.codePointCount(0, line.length()) <= MAX_TEXT
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_TEXT)) + " ...";
    }

    static TestResult parse(String line) {
        String[] fields = line.split("\t", -1);
        return new TestResult(
                Outcome.valueOf(fields[0]),
                fields[1],
                fields[2],
                Duration.ofMillis(Long.parseLong(fields[3])),
                Path.of(fields[4]),
                fields[5]);
    }

    String line() {
        return String.join("\t", outcome.name(), className, test, "" + time.toMillis(), module.toString(), reason);
    }

    boolean isClass() {
        return test.isEmpty();
    }

    String simpleName() {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    /** Returns the file to which Maven has redirected the output of the class. */
    Path log() {
        String plugin = className.endsWith("IT") ? "failsafe" : "surefire";
        return module.resolve("target/" + plugin + "-reports/" + className + "-output.txt");
    }
}
