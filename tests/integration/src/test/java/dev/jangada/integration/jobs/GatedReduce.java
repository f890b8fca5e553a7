package dev.jangada.integration.jobs;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.TEXT;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.text.Utf8;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts words. The reduce function of the word {@code @gate} waits until the file named by the argument {@code gate}
 * exists.
 */
@SuppressCheck(Check.HOST)
public final class GatedReduce implements JobDefinition {
    private static final long POLL_INTERVAL_NANOS = 20_000_000;

    @Override
    public void define(JobBuilder job) {
        Path gate = Path.of(job.arguments().string("gate"));
        Utf8 mark = Utf8.of("@gate");
        job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> line.words().forEach(word -> out.emit(word, 1)))
                .reduceGroups(TEXT, LONG, (word, ones, out) -> {
                    while (word.equals(mark)
                            && !Files.exists(gate)
                            && !Thread.currentThread().isInterrupted()) {
                        LockSupport.parkNanos(POLL_INTERVAL_NANOS);
                    }
                    long sum = 0;
                    for (long one : ones) {
                        sum += one;
                    }
                    out.emit(word, sum);
                })
                .writeText();
    }
}
