package dev.jangada.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rejects retired words in code, comments, messages, scripts and documents. */
class VocabularyTest {
    private static final Path RETIRED_WORDS = Path.of("src/test/resources/retired-words.txt");

    private static final Pattern CHECKED = Pattern.compile(".*\\.(java|proto|md|js|html|css|xml|ya?ml|sh|service|py|ts)"
            + "|(bin|docker)/[^.]+|docs/reference/openapi\\.json");

    /** Build results, sample data and recorded bytes. */
    private static final Pattern EXEMPT = Pattern.compile(".*/(target|golden)/.*|examples/data/.*");

    private static final Vocabulary SAMPLE = new Vocabulary(List.of("# comment", "old OLDEST_ FormerName | new"));

    @Test
    void repositoryUsesNoRetiredWord() throws IOException {
        Vocabulary vocabulary = new Vocabulary(Files.readAllLines(RETIRED_WORDS));
        Path project = SourceFile.project();
        List<String> paths = new ArrayList<>(List.of("README.md", "CONTRIBUTING.md", "SECURITY.md"));
        for (String folder : LayoutTest.FOLDERS) {
            try (Stream<Path> files = Files.walk(project.resolve(folder))) {
                files.filter(Files::isRegularFile)
                        .map(file -> project.relativize(file).toString().replace('\\', '/'))
                        .filter(CHECKED.asMatchPredicate())
                        .filter(EXEMPT.asMatchPredicate().negate())
                        .sorted()
                        .forEach(paths::add);
            }
        }
        assertThat(paths)
                .hasSizeGreaterThan(1_000)
                .contains("docs/reference/openapi.json")
                .anyMatch(path -> path.endsWith(".proto"))
                .anyMatch(path -> path.endsWith(".js"));

        List<String> violations = new ArrayList<>();
        for (String path : paths) {
            violations.addAll(vocabulary.violations(path, Files.readString(project.resolve(path))));
        }
        assertThat(violations.size()).as("%n%s", String.join("\n", violations)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"// Old text.", "startOld();", "READ_OLD_MILLIS", "int OLDEST_FILE;", "new FormerName()"})
    void retiredWordIsReported(String line) {
        assertThat(SAMPLE.violations("A.java", "\n" + line))
                .singleElement()
                .asString()
                .startsWith("A.java:2: ")
                .contains("is retired; use ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"// Bold folders.", "AT_OLDEST_ONCE", "// retired-word: stored in logs\n\"old\""})
    void otherTextIsAccepted(String text) {
        assertThat(SAMPLE.violations("A.java", text)).isEmpty();
    }
}
