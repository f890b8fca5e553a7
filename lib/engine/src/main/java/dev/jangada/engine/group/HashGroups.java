package dev.jangada.engine.group;

import dev.jangada.common.KeyBytes;
import dev.jangada.engine.collect.KeyPartitioner;
import dev.jangada.engine.collect.PartitionBuffers;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Returns the records of some buckets key by key, without sorting them. Owned by one thread.
 *
 * <p>A bucket within a fixed limit is grouped in a {@link KeyIndex}. A larger one is first divided by further bits of
 * the hash, as in a Grace hash join (Kitsuregawa et al., 1983). If a part is still too large, its most frequent key is
 * set apart, and is streamed. The limit is the same on every worker, so the order of the keys is too.
 */
public final class HashGroups extends RecordCursor {
    /** The limit of a bucket and its index. The decoded values of one key then stay below the limit of a join. */
    private static final long MAX_BUCKET_BYTES = 16 << 20;

    /** A division aims for parts of this fraction of the limit, which stay in the processor's cache. */
    private static final int PARTS_PER_LIMIT = 8;

    private static final int MAX_PARTS = 256;
    private static final int AHEAD = 32;
    private static final int CHECK_MASK = (1 << 12) - 1;

    private final TaskEnvironment environment;
    private final CounterTally tally;
    private final boolean repeatsSecond;
    private final long limit;
    private final KeyIndex index = new KeyIndex();

    /** The divisions that are being read, the latest first. The last one is the input. */
    private final Deque<Level> levels = new ArrayDeque<>();

    private int position;
    private int end;
    private boolean isFromFirst;

    /** Reads the current bucket if that has one key and exceeds the limit. */
    private @Nullable OneKeyCursor stream;

    /**
     * The parts of a division that have not been read.
     *
     * @param buffers hold the records of the parts
     */
    private record Level(Iterator<Bucket> buckets, List<PartitionBuffers> buffers) {}

    /**
     * Creates a cursor.
     *
     * @param buckets have no key in common
     * @param repeatsSecond whether a key with a large first input may form several groups, each with a part of the
     *     first input and all of the second
     */
    public HashGroups(List<Bucket> buckets, boolean repeatsSecond, TaskEnvironment environment, CounterTally tally) {
        this(buckets, repeatsSecond, environment, tally, MAX_BUCKET_BYTES);
    }

    /** Creates a cursor with another limit, so that tests reach every case with few records. */
    HashGroups(
            List<Bucket> buckets, boolean repeatsSecond, TaskEnvironment environment, CounterTally tally, long limit) {
        this.environment = environment;
        this.tally = tally;
        this.repeatsSecond = repeatsSecond;
        this.limit = limit;
        levels.push(new Level(buckets.iterator(), List.of()));
    }

    @Override
    public boolean advance() throws IOException, TaskException {
        if (position == end) {
            return advanceBeyondIndex();
        }
        if ((position & (AHEAD - 1)) == 0) {
            index.touch(position, Math.min(end, position + AHEAD));
        }
        int entry = index.order()[position++];
        pointAt(index.bytes(), entry & ~KeyIndex.STARTS_GROUP);
        startsGroup = entry < 0;
        isRepeated = entry >= 0;
        isFromFirst = start < index.firstLength();
        return true;
    }

    @Override
    public boolean isFromFirst() {
        return isFromFirst;
    }

    @Override
    public boolean isLastOfKey() {
        return stream == null && (position == end || index.order()[position] < 0);
    }

    private boolean advanceBeyondIndex() throws IOException, TaskException {
        while (stream == null || !stream.advance()) {
            closeStream();
            if (!nextBucket()) {
                return false;
            } else if (position < end) {
                return advance();
            }
        }
        copyPositionFrom(stream);
        startsGroup = stream.startsGroup();
        isRepeated = !startsGroup;
        isFromFirst = stream.isFromFirst();
        return true;
    }

    /** Loads the next bucket, opens it as a stream, or divides it. Returns false if there is none. */
    private boolean nextBucket() throws IOException, TaskException {
        while (!levels.isEmpty() && !levels.element().buckets().hasNext()) {
            closeLevel();
        }
        if (levels.isEmpty()) {
            return false;
        }
        environment.cancellation().check();
        Bucket bucket = levels.element().buckets().next();
        if (bucket.memory() <= limit) {
            index.load(bucket);
            position = 0;
            end = index.rows();
        } else if (levels.size() == 1) {
            divide(bucket, null);
        } else {
            FrequentKey frequent = FrequentKey.of(bucket, environment.cancellation());
            if (frequent.isOnlyKey()) {
                stream = new OneKeyCursor(bucket, repeatsSecond ? limit : Long.MAX_VALUE);
            } else {
                divide(bucket, frequent);
            }
        }
        return true;
    }

    /** Starts a level with the parts of a bucket. The last part has only the frequent key, so every part is smaller. */
    private void divide(Bucket bucket, @Nullable FrequentKey frequent) throws IOException, TaskException {
        int parts = (int) Math.min(MAX_PARTS, bucket.memory() / Math.max(1, limit / PARTS_PER_LIMIT));
        long budget = Math.max(TaskEnvironment.MIN_MEMORY, environment.memoryBytes() / 4 / levels.size());
        List<Bucket> buckets = new ArrayList<>();
        PartitionBuffers buffers = new PartitionBuffers(
                KeyPartitioner.byHash(2 * (parts + 1)), budget, environment.workDirectory(), tally);
        try {
            scatter(bucket.first(), buffers, 0, parts, frequent);
            scatter(bucket.second(), buffers, parts + 1, parts, frequent);
            for (int part = 0; part <= parts; part++) {
                buckets.add(new Bucket(List.of(buffers.range(part)), List.of(buffers.range(parts + 1 + part))));
            }
        } finally {
            levels.push(new Level(buckets.iterator(), List.of(buffers)));
        }
    }

    private void scatter(
            List<RecordRange> ranges, PartitionBuffers out, int firstPart, int parts, @Nullable FrequentKey frequent)
            throws IOException, TaskException {
        int depth = levels.size();
        long records = 0;
        for (RecordRange range : ranges) {
            try (RecordCursor in = range.open()) {
                while (in.advance()) {
                    long hash = KeyBytes.hash(KeyBytes.hash(in.bytes(), in.keyOffset(), in.keyLength()), 0, depth);
                    boolean isApart = frequent != null && frequent.isKeyOf(in);
                    out.add(firstPart + (isApart ? parts : KeyBytes.partition(hash, parts)), in);
                    if ((++records & CHECK_MASK) == 0) {
                        environment.cancellation().check();
                    }
                }
            }
        }
    }

    private void closeLevel() throws IOException {
        for (PartitionBuffers buffers : levels.pop().buffers()) {
            buffers.close();
        }
    }

    private void closeStream() throws IOException {
        try (OneKeyCursor open = stream) {
            stream = null;
        }
    }

    @Override
    public void close() throws IOException {
        closeStream();
        while (!levels.isEmpty()) {
            closeLevel();
        }
    }
}
