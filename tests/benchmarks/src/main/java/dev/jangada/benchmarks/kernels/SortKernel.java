package dev.jangada.benchmarks.kernels;

import dev.jangada.api.Arguments;
import dev.jangada.engine.collect.Combiner;
import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.collect.KeyPartitioner;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.collect.SortingCollector;
import dev.jangada.engine.collect.Spills;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.examples.Sort;
import dev.jangada.planner.PhysicalStep;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the map side of a sort: partitioning, buffering and sorting the pairs of a split, and writing a run file.
 */
@State(Scope.Thread)
public class SortKernel {
    private static final int RECORDS = 600_000;
    private static final long MEMORY = 192L << 20;

    private final PhysicalStep plan = PhysicalStep.of(
            new Sort(), Arguments.of(Map.of("record", "" + Samples.RECORD_BYTES, "key", "" + Samples.KEY_BYTES)));
    private final KeyRanges ranges = KeyRanges.between(Stream.of("7", "O", "g")
            .map(bound -> bound.getBytes(StandardCharsets.US_ASCII))
            .toList());
    private byte[] records = new byte[0];
    private Path directory = Path.of("");

    /** Generates the records. */
    @Setup
    public void prepare() throws IOException {
        records = Samples.records(RECORDS);
        directory = Files.createTempDirectory("jangada-kernel");
    }

    /** Sorts the records and writes them to the page cache. The score is in records per second. */
    @Benchmark
    @OperationsPerInvocation(RECORDS)
    public long sort() throws Exception {
        CounterTally tally = new CounterTally();
        Combiner combination = Combiners.of(plan.shuffle().orElseThrow(), tally, CancellationCheck.NEVER);
        KeyPartitioner partitioner = KeyPartitioner.of(plan.shuffleSpec().orElseThrow(), ranges.partitions(), ranges);
        Spills spills = new Spills(directory, ranges.partitions(), combination, tally);
        try (SortingCollector collector = new SortingCollector(partitioner, MEMORY, combination, spills)) {
            for (int at = 0; at < records.length; at += Samples.RECORD_BYTES) {
                collector.add(records, at, Samples.KEY_BYTES, records, at, Samples.RECORD_BYTES);
            }
            RunFile run = collector.finish(directory.resolve("sorted.run"));
            return run.bytes();
        }
    }

    /** Removes the run file. */
    @TearDown
    public void remove() throws IOException {
        for (Path path : List.of(directory.resolve("sorted.run"), directory)) {
            Files.delete(path);
        }
    }
}
