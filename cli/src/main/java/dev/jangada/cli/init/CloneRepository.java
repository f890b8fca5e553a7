package dev.jangada.cli.init;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.common.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The Maven repository in which a clone offers its libraries to new projects. An installation comes with such a
 * repository. A clone builds it on demand, because the command itself does not need the published client.
 *
 * @param home the root of the clone
 * @param directory the root of the repository
 * @param version the version of the libraries
 */
record CloneRepository(Path home, Path directory, String version) {
    /** The installation has the same artifacts. Maven adds those that they depend on. */
    private static final String MODULES =
            "dev.jangada:jangada-embedded,:jangada-bom,:jangada-sql,:jangada-tables,:jangada-testing";

    /**
     * Builds the libraries unless they are newer than the command. A failure is only a warning, because the job of a
     * project also runs from its source file.
     */
    void update(Terminal terminal) throws InterruptedException {
        Path library = directory.resolve("dev/jangada/jangada-embedded/%s/jangada-embedded-%<s.jar".formatted(version));
        Path command = home.resolve("cli/target/dist/lib/jangada-cli.jar");
        // The time of a missing file is 0.
        if (library.toFile().lastModified() > command.toFile().lastModified()) {
            return;
        }
        terminal.printMessage("building the libraries of this clone for the project (a minute or two) ...");
        try {
            build();
        } catch (IOException e) {
            terminal.printMessage("the project will not build, because the clone's libraries are missing or old: "
                    + e.getMessage() + ". Correct that, and run jangada init again in an empty directory");
        }
    }

    private void build() throws IOException, InterruptedException {
        Path log = Files.createDirectories(home.resolve("target")).resolve("libraries-build.log");
        ProcessBuilder builder = new ProcessBuilder(
                        Platform.isWindows() ? "mvn.cmd" : "mvn",
                        "-B",
                        "-q",
                        "-Dchecks.skip=true",
                        "-Dmaven.test.skip=true",
                        "-Dmaven.install.skip=true",
                        "-DdeployAtEnd=true", // A failed build must not leave a repository that looks complete.
                        "-DaltDeploymentRepository=clone::" + directory.toUri(),
                        "--projects=" + MODULES,
                        "--also-make",
                        "deploy")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        if (builder.start().waitFor() != 0) {
            throw new IOException("Maven failed, and its log is " + log);
        }
    }
}
