package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Resources;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.StateBytes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests each limit on workers' results and profiles: a value at the limit is accepted, and the next one is refused. */
class ResultBoundsTest {
    private static final JobId JOB = new JobId("job-1");
    private static final WorkerRef W1 = new WorkerRef(new WorkerId("w1"), 1);
    private static final PlanSummary PLAN = new PlanSummary(0, 0, true, true, Blob.EMPTY, 0, 0);

    private Coordinator coordinator = new Coordinator(new ClusterState());

    private Reply apply(Command command) {
        return coordinator
                .apply(new EntryPosition(1, 1, 1_000, LogFormat.latest()), command)
                .reply();
    }

    private Reply apply(String words) {
        return apply(TranscriptCommands.parse(List.of(words.split(" "))));
    }

    private void setup(String words) {
        coordinator = new Coordinator(new ClusterState());
        TranscriptCommands.setup(List.of(words.split(" "))).forEach(this::apply);
    }

    /** Sets up job-1 with its first PLAN attempt assigned. */
    private void planning(String output) {
        coordinator = new Coordinator(new ClusterState());
        List.of("register w1 a", "submit t1 " + output, "assign job-1/plan/0 w1@1")
                .forEach(this::apply);
    }

    private Reply commit(TaskKind kind, int index, AttemptResult result) {
        return apply(new Command.CommitAttempt(new TaskId(JOB, kind, index).attempt(0), W1, result));
    }

    private Reply plan(PlanSummary plan) {
        return commit(TaskKind.PLAN, 0, new AttemptResult.Planned(plan, Optional.empty(), CounterSet.EMPTY));
    }

    private Reply splits(int first, List<Blob> splits) {
        return apply(new Command.AddSplits(new TaskId(JOB, TaskKind.PLAN, 0).attempt(0), W1, first, splits));
    }

    private static void assertRefused(Reply reply, String why) {
        assertThat(reply).isInstanceOf(Reply.Refused.class);
        assertThat(((Reply.Refused) reply).message()).contains(why);
    }

