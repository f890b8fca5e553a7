package dev.jangada.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Text;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.storage.memory.InMemoryStorage;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A limit reads only as much of its input as it needs. */
class LimitTest {
    private static final int LINES = 300_000;

    @TempDir
    private Path work;

    /** The files have about 3 MiB together, so the first window ends in the second of them. */
    private final InMemoryStorage storage =
            new InMemoryStorage().with("a", numbers(0, LINES / 5)).with("b", numbers(LINES / 5, LINES));

    private static String numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(n -> 1_000_000_000 + n + "\n").collect(Collectors.joining());
    }

    private Counters run(long divisor, long count) throws Exception {
        return new LocalJob(
                        job -> job.read(Text.utf8())
                                .map(line -> Long.parseLong(line.toString()) - 1_000_000_000)
                                .filter(n -> n % divisor == 0)
                                .limit(count)
                                .writeText(),
                        storage,
                        work)
                .splitBytes(300_000)
                .run();
    }

    @Test
    void fewRecordsNeedFewCalls() throws Exception {
        assertThat(run(1, 3).get(Counter.MAP_INPUT_RECORDS)).isEqualTo(3);
        assertThat(storage.output()).isEqualTo("0\n1\n2\n");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 95_325, 95_326, 95_327, LINES, LINES + 1})
    void windowsNeitherLoseNorRepeatARecord(long count) throws Exception {
        run(1, count);
        assertThat(storage.output().lines().map(Long::valueOf).toList())
                .isEqualTo(LongStream.range(0, Math.min(count, LINES)).boxed().toList());
    }

    @Test
    void rareRecordsAreFoundInLaterWindows() throws Exception {
        run(100_000, 5);
        assertThat(storage.output()).isEqualTo("0\n100000\n200000\n");
    }
}
