package dev.jangada.storage.fs;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteBehindTest {

    @TempDir
    private Path work;

    private FileChannel channel() throws IOException {
        return FileChannel.open(work.resolve("part"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    @Test
    void failedSyncIsReportedLater() throws Exception {
        FileChannel channel = channel();
        WriteBehind writeBehind = new WriteBehind(channel);
        channel.close(); // Makes every sync fail.
        writeBehind.grown(WriteBehind.STEP_BYTES);
        assertThatExceptionOfType(IOException.class).isThrownBy(writeBehind::await);
    }

    @Test
    void smallFileIsNotSyncedEarly() throws Exception {
        FileChannel channel = channel();
        WriteBehind writeBehind = new WriteBehind(channel);
        channel.close();
        writeBehind.grown(WriteBehind.STEP_BYTES - 1);
        assertThatNoException().isThrownBy(writeBehind::await);
    }
}
