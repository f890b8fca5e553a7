package dev.jangada.engine.split;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.DataSet;
import dev.jangada.api.Text;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.LocalJob;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.storage.memory.InMemoryStorage;
import dev.jangada.storage.routing.Storages;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Slow;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeySamplerTest {
    private static final int LINES = 1_000_000;

    @TempDir
    private Path work;

    /** Ways to order the numbers below {@link #LINES} in an input. */
    enum Layout {
        SORTED,
        REVERSED,
        RANDOM,
        /** Runs of 100 consecutive numbers, in random order. */
        CLUSTERED,
        /** 500 sorted runs that each span all numbers, like the parts of an earlier job. */
        SORTED_RUNS;

        int[] numbers() {
            int run = this == CLUSTERED ? 100 : 1;
            List<Integer> shuffled =
                    new ArrayList<>(IntStream.range(0, this == CLUSTERED || this == RANDOM ? LINES / run : 0)
                            .boxed()
                            .toList());
            Collections.shuffle(shuffled, new Random(7));
            return IntStream.range(0, LINES)
                    .map(i -> switch (this) {
                        case SORTED -> i;
                        case REVERSED -> LINES - 1 - i;
                        case RANDOM, CLUSTERED -> shuffled.get(i / run) * run + i % run;
                        case SORTED_RUNS -> i % 2000 * 500 + i / 2000;
                    })
                    .toArray();
        }
    }

    private static byte[] key(int number) {
        return Integer.toString(LINES + number).getBytes(UTF_8);
    }

    private static void sort(DataSet<Utf8> lines) {
        lines.flatMapToPairs(Type.TEXT, Type.LONG, (line, out) -> out.emit(line.slice(0, 7), 1))
                .sortByKey()
                .keys()
                .writeText();
    }

    private KeyRanges ranges(Layout layout, int lineBytes, int partitions) throws IOException, TaskException {
        Path file = work.resolve("in");
        byte[] rest = (" ".repeat(lineBytes - 8) + "\n").getBytes(UTF_8);
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 20)) {
            for (int number : layout.numbers()) {
                out.write(key(number));
                out.write(rest);
            }
        }
        return SplitPlanner.plan(
                        PhysicalStep.of(job -> sort(job.read(Text.utf8())), Arguments.none()),
                        new SplitRequest(List.of(new InputPattern(file.toString(), "in")), partitions, 0, 1),
                        new TaskEnvironment(
                                work,
                                1 << 20,
                                Storages.byPath(),
                                new InMemoryStorage().area(),
                                ProgressSink.NONE,
                                CancellationCheck.NEVER))
                .ranges();
    }

    private static void assertEven(String input, KeyRanges ranges) {
        int[] sizes = new int[ranges.partitions()];
        for (int number = 0; number < LINES; number++) {
            sizes[ranges.partition(key(number), 0, 7)]++;
        }
        assertEven(input, sizes);
    }

    private static void assertEven(String input, int[] sizes) {
        IntSummaryStatistics all = Arrays.stream(sizes).summaryStatistics();
        System.out.printf(
                "%s: the largest of %d parts has %.2f times the mean%n",
                input, sizes.length, all.getMax() / all.getAverage());
        assertThat(all.getMax() / all.getAverage()).isLessThan(2);
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void smallFileIsDividedEvenly(Layout layout) throws Exception {
        assertEven("8 MB, " + layout, ranges(layout, 8, 1000));
    }

    @ParameterizedTest
    @EnumSource
    @LongForm
    void largeFileIsDividedEvenly(Layout layout) throws Exception {
        assertEven("1 GB, " + layout, ranges(layout, 1000, 1000));
    }

    @Test
    @LongForm
    void summarizedSampleIsDividedEvenly() throws Exception {
        assertEven("8 MB, RANDOM", ranges(Layout.RANDOM, 8, 10_000));
    }

    @Test
    void boundsAreTheSameInEveryRun() throws Exception {
        assertThat(ranges(Layout.CLUSTERED, 8, 100).encode())
                .isEqualTo(ranges(Layout.CLUSTERED, 8, 100).encode());
    }

    /** The parts of a grouping are sorted, so their first records are not representative. */
    @Test
    void resultOfAnEarlierStepIsDividedEvenly() throws Exception {
        StringBuilder text = new StringBuilder();
        IntStream.range(0, 200_000)
                .forEach(number -> text.append(LINES + number).append('\n'));
        InMemoryStorage storage = new InMemoryStorage().with("in", text.toString());
        new LocalJob(job -> sort(job.read(Text.utf8()).distinct()), storage, work)
                .reducers(20)
                .run();
        assertEven(
                "result of a step",
                storage.parts().values().stream().mapToInt(part -> part.length).toArray());
    }
}
