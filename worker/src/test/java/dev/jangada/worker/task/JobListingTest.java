package dev.jangada.worker.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.Split;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.CheckOutcome;
import dev.jangada.protocol.v1.ExecutorEvent;
import dev.jangada.protocol.v1.FailureKind;
import dev.jangada.protocol.v1.FinishedWork;
import dev.jangada.protocol.v1.InputListing;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.Outcome;
import dev.jangada.protocol.v1.StepDescription;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.protocol.v1.WorkerToken;
import dev.jangada.worker.TestJobs;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.attempt.AttemptListener;
import dev.jangada.worker.job.ExecutorContext;
import dev.jangada.worker.job.JobRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans a job, changes its input directory, and then plans it from its beginning again or checks a resume. */
class JobListingTest {
    /** Reads its input, and has no output. */
    public static final class Discard implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            job.readText().discard();
        }
    }

    @TempDir
    private Path root;

    private final List<ByteString> splits = new ArrayList<>();
    private JobDescription first = JobDescription.getDefaultInstance();
    private String hostId = "alpha/1";

    @BeforeEach
    void writeInput() throws IOException {
        write("a", "one\n");
        write("b", "two\n");
    }

    private void write(String name, String content) throws IOException {
        Path file = root.resolve("in/" + name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    /** Writes files whose names take 100 bytes each in a compressed listing. */
    private void writeMany(int files) throws IOException {
        Random random = new Random(1);
        for (int file = 0; file < files; file++) {
            byte[] name = new byte[100];
            random.nextBytes(name);
            write(HexFormat.of().formatHex(name), "more\n");
        }
    }

    private InputListing start(boolean hasOutput) throws IOException {
        JobRequest.Builder request = TestJobs.request(hasOutput ? PlanAttemptTest.Copy.class : Discard.class, Map.of())
                .addInputs(InputPath.newBuilder()
                        .setPath(root.resolve("in").toString())
                        .setDisplayName("in"));
        if (hasOutput) {
            request.setOutput(JobRequests.files(root.resolve("out").toString(), false));
        }
        first = JobDescription.newBuilder()
                .setJob(TestJobs.JOB)
                .setClusterId("c1")
                .setClusterIncarnation("c1-life")
                .setRequest(request)
                .build();
        Outcome planned = run(first, Assignment.newBuilder().setAttempt(TestJobs.plan()));
        assertThat(planned.hasCommitted()).as("%s", planned).isTrue();
        first = first.toBuilder().setPlan(planned.getCommitted().getPlanned()).build();
        return InputListing.parseFrom(first.getPlan().getListing());
    }

    private Outcome run(JobDescription job, Assignment.Builder assignment) throws IOException {
        WorkerToken self = WorkerToken.newBuilder().setWorker("w1").setEpoch(1).build();
        ExecutorContext context = new ExecutorContext(self, hostId, root.resolve("w1"), 1, 16 << 20);
        try (JobRuntime runtime = new JobRuntime(job, new JobRuntime.SharedResources(context, digests -> List.of()))) {
            return new AttemptRunner(runtime, assignment.build(), new AttemptControl(), new Splits(splits)).run();
        }
    }

    /** Plans a later step that starts at the beginning of the job. */
    private Outcome planAgain(ByteString checkedInputs) throws IOException {
        splits.clear();
        JobDescription step = first.toBuilder()
                .setJob(TestJobs.JOB + "-2")
                .clearPlan()
                .setCheckedInputs(checkedInputs)
                .setStep(StepDescription.newBuilder()
                        .setFirstJob(TestJobs.JOB)
                        .setNumber(2)
                        .setPosition(1)
                        .setListing(first.getPlan().getListing()))
                .build();
        return run(
                step,
                Assignment.newBuilder().setAttempt(TestJobs.plan().toBuilder().setJob(step.getJob())));
    }

    private List<String> filesRead(ByteString checkedInputs) throws IOException {
        Outcome outcome = planAgain(checkedInputs);
        assertThat(outcome.hasCommitted()).as("%s", outcome).isTrue();
        return splits.stream()
                .flatMap(split -> Split.decode(split.toByteArray()).ranges().stream())
                .map(FileRange::displayName)
                .toList();
    }

    private void assertFails(FailureKind kind, String words) throws IOException {
        Outcome outcome = planAgain(ByteString.EMPTY);
        assertThat(outcome.getFailed().getKind()).as("%s", outcome).isEqualTo(kind);
        assertThat(outcome.getFailed().getMessage()).contains(words);
    }

    private CheckOutcome check(boolean listsAgain) throws IOException {
        FinishedWork.Builder work = FinishedWork.newBuilder()
                .setStep(TestJobs.JOB)
                .setStepNumber(1)
                .setShared(first.getPlan().getShared())
                .setHasPlan(true)
                .addAllOpenSplits(splits)
                .setRequest(first.getRequest())
                .setListsAgain(listsAgain);
        Outcome outcome = run(
                first,
                Assignment.newBuilder()
                        .setAttempt(TestJobs.plan().toBuilder().setStage(TaskStage.CHECK))
                        .setFinishedWork(work));
        assertThat(outcome.hasCommitted()).as("%s", outcome).isTrue();
        return outcome.getCommitted().getChecked();
    }

    @Test
    void laterFilesAndMarkersAreIgnoredOnAllHosts() throws IOException {
        start(true);
        write("c", "three\n");
        write("d.part", "four\n");
        write("_temporary/0/e", "five\n");

        assertThat(filesRead(ByteString.EMPTY)).containsExactly("in/a", "in/b");
        hostId = "beta/2";
        assertThat(filesRead(ByteString.EMPTY)).containsExactly("in/a", "in/b");
        assertThat(check(false).getChangesList()).isEmpty();
    }

    @Test
    void changedFileIsNamed() throws IOException {
        start(true);
        write("b", "changed\n");

        assertFails(FailureKind.PERMANENT, "the input file in/b has changed");
        hostId = "beta/2";
        assertFails(FailureKind.UNSHARED, "the input file in/b has changed");
    }

    @Test
    void missingFileIsNamed() throws IOException {
        start(true);
        Files.move(root.resolve("in/b"), root.resolve("in/c"));

        assertFails(FailureKind.PERMANENT, "the input file in/b has disappeared");
        hostId = "beta/2";
        assertFails(FailureKind.UNSHARED, "the input file in/b has disappeared");
    }

    @Test
    void longListingIsStoredAndItsLossIsNoticed() throws IOException {
        writeMany(50);
        assertThat(start(true).hasStored()).isTrue();
        write("c", "three\n");

        assertThat(filesRead(ByteString.EMPTY)).hasSize(52);

        try (Stream<Path> files = Files.walk(root)) {
            Files.delete(
                    files.filter(file -> file.endsWith("content")).findFirst().orElseThrow());
        }
        assertFails(FailureKind.PERMANENT, "is missing or damaged");
    }

    @Test
    void jobWithoutAnOutputKeepsAShortListing() throws IOException {
        writeMany(50);
        start(false);
        write("c", "three\n");

        assertThat(filesRead(ByteString.EMPTY)).hasSize(52);
    }

    @Test
    void jobWithoutAnOutputFailsIfALongListingChanges() throws IOException {
        writeMany(700);
        assertThat(start(false).hasState()).isTrue();
        assertThat(filesRead(ByteString.EMPTY)).hasSize(702);
        assertThat(check(false).getChangesList()).isEmpty();
        write("c", "three\n");

        assertFails(FailureKind.PERMANENT, "cannot remember so many files");
        assertThat(filesRead(check(false).getFreshInputs())).hasSize(703);
    }

    @Test
    void resumeKeepsTheListingEvenIfItStartsOver() throws IOException {
        start(true);
        write("c", "three\n");

        CheckOutcome outcome = check(false);

        assertThat(outcome.getChangesList()).isEmpty();
        assertThat(outcome.getNotice().getNewerFiles()).isEqualTo(1);
        assertThat(filesRead(outcome.getFreshInputs())).containsExactly("in/a", "in/b");
    }

    @Test
    void listingOfAResumeFromTheFirstStepHoldsForLaterResumes() throws IOException {
        start(true);
        write("c", "three\n");
        first = first.toBuilder().setCheckedInputs(check(true).getFreshInputs()).build();
        write("d", "four\n");

        assertThat(filesRead(first.getCheckedInputs())).containsExactly("in/a", "in/b", "in/c");
        assertThat(filesRead(check(false).getFreshInputs())).containsExactly("in/a", "in/b", "in/c");
    }

    @Test
    void repairListsAgainUnlessTheResultsAreKept() throws IOException {
        start(true);
        write("b", "repaired\n");
        write("c", "three\n");

        CheckOutcome outcome = check(false);

        assertThat(outcome.getNotice().getChange()).isEqualTo("the input file in/b has changed");
        assertThat(outcome.getNotice().getNewerFiles()).isEqualTo(1);
        assertThat(outcome.getChangesList())
                .extracting(WorkChange::getIncompatible)
                .containsExactly(false);
        assertThat(filesRead(outcome.getFreshInputs())).containsExactly("in/a", "in/b", "in/c");
        assertThat(filesRead(outcome.getInputs())).containsExactly("in/a", "in/b");
    }

    @Test
    void jobThatKeptItsResultsAfterARepairListsAgainWhenItLaterStartsOver() throws IOException {
        start(true);
        write("b", "repaired\n");
        write("c", "three\n");
        first = first.toBuilder().setCheckedInputs(check(false).getInputs()).build();

        CheckOutcome later = check(false);

        assertThat(filesRead(later.getFreshInputs())).containsExactly("in/a", "in/b", "in/c");
        assertThat(filesRead(later.getInputs())).containsExactly("in/a", "in/b");
    }

    @Test
    void resultsCannotBeKeptWithoutAFileOfTheCurrentStep() throws IOException {
        start(true);
        Files.delete(root.resolve("in/b"));

        assertThat(check(false).getChangesList()).anyMatch(WorkChange::getIncompatible);
    }

    /** Records the splits, and ignores other events. */
    private record Splits(List<ByteString> splits) implements AttemptListener {
        @Override
        public void accept(ExecutorEvent event) {
            splits.addAll(event.getPlanned().getSplitsList());
        }
    }
}
