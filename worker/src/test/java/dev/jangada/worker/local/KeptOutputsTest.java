package dev.jangada.worker.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.engine.run.RunWriter;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.Resources;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.worker.attempt.AttemptNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which outputs a worker's next process finds. */
@EnabledOnOs(OS.LINUX)
class KeptOutputsTest {
    private static final long EPOCH = 3;
    private static final AttemptRef MAP = AttemptNames.ref("job-1", TaskStage.MAP, 0, 0);
    private static final AttemptRef REDUCE = AttemptNames.ref("job-1-2", TaskStage.REDUCE, 5, 1);

    @TempDir
    private Path base;

    private WorkerDirectory open(String id, boolean hasDisk) throws Exception {
        WorkerDirectory worker = WorkerDirectory.open(base.resolve(id), id);
        worker.useDisks(hasDisk ? List.of(Files.createDirectories(base.resolve("disk"))) : List.of());
        return worker;
    }

    private static Path path(Path root, long epoch, AttemptRef output) {
        return JobDirectory.of(root, epoch, output.getJob()).mapOutput(output);
    }

    private static Path write(Path root, long epoch, AttemptRef output) throws IOException {
        Path file = path(root, epoch, output);
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        try (RunWriter run = new RunWriter(file, 1)) {
            run.append(new byte[] {1}, 0, 1, new byte[] {2}, 0, 1);
            run.endPartition();
            run.finish();
        }
        return file;
    }

    private static void write(Path first, List<Path> disks, AttemptRef output) throws IOException {
        Path file = write(disks.isEmpty() ? first : disks.get(0), EPOCH, output);
        if (!disks.isEmpty()) {
            JobDirectory.of(first, EPOCH, output.getJob()).link(file, output);
        }
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void discardedOutputIsDeletedOnAnyDiskAndInASandbox(boolean hasSandbox, boolean hasDisk) throws Exception {
        try (WorkerDirectory worker = open("w1", hasDisk)) {
            Path first = worker.path();
            List<Path> disks = worker.disks();
            if (hasSandbox) {
                SandboxDirectory sandbox = SandboxDirectory.create(first, worker.memory(), disks);
                sandbox.assign("job-1");
                first = sandbox.writable();
                disks = sandbox.writableDisks();
            }
            write(first, disks, MAP);
            write(first, disks, REDUCE);

            worker.discard(EPOCH, REDUCE);

            assertThat(path(first, EPOCH, MAP)).exists();
            try (Stream<Path> files = Files.walk(base)) {
                assertThat(files).noneMatch(file -> file.endsWith("reduce-5-1.run"));
            }
        }
    }

    @Test
    void cacheOfDataSetsIsKeptUntilTheDiskIsFull() throws Exception {
        try (WorkerDirectory worker = open("w1", false)) {
            Path cache = Files.createDirectories(worker.path().resolve(WorkerDirectory.CACHE));
            Path part = Files.writeString(cache.resolve("part"), "bytes");
            Resources.Builder disk = Resources.newBuilder().setDiskBytes(1_000);

            worker.emptyCacheIfFull(disk.setDiskFreeBytes(500).build());
            assertThat(part).exists();
            worker.emptyCacheIfFull(disk.setDiskFreeBytes(5).build());
            assertThat(cache).isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void outputsOutliveTheirProcessOnAnyDiskAndInASandbox(boolean hasSandbox, boolean hasDisk) throws Exception {
        try (WorkerDirectory worker = open("w1", hasDisk)) {
            if (hasSandbox) {
                SandboxDirectory sandbox = SandboxDirectory.create(worker.path(), worker.memory(), worker.disks());
                sandbox.assign("job-1");
                write(sandbox.writable(), sandbox.writableDisks(), MAP);
                write(sandbox.writable(), sandbox.writableDisks(), REDUCE);
                worker.keepOutputs();
                sandbox.release();
            } else {
                write(worker.path(), worker.disks(), MAP);
                write(worker.path(), worker.disks(), REDUCE);
            }
        }
        open("w2", hasDisk).close(); // Another worker of the host starts first.
        try (WorkerDirectory worker = open("w1", hasDisk)) {
            KeptOutputs kept = worker.recoverOutputs();
            assertThat(kept.epoch()).isEqualTo(EPOCH);
            assertThat(kept.outputs()).containsExactlyInAnyOrder(MAP, REDUCE);

            SandboxDirectory next = SandboxDirectory.create(worker.path(), worker.memory(), worker.disks());
            next.addKeptOutputs("job-1");
            assertThat(path(next.writable(), EPOCH, REDUCE)).hasSameBinaryContentAs(path(worker.path(), EPOCH, REDUCE));
            next.release();
            assertThat(path(worker.path(), EPOCH, REDUCE)).exists();
            worker.forgetEpoch(EPOCH);
        }
        assertThat(base.resolve("w1/epochs")).isEmptyDirectory();
        if (hasDisk) {
            try (var left = Files.walk(base.resolve("disk"))) {
                assertThat(left).hasSize(2); // The disk, and the empty directory of all workers.
            }
        }
    }

    @Test
    void fileThatAPowerCutHasDamagedAtAnyByteIsNotOffered() throws Exception {
        open("w1", false).close();
        byte[] whole = Files.readAllBytes(write(base.resolve("w1"), EPOCH, MAP));
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, at))) {
                Path file = Files.write(write(base.resolve("w1"), EPOCH, MAP), damaged);
                assertThat(KeptOutputs.recover(List.of(base.resolve("w1"))).outputs())
                        .as("byte " + at)
                        .isEmpty();
                assertThat(file).doesNotExist();
            }
        }
    }

    @Test
    void allOtherFilesOfAttemptsAreDeleted() throws Exception {
        try (WorkerDirectory worker = open("w1", false)) {
            Path older = write(worker.path(), EPOCH - 1, REDUCE);
            Path malformed = write(
                    worker.path(), EPOCH, MAP.toBuilder().setJob("job-1-0").build());
            write(worker.path(), EPOCH, MAP);
            Path scratch = JobDirectory.of(worker.path(), EPOCH, "job-1").makeWork(MAP);
            assertThat(worker.recoverOutputs()).isEqualTo(new KeptOutputs(EPOCH, List.of(MAP)));
            assertThat(List.of(older, malformed, scratch))
                    .allSatisfy(file -> assertThat(file).doesNotExist());
        }
    }

    @Test
    void sandboxedJobCannotForgeTheOutputOfAnother() throws Exception {
        try (WorkerDirectory worker = open("w1", false)) {
            SandboxDirectory sandbox = SandboxDirectory.create(worker.path(), worker.memory(), List.of());
            sandbox.assign("job-1");
            write(sandbox.writable(), EPOCH, MAP);
            write(sandbox.writable(), EPOCH, MAP.toBuilder().setJob("job-12").build());
        }
        try (WorkerDirectory worker = open("w1", false)) {
            assertThat(worker.recoverOutputs().outputs()).containsExactly(MAP);
        }
    }
}
