package dev.jangada.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ApplicationsIT}, {@code TutorialsIT} and {@code release/check-git} build and run the projects. */
class InitCommandTest {
    private static final String HOME = "jangada.home";
    private static final Instant COMMAND_BUILT = Instant.parse("2026-01-01T00:00:00Z");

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
        assertThat(console.out()).contains("  cd ", "  jangada run ");
        assertThat(console.err()).isEmpty();
    }

    @Test
    void projectTakesTheLibrariesThatACloneHasBuiltSinceItsCommand() throws IOException {
        cloneWithLibrariesOf(COMMAND_BUILT.plusSeconds(1));

        assertThat(init("maven")).isZero();

        assertThat(project.resolve("pom.xml"))
                .content()
                .contains(home.resolve("target/maven").toUri().toString());
        assertThat(console.err()).isEmpty();
    }

    @Test
    void olderLibrariesAreBuiltAgainAndAFailureLeavesTheProject() throws IOException {
        cloneWithLibrariesOf(COMMAND_BUILT.minusSeconds(1));
        // The build fails before it starts a process, because it cannot write its log.
        Files.createDirectory(home.resolve("target/libraries-build.log"));

        assertThat(init("gradle")).isZero();

        assertThat(console.err()).containsSubsequence("building the libraries", "the project will not build");
        assertThat(project.resolve("build.gradle.kts")).exists();
    }

    private void cloneWithLibrariesOf(Instant built) throws IOException {
        Files.createFile(home.resolve("pom.xml"));
        createInHome("cli/target/dist/lib/jangada-cli.jar", COMMAND_BUILT);
        // Classes outside a jar have no version.
        createInHome("target/maven/dev/jangada/jangada-embedded/unknown/jangada-embedded-unknown.jar", built);
    }

    private void createInHome(String name, Instant modified) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.resolve("..").normalize());
        Files.setLastModifiedTime(Files.createFile(file), FileTime.from(modified));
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
