package dev.jangada.worker.executor.process;

import static dev.jangada.worker.TestJobs.assignMap;
import static dev.jangada.worker.TestJobs.map;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.worker.TestJobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests child JVMs that are started before a job, and that are reused after it. */
class ExecutorPoolIT {
    /** An idle timeout that is long enough for the test to inspect an executor. */
    private static final Duration A_LOOK = Duration.ofSeconds(2);

    private static final ChildExecutor.IdlePolicy NEVER_EXPIRES =
            new ChildExecutor.IdlePolicy(4, Duration.ofDays(1), Duration.ofDays(1), Duration.ofDays(1), 0);

    @TempDir
    private Path directory;

    private final RecordingListener listener = new RecordingListener();
    private ChildExecutor executor = start(Path.of("."), ChildExecutor.IdlePolicy.defaults(0));

    private ChildExecutor start(Path at, ChildExecutor.IdlePolicy idlePolicy) {
        ChildCommandBuilder launch = ChildCommandBuilder.likeThisProcess(
                ChildExecutorIT.HEAP, ChildExecutorIT.SHORT_LIVED, Set.of(), Sandbox.NONE);
        return ChildExecutorIT.executor(at, listener, launch, idlePolicy);
    }

    private void restart(ChildExecutor.IdlePolicy idlePolicy) {
        executor.close();
        executor = start(directory, idlePolicy);
    }

    @BeforeEach
    void makeExecutor() {
        restart(ChildExecutor.IdlePolicy.defaults(0));
    }

    @AfterEach
    void closeExecutor() {
        executor.close();
    }

    private static JobDescription misbehaving(String job, String what) {
        return TestJobs.describe(TestJobs.request(TestJobs.Misbehaving.class, Map.of("what", what)), 8, 0).toBuilder()
                .setJob(job)
                .build();
    }

    /** The same job as a built-in job. */
    private static JobDescription builtIn(String job, String what) {
        JobDescription described = misbehaving(job, what);
        return described.toBuilder()
                .setRequest(described.getRequest().toBuilder().setProgram(JobRequests.builtIn("misbehaving")))
                .build();
    }

    private void keepSpare() {
        restart(ChildExecutor.IdlePolicy.defaults(1));
    }

    @Test
    void aSpareIsThereBeforeTheJobAndTakesIt() {
        keepSpare();
        await().until(() -> ChildExecutorIT.children().size() == 1);
        ProcessHandle spare = ChildExecutorIT.children().get(0);
        executor.describe(misbehaving(TestJobs.JOB, "behave"));
        executor.start(assignMap(0));

        assertThat(listener.awaitOutcome(map(0)).hasCommitted()).isTrue();
        assertThat(spare.isAlive()).isTrue();
        await().until(() -> ChildExecutorIT.children().size() == 2); // the next spare
        assertThat(ChildExecutorIT.children()).contains(spare);
        assertThat(directory.resolve("logs").resolve(map(0).getJob()).resolve("executor-1.log"))
                .exists();
    }

    @Test
    void aSpareThatHasDiedIsNotTaken() {
        keepSpare();
        await().until(() -> ChildExecutorIT.children().size() == 1);
        ProcessHandle spare = ChildExecutorIT.children().get(0);
        spare.destroyForcibly();
        await().until(() -> !spare.isAlive());
        executor.describe(misbehaving(TestJobs.JOB, "behave"));
        executor.start(assignMap(0));

        assertThat(listener.awaitOutcome(map(0)).hasCommitted()).isTrue();
    }

    @Test
    @LongForm
    void warmUpFilesAreDeleted() {
        keepSpare();
        Path warmth = directory.resolve("warm").resolve("1");
        await().until(() -> Files.exists(warmth));
        await().atMost(Timeouts.MEDIUM).until(() -> !Files.exists(warmth));
    }

    @Test
    void sparesDoNotWarmUpWhileThereIsWork() {
        keepSpare();
        await().until(() -> ChildExecutorIT.children().size() == 1);
        Path pause = directory.resolve("warm").resolve("pause");
        assertThat(pause).doesNotExist();
        executor.describe(misbehaving(TestJobs.JOB, "wait"));
        executor.start(assignMap(0));

        await().until(() -> Files.exists(pause));
        executor.stop(map(0));
        await().until(() -> !Files.exists(pause));
    }

    private ProcessHandle childOfJob(JobDescription described) throws Exception {
        ProcessHandle child = busyChildOf(described);
        executor.closeJob(described.getJob()).get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
        return child;
    }

    private ProcessHandle busyChildOf(JobDescription described) {
        executor.describe(described);
        executor.start(ChildExecutorIT.assign(described.getJob()));
        AttemptRef attempt = ChildExecutorIT.assign(described.getJob()).getAttempt();
        assertThat(listener.awaitOutcome(attempt).hasCommitted()).isTrue();
        return ChildExecutorIT.children().get(ChildExecutorIT.children().size() - 1);
    }

    @Test
    void theChildOfABuiltInJobServesTheNextOne() throws Exception {
        ProcessHandle first = childOfJob(builtIn("job-1", "behave"));
        ProcessHandle second = childOfJob(builtIn("job-2", "behave"));

        assertThat(second).isEqualTo(first);
        assertThat(directory.resolve("logs").resolve("job-2").resolve("executor-2.log"))
                .exists();
    }

