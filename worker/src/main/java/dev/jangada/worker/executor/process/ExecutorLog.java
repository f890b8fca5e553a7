package dev.jangada.worker.executor.process;

import dev.jangada.api.internal.text.SecretMask;
import dev.jangada.common.DaemonThreads;
import dev.jangada.protocol.v1.JobSecrets;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Copies the standard error of a child JVM to its log, and masks the job's secrets. The child cannot do that itself,
 * because native code and the processes of user code write to the descriptor directly. Its monitor guards the values.
 */
final class ExecutorLog {
    /** A process of the job that could not be killed may keep the pipe open. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(1);

    private static final int BUFFER_BYTES = 8 << 10;

    /** Those of all steps, which differ if a secret was rotated between them. */
    private final Set<String> values = new HashSet<>();

    private final SecretMask.Filter filter;
    private final Thread copier;

    /** Starts to copy, and closes both streams at the end. */
    ExecutorLog(InputStream errors, OutputStream file) {
        SecretMask.Filter masked = SecretMask.NONE.filter(file);
        filter = masked;
        copier = DaemonThreads.start("executor-log", () -> copy(errors, masked, file));
    }

    private static void copy(InputStream errors, OutputStream masked, OutputStream file) {
        try (errors;
                file;
                masked) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = errors.read(buffer); count >= 0; count = errors.read(buffer)) {
                try {
                    masked.write(buffer, 0, count);
                } catch (IOException e) {
                    // A full disk loses log output, but must not block the child or break its pipe.
                }
            }
        } catch (IOException e) {
            // The child was killed, which closes its pipes.
        }
    }

    /** Masks some secrets from now on. Call this before the child gets them. */
    synchronized void mask(JobSecrets secrets) {
        if (values.addAll(secrets.getValuesMap().values())) {
            filter.use(SecretMask.of(values));
        }
    }

    /** Waits until the log has the last output of a child that has exited. */
    void awaitEnd() {
        try {
            boolean unused = copier.join(END_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
