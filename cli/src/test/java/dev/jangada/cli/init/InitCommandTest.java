package dev.jangada.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ApplicationsIT} and {@code TutorialsIT} build and run the projects. */
class InitCommandTest {
    private static final String HOME = "jangada.home";

    private final TestTerminal console = new TestTerminal();
    private final String usualHome = System.getProperty(HOME, "");

    @TempDir
    private Path home;

    @TempDir
    private Path project;

    @BeforeEach
    void setHome() {
        System.setProperty(HOME, home.toString());
    }

    @AfterEach
    void restoreHome() {
        if (usualHome.isEmpty()) {
            System.clearProperty(HOME);
        } else {
            System.setProperty(HOME, usualHome);
        }
    }

    @ParameterizedTest
    @CsvSource({"maven, pom.xml", "gradle, build.gradle.kts", "kotlin, build.gradle.kts"})
    void projectTakesTheArtifactsFromTheInstallation(String template, String buildFile) {
        assertThat(init(template)).isZero();

        assertThat(project.resolve(buildFile))
                .content()
                .contains(home.resolve("maven").toUri().toString())
                .doesNotContain("@");
        assertThat(console.out()).contains("  cd ", "  jangada run ").doesNotContain("-DskipTests");
    }

    @Test
    void cloneMustInstallItsArtifactsFirst() throws IOException {
        Files.createFile(home.resolve("pom.xml"));

        assertThat(init("maven")).isZero();

        assertThat(console.out()).containsSubsequence("-DskipTests install", "mvn package");
    }

    @Test
    void nothingIsWrittenIfOneFileExists() throws IOException {
        Path own = Files.writeString(project.resolve("test_revenue.py"), "mine");

        assertThat(init("python")).isEqualTo(ExitCode.FAILED);

        assertThat(console.err()).contains(own + " exists");
        assertThat(own).hasContent("mine");
        try (Stream<Path> files = Files.list(project)) {
            assertThat(files).containsExactly(own);
        }
    }

    @Test
    void examplesAreCopiedWithoutTheModuleOfAClone() throws IOException {
        Path examples = home.resolve("examples");
        Files.createFile(Files.createDirectories(examples.resolve("target")).resolve("built"));
        Files.createFile(examples.resolve("pom.xml"));
        assertThat(Files.createFile(examples.resolve("map.py")).toFile().setExecutable(true))
                .isTrue();

        assertThat(init("examples")).isZero();

        assertThat(project.resolve("examples").toFile().list()).containsExactly("map.py");
        assertThat(project.resolve("examples/map.py")).isExecutable();
        assertThat(init("examples")).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void unknownTemplateListsTheOthers() {
        assertThat(init("ant")).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("'ant'", "maven, gradle");
    }

    private int init(String template) {
        return console.run("init", template, project.toString());
    }
}
