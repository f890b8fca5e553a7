package dev.jangada.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.engine.input.Split;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.Plan;
import dev.jangada.protocol.v1.PlanChunk;
import dev.jangada.protocol.v1.WorkerOptions;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.routing.Storages;
import dev.jangada.worker.TestJobs;
import dev.jangada.worker.artifact.ArtifactException;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.job.ArtifactPaths;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import dev.jangada.worker.task.plan.PlanAttempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanAttemptTest {

    /** Copies text from the input to the output. */
    public static final class Copy implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8()).writeText();
        }
    }

    /** Reads one named input and the default input. */
    public static final class CopyBoth implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8(), "more").union(job.read(Text.utf8())).writeText();
        }
    }

    /** Reads two inputs, each in a separate step. */
    public static final class JoinBoth implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.read(Text.utf8(), "more")
                    .countByValue()
                    .join(job.read(Text.utf8()).countByValue())
                    .map(Long::sum)
                    .writeText();
        }
    }

    /** Throws when it is defined. */
    public static final class Broken implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            throw new IllegalStateException("never mind");
        }
    }

    /** Has no constructor without parameters. */
    public static final class Demanding implements JobDefinition {
        private final String wish;

        public Demanding(String wish) {
            this.wish = wish;
        }

        @Override
        public void define(JobBuilder job) {
            throw new JobDefinitionException(wish);
        }
    }

    @TempDir
    private Path root;

    private final List<PlanChunk> chunks = new ArrayList<>();
    private ArtifactPaths artifacts = digests -> List.of();

    @BeforeEach
    void makeInput() throws IOException {
        Files.writeString(root.resolve("in.txt"), "one\ntwo\n");
    }

    private JobRequest.Builder copy() {
        return TestJobs.request(Copy.class, Map.of())
                .addInputs(InputPath.newBuilder()
                        .setPath(root.resolve("in.txt").toString())
                        .setDisplayName("in.txt"))
                .setOutput(JobRequests.files(root.resolve("out").toString(), false));
    }

    private Outcome plan(JobRequest.Builder request) {
        return plan(request, 0);
    }

    private Outcome plan(JobRequest.Builder request, int clusterSlots) {
        WorkerToken self = WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();
        ExecutorContext context = new ExecutorContext(self, "here", root.resolve("w1"), 2, 1 << 20);
        JobDescription description = JobDescription.newBuilder()
                .setJob(TestJobs.JOB)
                .setClusterId("c1")
                .setClusterIncarnation("c1-life")
                .setRequest(request)
                .build();
        try (JobRuntime job = new JobRuntime(description, new JobRuntime.SharedResources(context, artifacts))) {
            Assignment assignment = Assignment.newBuilder()
                    .setAttempt(TestJobs.plan())
                    .setClusterSlots(clusterSlots)
                    .build();
            return new AttemptRunner(job, assignment, new AttemptControl(), new ChunkListener(chunks)).run();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void assertPermanent(Outcome outcome, String... words) {
        assertThat(outcome.getFailed().getKind()).as("%s", outcome).isEqualTo(FailureKind.PERMANENT);
        assertThat(outcome.getFailed().getMessage()).contains(words);
    }

    private JobRequest.Builder fromJar(String className) {
        return copy().setProgram(JobRequests.ofClass(className)).addArtifacts("some digest");
    }

    @Test
    void plansTheInputAndPreparesTheOutput() {
        Outcome outcome = plan(copy());

        Plan plan = outcome.getCommitted().getPlanned();
        assertThat(plan.getMaps()).as("%s", outcome).isEqualTo(1);
        assertThat(plan.getReduces()).isZero();
        assertThat(plan.getPublishes()).isTrue();
        assertThat(plan.getDeterministic()).isTrue();
        assertThat(plan.getInputFiles()).isEqualTo(1);
        assertThat(plan.getInputBytes()).isEqualTo(8);
        assertThat(chunks).hasSize(1);
        assertThat(chunks.get(0).getSplitsCount()).isEqualTo(1);
    }

    @Test
    void splitSizeIsHonoredUpToTheLimitOfTasks() throws IOException {
        JobRequest.Builder tiny = copy().setWorkerOptions(
                        WorkerOptions.newBuilder().setSplitBytes(2).build().toByteString());
        assertThat(plan(tiny).getCommitted().getPlanned().getMaps()).isEqualTo(4);

        Files.writeString(root.resolve("in.txt"), "a\n".repeat(1_000_001));
        assertPermanent(plan(tiny), "at most 1000000 tasks", "raise --split-size");
    }

    @Test
    void optionOfALaterReleaseIsRefused() throws IOException {
        UnknownFieldSet later = UnknownFieldSet.newBuilder()
                .addField(999, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
        assertPermanent(plan(copy().setWorkerOptions(later.toByteString())), "option that this worker does not know");
    }

    @Test
    void inputsAreReadByTheirNames() throws IOException {
        Files.writeString(root.resolve("more.txt"), "three\n");
        JobRequest.Builder both = copy().setProgram(JobRequests.ofClass(CopyBoth.class.getName()));
        assertPermanent(plan(both), "reads an input 'more' and was not given it");
        both.addInputs(InputPath.newBuilder()
                .setPath(root.resolve("more.txt").toString())
                .setName("more")
                .setDisplayName("more.txt"));

        Plan plan = plan(both).getCommitted().getPlanned();

        assertThat(plan.getInputFiles()).isEqualTo(2);
        assertThat(plan.getInputBytes()).isEqualTo(14);
        List<Split> splits = chunks.get(0).getSplitsList().stream()
                .map(split -> Split.decode(split.toByteArray()))
                .toList();
        assertThat(splits).extracting(Split::source).containsExactly(0, 1);
        assertThat(splits)
                .extracting(split -> split.ranges().get(0).displayName())
                .containsExactly("more.txt", "in.txt");
    }

    @Test
    void theFirstStepReportsTheInputsOfAllStepsAndEachFileOnce() throws IOException {
        InputPath more = InputPath.newBuilder()
                .setPath(Files.writeString(root.resolve("more.txt"), "three\n").toString())
                .setName("more")
                .setDisplayName("more.txt")
                .build();
        JobRequest.Builder both = copy().setProgram(JobRequests.ofClass(JoinBoth.class.getName()))
                .addInputs(more)
                .addInputs(more);

        Plan inOneTask = plan(both).getCommitted().getPlanned();
        both.setWorkerOptions(WorkerOptions.newBuilder().setReducers(2).build().toByteString());
        Plan inSteps = plan(both).getCommitted().getPlannedStep().getPlan();

        assertThat(List.of(inSteps, inOneTask)).allSatisfy(plan -> {
            assertThat(plan.getInputFiles()).isEqualTo(2);
            assertThat(plan.getInputBytes()).isEqualTo(14);
        });
    }

    @Test
    void smallInputIsCutForTheSlotsOfTheWholeCluster() throws IOException {
        Files.writeString(root.resolve("in.txt"), "a line\n".repeat(1_000_000));

        assertThat(plan(copy()).getCommitted().getPlanned().getMaps())
                .as("the worker's own")
                .isEqualTo(2);
        assertThat(plan(copy(), 5).getCommitted().getPlanned().getMaps()).isEqualTo(5);
        assertThat(plan(copy(), 100).getCommitted().getPlanned().getMaps())
                .as("a megabyte each")
                .isEqualTo(7);
    }

    @Test
    void splitsLeaveInChunksOfBoundedSizeInOrder() {
        Outcome outcome = plan(TestJobs.request(TestJobs.Digits.class, Map.of("tasks", "100000"))
                .setOutput(JobRequests.files(root.resolve("out").toString(), false)));

        assertThat(outcome.getCommitted().getPlanned().getMaps()).isEqualTo(100_000);
        int next = 0;
        for (PlanChunk chunk : chunks) {
            assertThat(chunk.getFirstIndex()).isEqualTo(next);
            assertThat(chunk.getSplitsList().stream().mapToInt(ByteString::size).sum())
                    .isLessThanOrEqualTo(PlanAttempt.CHUNK_BYTES);
            next += chunk.getSplitsCount();
        }
        assertThat(next).isEqualTo(100_000);
        assertThat(chunks.size()).isGreaterThan(1);
    }

    @Test
    void reducersAreThoseAskedForOrChosen() {
        JobRequest.Builder digits = TestJobs.request(TestJobs.Digits.class, Map.of())
                .setOutput(JobRequests.files(root.resolve("out").toString(), false));

        // The masters choose the reduce tasks from the measured size of these partitions.
        assertThat(plan(digits).getCommitted().getPlanned())
                .returns(true, Plan::hasSizing)
                .returns(16, Plan::getReduces);
        digits.setWorkerOptions(
                WorkerOptions.newBuilder().setReducers(7).build().toByteString());
        assertThat(plan(digits).getCommitted().getPlanned())
                .returns(false, Plan::hasSizing)
                .returns(7, Plan::getReduces);
    }

    @Test
    void missingInputIsPermanentAndLeavesNoTraceAtTheOutput() throws IOException {
        Outcome outcome = plan(copy().clearInputs()
                .addInputs(InputPath.newBuilder()
                        .setPath(root.resolve("gone").toString())
                        .setDisplayName("gone")));

        assertPermanent(outcome, "gone", "does not exist");
        try (var files = Files.list(root)) {
            assertThat(files.map(path -> path.getFileName().toString())).noneMatch(name -> name.contains("out"));
        }
    }

    @Test
    void existingOutputIsPermanentUnlessItIsToBeReplaced() throws IOException {
        JobIdentity earlier = new JobIdentity("c0", "c0", "job-1");
        OutputArea area = Storages.forPath("/").output(root.resolve("out").toString(), earlier);
        area.prepare(false);
        area.publish(new Manifest(earlier, "test", List.of()));

        assertPermanent(plan(copy()), "out", "exists");
        JobRequest.Builder overwriting =
                copy().setOutput(JobRequests.files(root.resolve("out").toString(), true));
        assertThat(plan(overwriting).hasCommitted()).isTrue();
    }

    @Test
    void outputThatHoldsTheInputIsPermanent() {
        assertPermanent(plan(copy().setOutput(JobRequests.files(root.toString(), false))), "in.txt");
    }

    @Test
    void missingInputOrOutputArgumentSaysWhatToGive() {
        assertPermanent(plan(copy().clearOutput()), "--output DIR");
        assertPermanent(plan(copy().clearInputs()), "INPUT");
    }

    @Test
    void outputOfAJobThatDiscardsItIsPermanent() {
        JobRequest.Builder noop = TestJobs.request(TestJobs.Noop.class, Map.of());
        assertThat(plan(noop).hasCommitted()).isTrue();
        assertPermanent(
                plan(noop.setOutput(JobRequests.files(root.resolve("out").toString(), false))),
                "discards its output",
                "--output");
        assertThat(root.resolve("out")).doesNotExist();
    }

    @Test
    void unknownBuiltInJobIsPermanent() {
        assertPermanent(plan(copy().setProgram(JobRequests.builtIn("nonsense"))), "no built-in job 'nonsense'");
    }

    @Test
    void classThatIsNoJobIsPermanent() {
        assertPermanent(
                plan(copy().setProgram(JobRequests.ofClass(String.class.getName()))),
                "does not implement JobDefinition");
    }

    @Test
    void classWithoutUsableConstructorIsPermanent() {
        assertPermanent(
                plan(copy().setProgram(JobRequests.ofClass(Demanding.class.getName()))),
                "constructor without parameters");
    }

    @Test
    void definitionThatThrowsIsPermanent() {
        assertPermanent(plan(copy().setProgram(JobRequests.ofClass(Broken.class.getName()))), "Broken", "never mind");
    }

    @Test
    void unknownArgumentIsPermanent() {
        JobRequest.Builder odd = TestJobs.request(Copy.class, Map.of("colour", "red"))
                .addAllInputs(copy().getInputsList())
                .setOutput(copy().getOutput());
        assertPermanent(plan(odd), "'colour'");
    }

    @Test
    void classFromAJarIsLoadedAndAMissingOneNamed() throws IOException {
        Path jar = JobJar.of(
                root.resolve("user"),
                "acme.Upper",
                "package acme; public class Upper implements dev.jangada.api.JobDefinition {"
                        + " public void define(dev.jangada.api.JobBuilder job) { job.readText().writeText(); } }");
        artifacts = digests -> List.of(jar);

        assertThat(plan(fromJar("acme.Upper")).hasCommitted()).isTrue();
        assertPermanent(plan(fromJar("acme.Lower")), "class acme.Lower is not in the job's jar");
        Path newer = JobJar.compiledFor(root.resolve("user"), 99);
        artifacts = digests -> List.of(newer);
        assertPermanent(
                plan(fromJar("acme.Upper")),
                "class acme.Upper is compiled for Java 99, this worker runs "
                        + Runtime.version().feature(),
                "compile with --release");
    }

    @Test
    void artifactThatCannotBeFetchedMayComeLater() {
        artifacts = digests -> {
            throw new ArtifactException("the job's artifact cannot be fetched", null);
        };

        assertThat(plan(fromJar("acme.Upper")).getFailed().getKind()).isEqualTo(FailureKind.ENVIRONMENT);
    }

    /** Records the plan chunks. */
    record ChunkListener(List<PlanChunk> chunks) implements AttemptListener {
        @Override
        public void accept(ExecutorEvent event) {
            if (event.hasPlanned()) {
                chunks.add(event.getPlanned());
            }
        }
    }
}
