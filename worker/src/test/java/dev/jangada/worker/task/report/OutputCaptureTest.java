package dev.jangada.worker.task.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputCaptureTest {

    @Test
    @SuppressWarnings("SystemOut")
    void attemptHasItsLogAfterAnotherHasClosedTheStreams(@TempDir Path directory) throws IOException {
        OutputCapture.install(System.out, null);
        System.out.close();
        System.err.close();

        try (AttemptLog log = new AttemptLog(directory.resolve("log"))) {
            OutputCapture.begin(log);
            System.out.print("out ");
            System.err.print("err");
            OutputCapture.end();
            assertThat(log.tail()).isEqualTo("out err");
        }
    }
}
