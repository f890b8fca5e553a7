package dev.jangada.integration.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.RefusedException;
import dev.jangada.client.internal.classpath.SourceFileCompiler;
import dev.jangada.integration.support.CommandProcess;
import dev.jangada.integration.support.JobJar;
import dev.jangada.integration.support.SharedCluster;
import dev.jangada.integration.support.SignedJar;
import dev.jangada.testsupport.LongForm;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.example.jobs.EverydayJobs.AsksDatabase;
import org.example.jobs.EverydayJobs.ClosesStreams;
import org.example.jobs.EverydayJobs.CountsInThreads;
import org.example.jobs.EverydayJobs.FillsThreads;
import org.example.jobs.EverydayJobs.FindsServices;
import org.example.jobs.EverydayJobs.InterruptsItself;
import org.example.jobs.EverydayJobs.NeedsLibrary;
import org.example.jobs.EverydayJobs.RegistersHandler;
import org.example.jobs.EverydayJobs.RemembersLines;
import org.example.jobs.EverydayJobs.SortsWhatItRemembers;
import org.example.jobs.EverydayJobs.StartsProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests common habits of user code, packaged in jars. Each job runs repeatedly on a cluster, and embedded in
 * {@code jangada run}.
 */
@Tag("processes")
@ExtendWith(SharedCluster.class)
class EverydayJobsIT {
    @TempDir
    private static Path directory;

    private static String masters = "";
    private static int runs;

    @BeforeAll
    static void start() throws IOException {
        masters = SharedCluster.masters();
        Files.writeString(directory.resolve("abc.txt"), "b a\na\n");
        Files.writeString(directory.resolve("abcd.txt"), "a\nb\nc\nd\n");
    }

