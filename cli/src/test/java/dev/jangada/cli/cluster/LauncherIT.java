package dev.jangada.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code bin/jangada} in an installation, with a fake {@code java} that prints its arguments. */
class LauncherIT {
    @TempDir
    private Path home;

    private Path archive;

    @BeforeEach
    void install() throws IOException {
        Files.createDirectories(home.resolve("bin"));
        Files.copy(Path.of("..", "bin", "jangada"), home.resolve("bin/jangada"));
        Files.createDirectories(home.resolve("lib"));
        Files.createFile(home.resolve("lib/jangada-cli.jar"));
        archive = home.resolve("jangada-25.0.3.jsa");
        Path java = Files.createDirectories(home.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/bash
                echo "$@"
                for word; do
                    case $word in -XX:AOTCacheOutput=*)
                        while [ -e "${0%/*}/busy" ]; do sleep 0.05; done
                        echo "masters: $JANGADA_MASTERS" >"${word#*=}" ;;
                    esac
                done
                """);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25.0.3\"\n");
    }

    /**
     * A command may leave a training run in the background, which would write into the directory while it is deleted.
     */
    @AfterEach
    void awaitTraining() {
        await().atMost(Timeouts.MEDIUM)
                .until(() -> ProcessHandle.allProcesses()
                        .noneMatch(process ->
                                process.info().commandLine().orElse("").contains(home.toString())));
    }

    private String listJobs() throws IOException, InterruptedException {
        return start("m1:7101", "jobs", "list");
    }

    /** Runs the launcher once the archive is up to date, and returns the arguments that it passed to {@code java}. */
    private String start(String masters, String... words) throws IOException, InterruptedException {
        assertThat(launch(masters, "--prepare")).isEmpty();
        return launch(masters, words);
    }

    private String launch(String masters, String... words) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("bash", home.resolve("bin/jangada").toString()));
        command.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("JANGADA_JAVA_HOME", home.resolve("jdk").toString());
        builder.environment().put("JANGADA_MASTERS", masters);
        builder.environment().remove("JANGADA_JAVA_OPTS"); // set for the other tests
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    /**
     * Runs a script in which {@code $L} is the launcher and {@code $JDK} is the fake JDK, and returns all its output.
     */
    private String shell(String script) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("JANGADA_"));
        // A lock without an owner keeps the launcher from training in the background, after the test has ended.
        Files.createDirectories(Path.of(archive + ".lock"));
        Files.createDirectories(home.resolve("jangada-99.jsa.lock"));
        builder.environment().put("L", home.resolve("bin/jangada").toString());
        builder.environment().put("JDK", home.resolve("jdk").toString());
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void javaHomeWinsOverANewerJdk() throws Exception {
        Path newer = Files.createDirectories(home.resolve("newer/bin"));
        Files.writeString(newer.resolve("java"), "#!/bin/sh\necho newer\n");
        assertThat(newer.resolve("java").toFile().setExecutable(true)).isTrue();
        Files.writeString(newer.resolveSibling("release"), "JAVA_VERSION=\"99\"\n");
        String path = "PATH=" + newer + ":$PATH ";

        assertThat(shell(path + "JAVA_HOME=$JDK bash $L status")).endsWith(" status\n");
        assertThat(shell(path + "JAVA_HOME= bash $L status")).isEqualTo("newer\n");
        assertThat(shell(path + "JAVA_HOME=/missing JANGADA_JAVA_HOME=$JDK bash $L status"))
                .endsWith(" status\n");
    }

    @Test
    void theRuntimeOfAnInstallationWinsOverJavaHome() throws Exception {
        Path runtime = Files.createDirectories(home.resolve("runtime/bin"));
        assertThat(shell("JAVA_HOME=$JDK bash $L status")).contains("runtime is damaged");
        Files.writeString(runtime.resolve("java"), "#!/bin/sh\necho runtime\n");
        assertThat(runtime.resolve("java").toFile().setExecutable(true)).isTrue();
        Files.writeString(runtime.resolveSibling("release"), "JAVA_VERSION=\"99\"\n");

        assertThat(shell("JAVA_HOME=$JDK bash $L status")).isEqualTo("runtime\n");
        assertThat(shell("JANGADA_JAVA_HOME=$JDK bash $L status")).endsWith(" status\n");
    }

    @Test
    void unusableJavaHomeIsRefused() throws Exception {
        assertThat(shell("JAVA_HOME=/missing bash $L status"))
                .contains("JAVA_HOME=/missing is not a Java installation");
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"1.8.0_392\"\n");
        assertThat(shell("JAVA_HOME=$JDK bash $L status")).contains("JAVA_HOME", "1.8.0_392", "set JANGADA_JAVA_HOME");
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"21.0.8\"\n");
        assertThat(shell("JAVA_HOME=$JDK bash $L status")).contains("Java 25 or newer is required", "21.0.8");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void commandLearnsTheWidthOfItsTerminal() throws Exception {
        Files.writeString(home.resolve("jdk/bin/java"), "#!/bin/sh\necho \"width $COLUMNS.\"\n");
        assertThat(shell("JAVA_HOME=$JDK script -qec 'stty cols 123; env -u COLUMNS bash $L run </dev/null |"
                        + " cat' /dev/null"))
                .contains("width 123.");
    }

    /** With such a locale, the JVM would write to the directory "Jos??" instead of "José". */
    @ParameterizedTest
    @ValueSource(strings = {"LANG=C", "LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8", "LC_CTYPE=UTF-8"})
    @EnabledOnOs(OS.LINUX)
    void localeThatIsNotInstalledIsReplaced(String variables) throws Exception {
        Files.writeString(home.resolve("jdk/bin/java"), "#!/bin/sh\nlocale charmap\n");
        assertThat(shell("env -u LC_ALL " + variables + " JAVA_HOME=$JDK bash $L status"))
                .isEqualTo("UTF-8\n");
    }

    @Test
    void collectorOfTheEnvironmentIsTheOnlyOne() throws Exception {
        Files.writeString(home.resolve("jdk/bin/java"), "#!/bin/sh\necho \"$* [$JAVA_TOOL_OPTIONS]\"\n");
        assertThat(shell("JAVA_TOOL_OPTIONS='-XX:+UseG1GC -Da=b' JAVA_HOME=$JDK bash $L status"))
                .containsOnlyOnce("GC")
                .contains("-XX:+UseG1GC", "[ -Da=b]");
    }

    @Test
    void launcherRunsUnderAnyShellAndPrintsNothingOfItsOwn() throws Exception {
        assertThat(shell("cd ${L%/*}; JAVA_HOME=$JDK sh jangada status")).endsWith(" status\n");
        assertThat(shell("cd ${L%/*}/..; CDPATH=/:. JAVA_HOME=$JDK bash bin/jangada status"))
                .hasLineCount(1);
    }

    @Test
    void preparingReportsAFailedTraining() throws Exception {
        Files.writeString(home.resolve("jdk/bin/java"), "#!/bin/sh\necho no room\n");
        assertThat(shell("rmdir ${L%/*}/../*.lock; JAVA_HOME=$JDK bash $L --prepare; echo exit $?"))
                .contains(archive + ".log", "exit 1");
        assertThat(Path.of(archive + ".log")).content().startsWith("no room");
    }

    @Test
    void preparingMakesAnArchiveAndLeavesTheClusterOfTheUserAlone() throws Exception {
        assertThat(start("m1:7101", "worker"))
                .contains("-XX:SharedArchiveFile=" + archive)
                .endsWith(" worker\n");
        assertThat(archive).hasContent("masters: ");
    }

    /** Java 25 loads all classes of its archive at the start. */
    @Test
    void clientsHaveAnArchiveOfTheirOwn() throws Exception {
        String ofClients = "-XX:SharedArchiveFile=" + home.resolve("jangada-25.0.3-client.jsa");
        String ofAll = "-XX:SharedArchiveFile=" + home.resolve("jangada-25.0.3.jsa");
        assertThat(listJobs()).contains(ofClients);
        assertThat(start("m1:7101", "run", "wordcount", "in")).contains(ofClients);
        assertThat(start("", "run", "wordcount", "in"))
                .contains("-XX:SharedArchiveFile=" + home.resolve("jangada-25.0.3-embedded.jsa"));
        assertThat(start("", "run", "wordcount", "in", "--state-dir", "state")).contains(ofAll);
        assertThat(start("m1:7101", "worker")).contains(ofAll);
        assertThat(start("m1:7101", "master", "--id", "m1")).contains(ofAll);
    }

    @Test
    void onlyEmbeddedRunsWaitForTheCompilerAndOnlyServersMoveTheArchive() throws Exception {
        String waits = "@" + home.resolve("bin/jvm/embedded.args");
        String fixedAddress = "-XX:ArchiveRelocationMode=0";
        assertThat(start("", "run", "wordcount", "in")).contains(waits, fixedAddress);
        assertThat(start("m1:7101", "run", "wordcount", "in"))
                .contains(fixedAddress)
                .doesNotContain(waits);
        assertThat(start("m1:7101", "worker")).doesNotContain(waits, fixedAddress);
        assertThat(start("", "master", "--id", "m1")).doesNotContain(waits, fixedAddress);
    }

    @ParameterizedTest
    @ValueSource(strings = {"master", "run"})
    @Timeout(60)
    void noCommandOfAnInstallationWaitsForTheArchive(String command) throws Exception {
        Path busy = Files.createFile(home.resolve("jdk/bin/busy"));

        assertThat(launch("", command)).endsWith(" " + command + "\n");

        Files.delete(busy);
        await().atMost(Duration.ofSeconds(50))
                .until(() -> Files.exists(archive) && Files.notExists(Path.of(archive + ".lock")));
    }

    @Test
    void anArchiveIsMadeAgainOnlyWhenAJarIsNewer() throws Exception {
        listJobs();
        Files.writeString(archive, "old");
        listJobs();
        assertThat(archive).hasContent("old");
        Files.setLastModifiedTime(archive, FileTime.fromMillis(0));
        listJobs();
        assertThat(archive).hasContent("masters: ");
    }

    /**
     * If an archive refers to jars in another directory, Java 25 loads the archived classes but fails to load any
     * others.
     */
    @Test
    void anArchiveThatWasMovedWithItsInstallationIsMadeAgain() throws Exception {
        listJobs();
        Files.writeString(archive, "old");
        Path place = home.resolve("jangada-25.0.3.jsa.place");
        assertThat(place).hasContent(home.toRealPath().toString());
        Files.writeString(place, "/somewhere/else\n");
        listJobs();
        assertThat(archive).hasContent("masters: ");
        assertThat(place).hasContent(home.toRealPath().toString());
    }

    @Test
    void onlyProcessesThatExecuteTasksUseC2() throws Exception {
        String firstOnly = "@" + home.resolve("bin/jvm/no-tasks.args");
        assertThat(start("m1:7101", "run", "wordcount", "in")).contains(firstOnly);
        assertThat(start("", "run", "wordcount", "in", "--masters", "m1:7101")).contains(firstOnly);
        assertThat(start("", "run", "wordcount", "in", "--masters=m1:7101")).contains(firstOnly);
        assertThat(start("", "master", "--id", "m1")).contains(firstOnly, "-XX:+DisableAttachMechanism");
        assertThat(start("", "run", "wordcount", "in")).doesNotContain(firstOnly);
        assertThat(start("", "stream", "in")).doesNotContain(firstOnly);
        assertThat(start("", "session"))
                .isEqualTo(start("", "run").replace(" run\n", " session\n").replace("-embedded.jsa", ".jsa"));
        assertThat(start("m1:7101", "session")).contains(firstOnly);
        assertThat(start("", "session", "--masters", "m1:7101")).contains(firstOnly);
        assertThat(start("m1:7101", "worker")).doesNotContain(firstOnly);
        assertThat(start("", "sql", "FROM 'iceberg://c/db/t'", "--output", "out"))
                .contains(firstOnly);
        assertThat(start("", "sql", "FROM 'in'", "--output", "iceberg://c/db/t"))
                .doesNotContain(firstOnly);
        Path script = Files.writeString(home.resolve("night.sql"), "COPY t TO 'out' (PARTITION_BY day)");
        assertThat(start("", "sql", "-f", script.toString())).doesNotContain(firstOnly);
        assertThat(start("m1:7101", "sql", "-f", script.toString())).contains(firstOnly);
    }
}