    @Test
    void aChildThatFreezesInThePoolIsKilled() throws Exception {
        restart(NEVER_EXPIRES);
        ProcessHandle child = childOfJob(builtIn("job-1", "behave"));
        await().until(() -> ChildProcess.SILENT_CHECKS.containsKey(child.pid()));
        assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + child.pid())
                        .start()
                        .waitFor())
                .isZero();

        await().atMost(Timeouts.SHORT).until(() -> {
            ChildExecutor.checkSilence();
            return !child.isAlive() && !ChildProcess.SILENT_CHECKS.containsKey(child.pid());
        });
    }

    @Test
    void aChildThatHasRunUserCodeServesNoOtherJob() throws Exception {
        ProcessHandle first = childOfJob(misbehaving("job-1", "behave"));
        assertThat(first.isAlive()).isFalse();
        ProcessHandle second = childOfJob(builtIn("job-2", "behave"));

        assertThat(second.isAlive()).isTrue();
        assertThat(childOfJob(misbehaving("job-3", "behave"))).isNotEqualTo(second);
    }

    @Test
    void childIsNotReusedAfterItsJobIsResumedWithUserCode() throws Exception {
        restart(NEVER_EXPIRES);
        ProcessHandle child = busyChildOf(builtIn("job-1", "behave"));
        executor.describe(
                misbehaving("job-1", "behave").toBuilder().setVersion(1).build());
        executor.closeJob("job-1").get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);

        await().until(() -> !child.isAlive());
    }

    /** A retry needs a new JVM, because static state in the old one may remember the task's records. */
    @Test
    void retriedTaskGetsANewChild() throws Exception {
        ProcessHandle first = busyChildOf(misbehaving(TestJobs.JOB, "behave"));
        AttemptRef again = map(0).toBuilder().setNumber(1).build();
        executor.start(assignMap(0).toBuilder().setAttempt(again).build());

        assertThat(listener.awaitOutcome(again).hasCommitted()).isTrue();
        assertThat(first.isAlive()).isFalse();
    }

    @Test
    void taskThatEndedWhileItFetchedKeepsItsChild() throws Exception {
        executor.describe(TestJobs.describe(TestJobs.request(TestJobs.Digits.class, Map.of()), 2, 1));
        List<ProcessHandle> children = new ArrayList<>();
        for (int number = 0; number < 2; number++) {
            AttemptRef attempt =
                    TestJobs.reduce(0).toBuilder().setNumber(number).build();
            executor.start(assignMap(0).toBuilder().setAttempt(attempt).build());
            assertThat(listener.awaitOutcome(attempt).getReleased()).contains("map");
            children.add(ChildExecutorIT.children().getLast());
        }

        assertThat(ChildExecutorIT.children()).containsOnly(children.getFirst());
    }

    @ParameterizedTest
    @ValueSource(strings = {"leave-a-thread", "leave-a-property"})
    void childExitsAfterAJobThatLeaked(String what) throws Exception {
        ProcessHandle first = childOfJob(builtIn("job-1", what));
        await().until(() -> !first.isAlive());
        ProcessHandle second = childOfJob(builtIn("job-2", "behave"));

        assertThat(second).isNotEqualTo(first);
    }

    @Test
    @LongForm
    void unclaimedUsedChildExits() throws Exception {
        restart(new ChildExecutor.IdlePolicy(4, A_LOOK, A_LOOK, A_LOOK, 0));
        ProcessHandle first = childOfJob(builtIn("job-1", "behave"));
        await().until(() -> !first.isAlive());
        childOfJob(builtIn("job-2", "behave"));
    }

    @Test
    @LongForm
    void theLastUsedChildStaysWhileItsWorkerHasNoWork() throws Exception {
        restart(new ChildExecutor.IdlePolicy(4, A_LOOK, A_LOOK, Duration.ofDays(1), 0));
        ProcessHandle first = busyChildOf(builtIn("job-1", "behave"));
        ProcessHandle last = busyChildOf(builtIn("job-2", "behave"));
        executor.closeJob("job-1").get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
        executor.closeJob("job-2").get(Timeouts.SHORT.toSeconds(), TimeUnit.SECONDS);
        await().until(() -> !first.isAlive());
        assertThat(last.isAlive()).isTrue();

        executor.describe(misbehaving(TestJobs.JOB, "wait"));
        executor.start(assignMap(0));
        await().until(() -> !last.isAlive());
    }

    @Test
    @LongForm
    void aUsedChildEndsSoonerWhenItsWorkerWorksForOthers() throws Exception {
        restart(new ChildExecutor.IdlePolicy(4, Duration.ofDays(1), A_LOOK, Duration.ofDays(1), 0));
        ProcessHandle used = childOfJob(builtIn("job-1", "behave"));
        assertThat(used.isAlive()).isTrue();

        executor.describe(misbehaving(TestJobs.JOB, "wait"));
        executor.start(assignMap(0));
        await().until(() -> !used.isAlive() && ChildExecutorIT.children().size() == 1);
    }

    @Test
    @LongForm
    void aUsedChildGivesMemoryBackWhileItWaits() throws Exception {
        ProcessHandle child = childOfJob(builtIn("job-1", "fill"));
        assumeTrue(Files.exists(Path.of("/proc/self/status")), "only Linux says how much memory a process has");
        long used = residentKilobytes(child);
        await().until(() -> residentKilobytes(child) < used - (12 << 10));
    }

    private static long residentKilobytes(ProcessHandle process) throws IOException {
        return Files.readAllLines(Path.of("/proc", String.valueOf(process.pid()), "status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    /** Regression: an immediate response was lost while the child had no owner. */
    @Test
    void manyJobsInOneChildAllGetTheirAnswers() throws Exception {
        ProcessHandle first = childOfJob(builtIn("job-1", "behave"));
        for (int i = 2; i <= 25; i++) {
            assertThat(childOfJob(builtIn("job-" + i, "behave"))).isEqualTo(first);
        }
    }
}
