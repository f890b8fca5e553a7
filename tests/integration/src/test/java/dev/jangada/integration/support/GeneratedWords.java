package dev.jangada.integration.support;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.TEXT;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.text.Utf8;
import dev.jangada.client.Job;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts words that {@link #MAPS} map tasks generate deterministically.
 *
 * <p>Task {@link #GATED} and later tasks stop halfway until the file named by the argument {@code gate} exists. While
 * they wait, they write the current time to the file named by the optional argument {@code clock}.
 */
@SuppressCheck(Check.HOST)
public final class GeneratedWords implements JobDefinition {
    /** The number of map tasks. */
    static final int MAPS = 6;

    /** The number of reduce tasks. */
    public static final int REDUCES = 3;

    /** The first task that waits. */
    static final int GATED = 4;

    private static final int WORDS_A_TASK = 2_000;
    private static final int DIFFERENT_WORDS = 300;
    private static final long POLL_INTERVAL_NANOS = 20_000_000;

    /** Returns the job without a gate. */
    static Job to(Path output) {
        return Job.of(GeneratedWords.class).output(output).reducers(REDUCES).withoutSpeculation();
    }

    @Override
    public void define(JobBuilder job) {
        Path gate = Path.of(job.arguments().string("gate", "/"));
        String clock = job.arguments().string("clock", "");
        job.generate(MAPS)
                .flatMapToPairs(TEXT, LONG, (task, out) -> {
                    Random random = new Random(task);
                    for (int word = 0; word < WORDS_A_TASK; word++) {
                        while (task >= GATED
                                && word == WORDS_A_TASK / 2
                                && !Files.exists(gate)
                                && !Thread.currentThread().isInterrupted()) {
                            if (!clock.isEmpty()) {
                                FakeTimeProbe.note(Path.of(clock));
                            }
                            LockSupport.parkNanos(POLL_INTERVAL_NANOS);
                        }
                        out.emit(Utf8.of("word" + random.nextInt(DIFFERENT_WORDS)), 1);
                    }
                })
                .sum()
                .writeText();
    }
}