    private static void assertAccepted(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Accepted.class);
    }

    private static PlanSummary withReduces(int maps, int reduces) {
        return new PlanSummary(maps, reduces, true, true, Blob.EMPTY, 0, 0);
    }

    @Test
    void reducesOfAPlanAreBounded() {
        planning("");
        assertRefused(plan(withReduces(0, -1)), "reduces");
        assertRefused(plan(withReduces(0, Limits.REDUCES_PER_JOB + 1)), "reduces");
        assertAccepted(plan(withReduces(0, Limits.REDUCES_PER_JOB)));
    }

    @Test
    void tasksOfAPlanAreBounded() {
        planning("");
        apply("quota 1024");
        int maps = Limits.TASKS_PER_JOB - 10;
        assertAccepted(splits(0, Collections.nCopies(maps, Blob.EMPTY)));
        assertRefused(plan(withReduces(maps, 11)), "raise --split-size");
        assertAccepted(plan(withReduces(maps, 10)));
    }

    @Test
    void listingOfAPlanIsBounded() {
        planning("");
        assertRefused(plan(withListing(PlanSummary.MAX_LISTING_BYTES + 1)), "listing");
        assertAccepted(plan(withListing(PlanSummary.MAX_LISTING_BYTES)));
    }

    private static PlanSummary withListing(int bytes) {
        Blob listing = Blob.copyOf(new byte[bytes]);
        return new PlanSummary(
                0,
                0,
                true,
                true,
                Blob.EMPTY,
                0,
                0,
                0,
                listing,
                PLAN.label(),
                PLAN.sizing(),
                false,
                PLAN.outline(),
                PLAN.needs());
    }

    @Test
    void sharedBytesOfAPlanAreBounded() {
        planning("");
        Blob max = Blob.copyOf(new byte[Limits.SHARED_BYTES]);
        Blob more = Blob.copyOf(new byte[Limits.SHARED_BYTES + 1]);
        assertRefused(plan(new PlanSummary(0, 0, true, true, more, 0, 0)), "shares");
        assertAccepted(plan(new PlanSummary(0, 0, true, true, max, 0, 0)));
    }

    @Test
    void aPlanFitsItsJob() {
        planning("");
        assertRefused(plan(new PlanSummary(0, 0, true, true, Blob.EMPTY, -1, 0)), "negative");
        assertRefused(plan(new PlanSummary(0, 0, true, true, Blob.EMPTY, 0, -1)), "negative");
        assertRefused(plan(withReduces(1, 0)), "1 maps, but 0 splits");
        planning("output=-");
        assertRefused(plan(PLAN), "the job has none");
    }

    @Test
    void splitsAreBounded() {
        planning("");
        assertRefused(splits(0, Collections.nCopies(Limits.TASKS_PER_JOB + 1, Blob.EMPTY)), "splits");
        assertRefused(splits(1, List.of(Blob.EMPTY)), "only 0 exist");
        assertRefused(splits(-1, List.of(Blob.EMPTY)), "only 0 exist");
        assertAccepted(splits(0, Collections.nCopies(Limits.TASKS_PER_JOB - 1, Blob.EMPTY)));
        assertRefused(splits(Limits.TASKS_PER_JOB - 1, List.of(Blob.EMPTY, Blob.EMPTY)), "splits");
        assertAccepted(splits(Limits.TASKS_PER_JOB - 1, List.of(Blob.EMPTY)));
    }

    @Test
    void bytesOfSplitsAreBoundedWithThoseOfAllJobs() {
        planning("");
        Blob megabyte = Blob.copyOf(new byte[1 << 20]);
        int max = (int) (Limits.FIRST_QUOTA_BYTES >> 20);
        assertAccepted(splits(0, Collections.nCopies(max - 1, megabyte)));
        assertRefused(splits(max - 1, List.of(megabyte)), "the plan of job-1 needs 1025 KiB");
    }

    @Test
    void argumentsOfAResumeCountAgainstTheState() {
        planning("");
        int left = (int) (Limits.FIRST_QUOTA_BYTES - coordinator.state().stateBytes());
        assertAccepted(splits(0, List.of(Blob.copyOf(new byte[left - 100_000]))));
        assertAccepted(plan(withReduces(1, 1)));
        apply("pause job-1");
        long before = coordinator.state().stateBytes();

        assertRefused(apply("resume-job job-1 r1 replace arguments=2"), "a resume needs");
        assertAccepted(apply("resume-job job-1 r2 replace arguments=1"));
        assertThat(coordinator.state().stateBytes()).isGreaterThan(before + 60_000);
    }

    @Test
    void logTailsAreDroppedWhenTheStateIsFull() {
        planning("");
        int left = (int) (Limits.FIRST_QUOTA_BYTES - coordinator.state().stateBytes());
        assertAccepted(splits(0, List.of(Blob.copyOf(new byte[left - (int) StateBytes.SPLIT]))));
        Failure failure = new Failure(Failure.Kind.USER_CODE, "no number in line 3", "printed");
        assertAccepted(apply(new Command.FailAttempt(new TaskId(JOB, TaskKind.PLAN, 0).attempt(0), W1, failure)));
        assertThat(coordinator.state().job(JOB).orElseThrow().recentFailures())
                .extracting(failed ->
                        failed.failure().cause().error() + failed.failure().logTail())
                .containsExactly("no number in line 3");
    }

    private static AttemptResult mapped(CounterSet counters, long bytes) {
        return new AttemptResult.Mapped(counters, bytes, Optional.empty(), ShuffleSize.NONE, 0);
    }

    private static CounterSet counters(String prefix, int count) {
        return new CounterSet(IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(i -> prefix + i, i -> 1L, Long::sum, TreeMap::new)));
    }

    private static CounterSet counter(String name) {
        return new CounterSet(new TreeMap<>(Map.of(name, 1L)));
    }

    @Test
    void countersOfAnAttemptAreBounded() {
        setup("maps=1 reduces=1");
        apply("assign job-1/map/0 w1@1");
        assertRefused(commit(TaskKind.MAP, 0, mapped(counters("c", 201), 1)), "at most 200 counters");
        assertRefused(commit(TaskKind.MAP, 0, mapped(counter(""), 1)), "1 to 200 characters");
        assertRefused(commit(TaskKind.MAP, 0, mapped(counter("n".repeat(201)), 1)), "1 to 200 characters");
        assertRefused(commit(TaskKind.MAP, 0, mapped(CounterSet.EMPTY, -1)), "negative");
        assertAccepted(commit(TaskKind.MAP, 0, mapped(counter("n".repeat(200)), 0)));
    }

    @Test
    void countersOfAJobAreBounded() {
        setup("maps=7 reduces=1");
        for (int map = 0; map < 7; map++) {
            assertAccepted(apply("assign job-1/map/" + map + " w1@1"));
        }
        for (int map = 0; map < 5; map++) {
            assertAccepted(commit(TaskKind.MAP, map, mapped(counters("c" + map + "-", 200), 1)));
        }
        assertRefused(commit(TaskKind.MAP, 5, mapped(counter("another"), 1)), "at most 1000 different counters");
        assertAccepted(commit(TaskKind.MAP, 6, mapped(counter("c0-0"), 1)));
    }

    private Reply reduced(PartMetadata part) {
        return commit(TaskKind.REDUCE, 0, new AttemptResult.Reduced(CounterSet.EMPTY, part, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"part-r-00001", "part-r-00000x", "part-r-00000./x", "part-r-00000.\\x", "part-r-00000.\0x"})
    void aPartIsNamedByItsTask(String name) {
        setup("maps=0 reduces=1");
        apply("assign job-1/reduce/0 w1@1");
        assertRefused(reduced(new PartMetadata(name, 0, 0, 0)), "must be part-r-00000");
    }

    @Test
    void partsAreBounded() {
        setup("maps=0 reduces=1");
        apply("assign job-1/reduce/0 w1@1");
        String suffixed = "part-r-00000." + "x".repeat(200 - 13);
        assertRefused(reduced(new PartMetadata(suffixed + "x", 0, 0, 0)), "must be part-r-00000");
        assertRefused(reduced(new PartMetadata("part-r-00000", -1, 0, 0)), "negative size");
        assertRefused(reduced(new PartMetadata("part-r-00000", 0, -1, 0)), "negative size");
        assertAccepted(reduced(new PartMetadata(suffixed, 0, 0, 0)));
    }

    @Test
    void partsOfAnUnpublishedJobAreNotLookedAt() {
        setup("maps=0 reduces=1 output=- unpublished");
        apply("assign job-1/reduce/0 w1@1");
        assertAccepted(reduced(new PartMetadata("", 0, 0, 0)));
    }

    @Test
    void reduceMustHaveReadAnExistingVersion() {
        setup("maps=1 reduces=1 random");
        apply("assign job-1/map/0 w1@1");
        apply("map job-1/map/0/0 w1@1");
        apply("assign job-1/reduce/0 w1@1");
        assertRefused(apply("reduce job-1/reduce/0/0 w1@1 version=-1"), "version -1");
        assertRefused(apply("reduce job-1/reduce/0/0 w1@1 version=2"), "version 2");
        assertRefused(apply("reduce job-1/reduce/0/0 w1@1 version=0"), "nondeterministic");
        assertAccepted(apply("reduce job-1/reduce/0/0 w1@1 version=1"));
    }

    @Test
    void resultsFitTheirKind() {
        planning("");
        assertRefused(commit(TaskKind.PLAN, 0, mapped(CounterSet.EMPTY, 0)), "a map output");
        setup("maps=1 reduces=0");
        apply("assign job-1/map/0 w1@1");
        assertRefused(commit(TaskKind.MAP, 0, mapped(CounterSet.EMPTY, 0)), "must write an output part");
        var part = Optional.of(new PartMetadata("part-r-00000", 0, 0, 0));
        assertRefused(
                commit(TaskKind.MAP, 0, new AttemptResult.Mapped(CounterSet.EMPTY, 0, part, ShuffleSize.NONE, 0)),
                "must be part-m-00000");
    }

    private Reply register(String worker, String incarnation, WorkerProfile profile) {
        return apply(new Command.RegisterWorker(new WorkerId(worker), incarnation, profile, 0, List.of()));
    }

    @Test
    void workerProfileIsBounded() {
        String text = "x".repeat(300);
        String path = "x".repeat(4_096);
        WorkerProfile max = new WorkerProfile(text, text, path, Limits.SLOTS, text, false, Resources.NONE);
        assertRefused(register("w1", "", max), "1 to 100 characters");
        assertRefused(register("w1", "i".repeat(101), max), "1 to 100 characters");
        assertRefused(
                register("w1", "i", new WorkerProfile(text, text, path, Limits.SLOTS + 1, text, false, Resources.NONE)),
                "slots");
        assertRefused(
                register("w1", "i", new WorkerProfile(text + "x", text, path, 1, text, false, Resources.NONE)),
                "too long");
        assertRefused(
                register("w1", "i", new WorkerProfile(text, text + "x", path, 1, text, false, Resources.NONE)),
                "too long");
        assertRefused(
                register("w1", "i", new WorkerProfile(text, text, path + "x", 1, text, false, Resources.NONE)),
                "too long");
        assertRefused(
                register("w1", "i", new WorkerProfile(text, text, path, 1, text + "x", false, Resources.NONE)),
                "too long");
        assertThat(register("w1", "i".repeat(100), max)).isInstanceOf(Reply.WorkerAccepted.class);
    }

    @Test
    void workersAreBounded() {
        WorkerProfile profile = new WorkerProfile("a:1", "m", "/d", 1, "v", false, Resources.NONE);
        for (int i = 0; i < Limits.WORKERS; i++) {
            assertThat(register("w" + i, "i", profile)).isInstanceOf(Reply.WorkerAccepted.class);
        }
        assertRefused(register("more", "i", profile), "already running");
        assertThat(register("w7", "i", profile)).isInstanceOf(Reply.WorkerAccepted.class);
    }
}
