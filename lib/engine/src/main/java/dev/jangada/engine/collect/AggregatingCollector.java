package dev.jangada.engine.collect;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.aggregate.GroupStates;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the pairs of a task, and appends their partial results to partitions. Owned by one thread.
 *
 * <p>A row takes one of three ways, which are tried in this order:
 *
 * <ol>
 *   <li>While there are few keys, {@link KnownKeys} finds the group of the key object.
 *   <li>The {@link AggregationTable} finds the group of the encoded key. It is emptied when it is full.
 *   <li>If the table has had few hits, the next rows bypass it. Each becomes a partial result of its own.
 * </ol>
 *
 * <p>These choices depend only on the pairs. Every attempt therefore writes the same bytes, even if a user's function
 * rounds, and whatever its memory is.
 */
public final class AggregatingCollector implements PairCollector, PairEmitter.GroupConsumer {
    /** An empty table is judged after this many rows. If over 15 in 16 are new, there are some 500,000 keys or more. */
    private static final int SAMPLE_ROWS = 1 << 16;

    /** After this many rows the table is tried again, because the keys of an input may change. */
    private static final int BYPASSED_ROWS = 1 << 21;

    /** A batch of bypassing rows ends once its keys have this size. */
    private static final int MAX_BATCH_BYTES = 1 << 16;

    private final ShuffleSpec spec;
    private final Aggregation aggregation;
    private final GroupStates states;
    private final long[] longs;
    private final int batch;
    private final AggregationTable table;
    private final PartitionBuffers out;
    private final CounterTally tally;
    private final ByteSink encoded = new ByteSink(64);

    /** Null once a key has come that it does not take. */
    private @Nullable KnownKeys known = new KnownKeys();

    /** The groups of the waiting rows with known keys. */
    private final int[] knownGroups = new int[GroupStates.BATCH];

    private int knownRows;

    /** The rows in the table. */
    private long added;

    private long encodedKeys;
    private @Nullable SingleRows singles;

    /** The number of rows that still bypass the table. */
    private int bypassing;

    /** Creates a collector that owns the given buffers. */
    public AggregatingCollector(ShuffleSpec spec, PartitionBuffers out, CounterTally tally) {
        this.spec = spec;
        this.aggregation = (Aggregation) spec.valueType();
        this.states = aggregation.newStates();
        this.longs = states.longs();
        this.batch = states.batch();
        this.table = new AggregationTable(states);
        this.out = out;
        this.tally = tally;
    }

    @Override
    public int findGroup(@Nullable Object key) {
        return known == null ? KnownKeys.NONE : known.find(key);
    }

    @Override
    public int addGroup(@Nullable Object key, byte[] bytes, int length) throws IOException, TaskException {
        if (known == null || !KnownKeys.accepts(key, length)) {
            return KnownKeys.NONE;
        }
        encodedKeys++;
        int size = table.size();
        int group = table.insert(bytes, 0, length);
        known.put(key, group);
        // Only a new key decides. Whether an old one was found depends on hash codes, which may differ between JVMs.
        if (group == size && (!table.hasRoom() || table.size() == KnownKeys.MAX_KEYS)) {
            known = null;
        }
        return group;
    }

    @Override
    public int keyLength(int group) {
        return table.length(group);
    }

    @Override
    public void addLong(int group, long value) throws IOException, TaskException {
        longs[knownRows] = value;
        addKnown(group);
    }

    @Override
    public void addValue(int group, Object value) throws Exception {
        states.stage(value, knownRows);
        addKnown(group);
    }

    private void addKnown(int group) throws IOException, TaskException {
        knownGroups[knownRows] = group;
        if (++knownRows == batch) {
            flushKnown();
        }
    }

    private void flushKnown() throws IOException, TaskException {
        int rows = knownRows;
        int first = knownGroups[0];
        knownRows = 0;
        added += rows;
        try {
            table.update(knownGroups, rows);
        } catch (Throwable e) {
            throw failure(table.keyText(spec.keyType(), first), e);
        }
        if (rows > 0 && !table.hasRoom()) {
            drain();
        }
    }

    private void forgetKnownKeys() throws IOException, TaskException {
        flushKnown();
        known = null;
    }

    /** Adds an encoded partial result. */
    @Override
    public void add(byte[] key, int keyOffset, int keyLength, byte[] value, int valueOffset, int valueLength)
            throws IOException, TaskException {
        flushAll();
        out.add(key, keyOffset, keyLength, value, valueOffset, valueLength);
    }

    @Override
    public void addValue(byte[] key, int keyOffset, int keyLength, Object value) throws Exception {
        if (known != null || knownRows > 0) {
            forgetKnownKeys();
        }
        if (Aggregation.isPartial(value)) {
            ByteSink partial = new ByteSink(16);
            aggregation.encode(value, partial);
            add(key, keyOffset, keyLength, partial.bytes(), 0, partial.length());
        } else if (bypassing > 0 && singles != null) {
            singles.states.stage(value, singles.rows);
            singles.add(key, keyOffset, keyLength);
        } else {
            states.stage(value, table.nextRow());
            addKey(key, keyOffset, keyLength);
        }
    }

