package dev.jangada.worker.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.common.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateDirectoriesTest {
    private static String modeOf(Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
    }

    @Test
    void newDirectoriesArePrivateAndExistingOnesAreUnchanged(@TempDir Path base) throws Exception {
        Files.setPosixFilePermissions(base, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createDirectories(base.resolve("a/b"), Platform.ownerOnly());
        assertThat(modeOf(base.resolve("a/b"))).isEqualTo("rwx------");
        assertThat(modeOf(base.resolve("a"))).isEqualTo("rwx------");
        Files.createDirectories(base, Platform.ownerOnly());
        assertThat(modeOf(base)).isEqualTo("rwxr-xr-x");
    }

    @Test
    void workerDirectoryIsPrivate(@TempDir Path base) throws Exception {
        try (WorkerDirectory opened = WorkerDirectory.open(base.resolve("w1"), "w1")) {
            assertThat(modeOf(base.resolve("w1"))).isEqualTo("rwx------");
        }
    }
}
