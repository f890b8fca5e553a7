package dev.jangada.benchmarks.kernels;

import dev.jangada.api.Arguments;
import dev.jangada.api.Text;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.engine.collect.AggregatingCollector;
import dev.jangada.engine.collect.KeyPartitioner;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.collect.PartitionBuffers;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.planner.PhysicalStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Measures the map side of a word count: splitting lines into words and counting them in a hash table. */
@State(Scope.Thread)
public class WordsKernel {
    private static final int MEGABYTES = 32;
    private static final int PARTITIONS = 4;
    private static final long MEMORY = 192L << 20;

    private final PhysicalStep plan = PhysicalStep.of(
            job -> job.read(Text.utf8())
                    .flatMapToPairs(Type.TEXT, Type.LONG, (line, out) -> out.emit(line, 1))
                    .sum()
                    .writeText(),
            Arguments.none());
    private final List<Utf8> lines = new ArrayList<>();
    private Path directory = Path.of("");

    /** Generates the lines of text. */
    @Setup
    public void prepare() throws IOException {
        Utf8 text = Utf8.wrap(Samples.text(MEGABYTES * 1_000_000));
        for (Utf8 line : text.split('\n')) {
            lines.add(line.slice(0));
        }
        directory = Files.createTempDirectory("jangada-kernel");
    }

    /** Splits the lines into words. The score is in megabytes per second. */
    @Benchmark
    @OperationsPerInvocation(MEGABYTES)
    public long split() {
        long letters = 0;
        for (Utf8 line : lines) {
            for (Utf8 word : line.words()) {
                letters += word.length();
            }
        }
        return letters;
    }

    /** Counts the words, then sorts and writes the counts. The score is in megabytes per second. */
    @Benchmark
    @OperationsPerInvocation(MEGABYTES)
    public long count() throws Exception {
        CounterTally tally = new CounterTally();
        KeyPartitioner partitioner = KeyPartitioner.of(plan.shuffleSpec().orElseThrow(), PARTITIONS, KeyRanges.NONE);
        try (AggregatingCollector collector = new AggregatingCollector(
                plan.shuffleSpec().orElseThrow(),
                new PartitionBuffers(partitioner, MEMORY, directory, tally),
                tally,
                false)) {
            for (Utf8 line : lines) {
                for (Utf8 word : line.words()) {
                    collector.addLong(word.bytes(), word.offset(), word.length(), 1);
                }
            }
            RunFile run = collector.finish(directory.resolve("counted.run"));
            return run.records();
        }
    }

    /** Removes the run file. */
    @TearDown
    public void remove() throws IOException {
        Files.deleteIfExists(directory.resolve("counted.run"));
        Files.delete(directory);
    }
}
