package dev.jangada.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.Command;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.UploadResult;
import dev.jangada.core.state.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** In each test, w1 has a disk of 100 GB, of which 80 are free at first. */
class DiskReliefTest {
    private static final long GB = 1_000_000_000L;
    private static final long LONG = 2 * DiskRelief.UPLOAD_WAIT_MILLIS;

    private final TestCluster world = new TestCluster();
    private final WorkerRef w1 = world.worker("w1");
    private final Map<WorkerId, DiskRelief.Measurement> disks = new TreeMap<>();
    private DiskRelief relief = new DiskRelief();
    private long now;

    DiskReliefTest() {
        world.planToPublish();
        measure(w1, 100 * GB, 80 * GB);
    }

    private DiskRelief.Advice measure(WorkerRef worker, long size, long free) {
        disks.put(worker.worker(), new DiskRelief.Measurement(size, free, free < GB));
        return advice();
    }

    private DiskRelief.Advice advice() {
        Map<WorkerId, Long> free = new TreeMap<>();
        disks.forEach((worker, disk) -> free.put(worker, disk.freeBytes()));
        Map<WorkerId, Long> full = new TreeMap<>(free);
        full.values().removeIf(bytes -> bytes >= GB);
        Availability availability = Availability.of(world.state(), List.of(), full, Set.of(), Map.of())
                .with(DiskSpace.of(free));
        return relief.update(world.state(), availability, disks, now);
    }

    private void upgrade() {
        world.apply(new Command.RaiseFormat(LogFormat.SECOND));
    }

    /** Lets time pass, and returns the commands that were due. */
    private List<Command.ReclaimDisk> pass(long millis) {
        List<Command.ReclaimDisk> due = new ArrayList<>();
        for (long end = now + millis; now < end; ) {
            now += 5_000;
            advice().reclaim().ifPresent(due::add);
        }
        return due;
    }

    private AttemptId commit(JobId job, int map, WorkerRef worker, long bytes) {
        AttemptId attempt = world.run(new TaskId(job, TaskKind.MAP, map), worker);
        world.apply(new Command.CommitAttempt(
                attempt,
                worker,
                new AttemptResult.Mapped(CounterSet.EMPTY, bytes, Optional.empty(), ShuffleSize.NONE, 0)));
        return attempt;
    }

    /** Returns a job with one more map to run, whose storage has refused its output on w1. */
    private JobId holding(long bytes) {
        JobId job = world.planned(w1, 2, 1);
        report(commit(job, 0, w1, bytes), UploadResult.REFUSED);
        return job;
    }

    private void report(AttemptId output, UploadResult result) {
        world.apply(new Command.ReportUpload(output, w1, result, ""));
    }

    private List<AttemptId> spare() {
        return SpareFiles.on(world.state(), Set.of(w1.worker())).getOrDefault(w1.worker(), List.of());
    }

    private List<AttemptId> uploads() {
        return Uploads.dueToFreeSpace(world.state(), world.state().trusted(w1).orElseThrow(), 10).stream()
                .map(Attempt::id)
                .toList();
    }

    @Test
    void fullWorkerStoresTheLargestJobFirstAndThenDeletesWhatIsStored() {
        AttemptId small = commit(world.planned(w1, 2, 1), 0, w1, GB);
        AttemptId large = commit(world.planned(w1, 2, 1), 0, w1, 79 * GB);
        assertThat(advice().shortOfSpace()).isEmpty();
        assertThat(measure(w1, 100 * GB, 0).shortOfSpace()).containsExactly(w1.worker());
        assertThat(uploads()).containsExactly(large, small);
        assertThat(spare()).isEmpty();

        report(large, UploadResult.STORED);
        report(small, UploadResult.REFUSED);
        assertThat(uploads()).isEmpty();
        assertThat(spare()).containsExactly(large);
    }

    @Test
    void storedFileStaysWhileAReduceOnItsHostMayReadIt() {
        JobId job = world.planned(w1, 1, 1);
        AttemptId output = commit(job, 0, w1, GB);
        report(output, UploadResult.STORED);
        WorkerRef neighbor = world.worker("w2");
        AttemptId reduce = world.run(new TaskId(job, TaskKind.REDUCE, 0), neighbor);
        assertThat(spare()).isEmpty();
        world.fail(reduce, neighbor);
        assertThat(spare()).containsExactly(output);
    }

    @Test
    void filesOfAStoppedJobAreSpareBeforeItsCleanupAndAResultThatIsNeededIsNot() {
        world.planWithNextStep(StepId.first(world.submit()), w1, 1);
        commit(new JobId("job-1"), 0, w1, GB);
        JobId cancelled = world.planned(w1, 2, 1);
        AttemptId output = commit(cancelled, 0, w1, GB);
        world.apply(new Command.CancelJob(cancelled, ""));
        assertThat(spare()).containsExactly(output);
    }

