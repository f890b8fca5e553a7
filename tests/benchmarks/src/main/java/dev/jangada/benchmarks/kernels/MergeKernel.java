package dev.jangada.benchmarks.kernels;

import dev.jangada.engine.run.Extent;
import dev.jangada.engine.run.MergeCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.run.SegmentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures the merge phase of a sort's reduce task: reading, verifying and merging the segments of all map tasks. */
@State(Scope.Thread)
public class MergeKernel {
    private static final int RECORDS = 640_000;

    /** The number of segments to merge. */
    @Param({"8", "16", "64"})
    public int ways;

    private final List<byte[]> segments = new ArrayList<>();

    /** Divides the records into sorted segments. */
    @Setup
    public void prepare() throws IOException {
        byte[] all = Samples.records(RECORDS);
        byte[][] records = new byte[RECORDS][];
        for (int i = 0; i < RECORDS; i++) {
            records[i] = Arrays.copyOfRange(all, i * Samples.RECORD_BYTES, (i + 1) * Samples.RECORD_BYTES);
        }
        for (int way = 0; way < ways; way++) {
            int from = way * (RECORDS / ways);
            Arrays.sort(records, from, from + RECORDS / ways, Arrays::compareUnsigned);
            segments.add(segment(records, from, from + RECORDS / ways));
        }
    }

    private static byte[] segment(byte[][] records, int from, int to) throws IOException {
        Path file = Files.createTempFile("jangada-kernel", ".run");
        try (RunWriter out = new RunWriter(file, 1)) {
            for (int i = from; i < to; i++) {
                out.append(records[i], 0, Samples.KEY_BYTES, records[i], 0, Samples.RECORD_BYTES);
            }
            out.endPartition();
            RunFile run = out.finish();
            Extent extent = run.extent(0);
            int start = Math.toIntExact(extent.offset());
            return Arrays.copyOfRange(Files.readAllBytes(file), start, start + Math.toIntExact(extent.length()));
        } finally {
            Files.delete(file);
        }
    }

    /** Merges in-memory segments. The score is in records per second. */
    @Benchmark
    @OperationsPerInvocation(RECORDS)
    public long merge() throws Exception {
        List<SegmentReader> readers = new ArrayList<>();
        for (byte[] segment : segments) {
            readers.add(SegmentReader.inMemory(segment, readers.size()));
        }
        RecordCursor merged = MergeCursor.of(readers);
        long sum = 0;
        while (merged.advance()) {
            sum += merged.valueOffset();
        }
        return sum;
    }
}
