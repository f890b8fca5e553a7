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

/** Checks that the version is set in one place, and that the descriptions of the packages agree. */
class ReleaseTest {
    /** Matches a version after the name of one of our files, images or artifacts, also in Python's spelling. */
    private static final Pattern NAMED_VERSION =
            Pattern.compile("jangada[a-z_-]*(?:[-_:]|</artifactId>\\s*<version>|\\.version>)"
                    + "(\\d+\\.\\d+\\.\\d+(?:-rc\\.\\d+|rc\\d+|-SNAPSHOT)?)");

    private static String read(String file) throws IOException {
        return Files.readString(SourceFile.project().resolve(file));
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    @Test
    void pagesShowTheCurrentVersion() throws IOException {
        String version =
                matches(Pattern.compile("<revision>(.*)<"), read("pom.xml")).get(0);
        List<Path> pages = new ArrayList<>(List.of(SourceFile.project().resolve("README.md")));
        try (Stream<Path> files = Files.walk(SourceFile.project().resolve("docs"))) {
            files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        List<String> shown = new ArrayList<>();
        for (Path page : pages) {
            List<String> versions = matches(NAMED_VERSION, Files.readString(page));
            assertThat(versions).as("versions in %s", page).isSubsetOf(version, version.replace("-rc.", "rc"));
            shown.addAll(versions);
        }
        assertThat(shown).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker/helm/Chart.yaml",
                "docker/helm/values.yaml",
                "plugins/scripts/node/package.json",
                "plugins/scripts/python/jangada/__init__.py",
                "plugins/scripts/python/pyproject.toml",
                "release/wheel/dist-info/METADATA"
            })
    void packagesLeaveTheirVersionToTheBuild(String file) throws IOException {
        Pattern version = Pattern.compile("(?:[Vv]ersion_*\"? ?[:=] \"?|jangada:)(\\d+\\.\\d+\\.[\\w.-]+)");

        assertThat(matches(version, read(file))).containsOnly("0.0.0");
    }

    @Test
    void theWheelRequiresWhatThePythonProjectDoes() throws IOException {
        Pattern requirement = Pattern.compile("((?!setuptools)\\b[a-z]+>=[\\d.]+|(?<=[\" ])>=[\\d.]+)");

        assertThat(matches(requirement, read("release/wheel/dist-info/METADATA")))
                .hasSizeGreaterThan(1)
                .isEqualTo(matches(requirement, read("plugins/scripts/python/pyproject.toml")));
    }
}
