package dev.jangada.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopDiskIT {
    private static final long BYTES = 64 << 20;

    @TempDir
    private Path directory;

    /** Otherwise the next power cut would fill the disk again, and its node could not start. */
    @Test
    void roomThatWasMadeOutlastsAPowerCut() throws IOException {
        Tool.LOOP_DISKS.require();
        assumeTrue(
                LoopDisk.unavailableReason().isEmpty(),
                () -> "no disk can be made here, for " + LoopDisk.unavailableReason());
        Path place = directory.resolve("place");
        try (LoopDisk disk = LoopDisk.mount(directory.resolve("image"), BYTES, place)) {
            disk.fill();
            assertThat(Files.getFileStore(place).getUsableSpace()).isZero();
            disk.free();
            disk.cutPower();
            disk.remount();
            assertThat(Files.getFileStore(place).getUsableSpace()).isGreaterThan(BYTES / 2);
        }
    }
}
