package dev.jangada.testsupport;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prints the slowest test classes of a build when Maven exits.
 *
 * <p>Maven runs no further goal after a failure. This class therefore runs inside Maven before the first test, and
 * registers a shutdown hook. Its class loader is closed by then, so it must use no other class of this module.
 */
public final class SlowestTests {
    private static final int COUNT = 20;
    private static final Pattern SUITE = Pattern.compile("<testsuite [^>]*?\\bname=\"([^\"]+)\" time=\"([0-9,.]+)\"");

    private SlowestTests() {}

    /** Takes the root directory of the project. */
    public static void main(String[] arguments) {
        Path project = Path.of(arguments[0]);
        long start = System.currentTimeMillis();
        // The plugin destroys the thread group in which it runs this method.
        ThreadGroup group = Thread.currentThread().getThreadGroup().getParent();
        Runtime.getRuntime().addShutdownHook(new Thread(group, () -> {
            List<String> lines = slowest(project, start, COUNT);
            if (!lines.isEmpty()) {
                System.out.println("\nThe slowest test classes:\n" + String.join("\n", lines));
            }
        }));
    }

    /** Returns a line for each of the slowest classes whose report was written since the given time. */
    static List<String> slowest(Path project, long sinceEpochMillis, int count) {
        Map<String, Double> seconds = new HashMap<>();
        // A module is one or two levels below the root.
        List<File> reports = Stream.concat(
                        children(project.toFile()), children(project.toFile()).flatMap(SlowestTests::children))
                .flatMap(module -> Stream.of("surefire", "failsafe")
                        .flatMap(plugin -> children(new File(module, "target/" + plugin + "-reports"))))
                .filter(file -> file.getName().matches("TEST-.*[.]xml") && file.lastModified() >= sinceEpochMillis)
                .toList();
        for (File report : reports) {
            try (Stream<String> lines = Files.lines(report.toPath())) {
                lines.map(SUITE::matcher)
                        .filter(Matcher::find)
                        .findFirst()
                        .ifPresent(suite -> seconds.put(
                                suite.group(1), Double.valueOf(suite.group(2).replace(",", ""))));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + report, e);
            }
        }
        return seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(count)
                .map(entry -> String.format(Locale.ROOT, "%7.1f s  %s", entry.getValue(), entry.getKey()))
                .toList();
    }

    private static Stream<File> children(File directory) {
        return Stream.of(Objects.requireNonNullElse(directory.listFiles(), new File[0]));
    }
}
