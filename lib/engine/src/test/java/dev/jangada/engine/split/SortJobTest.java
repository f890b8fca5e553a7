package dev.jangada.engine.split;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.FixedLength;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.format.Newline;
import dev.jangada.api.text.Utf8;
import dev.jangada.engine.LocalJob;
import dev.jangada.engine.source.InputPattern;
import dev.jangada.engine.source.SplitRequest;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.planner.PhysicalStep;
import dev.jangada.storage.memory.InMemoryStorage;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks complete sort jobs for total order, stability, and identical bytes with any memory budget and arrival order.
 */
class SortJobTest {

    private static final long SEED = 1234;
    private static final Utf8 NOTHING = new Utf8();
    private static final PhysicalStep SORT = PhysicalStep.of(SortJobTest::sortLines, Arguments.none());

    /**
     * The input has the name of an output part, because any other text file is rejected if it has a NUL near its start.
     */
    private static final String PART = "part-m-00000";

    @TempDir
    private Path work;

    private static void sortLines(JobBuilder job) {
        job.read(Text.utf8())
                .flatMapToPairs(TEXT, TEXT, (line, out) -> out.emit(line, NOTHING))
                .sortByKey()
                .keys()
                .writeText();
    }

    private static void sortRecords(JobBuilder job) {
        job.read(FixedLength.of(20, Newline.LF))
                .flatMapToPairs(TEXT, TEXT, (record, out) -> out.emit(record.slice(0, 2), record))
                .sortByKey()
                .values()
                .write(FixedLength.output());
    }

