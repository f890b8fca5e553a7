package dev.jangada.engine.source;

import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.shuffle.ResultSegments;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.ShuffledSide;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Measures and loads a side of a join from the shuffle output of earlier steps. Owned by one thread. */
final class ShuffledSideReader {
    /** The size of a result with more parts is extrapolated from this many, because each costs a request. */
    private static final int MAX_MEASURED_PARTS = 64;

    /** A stored pair rarely has fewer than 20 bytes, so a Bloom filter gets 10 bits or more for each key. */
    private static final int STORED_BYTES_PER_FILTER_BIT = 2;

    private final TaskEnvironment environment;

    ShuffledSideReader(TaskEnvironment environment) {
        this.environment = environment;
    }

    /** Returns the approximate size of the run files of some steps. */
    long storedBytes(List<String> steps, int partitions) throws IOException, TaskException {
        long total = 0;
        for (String step : steps) {
            long[] sizes = new PartSizes(environment).of(step, partitions, MAX_MEASURED_PARTS);
            total += (long)
                    ((double) Arrays.stream(sizes).sum() * environment.steps().count(step) / Math.max(1, sizes.length));
        }
        return total;
    }

    /** Returns the exact size of a side in a hash table, or any larger number than {@code limit} if it exceeds that. */
    long tableBytes(ShuffledSide side, long limit) throws IOException, TaskException {
        long[] bytes = {0};
        read(side, pair -> {
            bytes[0] += JoinHashTable.bytes(pair.keyLength(), pair.valueLength() - 1);
            return bytes[0] <= limit;
        });
        return bytes[0];
    }

    /** Loads a side whose {@link #tableBytes} are {@code bytes}. */
    JoinHashTable table(ShuffledSide side, long bytes) throws IOException, TaskException {
        JoinHashTable table = new JoinHashTable(bytes);
        read(side, pair -> {
            byte[] all = pair.bytes();
            table.add(all, pair.keyOffset(), pair.keyLength(), all, pair.valueOffset() + 1, pair.valueLength() - 1);
            return true;
        });
        return table.index();
    }

    /** Loads the keys of a side whose {@link #storedBytes} are {@code bytes}. */
    BloomFilter filter(ShuffledSide side, long bytes) throws IOException, TaskException {
        BloomFilter filter = new BloomFilter(bytes / STORED_BYTES_PER_FILTER_BIT);
        read(side, pair -> {
            filter.add(pair.bytes(), pair.keyOffset(), pair.keyLength());
            return true;
        });
        return filter;
    }

    /** The shuffle of a join has a byte for the side before each value. */
    private void read(ShuffledSide side, Predicate<RecordCursor> visitor) throws IOException, TaskException {
        List<StepResultParts.Part> parts = new ArrayList<>();
        for (String step : side.steps()) {
            for (int index = 0; index < environment.steps().count(step); index++) {
                parts.add(new StepResultParts.Part(step, index, side.partitions()));
            }
        }
        TaskEnvironment small = environment.withMemory(environment.memoryBytes() / 4); // Leaves room for the table.
        for (StepResultParts.Part part : parts) {
            try (ResultSegments segments = ResultSegments.open(List.of(part), small)) {
                if (!segments.visit(visitor)) {
                    return;
                }
            }
        }
    }
}
