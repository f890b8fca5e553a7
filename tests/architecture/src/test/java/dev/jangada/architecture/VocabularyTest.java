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

    private static final Pattern CHECKED =
            Pattern.compile(".*\\.(java|proto|md|js|html|css|xml|ya?ml|sh|service)|(bin|docker)/[^.]+");

    /** Build results, sample data, recorded bytes, and documents that describe the past. */
    private static final Pattern EXEMPT =
            Pattern.compile(".*/(target|golden)/.*|examples/data/.*|docs/decisions/0.*|.*/VocabularyTest\\.java");

    private final Vocabulary vocabulary;

    VocabularyTest() throws IOException {
        vocabulary = new Vocabulary(Files.readAllLines(RETIRED_WORDS));
    }

    @Test
    void repositoryUsesNoRetiredWord() throws IOException {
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
        assertThat(paths).hasSizeGreaterThan(1_000);

        List<String> violations = new ArrayList<>();
        for (String path : paths) {
            violations.addAll(vocabulary.violations(path, Files.readString(project.resolve(path))));
        }
        assertThat(violations.size()).as("%n%s", String.join("\n", violations)).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"// Mend it.", "startAnew();", "READ_PATIENCE_MILLIS", "int MOST_FILES;", "new HeldPairs()"})
    void retiredWordIsReported(String line) {
        assertThat(vocabulary.violations("A.java", "\n" + line))
                .singleElement()
                .asString()
                .startsWith("A.java:2: ")
                .contains("is retired; use ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"// We recommend an amendment.", "AT_MOST_ONCE", "// retired-word: stored in logs\n\"anew\""})
    void otherTextIsAccepted(String text) {
        assertThat(vocabulary.violations("A.java", text)).isEmpty();
    }
}
