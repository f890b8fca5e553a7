package dev.jangada.worker.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.worker.attempt.AttemptControl;
import dev.jangada.worker.task.report.AttemptLog;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a file that blocks an attempt does not block the worker. */
class BlockedAttemptTest {

    /** Behaves like a file channel on a hung mount: closing it waits for the read, which ignores interrupts. */
    private static final class HungChannel extends AbstractInterruptibleChannel {
        private final Semaphore answers = new Semaphore(0);

        void read() {
            begin();
            answers.acquireUninterruptibly();
        }

        @Override
        protected void implCloseChannel() {
            answers.acquireUninterruptibly();
        }
    }

    @Test
    void stopDoesNotWaitForStorageThatHangs() {
        AttemptControl control = new AttemptControl();
        HungChannel channel = new HungChannel();
        Thread attempt = new Thread(() -> {
            control.enter();
            channel.read();
        });
        attempt.start();
        try {
            await().atMost(Timeouts.SHORT).until(channel.answers::hasQueuedThreads);
            assertTimeoutPreemptively(Timeouts.SHORT, control::stop);
            await().atMost(Timeouts.SHORT).until(() -> channel.answers.getQueueLength() == 2);
            assertTimeoutPreemptively(
                    Timeouts.SHORT, () -> assertThat(control.isRunBy(attempt)).isTrue());
        } finally {
            channel.answers.release(2);
        }
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void logIsNotWrittenToANamedPipe(@TempDir Path directory) throws Exception {
        Path pipe = directory.resolve("publish.log");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        assertTimeoutPreemptively(Timeouts.SHORT, () -> {
            AttemptLog log = new AttemptLog(pipe, SecretMask.NONE);
            log.write(new byte[] {'x'}, 0, 1);
            log.close();
        });
    }
}
