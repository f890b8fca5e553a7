package dev.jangada.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tests of one subject, as a line of {@code suites.txt} defines them. Immutable.
 *
 * @param name the argument of {@code tests/suite}
 * @param packages the prefixes of the tests' packages
 * @param tools the names of the tools that either form needs
 */
public record Suite(String name, List<String> packages, List<String> tools) {
    private static final List<Suite> ALL = read();

    /** Returns all suites, in the order of the file. */
    public static List<Suite> all() {
        return ALL;
    }

    /**
     * Returns the suite with a name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Suite named(String name) {
        return ALL.stream()
                .filter(suite -> suite.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no suite '" + name + "': use one of "
                        + ALL.stream().map(Suite::name).toList()));
    }

    /** Returns the suite of a test class, given by its qualified name. It is empty if no suite has the package. */
    public static Optional<Suite> of(String className) {
        for (int end = className.lastIndexOf('.'); end > 0; end = className.lastIndexOf('.', end - 1)) {
            String prefix = className.substring(0, end);
            for (Suite suite : ALL) {
                if (suite.packages.contains(prefix)) {
                    return Optional.of(suite);
                }
            }
        }
        return Optional.empty();
    }

    private static List<Suite> read() {
        try (InputStream file = Objects.requireNonNull(Suite.class.getResourceAsStream("suites.txt"))) {
            return new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Suite::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the list of suites", e);
        }
    }

    private static Suite parse(String line) {
        String[] columns = line.split("\\|", -1);
        return new Suite(
                columns[0].strip(),
                words(columns[1]).map("dev.jangada."::concat).toList(),
                words(columns[2] + " " + columns[3]).toList());
    }

    private static Stream<String> words(String text) {
        return Stream.of(text.split(" ")).filter(word -> !word.isEmpty());
    }
}
