package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.hook.Hook.Position;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.chaos.process.LoopDisk;
import dev.jangada.client.JobFailedException;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.integration.jobs.LongArguments;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests failures of the disk of a master, of a worker, or of the output, in the middle of a job. */
@Tag("processes")
class DiskFaultIT {
    private static final String OUTPUTS = "out";
    private static final long OUTPUTS_BYTES = 8 << 20;
    private static final String NO_SPACE = "No space left on device";

    @RegisterExtension
    static final JangadaCluster cluster =
            JangadaCluster.of(3, 2).slots(3).inProcess().ownDisks();

    private static final GeneratedRuns RUNS = new GeneratedRuns(cluster);

    /** Injects a fault into a disk. */
    @FunctionalInterface
    private interface Harm {
        void to(LoopDisk disk) throws IOException;
    }

    @BeforeAll
    static void runUndisturbed() {
        Tool.LOOP_DISKS.require();
        Optional<String> obstacle = cluster.disks().unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "no disk can be broken here, for " + obstacle.orElseThrow());
        RUNS.undisturbed();
    }

    /** Grows the Raft log beyond its preallocated space. The remaining masters must keep all of it. */
    private static void lengthenLog() {
        for (int number = 1; number <= 3; number++) {
            cluster.submit(LongArguments.job());
        }
    }

    private static void assertEndsAndComesBack(String victim, String name, Harm harm, String why) throws IOException {
        JobHandle job = RUNS.startGated(name);
        LoopDisk disk = cluster.disks().of(victim);
        harm.to(disk);
        lengthenLog();
        cluster.awaitThat(
                victim + " has ended", () -> cluster.cluster().pid(victim).isEmpty());
        assertThat(cluster.log(victim))
                .contains(
                        "this master exits with exit code 74: master " + victim + " could not write log entry",
                        " in " + cluster.cluster().home(victim) + " (" + why + ", and start the master again");
        assertThat(cluster.leader()).isNotEqualTo(victim);
        RUNS.openGate(name);
        assertThat(RUNS.awaitSame(name, job).attempts().failed()).isZero();

        cluster.disks().restore();
        cluster.start(victim);
        cluster.awaitHealthy();
    }

    @Test
    @Tag("scenario:storage-full-leader")
    void leaderWhoseDiskIsFullEndsAndComesBackOnceThereIsRoom() throws IOException {
        assertEndsAndComesBack(cluster.leader(), "full-leader", LoopDisk::fill, NO_SPACE + "): free some space there");
    }

    @Test
    @Tag("scenario:storage-full-follower")
    void followerWhoseDiskIsFullEndsAndTheJobDoesNotNotice() throws IOException {
        assertEndsAndComesBack(
                cluster.followers().get(0), "full-follower", LoopDisk::fill, NO_SPACE + "): free some space there");
    }

    @Test
    @LongForm
    @Tag("scenario:storage-read-only")
    void leaderWhoseDiskIsReadOnlyEndsAndComesBackOnceItIsNot() throws IOException {
        assertEndsAndComesBack(
                cluster.leader(),
                "read-only-leader",
                LoopDisk::makeReadOnly,
                "Read-only file system): check the disk, mount it writable");
    }

    private static void assertTheOtherWorkerDoesIt(String name, Harm harm, String sentence) throws IOException {
        JobHandle job = RUNS.startGated(name);
        String victim = RUNS.busyWorker();
        harm.to(cluster.disks().of(victim));
        RUNS.openGate(name);
        RUNS.awaitSameWithWorkDoneAgain(name, job);
        assertThat(job.explain().tasks())
                .flatExtracting(task -> task.attempts())
                .anySatisfy(attempt -> {
                    assertThat(attempt.worker()).isEqualTo(victim);
                    assertThat(attempt.endReason())
                            .contains(
                                    sentence.formatted(victim, cluster.cluster().home(victim)));
                });
    }

    @Test
    @Tag("scenario:storage-full-spill")
    void mapsOfAWorkerWhoseDiskIsFullRunElsewhere() throws IOException {
        assertTheOtherWorkerDoesIt(
                "full-spill", LoopDisk::fill, "the disk of worker %s is full (%s): free some space there");
    }

    @Test
    @Tag("scenario:storage-read-only")
    void mapsOfAWorkerWhoseDiskIsReadOnlyRunElsewhere() throws IOException {
        assertTheOtherWorkerDoesIt(
                "read-only-worker",
                LoopDisk::makeReadOnly,
                "the disk of worker %s is read-only (%s): check the disk and mount it writable");
    }

    private static LoopDisk mountOutputs() throws IOException {
        Path image = cluster.data().resolve("outputs.ext4");
        return LoopDisk.mount(image, OUTPUTS_BYTES, cluster.data().resolve(OUTPUTS));
    }

    private static List<String> outputs() {
        try (Stream<Path> files = Files.list(cluster.data().resolve(OUTPUTS))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new AssertionError("cannot look at the outputs", e);
        }
    }

    private static void assertFailsForWantOfRoom(JobHandle job, String what) {
        JobFailedException failed = catchThrowableOfType(JobFailedException.class, job::await);
        assertThat(failed).isNotNull();
        assertThat(job.status().reason())
                .contains(what, cluster.data().resolve(OUTPUTS).toString(), NO_SPACE)
                .doesNotContain("\n");
        cluster.awaitThat(
                "nothing but what fills the disk is left of it", () -> outputs().equals(List.of("filler")));
    }

    @Test
    @Tag("scenario:storage-full-output")
    void jobWhoseOutputHasNoRoomFailsAndRunsOnceThereIsSome() throws IOException {
        String name = OUTPUTS + "/full";
        try (LoopDisk disk = mountOutputs()) {
            JobHandle writes = cluster.submit(RUNS.gatedJob(name).holdFor(Duration.ZERO));
            RUNS.awaitOnlyGated(writes);
            disk.fill();
            RUNS.openGate(name);
            assertFailsForWantOfRoom(writes, "Cannot write ");
            disk.fill();
            assertFailsForWantOfRoom(RUNS.start(name), "Cannot create the output ");
            disk.free();
            RUNS.awaitSame(name, RUNS.start(name));
            assertThat(outputs()).containsExactly("full");
        }
    }

    @Test
    void fullOutputStorageHoldsAJobAtOnce() throws IOException {
        String name = OUTPUTS + "/held";
        try (LoopDisk disk = mountOutputs()) {
            JobHandle job = RUNS.startGated(name);
            disk.fill();
            RUNS.openGate(name);
            JobStatus end = job.watch(status -> {});
            assertThat(end.state())
                    .as("%s%n%s", end.reason(), end.failureLogTail())
                    .isEqualTo(JobState.HELD);
            assertThat(end.reason()).contains(NO_SPACE);

            disk.free();
            job.resume(JobHandle.ResumeOptions.NONE);
            RUNS.awaitSame(name, job);
            assertThat(outputs()).containsExactly("held");
        }
    }

    /** The host of the output loses power after the rename and before the directory is synced. */
    @Test
    @Tag("scenario:storage-power-cut-publish")
    void powerCutBetweenPublishingAndTheSyncOfTheDirectoryLosesNothing() throws IOException {
        String name = OUTPUTS + "/cut";
        Hook renamed = Hook.pause("dev.jangada.storage.local.LocalPublication#swap", Position.EXIT);
        try (LoopDisk disk = mountOutputs()) {
            cluster.workers().forEach(worker -> cluster.hook(worker, renamed));
            JobHandle job = RUNS.start(name);
            cluster.awaitThat(
                    "the output is renamed",
                    () -> cluster.workers().stream()
                            .anyMatch(worker -> cluster.cluster().hooks(worker).timesReached(renamed) > 0));
            assertThat(job.status().state()).isEqualTo(JobState.PUBLISHING);
            disk.cutPower();
            cluster.workers().forEach(cluster::kill);
            disk.remount();
            cluster.workers().forEach(cluster::unhook);
            cluster.workers().forEach(cluster::start);
            RUNS.awaitSame(name, job);
            assertThat(outputs()).containsExactly("cut");
        }
    }

    @Test
    @LongForm
    @Tag("scenario:storage-power-cut-publish")
    void outputOfAJobThatHasSucceededSurvivesAPowerCut() throws IOException {
        String name = OUTPUTS + "/kept";
        try (LoopDisk disk = mountOutputs()) {
            RUNS.awaitSame(name, RUNS.start(name));
            disk.cutPower();
            disk.remount();
            RUNS.assertSameParts(name);
            assertThat(RUNS.output(name)).isDirectoryContaining("glob:**_SUCCESS");
        }
    }
}
