package dev.jangada.client.internal.shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.format.Codec;
import dev.jangada.client.InvalidJobException;
import dev.jangada.client.InvalidJobException.Fault;
import dev.jangada.client.Job;
import dev.jangada.client.internal.classpath.ClassDirectoryJar;
import dev.jangada.client.internal.classpath.ClassLocations;
import dev.jangada.core.Limits;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Compression;
import dev.jangada.protocol.v1.JobOptions;
import dev.jangada.protocol.v1.WorkerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobSubmissionTest {

    private static final Warehouse HOME = Warehouse.at("/data");

    @TempDir
    private Path directory;

    /** A job that is not complete. */
    static final class Unfinished implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8());
        }
    }

    /** A job that is complete. */
    public static final class Copy implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8()).writeText();
        }
    }

    /** A job that fails if it is loaded from the client's class path instead of its jar. */
    public static final class OfItsJar implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            if (OfItsJar.class.getClassLoader() == JobBuilder.class.getClassLoader()) {
                throw new IllegalStateException("loaded from the client");
            }
            job.read(Text.utf8()).writeText();
        }
    }

    /** A job that claims a resource that exists once per JVM. */
    public static final class TakesTheOnlyOne implements JobDefinition {
        static {
            if (System.setProperty(TakesTheOnlyOne.class.getName(), "taken") != null) {
                throw new IllegalStateException("taken already");
            }
        }

        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8()).writeText();
        }
    }

    /** A job with one named input. */
    public static final class ReadsUsers implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8(), "users").writeText();
        }
    }

    private static void assertInvalid(Job job, Fault fault, String complaint) {
        assertThatExceptionOfType(InvalidJobException.class)
                .isThrownBy(() -> JobSubmission.of(job, false, () -> HOME))
                .withMessageContaining(complaint)
                .matches(e -> e.fault() == fault, "fault " + fault);
    }

    @Test
    void oversizedInputListIsRefusedWithAdvice() {
        Job job = Job.of(Copy.class).output("/out");
        for (int i = 0; i < 900; i++) {
            job = job.input("/in/" + "n".repeat(2_500) + i);
        }
        assertInvalid(
                job, Fault.REQUEST, "900 inputs, and their names exceed the request size limit: give a directory");
    }

    /** Regression test: an executor once read its own file descriptor 5, a JDK file, and the job succeeded. */
    @Test
    void perProcessPathsAreRefused() {
        for (String place : List.of("/dev/fd/5", "/dev/stdin", "file:///proc/self/cwd/x", "/proc/./thread-self/fd/3")) {
            assertInvalid(
                    Job.of(Copy.class).input(place).output("/out"), Fault.REQUEST, "a different file in each process");
            assertInvalid(
                    Job.of(Copy.class).input("/in").output(place), Fault.REQUEST, "a different file in each process");
        }
    }

    /** The client checks the limit without asking the masters, so both must use the same number. */
    @Test
    void generatedTaskLimitMatchesTheMasters() {
        Job most = Job.builtIn("noop").arg("tasks", String.valueOf(Limits.TASKS_PER_JOB));
        assertThat(JobSubmission.of(most, true, () -> HOME)
                        .request()
                        .getProgram()
                        .getBuiltIn())
                .isEqualTo("noop");
        Job more = Job.builtIn("noop").arg("tasks", String.valueOf(Limits.TASKS_PER_JOB + 1));
        assertThatExceptionOfType(InvalidJobException.class)
                .isThrownBy(() -> JobSubmission.of(more, true, () -> HOME))
                .withMessageContaining("1 to " + Limits.TASKS_PER_JOB);
    }

    @Test
    void timeoutsAreSentWithTheRequest() {
        JobOptions usual = JobSubmission.of(Job.builtIn("noop"), true, () -> HOME)
                .request()
                .getOptions();
        assertThat(usual.getSpeculation()).isTrue();
        assertThat(usual.hasAttemptTimeoutMillis()).isFalse();
        Job job = Job.builtIn("noop")
                .withoutSpeculation()
                .attemptTimeout(Duration.ofSeconds(90))
                .deadline(Duration.ofHours(2))
                .skippableRecords(3);
        JobOptions options = JobSubmission.of(job, true, () -> HOME).request().getOptions();
        assertThat(options.getSpeculation()).isFalse();
        assertThat(options.getAttemptTimeoutMillis()).isEqualTo(90_000);
        assertThat(options.getDeadlineMillis()).isEqualTo(7_200_000);
        assertThat(options.getSkippableRecords()).isEqualTo(3);
    }

    @Test
    void sameClassesGiveTheSameJar() throws IOException {
        byte[] first = jarOfClasses("one", "b/B.class", "a/A.class", "a/A$1.class");
        byte[] second = jarOfClasses("second", "a/A$1.class", "a/A.class", "b/B.class");
        assertThat(second).isEqualTo(first);
        assertThat(jarOfClasses("three", "a/A.class")).isNotEqualTo(first);
    }

    private byte[] jarOfClasses(String name, String... entries) throws IOException {
        Path root = directory.resolve(name);
        for (String entry : entries) {
            Path file = root.resolve(entry);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "bytes of " + entry);
            Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(1_000_000L * name.length())));
        }
        return ClassDirectoryJar.of(root);
    }

    @Test
    void aJarWithItsClassesInADirectorySaysWhichJarToBuild() throws IOException {
        Path boot = Files.write(directory.resolve("boot.jar"), jarOfClasses("boot", "BOOT-INF/classes/a/X.class"));
        for (String name : List.of("a.X", "X", "BOOT-INF.classes.a.X")) {
            assertInvalid(Job.jar(boot, name), Fault.DEFINITION, "is a Spring Boot executable jar");
        }
        Path war = Files.write(directory.resolve("app.war"), jarOfClasses("war", "WEB-INF/classes/a/X.class"));
        assertInvalid(Job.jar(war, "a.X"), Fault.DEFINITION, "under WEB-INF/classes/");
        Path deep = Files.write(directory.resolve("deep.jar"), jarOfClasses("deep", "target/classes/a/X.class"));
        assertInvalid(Job.jar(deep, "a.X"), Fault.DEFINITION, "under target/classes/");
    }

    @Test
    void aLambdaIsRefusedForACluster() {
        JobDefinition lambda = job -> job.read(Text.utf8()).writeText();
        assertInvalid(
                Job.of(lambda.getClass()).input("a").output("b"),
                Fault.DEFINITION,
                "a lambda runs only in an embedded");
    }

    @Test
    void jarOfADirectoryHoldsItsFiles() throws IOException {
        Path jar = directory.resolve("made.jar");
        Files.write(jar, jarOfClasses("classes", "b/B.class", "a/A.class"));
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName)).containsExactly("a/A.class", "b/B.class");
        }
    }

    @Test
    void classOfAProjectBringsItsDirectoryButNotTheFramework() {
        JobSubmission submission =
                JobSubmission.of(Job.of(Copy.class).input("a").output("b"), false, () -> HOME);
        assertThat(submission.request().getProgram().getClassName()).isEqualTo(Copy.class.getName());
        assertThat(submission.request().getArtifactsList())
                .containsExactlyElementsOf(submission.artifacts().keySet());
        assertThat(ClassLocations.toShip(Copy.class))
                .hasSameSizeAs(submission.artifacts().keySet())
                .startsWith(placeOf(Copy.class))
                .doesNotContain(placeOf(Job.class), placeOf(JobDefinition.class));
    }

    private static Path placeOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    @Test
    void embeddedAndBuiltInJobsUploadNothing() {
        assertThat(JobSubmission.of(Job.of(Copy.class).input("a").output("b"), true, () -> HOME)
                        .artifacts())
                .isEmpty();
        assertThat(JobSubmission.of(Job.builtIn("wordcount").input("a").output("b"), false, () -> HOME)
                        .artifacts())
                .isEmpty();
    }

    /** A job that takes an argument whose name looks like one of Jangada's own. */
    public static final class TakesDottedArgument implements JobDefinition {
        @Override
        public void define(JobBuilder job) {

            var unused = job.arguments().string("jangada.compress");
            job.read(Text.utf8()).writeText();
        }
    }

    @Test
    void argumentsLabelsAndPathsSetNoOption() {
        Job job = Job.of(TakesDottedArgument.class)
                .input("a")
                .output("/w/_results/b")
                .arg("jangada.compress", "gzip")
                .label("jangada/profile", "true");

        var request = JobSubmission.of(job, true, () -> HOME).request();

        assertThat(request.getOutput()).isEqualTo(JobRequests.files("/w/_results/b", false));
        assertThat(JobRequests.workerOptions(request))
                .isEqualTo(WorkerOptions.newBuilder()
                        .setDefaults(JobRequests.defaultsOfThisJvm())
                        .build());
    }

    @Test
    void optionsForWorkersAreFields() {
        Job job = Job.of(Copy.class)
                .input("a")
                .output("b")
                .compress(Codec.ZSTD)
                .profile()
                .reducers(3);

        var request = JobSubmission.of(job, true, () -> HOME).request();

        assertThat(JobRequests.workerOptions(request))
                .isEqualTo(WorkerOptions.newBuilder()
                        .setDefaults(JobRequests.defaultsOfThisJvm())
                        .setCompression(Compression.ZSTD)
                        .setProfile(true)
                        .setReducers(3)
                        .build());
        assertThat(request.getArgumentsList()).isEmpty();
        assertThat(request.getLabelsMap()).isEmpty();
    }

    @Test
    void pathsBecomeAbsoluteAndKeepTheirNames() {
        var request = JobSubmission.of(
                        Job.builtIn("wordcount")
                                .input("./logs/*.txt")
                                .input("s3://bucket/x")
                                .output("out/"),
                        false,
                        () -> HOME)
                .request();
        Path here = Path.of("").toAbsolutePath();
        assertThat(request.getInputs(0).getPath()).isEqualTo(here + "/logs/*.txt");
        assertThat(request.getInputs(0).getDisplayName()).isEqualTo("./logs/*.txt");
        assertThat(request.getInputs(1).getPath()).isEqualTo("s3://bucket/x");
        assertThat(request.getOutput().getFiles().getPath()).isEqualTo(here + "/out");
    }

    @Test
    void namedInputsKeepTheirNamesAndOthersAreUnchanged() {
        Path here = Path.of("").toAbsolutePath();
        for (Job job : new Job[] {
            Job.of(ReadsUsers.class).input("users", "u.tsv"),
            Job.of(ReadsUsers.class).input("users=u.tsv")
        }) {
            var input = JobSubmission.of(job.output("b"), true, () -> HOME)
                    .request()
                    .getInputs(0);
            assertThat(input.getPath()).isEqualTo(here + "/u.tsv");
            assertThat(input.getName()).isEqualTo("users");
            assertThat(input.getDisplayName()).isEqualTo("u.tsv");
        }
        Job plain = Job.of(Copy.class).output("b").input("day=1");
        assertThat(JobSubmission.of(plain, true, () -> HOME)
                        .request()
                        .getInputs(0)
                        .getPath())
                .isEqualTo(here + "/day=1");

        Job users = Job.of(ReadsUsers.class).output("b");
        assertInvalid(users, Fault.REQUEST, "ReadsUsers reads an input 'users' and was not given it: add users=PATH");
        assertInvalid(users.input("u.tsv"), Fault.REQUEST, "u.tsv has none of these names");
        assertInvalid(plain.input("users", "u"), Fault.REQUEST, "Copy reads no input 'users'");
        assertInvalid(Job.builtIn("noop").input("a"), Fault.REQUEST, "noop reads no input: remove a");
    }

    @Test
    void missingOptionsAreReported() {
        assertInvalid(Job.builtIn("wordcount").output("b"), Fault.REQUEST, "at least one INPUT");
        assertInvalid(Job.builtIn("wordcount").input("a"), Fault.REQUEST, "--output");
        assertInvalid(
                Job.builtIn("wordcuont").input("a").output("b"),
                Fault.REQUEST,
                "jobs are by-country, crawl, distinct, grep");
        assertInvalid(Job.builtIn("grep").input("a").output("b"), Fault.REQUEST, "'pattern' is missing");
        assertInvalid(
                Job.jar(directory.resolve("no.jar"), "X").input("a").output("b"), Fault.REQUEST, "does not exist");
        assertThat(JobSubmission.of(Job.builtIn("noop"), false, () -> HOME)
                        .request()
                        .hasOutput())
                .isFalse();
    }

    @Test
    void outputOfAJobThatDiscardsItIsRefused() {
        assertInvalid(Job.builtIn("noop").output("b"), Fault.REQUEST, "noop discards its output");
    }

    @Test
    void wrongDefinitionsAreExplained() throws IOException {
        assertInvalid(Job.of(Unfinished.class).input("a").output("b"), Fault.DEFINITION, "Unfinished");
        Path notAJar = Files.writeString(directory.resolve("text.jar"), "text");
        assertInvalid(Job.jar(notAJar, "X").input("a").output("b"), Fault.DEFINITION, "not a jar file");
        Path jar = jarWith("org/x/Count.class", new byte[] {1});
        assertInvalid(Job.jar(jar, "Count").input("a").output("b"), Fault.DEFINITION, "did you mean org.x.Count?");
        byte[] classFromTheFuture = {(byte) 0xCA, (byte) 0xFE, (byte) 0xBA, (byte) 0xBE, 0, 0, 0, 99, 0, 1};
        Path newer = jarWith("New.class", classFromTheFuture);
        assertInvalid(Job.jar(newer, "New").input("a").output("b"), Fault.DEFINITION, "compiled for Java 55");
        assertInvalid(Job.jar(newer, "org.x.New").input("a").output("b"), Fault.DEFINITION, "did you mean New?");
    }

    @Test
    void classesOfTheJarComeBeforeOurOwn() throws IOException {
        String name = OfItsJar.class.getName();
        String entry = name.replace('.', '/') + ".class";
        try (InputStream bytes = OfItsJar.class.getClassLoader().getResourceAsStream(entry)) {
            Path jar = jarWith(entry, Objects.requireNonNull(bytes).readAllBytes());
            JobSubmission submission =
                    JobSubmission.of(Job.jar(jar, name).input("a").output("b"), false, () -> HOME);
            assertThat(submission.request().getProgram().getClassName()).isEqualTo(name);
        }
    }

    /** A program may submit a job many times. The job's static initializers must not run each time. */
    @Test
    void classesOfAJarAreInitialisedOnce() throws IOException {
        String name = JobSubmissionTest.class.getName() + "$TakesTheOnlyOne";
        String entry = name.replace('.', '/') + ".class";
        try (InputStream bytes = JobSubmissionTest.class.getClassLoader().getResourceAsStream(entry)) {
            Path jar = jarWith(entry, Objects.requireNonNull(bytes).readAllBytes());
            Job job = Job.jar(jar, name).input("a").output("b");
            for (int i = 0; i < 3; i++) {
                assertThat(JobSubmission.of(job, false, () -> HOME)
                                .request()
                                .getProgram()
                                .getClassName())
                        .isEqualTo(name);
            }
        } finally {
            System.clearProperty(name);
        }
    }

    private Path jarWith(String entry, byte[] bytes) throws IOException {
        Path jar = directory.resolve(entry.replace('/', '-') + ".jar");
        try (OutputStream file = Files.newOutputStream(jar);
                ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.putNextEntry(new ZipEntry(entry));
            zip.write(bytes);
        }
        return jar;
    }
}
