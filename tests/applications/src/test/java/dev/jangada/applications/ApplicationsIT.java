package dev.jangada.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Builds the projects in {@code projects} against a repository directory, and runs them. Each
 * program runs its jobs first on an embedded cluster, and then on a cluster with certificates.
 *
 * <p>The builds download from Maven Central into {@code target/downloads}. They do not use the user's local repository.
 */
@LongForm
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ApplicationsIT {
    private static final Path DOWNLOADS = Path.of("target/downloads").toAbsolutePath();
    private static final String LAUNCHER =
            Artifact.PROJECT.resolve("bin/jangada").toString();
    private static final String FAST_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    @TempDir
    private static Path directory;

    private static String masters = "";

    @BeforeAll
    static void deployAndStartCluster() throws Exception {
        for (String module : List.of(
                "",
                "api",
                "lib/common",
                "lib/usercode",
                "lib/formats",
                "lib/pipe",
                "lib/planner",
                "lib/testing",
                "plugins/exec",
                "lib/tables",
                "release/client",
                "release/embedded")) {
            new Artifact(module).deployTo(directory.resolve("repository"));
        }
        masters = run(
                        directory,
                        LAUNCHER,
                        "cluster",
                        "start",
                        "--dir=cluster",
                        "--master-count=1",
                        "--worker-count=1",
                        "--security=certificates")
                .strip();
    }

    /** Deletes Maven's copies of our artifacts, so that a project gets only those of its own repository. */
    @BeforeEach
    void forgetArtifacts() throws IOException {
        Path earlierBuild = DOWNLOADS.resolve("maven/dev/jangada");
        if (Files.exists(earlierBuild)) {
            try (Stream<Path> files = Files.walk(earlierBuild)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        }
    }

    @AfterAll
    static void stopCluster() throws Exception {
        run(directory, LAUNCHER, "cluster", "stop", "--dir=cluster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.16", "4.2.1"})
    void springBootExecutableJar(String version) throws Exception {
        Path project = copy("spring-boot");
        Path pom = project.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("3.5.16", version));
        maven(project);

        assertPrints(
                project,
                List.of("-jar", "target/application.jar"),
                "counts: [Raft 2, Sail 1]",
                "zstd: [Raft 2, Sail 1]",
                "cause: com.example.Application$NoPriceException: no price for raft",
                "logged: true");
    }

    @Test
    void protobuf3WithTablesTestingAndExec() throws Exception {
        Path project = copy("protobuf");
        maven(project);

        assertPrints(
                project,
                List.of(
                        "-cp",
                        "target/application.jar" + File.pathSeparator + "target/dependency/*",
                        "com.example.Application"),
                "local: [Size[word=raft, bytes=6]]",
                "parquet: [Size[word=raft, bytes=6]]",
                "exec: Optional[2]");
    }

    @Test
    void ownEngineGivesTheSameOutputWhenTheLeaderAndAWorkerAreKilled() throws Exception {
        Path project = copy("engine");
        Files.copy(Artifact.PROJECT.resolve("examples/Median.java"), project.resolve("src/main/java/Median.java"));
        maven(project);

        String printed = run(project, "bash", "-euc", """
                jangada=$1
                seq -300000 7 1000000 > numbers
                export JANGADA_MASTERS=$("$jangada" cluster start --dir cluster --master-count 3 --worker-count 2)
                trap '"$jangada" cluster stop --dir cluster >&2' EXIT
                "$jangada" run --jar target/application.jar --class Median numbers --split-size 128k --output calm >&2
                job=$("$jangada" run --jar target/application.jar --class GatedMedian numbers --split-size 128k --arg gate="$PWD" \\
                    --output disturbed --detach)
                until [ -e waiting ]; do sleep 0.2; done
                "$jangada" cluster kill --dir cluster w1 $("$jangada" masters list | awk '/LEADER/ {print $1}') >&2
                touch go
                "$jangada" jobs watch "$job" >&2
                cmp calm/part-* disturbed/part-*
                cat disturbed/part-*
                "$jangada" jobs explain "$job"
                """, "bash", LAUNCHER);

        assertThat(printed).startsWith("349999\n").contains("failover");
    }

    @Test
    void kotlinWithGradle() throws Exception {
        Path project = copy("kotlin");
        gradle(project, "installDist");

        assertPrints(
                project,
                List.of("-cp", "build/install/application/lib/*", "com.example.ApplicationKt"),
                "lengths: [2, 4, 4]",
                "counts: [Word(text=oh, count=1), Word(text=raft, count=2)]",
                "rows: [Word(text=oh, count=2), Word(text=raft, count=4)]",
                "totals: [Word(text=oh, count=2), Word(text=raft, count=8)]",
                "plain: [PlainWord(text=raft), PlainWord(text=raft oh)]");
    }

    @Test
    void newMavenProjectPassesItsTestsAndSubmitsItsJob() throws Exception {
        Path project = Files.createTempDirectory(directory, "maven");
        List<String> printed = init(project, "maven");
        maven(project);

        assertTestedAndRuns(project, "target/surefire-reports", printed);
        assertThat(printed).contains("  mvn -q exec:java");
        for (String cluster : List.of("", masters)) {
            assertThat(maven(project, cluster, "exec:java"))
                    .containsSubsequence(
                            "Total[country=unknown, orders=1, cents=9900]",
                            "Total[country=BR, orders=3, cents=4500]",
                            "Total[country=DE, orders=1, cents=2000]");
        }
        assertThat(run(project, LAUNCHER, "jobs", "list", "--masters=" + masters))
                .containsOnlyOnce("Revenue");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gradle", "kotlin"})
    void newGradleProjectPassesItsTestsAndRuns(String template) throws Exception {
        Path project = Files.createTempDirectory(directory, template);
        List<String> printed = init(project, template);
        gradle(project, "build");

        assertTestedAndRuns(project, "build/test-results/test", printed);
    }

    /** Runs {@code jangada init} with only the artifacts that an installation has, and returns what it prints. */
    private static List<String> init(Path project, String template) throws Exception {
        // The name of the installation has characters that XML, Kotlin and URLs treat specially.
        Path installation = Files.createTempDirectory(directory, "R&D$home%");
        Path group = Files.createDirectories(installation.resolve("maven/dev/jangada"));
        String assembly = Files.readString(Artifact.PROJECT.resolve("release/assembly/installation.xml"));
        try (Stream<Path> artifacts = Files.list(directory.resolve("repository/dev/jangada"))) {
            for (Path artifact : artifacts.toList()) {
                if (assembly.contains("<include>dev/jangada/" + artifact.getFileName() + "/**</include>")) {
                    Files.createSymbolicLink(group.resolve(artifact.getFileName()), artifact);
                }
            }
        }
        return run(project, "env", "JANGADA_JAVA_OPTS=-Djangada.home=" + installation, LAUNCHER, "init", template)
                .lines()
                .toList();
    }

    /** Checks that the build ran the project's tests, and runs the last command that {@code init} printed. */
    private static void assertTestedAndRuns(Path project, String reports, List<String> printed) throws Exception {
        assertThat(project.resolve(reports).resolve("TEST-com.example.RevenueTest.xml"))
                .content()
                .containsPattern("tests=\"[12]\"");
        String[] command = printed.get(printed.size() - 1).strip().split(" ");
        command[0] = LAUNCHER;
        assertThat(run(project, command)).containsPattern("BR +3 +4,?500");
    }

    private static void gradle(Path project, String task) throws Exception {
        run(
                project,
                Tool.GRADLE.require().toString(),
                "--no-daemon",
                "--quiet",
                "--gradle-user-home=" + DOWNLOADS.resolve("gradle"),
                "-Dorg.gradle.jvmargs=-Xmx1g " + FAST_START,
                "-Pkotlin.compiler.execution.strategy=in-process", // No compiler daemon may outlive the test.
                "-Prepository=" + directory.resolve("repository").toUri(),
                "-PjangadaVersion=" + Artifact.VERSION,
                task);
    }

    private static void maven(Path project) throws Exception {
        maven(project, "", "package");
    }

    /** Runs a goal with {@code JANGADA_MASTERS} set to the cluster, and returns the standard output. */
    private static String maven(Path project, String cluster, String goal) throws Exception {
        String home = System.getProperty("maven.home", "");
        return run(
                project,
                "env",
                "JANGADA_MASTERS=" + cluster,
                home.isEmpty() ? "mvn" : home + "/bin/mvn",
                "-B",
                "-q",
                "-Dmaven.repo.local=" + DOWNLOADS.resolve("maven"),
                "-Drepository=" + directory.resolve("repository").toUri(),
                "-Djangada.version=" + Artifact.VERSION,
                goal);
    }

    /** Runs a program. It must print the lines once for each cluster, and then exit by itself. */
    private static void assertPrints(Path project, List<String> arguments, String... lines) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String work = Files.createTempDirectory(project, "work").toString();
        Stream<List<String>> command =
                Stream.of(List.of(java), List.of(FAST_START.split(" ")), arguments, List.of(masters, work));
        String output = run(project, command.flatMap(List::stream).toArray(String[]::new));

        assertThat(output).doesNotContainPattern("WARN.*(Epoll|not found)");
        assertThat(output.lines().filter(line -> line.startsWith("> ")).map(line -> line.substring(2)))
                .as(output)
                .containsExactlyElementsOf(
                        Stream.concat(Stream.of(lines), Stream.of(lines)).toList());
    }

    private static Path copy(String name) throws IOException {
        Path source = Path.of("projects", name);
        Path target = Files.createTempDirectory(directory, name).resolve(name);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, target.resolve(source.relativize(file)));
            }
        }
        return target;
    }

    /** Runs a command that must succeed, and returns its standard output. */
    private static String run(Path workingDirectory, String... command) throws Exception {
        Path out = Files.createTempFile(directory, "out", ".txt");
        Path err = Files.createTempFile(directory, "err", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().put("MAVEN_OPTS", FAST_START);
        builder.environment()
                .put("JANGADA_WAREHOUSE", directory.resolve("warehouse").toString());
        Process process = builder.start();
        try {
            boolean hasExited = process.waitFor(Timeouts.LONG.multipliedBy(2).toSeconds(), TimeUnit.SECONDS);
            assertThat(hasExited && process.exitValue() == 0)
                    .as(
                            "%s exits with code 0; it printed%n%s%s",
                            String.join(" ", command), Files.readString(out), Files.readString(err))
                    .isTrue();
            return Files.readString(out);
        } finally {
            process.destroyForcibly();
        }
    }
}
