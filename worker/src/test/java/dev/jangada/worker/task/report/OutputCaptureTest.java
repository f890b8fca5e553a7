package dev.jangada.worker.task.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.internal.text.SecretMask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputCaptureTest {
    @Test
    void logMasksAValueThatWritesHaveDivided(@TempDir Path directory) throws IOException {
        try (AttemptLog log = new AttemptLog(directory.resolve("log"), SecretMask.of(List.of("tk-4f9a1c77")))) {
            for (byte each : "token tk-4f9a1c77 tk".getBytes(StandardCharsets.UTF_8)) {
                log.write(each);
            }
        }

        assertThat(directory.resolve("log")).hasContent("token *** tk");
    }

    @Test
    @SuppressWarnings("SystemOut")
    void attemptHasItsLogAfterAnotherHasClosedTheStreams(@TempDir Path directory) throws IOException {
        OutputCapture.install(System.out, null);
        System.out.close();
        System.err.close();

        try (AttemptLog log = new AttemptLog(directory.resolve("log"), SecretMask.NONE)) {
            OutputCapture.begin(log);
            System.out.print("out ");
            System.err.print("err");
            OutputCapture.end();
            assertThat(log.tail()).isEqualTo("out err");
        }
    }
}
