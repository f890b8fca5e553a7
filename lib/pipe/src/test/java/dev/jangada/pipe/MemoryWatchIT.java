package dev.jangada.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Watches real processes. A directory stands in for the control group of their container. */
@EnabledOnOs(OS.LINUX)
class MemoryWatchIT {
    private static final long MIB = 1 << 20;
    private static final long LIMIT = 3_072 * MIB;

    @TempDir
    private Path mount;

    @BeforeEach
    void createContainer() throws IOException {
        Files.createDirectory(mount.resolve("pod"));
        Files.writeString(mount.resolve("groups"), "1:name=systemd:/\n0::/pod\n");
        write("memory.oom.group", 1);
        write("memory.max", LIMIT);
        write("memory.current", LIMIT);
        write("memory.stat", "anon 1\nfile 9\nshmem 9\nactive_file 0\ninactive_file " + MIB + "\nslab_reclaimable 0");
    }

    private void write(String file, Object value) throws IOException {
        Files.writeString(mount.resolve("pod").resolve(file), value + "\n");
    }

    private Optional<ContainerMemory> container() {
        return ContainerMemory.find(mount.resolve("groups"), mount);
    }

    @Test
    void pageCacheIsFreeAndOnlyAContainerThatDiesAsAWholeCounts() throws IOException {
        assertThat(container().orElseThrow().freeBytes()).isEqualTo(MIB);
        write("memory.max", "max");
        assertThat(container().orElseThrow().freeBytes()).isEqualTo(Long.MAX_VALUE);
        write("memory.oom.group", 0);
        assertThat(container()).isEmpty();
    }

    /** Starts a shell whose child holds about this many bytes. */
    private static Process holding(long bytes) throws IOException {
        String child = "x=$(head -c " + bytes + " /dev/zero | tr '\\0' x); echo; read -r unused";
        Process supervisor = new ProcessBuilder("sh", "-c", "sh -c \"$0\"; exit", child).start();
        assertThat(supervisor.getInputStream().read()).isEqualTo('\n');
        return supervisor;
    }

    @Test
    void largeCommandWithoutAReservationIsKilledBeforeItsContainerIsFull() throws Exception {
        Process small = holding(1);
        Process large = holding(20 * MIB);
        try {
            MemoryWatch ofSmall = new MemoryWatch(small, container());
            MemoryWatch ofLarge = new MemoryWatch(large, container());

            await().atMost(Timeouts.SHORT).until(() -> !large.isAlive());

            assertThatThrownBy(() -> ofLarge.check("the command", ExitCodes.SIGKILL))
                    .hasMessageContainingAll("ran out of memory", "its container has only 1 MiB left");
            assertThat(small.isAlive()).isTrue();
            ofSmall.check("the command", 0);
        } finally {
            for (Process each : new Process[] {small, large}) {
                each.getOutputStream().close();
                each.waitFor();
            }
        }
    }
}
