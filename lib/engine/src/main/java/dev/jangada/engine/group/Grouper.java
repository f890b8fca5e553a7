package dev.jangada.engine.group;

import dev.jangada.common.KeyBytes;
import dev.jangada.engine.collect.Combiner;
import dev.jangada.engine.collect.Combiners;
import dev.jangada.engine.collect.KeyPartitioner;
import dev.jangada.engine.collect.PartitionBuffers;
import dev.jangada.engine.collect.SortingCollector;
import dev.jangada.engine.collect.Spills;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.run.TwoWayMergeCursor;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.PairEmitter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/** Opens the cursors that group the input of a task, and owns their buffers and files. Owned by one thread. */
public final class Grouper implements Closeable {
    private static final int CHECK_MASK = (1 << 12) - 1;

    private final TaskEnvironment environment;
    private final CounterTally tally;

    /** The latest first. */
    private final Deque<Closeable> opened = new ArrayDeque<>();

    public Grouper(TaskEnvironment environment, CounterTally tally) {
        this.environment = environment;
        this.tally = tally;
    }

    /** Adds the records that are to be sorted. */
    @FunctionalInterface
    public interface Unsorted {
        void addTo(PairEmitter.PairConsumer sorter) throws IOException, TaskException;
    }

    /** Closes something together with this grouper, and returns it. */
    public <T extends Closeable> T own(T resource) {
        opened.push(resource);
        return resource;
    }

    /** Returns the records key by key, in the order of {@link HashGroups}. */
    public RecordCursor hashed(List<Bucket> buckets, boolean repeatsSecond) {
        return own(new HashGroups(buckets, repeatsSecond, environment, tally));
    }

    /** Returns the records of both inputs in the order of their keys. */
    public RecordCursor sorted(Bucket bucket) throws IOException, TaskException {
        RecordCursor first = sorted(bucket.first());
        return bucket.second().isEmpty() ? first : new TwoWayMergeCursor(first, sorted(bucket.second()));
    }

    /** Returns the records of one input in the order of their keys. */
    public RecordCursor sorted(List<RecordRange> ranges) throws IOException, TaskException {
        return sorted(sorter -> {
            try (RecordCursor in = RecordRange.open(ranges)) {
                for (long records = 1; in.advance(); records++) {
                    sorter.add(
                            in.bytes(), in.keyOffset(), in.keyLength(), in.bytes(), in.valueOffset(), in.valueLength());
                    if ((records & CHECK_MASK) == 0) {
                        environment.cancellation().check();
                    }
                }
            }
        });
    }

    /** Returns records in the order of their keys. The sort is stable. */
    public RecordCursor sorted(Unsorted records) throws IOException, TaskException {
        Combiner none = Combiners.none(environment.cancellation());
        SortingCollector sorter = own(new SortingCollector(
                KeyPartitioner.byHash(1), budget(), none, new Spills(environment.workDirectory(), 1, none, tally)));
        records.addTo(sorter);
        return own(sorter.sorted());
    }

    /**
     * Divides records into consecutive hash partitions.
     *
     * @param first the number of the first partition
     * @param count the number of partitions that the records belong to
     * @param total the number of all partitions
     */
    public List<RecordRange> partitioned(List<RecordRange> ranges, int first, int count, int total)
            throws IOException, TaskException {
        PartitionBuffers buffers =
                own(new PartitionBuffers(KeyPartitioner.byHash(count), budget(), environment.workDirectory(), tally));
        try (RecordCursor in = RecordRange.open(ranges)) {
            for (long records = 1; in.advance(); records++) {
                buffers.add(
                        KeyBytes.partition(KeyBytes.hash(in.bytes(), in.keyOffset(), in.keyLength()), total) - first,
                        in);
                if ((records & CHECK_MASK) == 0) {
                    environment.cancellation().check();
                }
            }
        }
        return IntStream.range(0, count).mapToObj(buffers::range).toList();
    }

    /** Returns what has been counted so far. */
    public Counters counters() {
        return tally.snapshot();
    }

    /** The task also holds its fetched input, and the buffers of its output. */
    private long budget() {
        return Math.max(TaskEnvironment.MIN_MEMORY, environment.memoryBytes() / 4);
    }

    @Override
    public void close() throws IOException {
        if (!opened.isEmpty()) {
            try (Grouper rest = this) {
                opened.pop().close();
            }
        }
    }
}