    private static Path jar(Class<?> type, Map<String, String> files) {
        try {
            return JobJar.of(directory.resolve(type.getSimpleName() + ".jar"), type, files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a job from its jar and returns the lines of its output. */
    private static List<String> run(boolean onCluster, Class<?> type, String input, String... more) throws IOException {
        return run(onCluster, type, jar(type, Map.of()), input, more);
    }

    private static List<String> run(boolean onCluster, Class<?> type, Path jar, String input, String... more)
            throws IOException {
        Path output = directory.resolve("output-" + runs++);
        TestTerminal console = new TestTerminal();
        int code = console.run(words(onCluster, type, jar, input, output, more));
        assertThat(code).as(console.err()).isZero();
        return lines(output);
    }

    private static List<String> lines(Path output) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> parts = Files.list(output)) {
            for (Path part : parts.filter(path -> path.getFileName().toString().startsWith("part-"))
                    .sorted()
                    .toList()) {
                lines.addAll(Files.readAllLines(part));
            }
        }
        return lines;
    }

    private static String[] words(
            boolean onCluster, Class<?> type, Path jar, String input, Path output, String... more) {
        List<String> words = new ArrayList<>(
                List.of("run", type.getName(), directory.resolve(input).toString()));
        words.addAll(List.of("--jar", jar.toString(), "--output", output.toString()));
        if (onCluster) {
            words.addAll(List.of("--masters", masters));
        }
        words.addAll(List.of(more));
        return words.toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void jdbcDriverIsAvailableInEachJob(boolean onCluster) throws IOException {
        Path jar = jar(
                AsksDatabase.class,
                Map.of("META-INF/services/java.sql.Driver", AsksDatabase.class.getName() + "$FakeDriver\n"));
        for (int i = 0; i < 3; i++) {
            assertThat(run(onCluster, AsksDatabase.class, jar, "abc.txt", "--attempts", "1"))
                    .containsExactly("ok\t2");
        }
    }

    /** Runs each command in its own process, because the client's JVM also accepts the registration only once. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneTimeRegistrationRunsOnceInEachJvm(boolean onCluster) throws IOException, InterruptedException {
        Path jar = jar(RegistersHandler.class, Map.of());
        for (int i = 0; i < 2; i++) {
            Path output = directory.resolve("output-" + runs++);
            List<String> command =
                    CommandProcess.line(List.of(words(onCluster, RegistersHandler.class, jar, "abc.txt", output)));
            Path log = directory.resolve("process.log");
            int code = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start()
                    .waitFor();
            assertThat(code).as(Files.readString(log)).isZero();
            assertThat(lines(output)).containsExactly("b a", "a");
        }
    }

    /** Runs the shortest word count with the launcher of the JDK. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @LongForm
    void sourceFileIsAProgram(boolean onCluster) throws IOException, InterruptedException {
        Path home =
                Path.of(System.getProperty("jangada.launcher")).resolve("../..").normalize();
        Path source = home.resolve("examples/WordCount.java");
        assertThat(Files.readAllLines(source).stream().filter(line -> !line.isBlank()))
                .hasSizeLessThanOrEqualTo(5);
        Path output = directory.resolve("output-" + runs++);
        Path log = directory.resolve("source.log");
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                home.resolve("cli/target/dist/lib/jangada-cli.jar").toString(),
                source.toString(),
                directory.resolve("abc.txt").toString(),
                "--output",
                output.toString());
        java.environment().remove("JANGADA_MASTERS");
        if (onCluster) {
            java.environment().put("JANGADA_MASTERS", masters);
        }

        succeed(java, log);

        assertThat(lines(output)).containsExactly("a\t2", "b\t1");
        assertThat(Files.readString(log)).contains("has succeeded: " + output);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @LongForm
    void sourceFileBringsTheLibrariesOfItsClassPath(boolean onCluster) throws IOException, InterruptedException {
        Path library = SourceFileCompiler.compile(Files.writeString(
                directory.resolve("Shout.java"),
                "package loud; public class Shout { public static String of(Object text) { return text + \"!\"; } }"));
        Path source = Files.writeString(directory.resolve("Loud.java"), """
                import dev.jangada.api.*;
                class Loud implements JobDefinition {
                    public void define(JobBuilder job) { job.readText().map(line -> loud.Shout.of(line)).writeText(); }
                    public static void main(String... words) { dev.jangada.client.Jangada.launch(Loud.class, words); }
                }
                """);
        Path framework =
                Path.of(System.getProperty("jangada.launcher")).resolve("../../cli/target/dist/lib/jangada-cli.jar");
        Path output = directory.resolve("output-" + runs++);
        Path log = directory.resolve("source.log");
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                framework.normalize() + File.pathSeparator + library,
                source.toString(),
                directory.resolve("abc.txt").toString(),
                "--output",
                output.toString());
        java.environment().put("JANGADA_MASTERS", onCluster ? masters : "");

        succeed(java, log);

        assertThat(lines(output)).containsExactly("b a!", "a!");
    }

    private static void succeed(ProcessBuilder java, Path log) throws IOException, InterruptedException {
        java.redirectErrorStream(true).redirectOutput(log.toFile());
        int code = java.start().waitFor();
        assertThat(code).as(Files.readString(log)).isZero();
    }

    @Test
    @LongForm
    void memoryOfEarlierJobsIsReleased() throws IOException {
        // Written only once: a different file would be a different jar, with its own JVM.
        Path jar = jar(FillsThreads.class, Map.of());
        for (int i = 0; i < 3; i++) {
            assertThat(run(true, FillsThreads.class, jar, "abc.txt", "--attempts", "1"))
                    .containsExactly("size\t314572800");
        }
    }

    @Test
    void jobsOfOneProgramDoNotShareThreads() throws IOException {
        try (Jangada jangada = Jangada.embedded()) {
            for (int i = 0; i < 5; i++) {
                Path output = directory.resolve("output-" + runs++);
                jangada.run(Job.of(CountsInThreads.class)
                        .input(directory.resolve("abc.txt").toString())
                        .output(output.toString()));
                assertThat(lines(output)).containsExactly("b a 1", "a 2");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void servicesAreFoundWhereverUserCodeRuns(boolean onCluster) throws IOException {
        String rule = FindsServices.class.getName() + "$Rule";
        Path jar = jar(
                FindsServices.class,
                Map.of("META-INF/services/" + rule, FindsServices.class.getName() + "$ShortLines\n"));
        assertThat(run(onCluster, FindsServices.class, jar, "abc.txt")).containsExactly(onCluster ? "a 1 1" : "a 1 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void retriedTaskGetsFreshStaticState(boolean onCluster) throws IOException {
        String flag = directory.resolve("flag-" + onCluster).toString();
        assertThat(run(onCluster, RemembersLines.class, "abcd.txt", "--arg", "flag=" + flag))
                .containsExactly("a", "b", "c", "d");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void samplingLeavesNoStaticStateForTasks(boolean onCluster) throws IOException {
        assertThat(run(onCluster, SortsWhatItRemembers.class, "abcd.txt", "--reduce-tasks", "2"))
                .containsExactly("a\t1", "b\t1", "c\t1", "d\t1");
    }

    @Test
    void processesMayInheritTheStandardStreams() throws IOException {
        assertThat(run(true, StartsProcess.class, "abc.txt", "--attempts", "1")).containsExactly("b a 0", "a 0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInterruptFlagThatUserCodeHasSetStopsNothing(boolean onCluster) throws IOException {
        assertThat(run(onCluster, InterruptsItself.class, "abc.txt", "--attempts", "1"))
                .containsExactly("a\t1", "b a\t1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void userCodeMayCloseTheStandardStreams(boolean onCluster) throws IOException {
        InputStream usual = System.in; // Surefire uses standard input to talk to this JVM.
        System.setIn(InputStream.nullInputStream());
        try {
            assertThat(run(onCluster, ClosesStreams.class, "abc.txt", "--attempts", "1"))
                    .containsExactly("b a -1", "a -1");
        } finally {
            System.setIn(usual);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMissingLibraryComesWithTheRemedy(boolean onCluster) throws IOException, ClassNotFoundException {
        TestTerminal console = new TestTerminal();
        Path output = directory.resolve("nothing");
        Path jar = jar(NeedsLibrary.class, Map.of());
        assertThat(console.run(words(onCluster, NeedsLibrary.class, jar, "abc.txt", output, "--attempts", "1")))
                .isEqualTo(ExitCode.FAILED);
        assertThat(console.err())
                .contains("the job's jars have no class org.example.jobs.Library: bundle its library in the job's jar");
        assertThat(output).doesNotExist();
        Path library = jar(Class.forName("org.example.jobs.Library"), Map.of());
        assertThat(run(onCluster, NeedsLibrary.class, "abc.txt", "--library", library.toString()))
                .containsExactly("B A", "A");
    }

    @Test
    void rebuiltJarIsADifferentJobForTheSameToken() throws IOException {
        Path jar = jar(ClosesStreams.class, Map.of());
        Job job = Job.jar(jar, ClosesStreams.class.getName())
                .input(directory.resolve("abc.txt").toString())
                .output(directory.resolve("of-a-token").toString())
                .token("every night");
        try (Jangada jangada = Jangada.connect(masters)) {
            assertThat(jangada.submit(job).id()).isEqualTo(jangada.submit(job).id());
            jar(ClosesStreams.class, Map.of("built", "again"));
            assertThatThrownBy(() -> jangada.submit(job))
                    .isInstanceOf(RefusedException.class)
                    .hasMessageContaining("use a new token, or submit exactly the same job again. Changed code");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void signaturesOfALibraryInTheJobsJarAreNamed(boolean onCluster) throws IOException, InterruptedException {
        Path jar = jar(StartsProcess.class, Map.of("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nBuilt-By: me\n\n"));
        SignedJar.copySignatures(SignedJar.of(directory.resolve("signed.jar"), directory.resolve("keys")), jar);
        TestTerminal console = new TestTerminal();
        Path output = directory.resolve("nothing-signed");
        assertThat(console.run(words(onCluster, StartsProcess.class, jar, "abc.txt", output)))
                .isEqualTo(ExitCode.FAILED);
        assertThat(console.err()).contains("exclude META-INF/*.SF, *.RSA and *.DSA from the jar");
    }
}
