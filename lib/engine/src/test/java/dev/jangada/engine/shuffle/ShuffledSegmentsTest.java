package dev.jangada.engine.shuffle;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.ProgressSink;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.Segment;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.storage.memory.InMemoryStorage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShuffledSegmentsTest {

    private static final int KINDS = 7;

    @TempDir
    private Path outputs;

    @TempDir
    private Path work;

    /** Writes a map output with one record. All records have the same key, so a merge orders them by map task. */
    private RunFile output(int kind) throws IOException {
        byte[] value = new byte[2_000];
        Arrays.fill(value, (byte) kind);
        try (RunWriter out = new RunWriter(outputs.resolve(kind + ".run"), 1)) {
            out.append(value, 0, 0, value, 0, value.length);
            out.endPartition();
            return out.finish();
        }
    }

    /** Every tenth segment is read in place. */
    private static Segment segment(int map, RunFile run) throws IOException {
        Extent extent = run.extent(0);
        if (map % 10 == 0) {
            return new Segment.InFile(map, run.path(), extent.offset(), extent.length());
        }
        InputStream in = Files.newInputStream(run.path());
        in.skipNBytes(extent.offset());
        return new Segment.Streamed(map, extent.length(), in);
    }

    /** Memory for each segment would make an executor's heap grow by the size of the shuffle. */
    @Test
    void laterAttemptsOfAThreadAllocateNoMemoryForSegments() throws Exception {
        int maps = 8;
        byte[] value = new byte[1 << 20];
        InMemoryStorage storage = new InMemoryStorage();
        TaskEnvironment environment = new TaskEnvironment(
                work, 64 << 20, storage, storage.area(), ProgressSink.NONE, CancellationCheck.NEVER);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocated = 0;
        for (int attempt = 0; attempt < 3; attempt++) {
            List<Segment> remote = new ArrayList<>();
            for (int map = 0; map < maps; map++) {
                Arrays.fill(value, (byte) (attempt * maps + map));
                try (RunWriter out = new RunWriter(outputs.resolve(attempt + "-" + map + ".run"), 1)) {
                    out.append(value, 0, 0, value, 0, value.length);
                    out.endPartition();
                    RunFile run = out.finish();
                    byte[] file = Files.readAllBytes(run.path());
                    Extent extent = run.extent(0);
                    remote.add(new Segment.Streamed(
                            map, extent.length(), new ByteArrayInputStream(file, (int) extent.offset(), file.length)));
                }
            }
            try (ShuffledSegments segments = new ShuffledSegments(
                    new ReduceTask(0, 0, maps, 1),
                    environment,
                    Combiners.none(CancellationCheck.NEVER),
                    new CounterTally())) {
                long before = threads.getCurrentThreadAllocatedBytes();
                segments.fetchAll(() -> remote.remove(0));
                allocated = threads.getCurrentThreadAllocatedBytes() - before;
                RecordCursor merged = segments.merged();
                for (int map = 0; map < maps; map++) {
                    assertThat(merged.advance()).isTrue();
                    assertThat(merged.bytes()[merged.valueOffset()]).isEqualTo((byte) (attempt * maps + map));
                }
            }
        }
        assertThat(allocated).isLessThan(value.length);
    }

    /** The sizes need no intermediate pass, a partial one, and two. The last case fits into memory. */
    @ParameterizedTest
    @CsvSource({"64, 16, 1, 1", "100, 16, 1, 2", "4500, 16, 1, 64", "300, 4096, 0, 0"})
    void segmentsShareOneFileAndMergedFilesAreDeleted(
            int maps, long budgetKibibytes, int filesAfterFetch, int filesInLastMerge) throws Exception {
        List<RunFile> runs = new ArrayList<>();
        for (int kind = 0; kind < KINDS; kind++) {
            runs.add(output(kind));
        }
        InMemoryStorage storage = new InMemoryStorage();
        TaskEnvironment environment = new TaskEnvironment(
                work, budgetKibibytes << 10, storage, storage.area(), ProgressSink.NONE, CancellationCheck.NEVER);
        AtomicInteger left = new AtomicInteger(maps);
        try (ShuffledSegments segments = new ShuffledSegments(
                new ReduceTask(0, 0, maps, 1),
                environment,
                Combiners.none(CancellationCheck.NEVER),
                new CounterTally())) {
            segments.fetchAll(() -> segment(left.decrementAndGet(), runs.get(left.get() % KINDS)));
            assertThat(work.toFile().list()).hasSize(filesAfterFetch);

            RecordCursor merged = segments.merged();
            assertThat(work.toFile().list()).hasSize(filesInLastMerge);
            for (int map = 0; map < maps; map++) {
                assertThat(merged.advance()).isTrue();
                assertThat(merged.bytes()[merged.valueOffset()]).isEqualTo((byte) (map % KINDS));
            }
            assertThat(merged.advance()).isFalse();
        }
        assertThat(work).isEmptyDirectory();
        assertThat(outputs.toFile().list()).hasSize(KINDS);
    }
}
