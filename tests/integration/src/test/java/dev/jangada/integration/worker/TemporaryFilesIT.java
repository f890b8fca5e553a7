package dev.jangada.integration.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.chaos.process.LoopDisk;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an embedded job on a machine whose temporary directory is small, as a tmpfs often is. */
@Tag("processes")
class TemporaryFilesIT {
    private static final long SMALL = 30 << 20;

    @TempDir
    private Path directory;

    private record End(int code, String said) {}

    private End count(Path temporary) throws IOException, InterruptedException {
        String launcher = System.getProperty("jangada.launcher", "");
        Path text = Files.writeString(directory.resolve("text"), "a b a\n");
        ProcessBuilder command = new ProcessBuilder(
                launcher,
                "run",
                "wordcount",
                text.toString(),
                "--output",
                directory.resolve("out").toString());
        command.environment().put("TMPDIR", temporary.toString());
        Process process = command.redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new End(process.waitFor(), said);
    }

    @Test
    void lackOfSpaceIsReportedAndTmpdirSelectsAnotherDirectory() throws Exception {
        Tool.LOOP_DISKS.require();
        assumeTrue(
                LoopDisk.unavailableReason().isEmpty(),
                () -> "no disk can be made here, for " + LoopDisk.unavailableReason());
        Path small = directory.resolve("small");
        try (LoopDisk disk = LoopDisk.mount(directory.resolve("image"), SMALL, small)) {
            assertThat(disk.isDead()).isFalse();
            End refused = count(small);
            assertThat(refused.code()).as(refused.said()).isEqualTo(1);
            assertThat(refused.said())
                    .contains("needs 100 MiB for temporary files, and " + small, "choose another directory with TMPDIR")
                    .doesNotContain("\tat ");
        }
        End counted = count(Files.createDirectory(directory.resolve("large")));
        assertThat(counted.code()).as(counted.said()).isZero();
        assertThat(directory.resolve("out/part-r-00000")).hasContent("a\t2\nb\t1");
    }
}