    /** Adds a value to an aggregation that {@link Aggregation#takesLongs takes longs}. */
    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException {
        if (known != null || knownRows > 0) {
            forgetKnownKeys();
        }
        if (bypassing > 0 && singles != null) {
            singles.longs[singles.rows] = value;
            singles.add(key, keyOffset, keyLength);
        } else {
            longs[table.nextRow()] = value;
            addKey(key, keyOffset, keyLength);
        }
    }

    private void addKey(byte[] key, int offset, int length) throws IOException, TaskException {
        if (!table.add(key, offset, length)) {
            endBatch(key, offset, length);
        }
    }

    private void endBatch(byte[] key, int offset, int length) throws IOException, TaskException {
        boolean wasInSample = added < SAMPLE_ROWS;
        boolean isFull = !flushTable(key, offset, length);
        boolean hasFewHits = isFull
                ? table.size() > added - added / 4
                : wasInSample && added >= SAMPLE_ROWS && table.size() > added - added / 16;
        if (isFull || hasFewHits) {
            drain();
        }
        if (hasFewHits) {
            singles = singles == null ? new SingleRows() : singles;
            bypassing = BYPASSED_ROWS;
        }
    }

    private boolean flushTable(byte[] key, int offset, int length) throws TaskException {
        added += table.nextRow();
        encodedKeys += table.nextRow();
        try {
            return table.flush();
        } catch (Throwable e) {
            throw failure(batch == 1 ? KeyText.of(spec.keyType(), key, offset, length) : "", e);
        }
    }

    /** A user's aggregate gets batches of one row, so its failure belongs to a known key. */
    private TaskException failure(String key, Throwable thrown) {
        return UserCodeException.of(
                spec.combineFailurePrefix() + " " + (batch == 1 ? spec.describeGroup(key) : "a key"), thrown);
    }

    private void drain() throws IOException, TaskException {
        tally.add(Counter.COMBINE_INPUT_RECORDS, added);
        tally.add(Counter.COMBINE_OUTPUT_RECORDS, table.size());
        added = 0;
        known = null;
        table.drainTo(out);
    }

    private void flushAll() throws IOException, TaskException {
        flushKnown();
        if (table.nextRow() > 0) {
            flushTable(encoded.bytes(), 0, 0);
        }
        drain();
        if (singles != null) {
            singles.flush();
        }
    }

    /** Replaces the content of a sink with a partial result, as {@link GroupStates#write} writes it. */
    static boolean encode(GroupStates states, long[] entries, int at, ByteSink sink) throws TaskException {
        sink.clear();
        try {
            return states.write(entries, at, sink);
        } catch (Throwable e) {
            throw UserCodeException.of("the reduce function failed for a key", e);
        }
    }

    @Override
    public RunFile finish(Path target) throws IOException, TaskException {
        flushAll();
        tally.add(Counter.COMBINE_ENCODED_KEYS, encodedKeys);
        return out.finish(target);
    }

    @Override
    public long[] partitionBytes() {
        return out.partitionBytes();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /** A batch of rows that bypass the table. */
    private final class SingleRows {
        final GroupStates states = aggregation.newSingleStates();
        final long[] longs = states.longs();
        int rows;

        private final int width = states.width();
        private final long[] entries = new long[batch * width];
        private final int[] places =
                IntStream.range(0, batch).map(row -> row * width).toArray();
        private byte[] keys = new byte[2 * MAX_BATCH_BYTES];
        private final int[] starts = new int[batch + 1];

        /** Adds the key of a row whose values are staged. */
        void add(byte[] key, int offset, int length) throws IOException, TaskException {
            int start = starts[rows];
            if (length > keys.length - start) {
                keys = Arrays.copyOf(keys, Math.addExact(start, length));
            }
            KeyBytes.append(key, offset, keys, start, length);
            starts[++rows] = start + length;
            if (--bypassing == 0 || rows == batch || starts[rows] > MAX_BATCH_BYTES) {
                flush();
            }
        }

        void flush() throws IOException, TaskException {
            try {
                states.update(entries, places, 0, rows);
            } catch (Throwable e) {
                throw failure(KeyText.of(spec.keyType(), keys, 0, starts[1]), e);
            }
            for (int row = 0; row < rows; row++) {
                encode(states, entries, places[row], encoded); // One value never needs a second partial result.
                out.add(keys, starts[row], starts[row + 1] - starts[row], encoded.bytes(), 0, encoded.length());
            }
            encodedKeys += rows;
            Arrays.fill(entries, 0, rows * width, 0);
            states.clear();
            rows = 0;
        }
    }
}