    @Test
    void onlyTheLargestJobIsStoppedIfNothingCanBeStored() {
        upgrade();
        holding(30 * GB);
        JobId largest = holding(50 * GB);
        measure(w1, 100 * GB, 0);
        assertThat(pass(DiskRelief.BLOCKED_WAIT_MILLIS - 5_000)).isEmpty();
        List<Command.ReclaimDisk> due = pass(5_000);
        assertThat(due).containsExactly(new Command.ReclaimDisk(largest, w1.worker(), 50 * GB, true));

        world.apply(due.get(0));
        assertThat(pass(10_000)).isEmpty();
        measure(w1, 100 * GB, 50 * GB);
        assertThat(pass(LONG)).isEmpty();
    }

    @Test
    void pausedJobKeepsItsFilesUntilAnotherJobWaitsForTheSpace() {
        upgrade();
        JobId paused = holding(80 * GB);
        world.apply(new Command.PauseJob(paused));
        measure(w1, 100 * GB, 0);
        assertThat(pass(LONG)).isEmpty();
        world.submit();
        assertThat(pass(DiskRelief.BLOCKED_WAIT_MILLIS + 5_000))
                .containsExactly(new Command.ReclaimDisk(paused, w1.worker(), 80 * GB, true));
    }

    @Test
    void jobWhoseNextTaskHasNoSpaceBesideItsOwnOutputsMayBeHeld() {
        upgrade();
        JobId job = holding(60 * GB);
        assertThat(measure(w1, 100 * GB, 20 * GB).shortOfSpace()).containsExactly(w1.worker());
        assertThat(pass(DiskRelief.BLOCKED_WAIT_MILLIS))
                .containsExactly(new Command.ReclaimDisk(job, w1.worker(), 60 * GB, false));
    }

    @Test
    void uploadsThatNeverFinishGetMoreTime() {
        upgrade();
        commit(world.planned(w1, 2, 1), 0, w1, 80 * GB);
        measure(w1, 100 * GB, 0);
        assertThat(pass(DiskRelief.UPLOAD_WAIT_MILLIS - 5_000)).isEmpty();
        assertThat(pass(5_000)).hasSize(1);
    }

    @Test
    void noJobIsStoppedForADiskThatSomethingElseHasFilled() {
        upgrade();
        holding(2 * GB);
        world.submit();
        measure(w1, 100 * GB, 0);
        assertThat(pass(LONG)).isEmpty();
        relief = new DiskRelief();
        assertThat(pass(LONG)).as("by a new leader").isEmpty();
    }

    @Test
    void jobThatTakesTheLastSpaceOfANearlyFullDiskIsStopped() {
        upgrade();
        measure(w1, 100 * GB, GB / 2);
        holding(GB / 2);
        measure(w1, 100 * GB, 0);
        assertThat(pass(DiskRelief.BLOCKED_WAIT_MILLIS)).hasSize(1);
    }

    @Test
    void newLeaderStopsAJobThatHasFilledADisk() {
        upgrade();
        holding(80 * GB);
        relief = new DiskRelief();
        measure(w1, 100 * GB, 0);
        assertThat(pass(DiskRelief.BLOCKED_WAIT_MILLIS)).hasSize(1);
    }

    @Test
    void outputsOfAllWorkersOnOneDiskAddUp() {
        upgrade();
        JobId job = world.planned(w1, 6, 1);
        for (int i = 0; i < 5; i++) {
            WorkerRef worker = world.worker("w" + (i + 2));
            measure(worker, 100 * GB, 80 * GB);
            world.apply(new Command.ReportUpload(commit(job, i, worker, 16 * GB), worker, UploadResult.REFUSED, ""));
            disks.replaceAll((id, disk) -> new DiskRelief.Measurement(100 * GB, 0, true));
        }
        advice();
        assertThat(pass(DiskRelief.BLOCKED_WAIT_MILLIS))
                .containsExactly(new Command.ReclaimDisk(job, w1.worker(), 80 * GB, false));
    }

    @Test
    void noJobIsStoppedWhileAnotherWorkerHasSpace() {
        upgrade();
        holding(80 * GB);
        measure(w1, 100 * GB, 0);
        measure(world.worker("w2"), 200 * GB, 200 * GB);
        assertThat(pass(LONG)).isEmpty();
    }

    @Test
    void noJobIsStoppedWhileAnAttemptMayStillFreeTheSpace() {
        upgrade();
        world.run(new TaskId(holding(80 * GB), TaskKind.MAP, 1), w1);
        world.submit();
        measure(w1, 100 * GB, 0);
        assertThat(pass(LONG)).isEmpty();
    }

    @Test
    void mastersOfThePreviousReleaseGetNoCommand() {
        holding(80 * GB);
        measure(w1, 100 * GB, 0);
        assertThat(pass(LONG)).isEmpty();
    }
}
