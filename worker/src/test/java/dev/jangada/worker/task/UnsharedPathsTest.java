package dev.jangada.worker.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.jangada.data.Warehouse;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.DataSetRef;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.storage.upload.InputUpload;
import dev.jangada.worker.TestJobs;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans a job as w1 on host alpha. Then it changes the files to what host beta has, and runs a task as w2. */
class UnsharedPathsTest {
    private static final FileTime COPIED_TIME = FileTime.fromMillis(1_600_000_000_000L);

    @TempDir
    private Path root;

    private final List<ByteString> splits = new ArrayList<>();
    private final List<Path> artifacts = new ArrayList<>();
    private JobDescription job = JobDescription.getDefaultInstance();

    @BeforeEach
    void makeDirectories() throws IOException {
        Files.createDirectories(root.resolve("in"));
        Files.createDirectories(root.resolve("results"));
    }

    private void write(String name, String content) throws IOException {
        Files.setLastModifiedTime(Files.writeString(root.resolve("in/" + name), content), COPIED_TIME);
    }

    /** Replaces a directory with a new, empty one. Files in it get later change times than all earlier files. */
    private void replace(String name) throws IOException {
        Files.move(root.resolve(name), root.resolve(name + "-of-alpha"));
        awaitNextTick();
        Files.createDirectory(root.resolve(name));
    }

    private void awaitNextTick() throws IOException {
        Path clock = root.resolve("clock");
        FileTime before = Files.getLastModifiedTime(Files.writeString(clock, "."));
        await().until(() ->
                Files.getLastModifiedTime(Files.writeString(clock, ".")).compareTo(before) > 0);
    }

    private void plan() throws IOException {
        plan(root.resolve("in").toString());
    }

    private void plan(String path) throws IOException {
        plan(InputPath.newBuilder().setPath(path));
    }

    private void plan(InputPath.Builder input) throws IOException {
        job = JobDescription.newBuilder()
                .setJob(TestJobs.JOB)
                .setClusterId("c1")
                .setClusterIncarnation("c1-life")
                .setRequest(TestJobs.request(PlanAttemptTest.Copy.class, Map.of())
                        .addAllArtifacts(artifacts.stream().map(Path::toString).toList())
                        .setWorkerOptions(WorkerOptions.newBuilder()
                                .setUploadArtifacts(artifacts.size())
                                .build()
                                .toByteString())
                        .addInputs(input.setDisplayName("in"))
                        .setOutput(JobRequests.files(root.resolve("results/out").toString(), false)))
                .build();
        Outcome planned = run("w1", "alpha/1", Assignment.newBuilder().setAttempt(TestJobs.plan()));
        assertThat(planned.hasCommitted()).as("%s", planned).isTrue();
        job = job.toBuilder().setPlan(planned.getCommitted().getPlanned()).build();
    }

    private Outcome onBeta(TaskStage stage) throws IOException {
        AttemptRef.Builder attempt = TestJobs.plan().toBuilder().setStage(stage);
        return run("w2", "beta/2", Assignment.newBuilder().setAttempt(attempt).setSplit(splits.get(0)));
    }

    private Outcome run(String worker, String hostId, Assignment.Builder assignment) throws IOException {
        WorkerToken self =
                WorkerToken.newBuilder().setWorker(worker).setEpoch(1).build();
        ExecutorContext context = new ExecutorContext(self, hostId, root.resolve(worker), 1, 16 << 20);
        try (JobRuntime runtime = new JobRuntime(job, new JobRuntime.SharedResources(context, digests -> artifacts))) {
            return new AttemptRunner(runtime, assignment.build(), new AttemptControl(), new Splits(splits)).run();
        }
    }

    private void assertFailsOnBeta(TaskStage stage, String words) throws IOException {
        Outcome outcome = onBeta(stage);
        assertThat(outcome.getFailed().getKind()).as("%s", outcome).isEqualTo(FailureKind.UNSHARED);
        assertThat(outcome.getFailed().getMessage())
                .contains(words, "w1 on host alpha", "w2 on host beta", "Mount one shared file system");
    }

    @Test
    void sharedInputMayGainFilesAfterPlanning() throws IOException {
        write("a", "one\n");
        plan();
        awaitNextTick();
        write("b", "two\n");

        assertThat(onBeta(TaskStage.MAP).hasCommitted()).isTrue();
    }

    @Test
    void uploadedInputIsReadWithoutItsFiles() throws IOException {
        write("a", "one");
        write("b", "");
        write("c", "two\n");
        InputUpload upload = new InputUpload();
        String input = upload.add(root.resolve("in").toString(), "in");
        for (byte[] artifact : upload.write()) {
            artifacts.add(Files.write(root.resolve("artifact-" + artifacts.size()), artifact));
        }
        replace("in");
        plan(input);

        Outcome outcome = onBeta(TaskStage.MAP);

        assertThat(outcome.getCommitted().getMapped().getPart().getRecords())
                .as("%s", outcome)
                .isEqualTo(2);
        assertThat(outcome.getCommitted().getMapped().getPart().getBytes()).isEqualTo("one\ntwo\n".length());
    }

    @Test
    void missingInputFails() throws IOException {
        write("a", "one\n");
        plan();
        Files.move(root.resolve("in"), root.resolve("elsewhere"));

        assertFailsOnBeta(TaskStage.MAP, "The input in is not shared");
    }

    @Test
    void otherContentOfEqualLengthAndTimeFails() throws IOException {
        write("a", "one\n");
        plan();
        replace("in");
        write("a", "two\n");

        assertFailsOnBeta(TaskStage.MAP, "with other names, contents or times");
    }

    @Test
    void largeCopyFailsBecauseItsContentIsNotCompared() throws IOException {
        write("a", "one\n".repeat(2 << 20));
        plan();
        replace("in");
        write("a", "two\n".repeat(2 << 20));

        assertFailsOnBeta(TaskStage.MAP, "with other names, contents or times");
    }

    @Test
    void copyOfADirectoryWithAFurtherFileFails() throws IOException {
        write("a", "one\n");
        plan();
        replace("in");
        write("a", "one\n");
        write("b", "two\n");

        assertFailsOnBeta(TaskStage.MAP, "sees 2 files of 8 bytes");
    }

    @Test
    void emptyMountPointOnThePlannerFails() throws IOException {
        plan();
        write("a", "one\n");

        assertFailsOnBeta(TaskStage.MAP, "saw an empty directory");
    }

    @Test
    void dataSetOfTheSameNameInAnotherWarehouseFails() throws IOException {
        Warehouse home = Warehouse.at(root.resolve("in").toString());
        home.data("set", String.class, String.class).putAll(Map.of("key", "alpha"));
        plan(InputPath.newBuilder()
                .setDataSet(
                        DataSetRef.newBuilder().setWarehouse(home.location()).setName("set")));
        replace("in");
        home.data("set", String.class, String.class).putAll(Map.of("key", "beta"));

        assertFailsOnBeta(TaskStage.MAP, "The input in is not shared");
    }

    @Test
    void outputThatIsNotSharedFailsTasksAndThePublisher() throws IOException {
        write("a", "one\n");
        plan();
        replace("results");

        assertFailsOnBeta(TaskStage.MAP, "results/out is not shared");
        assertFailsOnBeta(TaskStage.PUBLISH, "results/out is not shared");
    }

    /** Records the splits, and ignores other events. */
    private record Splits(List<ByteString> splits) implements AttemptListener {

        @Override
        public void accept(ExecutorEvent event) {
            splits.addAll(event.getPlanned().getSplitsList());
        }
    }
}
