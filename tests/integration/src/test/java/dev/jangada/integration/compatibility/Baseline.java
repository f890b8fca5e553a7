package dev.jangada.integration.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recorded surfaces and files of the releases, in {@code tests/baseline/VERSION}. Only
 * {@code tests/baseline/record} writes them, once for each release.
 *
 * <p>A surface is a set of <i>facts</i>, such as {@code jangada run: option --output}. A later build must keep every
 * fact, and may add others. A fact that {@link #REQUIRES requires} something of the user is the opposite: it may
 * disappear, and may not be added to a subject that was released. {@code tests/baseline/breaks.txt} lists the
 * exceptions, each of which has an upgrade step in the changelog.
 */
final class Baseline {
    static final String REQUIRES = ": requires ";

    static final Path ROOT = ExternalCommand.PROJECT.resolve("tests/baseline");

    private Baseline() {}

    /** Returns the directory of the release that is being recorded, if any. */
    static Optional<Path> recording() throws IOException {
        String version = System.getProperty("baseline.record", "");
        return version.isEmpty() ? Optional.empty() : Optional.of(Files.createDirectories(ROOT.resolve(version)));
    }

    /** Returns the directories of all releases. */
    static List<Path> releases() throws IOException {
        try (Stream<Path> entries = Files.list(ROOT)) {
            List<Path> releases = entries.filter(Files::isDirectory).sorted().toList();
            assertThat(releases).as("the baselines in " + ROOT).isNotEmpty();
            return releases;
        }
    }

    /** Fails if the facts of this build break those of any release. */
    static void check(String surface, Collection<String> facts) throws IOException {
        assertThat(facts).as("the facts about " + surface).isNotEmpty();
        Optional<Path> recording = recording();
        if (recording.isPresent()) {
            Files.writeString(
                    recording.get().resolve(surface + ".txt"), String.join("\n", new TreeSet<>(facts)) + "\n");
        }
        List<String> intended = Files.readAllLines(ROOT.resolve("breaks.txt"));
        for (Path release : releases()) {
            List<String> breaks = breaks(Files.readAllLines(release.resolve(surface + ".txt")), facts);
            breaks.removeAll(intended);
            assertThat(breaks)
                    .as(
                            "changes to %s that break release %s; see docs/reference/compatibility.md",
                            surface, release.getFileName())
                    .isEmpty();
        }
    }

    static List<String> breaks(Collection<String> released, Collection<String> current) {
        Set<String> before = new TreeSet<>(released);
        Set<String> now = new TreeSet<>(current);
        Set<String> subjects = before.stream().map(Baseline::subject).collect(Collectors.toSet());
        List<String> breaks = new ArrayList<>();
        before.stream()
                .filter(fact -> !fact.contains(REQUIRES) && !now.contains(fact))
                .forEach(fact -> breaks.add("removed or changed: " + fact));
        now.stream()
                .filter(fact -> fact.contains(REQUIRES) && !before.contains(fact) && subjects.contains(subject(fact)))
                .forEach(fact -> breaks.add("added: " + fact));
        return breaks;
    }

    private static String subject(String fact) {
        return fact.split(": ", 2)[0];
    }
}
