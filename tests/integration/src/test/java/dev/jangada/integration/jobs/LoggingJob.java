package dev.jangada.integration.jobs;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.TEXT;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** Prints each input line, and then waits until the file named by the argument {@code gate} exists. */
@SuppressCheck(Check.HOST)
public final class LoggingJob implements JobDefinition {
    private static final long POLL_INTERVAL_NANOS = 20_000_000;

    @Override
    public void define(JobBuilder job) {
        Path gate = Path.of(job.arguments().string("gate"));
        job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> {
                    System.out.println("reading " + line);
                    while (!Files.exists(gate) && !Thread.currentThread().isInterrupted()) {
                        LockSupport.parkNanos(POLL_INTERVAL_NANOS);
                    }
                    out.emit(line, 1);
                })
                .sum()
                .writeText();
    }
}
