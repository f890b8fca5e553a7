package dev.jangada.worker.executor.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.type.Type;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptFailure;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.JobClosed;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import dev.jangada.worker.TestJobs;
import dev.jangada.worker.attempt.AttemptNames;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.local.JobDirectory;
import dev.jangada.worker.local.MapOutputMemory;
import dev.jangada.worker.local.SandboxDirectory;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a sandboxed executor sees only the files of its own job, however it was started. */
class JobSandboxIT {
    private static final WorkerToken SELF =
            WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();

    private final RecordingListener listener = new RecordingListener();

    @TempDir
    private Path root;

    private Path worker = Path.of("");
    private ChildExecutor executor;

    /** Runs a shell script in each map task, prints what it prints, and leaves a map output. */
    public static final class Shell implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            String script = job.arguments().string("script");
            job.generate(2)
                    .flatMapToPairs(Type.STRING, Type.LONG, (task, out) -> {
                        Process shell = new ProcessBuilder("sh", "-c", script)
                                .redirectError(ProcessBuilder.Redirect.DISCARD)
                                .start();
                        System.out.print(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
                        shell.waitFor();
                        out.emit("key", 1);
                    })
                    .sum()
                    .discard();
        }
    }

    /** Forges events for another job, and claims that its JVM can be reused. */
    public static final class Forger implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.generate(1)
                    .flatMapToPairs(Type.STRING, Type.LONG, (task, out) -> {
                        ByteArrayOutputStream frames = new ByteArrayOutputStream();
                        ExecutorEvent.newBuilder()
                                .setStarted(map("job-9", 0).getAttempt())
                                .build()
                                .writeDelimitedTo(frames);
                        ExecutorEvent.newBuilder()
                                .setClosed(JobClosed.newBuilder().setJob("job-1"))
                                .build()
                                .writeDelimitedTo(frames);
                        try (OutputStream events = new FileOutputStream("/dev/fd/4")) {
                            frames.writeTo(events);
                        }
                        Thread.currentThread().join();
                    })
                    .discard();
        }
    }

    @BeforeEach
    void start() throws IOException {
        Tool.BUBBLEWRAP.require();
        Sandbox sandbox = Sandbox.hiding(List.of());
        assumeTrue(sandbox.warning().isEmpty(), sandbox.warning());
        worker = Files.createDirectories(root.resolve("w1"));
        Path artifacts = Files.createDirectories(worker.resolve("artifacts"));
        for (String name : List.of("secret.jar", "own.jar")) {
            new ZipOutputStream(Files.newOutputStream(artifacts.resolve(name))).close();
        }
        MapOutputMemory memory = new MapOutputMemory(
                Files.createDirectories(root.resolve("memory/w1")).toString(), true);
        Files.writeString(Files.createDirectories(root.resolve("memory/w2")).resolve("secret"), "of another worker");
        Path disk = Files.createDirectories(root.resolve("disk/w1"));
        Files.writeString(Files.createDirectories(root.resolve("disk/w2")).resolve("secret"), "of another worker");
        executor = new ChildExecutor(
                new JobRuntime.SharedResources(
                        new ExecutorContext(SELF, "here", worker, 2, 4 << 20, memory, 0, List.of(disk)),
                        names -> names.stream().map(artifacts::resolve).toList()),
                ChildCommandBuilder.likeThisProcess(
                        ChildExecutorIT.HEAP,
                        ChildExecutorIT.SHORT_LIVED,
                        Set.of(),
                        sandbox.allowing(List.of(root + "/readable"), List.of(root + "/writable"))),
                ChildExecutor.IdlePolicy.defaults(1),
                listener);
    }

    @AfterEach
    void stop() {
        if (executor != null) {
            executor.close();
            await().atMost(Timeouts.MEDIUM)
                    .until(() -> names(worker.resolve("sandboxes")).isEmpty());
            assertThat(names(worker.resolve("jobs"))).isEmpty();
            assertThat(names(root.resolve("memory/w1"))).isEmpty();
            assertThat(names(root.resolve("disk/w1"))).isEmpty();
        }
    }

    private static List<String> names(Path directory) {
        return Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of).toList();
    }

    private static Assignment map(String job, int index) {
        Assignment.Builder assignment = TestJobs.assignMap(index).toBuilder();
        assignment.getAttemptBuilder().setJob(job);
        return assignment.build();
    }

    private void describe(String job, JobRequest.Builder request, int reduces) {
        executor.describe(
                TestJobs.describe(request, 2, reduces).toBuilder().setJob(job).build());
    }

    /** Returns the attempt's output. */
    private String run(Assignment assignment) throws IOException {
        executor.start(assignment);
        AttemptRef attempt = assignment.getAttempt();
        Outcome outcome = listener.awaitOutcome(attempt);
        assertThat(outcome.hasCommitted()).as("%s", outcome).isTrue();
        return Files.readString(worker.resolve("logs/" + attempt.getJob() + "/map-" + attempt.getIndex() + "-0.log"));
    }

    private static JobRequest.Builder shell(String script) {
        return TestJobs.request(Shell.class, Map.of("script", script));
    }

    @Test
    void jobSeesNoFileOfAnotherJob() throws IOException {
        await().atMost(Timeouts.MEDIUM).until(() -> ChildExecutorIT.children().size() == 1); // the spare
        describe("job-1", shell("echo secret").addArtifacts("secret.jar"), 1);
        assertThat(run(map("job-1", 0))).isEqualTo("secret\n");
        Path other = worker.resolve("jobs/job-1").toRealPath();
        Path run = JobDirectory.mapOutput(
                        SandboxDirectory.rootsOf(worker, "job-1").get(0),
                        SELF,
                        map("job-1", 0).getAttempt())
                .toRealPath();
        List<Path> forbidden = List.of(
                worker.resolve("logs/job-1/map-0-0.log"),
                worker.resolve("artifacts/secret.jar"),
                worker.resolve("jobs/job-1/jars/secret.jar"),
                other.resolve("jars/secret.jar"),
                run,
                Files.writeString(
                        SandboxDirectory.rootsOf(worker, "job-1").get(2).resolve("spill"), "secret"),
                root.resolve("disk/w2/secret"),
                root.resolve("memory/w2/secret"));
        assertThat(forbidden).allMatch(Files::isRegularFile);

        StringBuilder script = new StringBuilder("cd " + worker + "; umount -l .; unshare -rm umount -l .\n");
        forbidden.forEach(file -> script.append("ls " + file + " /proc/[0-9]*/root" + file + "\n"));
        script.append(
                "ls sandboxes | wc -l; chmod 755 . && echo opened; mv " + root + " " + root + ".moved && echo moved\n");
        script.append("for jar in sandboxes/*/jars/*; do basename $jar; (echo >>$jar) && echo changed; done");
        describe("job-2", shell(script.toString()).addArtifacts("own.jar"), 1);

        assertThat(run(map("job-2", 0))).isEqualTo("1\nown.jar\n");
    }

    private Path file(String name) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), name + "\n");
    }

    private JobRequest.Builder reading(String script, String... inputs) {
        JobRequest.Builder request = shell("cd " + root + "\n" + script);
        Stream.of(inputs)
                .forEach(input ->
                        JobRequests.changeWorkerOptions(request, options -> options.addSideInputs(root + "/" + input)));
        return request;
    }

    private Outcome attempt(TaskStage stage) {
        AttemptRef attempt = AttemptNames.ref("job-1", stage, 0, 0);
        executor.start(Assignment.newBuilder().setAttempt(attempt).build());
        return listener.awaitOutcome(attempt);
    }

    @Test
    void jobReadsOnlyItsInputsAndWhatTheOperatorAllows() throws IOException {
        List<String> visible = List.of("in/a", "linked/b", "logs/c.txt", "real/d", "readable/e", "writable/f");
        List<String> invisible = List.of("other/g", "logs/h.csv", "w1/cache/i");
        for (String name : Stream.concat(visible.stream(), invisible.stream()).toList()) {
            file(name);
        }
        Files.createSymbolicLink(root.resolve("in/link"), Path.of("../linked"));
        Files.createSymbolicLink(root.resolve("in/.hidden"), root.resolve("other"));
        Files.createSymbolicLink(root.resolve("alias"), root.resolve("real"));
        String script = """
                cat in/a in/link/b logs/* other/../alias/d readable/e writable/f
                cat other/g in/../other/g in/.hidden/g w1/cache/i w1/sandboxes/*/*/cache/i /proc/[0-9]*/root$PWD/other/g
                unshare -rm sh -c 'mount -o remount,rw,bind in; umount -l in; touch in/new' && echo remounted
                for place in . in readable other /etc / writable /tmp $TMPDIR; do
                  touch $place/new.$$ && echo wrote ${place##*/}
                done
                """;
        describe("job-1", reading(script, "in", "logs/*.txt", "other/../alias"), 1);

        assertThat(run(map("job-1", 0)))
                .isEqualTo(String.join("\n", visible) + "\nwrote writable\nwrote tmp\nwrote tmp\n");
    }

    @Test
    void jobReadsMoreFilesThanTheSandboxMounts() throws IOException {
        for (int i = 0; i < 5_000; i++) {
            file("many/" + i + ".txt");
        }
        file("other/secret");
        describe("job-1", reading("cat many/*.txt other/secret | wc -l", "many/*.txt"), 1);

        assertThat(run(map("job-1", 0))).isEqualTo("5000\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"w1/artifacts", "/proc/self/environ", "/run", "/"})
    void linkAmongTheInputsLeadsToNothingHidden(String target) throws IOException {
        Files.createSymbolicLink(file("in/a").resolveSibling("link"), root.resolve(target));
        describe("job-1", reading("true", "in"), 1);

        AttemptFailure failure = attempt(TaskStage.MAP).getFailed();

        assertThat(failure.getKind()).isEqualTo(FailureKind.PERMANENT);
        assertThat(failure.getMessage()).contains("which the sandbox hides");
    }

    @ParameterizedTest
    @CsvSource({"out, .out.jangada-*", "table/day=1, .partition.jangada-*/live"})
    void jobWritesOnlyThePartOfItsStagingDirectoryThatThePublisherDistrusts(String output, String staging)
            throws IOException {
        String script = """
                for place in . attempts final stored write-once owner; do
                  touch STAGING/$place && echo $place
                done
                for place in STAGING/../out table/.day=1.jangada-*/.; do
                  touch $place && echo $place
                done
                mv STAGING/attempts $TMPDIR/ && echo moved
                """.replace("STAGING", staging);
        describe("job-1", reading(script).setOutput(JobRequests.files(root + "/" + output, false)), 1);
        // The worker prepares the output. The child then finds that this definition does not write one.
        assertThat(attempt(TaskStage.PLAN).getFailed().getMessage()).contains("discards its output");

        assertThat(run(map("job-1", 0))).isEqualTo("attempts\nstored\nwrite-once\n");
        assertThat(attempt(TaskStage.ABORT).hasCommitted()).isTrue();
        assertThat(names(root)).noneMatch(name -> name.contains("out") || name.contains(".jangada-"));
    }

    @Test
    void outputOfAnAttemptThatRanAloneStaysUntilItsJobIsClosed() throws IOException {
        describe("job-1", shell("echo ran"), 1);
        run(map("job-1", 0).toBuilder().setAlone(true).build());
        Path directory = worker.resolve("jobs/job-1").toRealPath();
        run(map("job-1", 1));

        assertThat(worker.resolve("jobs/job-1").toRealPath()).isEqualTo(directory);
        for (int i = 0; i < 2; i++) {
            assertThat(JobDirectory.mapOutput(
                            SandboxDirectory.rootsOf(worker, "job-1").get(0),
                            SELF,
                            map("job-1", i).getAttempt()))
                    .isRegularFile();
        }
    }

    @Test
    void executorOfBuiltInJobsKeepsNothingOfTheJobBefore() throws Exception {
        JobRequest.Builder builtIn = TestJobs.request(TestJobs.Misbehaving.class, Map.of("what", "behave"))
                .setProgram(JobRequests.builtIn("misbehaving"));
        describe("job-1", builtIn, 0);
        run(map("job-1", 0));
        Path directory = worker.resolve("jobs/job-1").toRealPath();
        executor.closeJob("job-1").get(Timeouts.MEDIUM.toSeconds(), TimeUnit.SECONDS);
        describe("job-2", builtIn, 0);
        run(map("job-2", 0));

        assertThat(worker.resolve("jobs/job-2").toRealPath()).isEqualTo(directory);
        try (Stream<Path> files = Files.walk(directory.resolve("job.writable/epochs"))) {
            assertThat(files).noneMatch(file -> file.endsWith("job-1"));
        }
        assertThat(names(directory.resolve("job.writable/logs"))).containsExactly("job-2");
        assertThat(worker.resolve("logs/job-1/map-0-0.log")).exists();
    }

    @Test
    void linkInTheStagingDirectoryDoesNotLeadCleanupIntoTheWorkersDirectory() throws IOException {
        Path victim = Files.createDirectories(worker.resolve("logs/job-7/final"));
        Files.createSymbolicLink(root.resolve(".out.jangada-c1-life-job-1"), victim.getParent());
        describe(
                "job-1",
                shell("true").setOutput(JobRequests.files(root.resolve("out").toString(), false)),
                1);
        AttemptRef abort = AttemptNames.ref("job-1", TaskStage.ABORT, 0, 0);

        executor.start(Assignment.newBuilder().setAttempt(abort).build());
        listener.awaitOutcome(abort);

        assertThat(victim).exists();
    }

    @Test
    void forgedEventsReachNoOtherJob() {
        describe("job-1", TestJobs.request(Forger.class, Map.of()), 0);
        executor.start(map("job-1", 0));

        assertThat(listener.awaitOutcome(map("job-1", 0).getAttempt()).hasCommitted())
                .as("its JVM is ended, and not offered to the next job")
                .isFalse();
        assertThat(listener.started).containsExactly(map("job-1", 0).getAttempt());
    }
}
