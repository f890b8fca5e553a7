package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.chaos.process.LoopDisk;
import dev.jangada.client.JobHandle;
import dev.jangada.integration.support.GeneratedRuns;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a sandboxed worker with two real file systems as its disks, of which one fails in the middle of a job. */
@Tag("processes")
@LongForm
class SeveralDisksIT {
    private static final String WORKER = "w1";
    private static final long DISK_BYTES = 32 << 20;

    @RegisterExtension
    static final JangadaCluster cluster = JangadaCluster.of(1, 2).slots(2).secured();

    private static final GeneratedRuns RUNS = new GeneratedRuns(cluster);

    @TempDir
    private Path directory;

    enum Fault {
        FULL,
        READ_ONLY,
        DEAD
    }

    @BeforeAll
    static void runUndisturbed() {
        Tool.LOOP_DISKS.require();
        Optional<String> obstacle = LoopDisk.unavailableReason();
        assumeTrue(obstacle.isEmpty(), () -> "no disk can be broken here, for " + obstacle.orElseThrow());
        RUNS.undisturbed();
    }

    private LoopDisk mount(String name) throws IOException {
        return LoopDisk.mount(directory.resolve(name + ".ext4"), DISK_BYTES, directory.resolve(name));
    }

    /** Returns the number of run files below a directory, or -1 if files were deleted during the scan. */
    private static long runFiles(Path below) {
        try (Stream<Path> files = Files.find(
                below,
                Integer.MAX_VALUE,
                (file, attributes) ->
                        attributes.isRegularFile() && file.toString().endsWith(".run"))) {
            return files.count();
        } catch (IOException | UncheckedIOException e) {
            return -1;
        }
    }

    private static void restartWorker() {
        int before = RUNS.worker(WORKER).recentLosses();
        cluster.restart(WORKER);
        cluster.awaitThat(
                "the worker has joined again",
                () -> RUNS.worker(WORKER).recentLosses() > before
                        && RUNS.worker(WORKER).attached());
    }

    @ParameterizedTest
    @EnumSource
    void workerContinuesOnItsOtherDisk(Fault fault) throws IOException {
        try (LoopDisk bad = mount("bad");
                LoopDisk unused = mount("good")) {
            try {
                cluster.cluster()
                        .overrideOptions(
                                WORKER,
                                options -> options.withArguments(
                                        "--disks", directory.resolve("bad") + "," + directory.resolve("good")));
                restartWorker();
                failDuringAJob(fault, bad);
                assertUsesTheGoodDisk(fault + "-later");
                restartWorker();
                assertUsesTheGoodDisk(fault + "-restarted");
            } finally {
                cluster.cluster().resetOptions(WORKER);
                restartWorker();
            }
        }
    }

    private void failDuringAJob(Fault fault, LoopDisk bad) throws IOException {
        // While the good disk is nearly full, all outputs go to the other one.
        Path filler = directory.resolve("good/nearly");
        Files.write(filler, new byte[(int) directory.resolve("good").toFile().getUsableSpace() - (512 << 10)]);
        JobHandle job = RUNS.startGated(fault.name());
        assertThat(runFiles(directory.resolve("bad"))).isPositive();
        assertThat(runFiles(directory.resolve("good"))).isZero();
        assertThat(runFiles(cluster.cluster().home(WORKER))).isZero();
        Files.delete(filler);
        switch (fault) {
            case FULL -> bad.fill();
            case READ_ONLY -> bad.makeReadOnly();
            case DEAD -> bad.cutPower();
        }
        RUNS.openGate(fault.name());
        RUNS.awaitSame(fault.name(), job);
    }

    private void assertUsesTheGoodDisk(String name) throws IOException {
        JobHandle job = RUNS.startGated(name);
        cluster.awaitThat("the good disk has outputs", () -> runFiles(directory.resolve("good")) > 0);
        RUNS.openGate(name);
        assertThat(RUNS.awaitSame(name, job).attempts().failed()).isZero();
        assertThat(cluster.log(WORKER)).contains("disk=" + directory.resolve("bad"));
        cluster.awaitThat("the outputs are deleted", () -> runFiles(directory.resolve("good")) == 0);
    }
}
