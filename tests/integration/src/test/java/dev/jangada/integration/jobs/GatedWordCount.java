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
import java.util.zip.CRC32C;

/**
 * Counts words. A line with the word {@code @gate} waits until the file named by the argument {@code gate} exists. The
 * argument {@code work} adds CPU time to each line, as a number of checksums over 64 KiB.
 */
@SuppressCheck(Check.HOST)
public final class GatedWordCount implements JobDefinition {
    private static final long POLL_INTERVAL_NANOS = 20_000_000;

    @Override
    public void define(JobBuilder job) {
        Path gate = Path.of(job.arguments().string("gate"));
        int work = job.arguments().contains("work") ? job.arguments().intValue("work") : 0;
        byte[] block = new byte[1 << 16];
        Utf8 mark = Utf8.of("@gate");
        job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> {
                    if (line.indexOf(mark) >= 0) {
                        while (!Files.exists(gate) && !Thread.currentThread().isInterrupted()) {
                            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
                        }
                    }
                    CRC32C checksum = new CRC32C();
                    for (int i = 0; i < work; i++) {
                        checksum.update(block);
                    }
                    for (Utf8 word : line.words()) {
                        out.emit(word, 1);
                    }
                })
                .sum()
                .writeText();
    }
}