    private static byte[] randomLines(Random random, int count) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < count; i++) {
            byte[] line = new byte[random.nextInt(12)];
            for (int at = 0; at < line.length; at++) {
                line[at] = (byte) random.nextInt(256);
                line[at] += (byte) (line[at] == '\n' ? 1 : 0);
            }
            all.writeBytes(line);
            all.write('\n');
        }
        return all.toByteArray();
    }

    private static String sorted(byte[] lines) {
        List<String> all = new ArrayList<>(List.of(new String(lines, StandardCharsets.ISO_8859_1).split("\n", -1)));
        all.remove(all.size() - 1);
        all.sort(null);
        return String.join("\n", all) + "\n";
    }

    @ParameterizedTest
    @CsvSource({"1,1000000,100000000", "4,30000,100000000", "4,30000,1", "7,7000,1"})
    void linesComeInTotalOrder(int reducers, long splitBytes, long memory) throws Exception {
        System.out.println("SortJobTest seed " + SEED);
        byte[] lines = randomLines(new Random(SEED), 30_000);
        InMemoryStorage storage = new InMemoryStorage().with(PART, lines);
        Counters counters = new LocalJob(SortJobTest::sortLines, storage, work)
                .reducers(reducers)
                .splitBytes(splitBytes)
                .memory(memory)
                .run();
        assertThat(storage.output()).isEqualTo(sorted(lines));
        assertThat(counters.get(Counter.OUTPUT_RECORDS)).isEqualTo(30_000);
        assertThat(counters.get(Counter.OUTPUT_BYTES)).isEqualTo(lines.length);
        for (byte[] part : storage.parts().values()) {
            assertThat(part.length).as("balance of the parts").isLessThan(2 * lines.length / reducers);
        }
    }

    private String sortRecords(byte[] records, long splitBytes, long memory, long streamSeed) throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("f", records);
        LocalJob job = new LocalJob(SortJobTest::sortRecords, storage, work.resolve("s" + splitBytes + "-" + memory))
                .reducers(3)
                .splitBytes(splitBytes)
                .memory(memory);
        if (streamSeed != 0) {
            job.streamed(streamSeed);
        }
        job.run();
        return storage.output();
    }

    @Test
    void equalKeysKeepInputOrderForAnyMemoryAndArrivalOrder() throws Exception {
        Random random = new Random(SEED);
        StringBuilder records = new StringBuilder();
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 80_000; i++) {
            String record = (char) ('a' + random.nextInt(3)) + "" + (char) ('a' + random.nextInt(3)) + "-"
                    + (1_000_000 + i) + "1234567890\n";
            expected.add(record);
            records.append(record);
        }
        expected.sort((a, b) -> a.substring(0, 2).compareTo(b.substring(0, 2)));
        byte[] bytes = records.toString().getBytes(StandardCharsets.ISO_8859_1);
        String wanted = String.join("", expected);
        assertThat(sortRecords(bytes, 1 << 30, 1 << 26, 0)).isEqualTo(wanted);
        assertThat(sortRecords(bytes, 1 << 29, 1, 0))
                .as("more spills of one map than a merge takes at once")
                .isEqualTo(wanted);
        assertThat(sortRecords(bytes, 200_000, 1, 0)).as("some spills").isEqualTo(wanted);
        assertThat(sortRecords(bytes, 200_000, 1 << 26, 1))
                .as("streams in memory")
                .isEqualTo(wanted);
        assertThat(sortRecords(bytes, 200_000, 1, 2)).as("streams on disk").isEqualTo(wanted);
        assertThat(sortRecords(bytes, 9999, 1, 3))
                .as("more maps than a merge takes at once")
                .isEqualTo(wanted);
    }

    @Test
    void moreSpillsThanAMergeTakesAtOnce() throws Exception {
        byte[] lines = randomLines(new Random(SEED), 110_000);
        InMemoryStorage storage = new InMemoryStorage().with(PART, lines);
        Counters counters = new LocalJob(SortJobTest::sortLines, storage, work)
                .memory(1)
                .splitBytes(1 << 30)
                .run();
        assertThat(storage.output()).isEqualTo(sorted(lines));
        assertThat(counters.get(Counter.SPILLED_RECORDS))
                .as("spill, first pass and last pass")
                .isGreaterThan(2 * 110_000);
        assertThat(work).isDirectoryNotContaining("glob:**spill*");
    }

    @Test
    void allKeysEqualAndOneGiantKey() throws Exception {
        String giant = "g".repeat(2_000_000);
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 5000; i++) {
            lines.append("same\n");
        }
        lines.append(giant).append('\n').append("\n\n");
        InMemoryStorage storage = new InMemoryStorage().with("f", lines.toString());
        new LocalJob(SortJobTest::sortLines, storage, work)
                .memory(1)
                .reducers(3)
                .splitBytes(9_000)
                .run();
        assertThat(storage.output()).isEqualTo(sorted(lines.toString().getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void aGiantKeyIsAggregated() throws Exception {
        String giant = "g".repeat(300_000);
        InMemoryStorage storage = new InMemoryStorage().with("f", giant + " a " + giant + "\n" + giant + "\n");
        JobDefinition count = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, LONG, (line, out) -> {
                    for (Utf8 word : line.words()) {
                        out.emit(word, 1);
                    }
                })
                .sum()
                .writeText();
        new LocalJob(count, storage, work).memory(1).run();
        assertThat(storage.output()).isEqualTo("a\t1\n" + giant + "\t3\n");
    }

    private TaskEnvironment environment(InMemoryStorage storage) {
        return new TaskEnvironment(work, 1 << 20, storage, storage.area(), ProgressSink.NONE, CancellationCheck.NEVER);
    }

    @Test
    void planningIsDeterministicAndSized() throws Exception {
        byte[] lines = randomLines(new Random(SEED), 300_000);
        InMemoryStorage storage =
                new InMemoryStorage().with(PART, lines).with("part-m-00001", "").with("part-m-00002", lines);
        SplitRequest request = new SplitRequest(List.of(new InputPattern("*", "*")), 5, 0, 3);
        SplitPlan first = SplitPlanner.plan(SORT, request, environment(storage));
        SplitPlan second = SplitPlanner.plan(SORT, request, environment(storage));
        assertThat(second.splits()).isEqualTo(first.splits()).hasSize(3);
        assertThat(second.ranges().encode()).isEqualTo(first.ranges().encode());
        assertThat(first.ranges().partitions()).isEqualTo(5);
        assertThat(first.files()).isEqualTo(3);
        assertThat(first.inputBytes()).isEqualTo(2L * lines.length);
    }

    @Test
    void splitSizesFollowTheSlots() {
        assertThat(SplitSizing.choose(SORT, new SplitRequest(List.of(), 1, 12345, 4), 1 << 30))
                .isEqualTo(12345);
        assertThat(splits(10L << 30, 4)).isEqualTo(160);
        assertThat(splits(1_000_000_000, 2))
                .as("no slot waits for the last one")
                .isEqualTo(16);
        assertThat(splits(300L << 20, 4)).isEqualTo(8);
        assertThat(splits(200L << 20, 4)).isEqualTo(4);
        assertThat(splits(3L << 20, 4)).isEqualTo(3);
        assertThat(splits(100, 4)).isEqualTo(1);
        assertThat(splits(100, 0)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 2, 16, 8",
        "100, 1, 618, 618",
        "1000, 160, 2080, 2080",
        "10000, 1600, 6400, 6400",
        "100000, 1600, 20800, 20800",
        "100000, 16000, 32000, 32000",
        "1000000, 64000, 32768, 32768"
    })
    void tasksGrowWithTheInput(long gigabytes, int slots, int maps, int reduces) {
        assertThat(splits(gigabytes * 1_000_000_000, slots)).isEqualTo(maps);
        assertThat(SplitSizing.reduces(gigabytes * 1_000_000_000, slots)).isEqualTo(reduces);
    }

    @Test
    void splitsAreLargerWhenTheirPairsAreNotKept() {
        PhysicalStep count = PhysicalStep.of(
                job -> job.read(Text.utf8())
                        .flatMapToPairs(TEXT, LONG, (line, out) -> out.emit(line, 1))
                        .sum()
                        .writeText(),
                Arguments.none());
        PhysicalStep copy = PhysicalStep.of(job -> job.read(Text.utf8()).writeText(), Arguments.none());
        assertThat(splits(count, 10L << 30, 4)).isEqualTo(20);
        assertThat(splits(count, 4L << 30, 4)).isEqualTo(16);
        assertThat(splits(copy, 10L << 30, 4)).isEqualTo(80);
        assertThat(splits(count, 300L << 20, 4)).isEqualTo(8);
    }

    private static long splits(long bytes, int slots) {
        return splits(SORT, bytes, slots);
    }

    private static long splits(PhysicalStep plan, long bytes, int slots) {
        long size = SplitSizing.choose(plan, new SplitRequest(List.of(), 1, 0, slots), bytes);
        return (bytes + size - 1) / size;
    }

    @Test
    void manySmallFilesShareSplits() throws Exception {
        InMemoryStorage storage = new InMemoryStorage();
        for (int i = 0; i < 10_000; i++) {
            storage.with("f" + (100_000 + i), "line " + i + "\n");
        }
        PhysicalStep plan = PhysicalStep.of(job -> job.read(Text.utf8()).writeText(), Arguments.none());
        SplitRequest request = new SplitRequest(List.of(new InputPattern("*", "*")), 0, 0, 4);
        SplitPlan result = SplitPlanner.plan(plan, request, environment(storage));
        assertThat(result.splits()).hasSize(3);
        assertThat(result.splits().get(0).ranges())
                .as("the limit of files in a split")
                .hasSize(4096);
    }

    @Test
    @Tag("scenario:input-empty-files")
    void emptyInputGivesEmptyParts() throws Exception {
        InMemoryStorage storage = new InMemoryStorage().with("f", "").with("g", "");
        Counters counters =
                new LocalJob(SortJobTest::sortLines, storage, work).reducers(3).run();
        assertThat(storage.parts())
                .hasSize(3)
                .allSatisfy((name, part) -> assertThat(part).isEmpty());
        assertThat(counters.get(Counter.OUTPUT_RECORDS)).isZero();
        assertThat(Arrays.asList(storage.parts().keySet().toArray()))
                .containsExactly("part-r-00000", "part-r-00001", "part-r-00002");
    }
}
