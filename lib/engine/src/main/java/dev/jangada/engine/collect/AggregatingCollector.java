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
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the pairs of a task, and appends their partial results to partitions. Owned by one thread.
 *
 * <p>The {@link AggregationTable} finds the group of each encoded key, and is emptied when it is full. If it has had
 * few hits, the next rows bypass it, and each becomes a partial result of its own. These choices depend only on the
 * pairs. Every attempt therefore writes the same bytes, even if a user's function rounds, and whatever its memory is.
 *
 * <p>A group that is remembered saves the encoding of its key, and changes nothing else. {@link KnownKeys} remembers it
 * for a key object. A caller with column vectors may remember it for a dictionary code, and adds many rows at once: it
 * adds their keys, stages their values in {@link #states}, and then calls {@link #endRows}.
 */
public final class AggregatingCollector implements PairCollector, PairEmitter.GroupConsumer {
    /** The table is judged at this many keys. If over 15 in 16 rows were new, there are some 500,000 or more. */
    private static final int SAMPLE_KEYS = 15 << 12;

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

    /** Null once there are too many keys. Its groups are those of one version of the table. */
    private @Nullable KnownKeys known = new KnownKeys();

    private int knownVersion;

    /** The rows in the table. */
    private long added;

    private boolean isJudged;
    private long encodedKeys;
    private @Nullable SingleRows singles;

    /** Set while rows bypass the table. */
    private @Nullable SingleRows bypass;

    /**
     * Creates a collector that owns the given buffers.
     *
     * @param maySkip whether a crash is blamed on the current record, so that a user's function must get it at once
     */
    public AggregatingCollector(ShuffleSpec spec, PartitionBuffers out, CounterTally tally, boolean maySkip) {
        this.spec = spec;
        this.aggregation = (Aggregation) spec.valueType();
        this.states = aggregation.newStates();
        this.longs = states.longs();
        this.batch = maySkip && !aggregation.isExact() ? 1 : states.batch();
        this.table = new AggregationTable(states);
        this.out = out;
        this.tally = tally;
    }

    @Override
    public int findGroup(@Nullable Object key) {
        return known == null ? KnownKeys.NONE : known.find(key);
    }

    @Override
    public int addGroup(@Nullable Object key, byte[] bytes, int length) {
        if (known == null || !KnownKeys.accepts(key, length)) {
            return KnownKeys.NONE;
        }
        encodedKeys++;
        int group = table.insert(bytes, 0, length);
        known.put(key, group);
        return group;
    }

    @Override
    public int keyLength(int group) {
        return table.length(group);
    }

    @Override
    public void addLong(int group, long value) throws IOException, TaskException {
        longs[table.nextRow()] = value;
        table.addFound(group);
        endTableRows();
    }

    @Override
    public void addValue(int group, Object value) throws Exception {
        states.stage(value, table.nextRow());
        table.addFound(group);
        endTableRows();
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
        if (Aggregation.isPartial(value)) {
            ByteSink partial = new ByteSink(16);
            aggregation.encode(value, partial);
            add(key, keyOffset, keyLength, partial.bytes(), 0, partial.length());
        } else {
            states().stage(value, nextRow());
            addKey(key, keyOffset, keyLength);
            endRows();
        }
    }

    /** Adds a value to an aggregation that {@link Aggregation#takesLongs takes longs}. */
    @Override
    public void addLong(byte[] key, int keyOffset, int keyLength, long value) throws IOException, TaskException {
        (bypass == null ? longs : bypass.longs)[nextRow()] = value;
        addKey(key, keyOffset, keyLength);
        endRows();
    }

    public Aggregation aggregation() {
        return aggregation;
    }

    /** Returns where the values of the next rows are staged. */
    public GroupStates states() {
        return bypass == null ? states : bypass.states;
    }

    /** Returns the row of the batch that the next key gets. */
    public int nextRow() {
        return bypass == null ? table.nextRow() : bypass.rows;
    }

    /** Returns how many rows may be added before {@link #endRows}, unless their keys are large. */
    public int room() {
        return bypass == null ? batch - table.nextRow() : Math.min(batch - bypass.rows, bypass.left);
    }

    /** Returns whether rows bypass the table. They have no groups. */
    public boolean isBypassing() {
        return bypass != null;
    }

    /** Returns whether {@link #findGroup} can still find any key. */
    public boolean knowsKeys() {
        return known != null;
    }

    /** Returns whether the group of a key of this size may be remembered. */
    public static boolean mayRemember(int keyLength) {
        return keyLength <= AggregationTable.MAX_KNOWN_KEY_BYTES;
    }

    /** Returns a number that changes whenever remembered groups become invalid. */
    public int version() {
        return table.version();
    }

    /** Adds the key of a row. Returns false if it must be the last before {@link #endRows}. */
    public boolean addKey(byte[] key, int offset, int length) {
        encodedKeys++;
        if (bypass != null) {
            return bypass.add(key, offset, length);
        }
        table.add(key, offset, length);
        return !table.hasLargeKeys();
    }

    /** Adds a row whose group is remembered. */
    public void addKey(int group) {
        table.addFound(group);
    }

    /** Returns the group of each row of the batch. Unless it {@code inserts}, that of a new key is negative. */
    public int[] groups(boolean inserts) {
        return table.resolve(inserts);
    }

    /** Forgets the rows of the batch, which were only added to find their {@link #groups}. */
    public void discardRows() {
        table.discardRows();
    }

    /** Returns {@link GroupStates.Ranking#threshold} for a group. */
    public long threshold(GroupStates.Ranking ranking, int group) {
        return table.threshold(ranking, group);
    }

    /** Counts rows that rank below the threshold of their groups, as if they had been added. */
    public void addBeaten(int rows) {
        added += rows;
    }

    /** Ends the batch if it is full. The values of its rows must be staged. */
    public void endRows() throws IOException, TaskException {
        if (bypass == null) {
            endTableRows();
        } else if (room() == 0 || !bypass.hasRoomForKeys()) {
            SingleRows full = bypass;
            bypass = full.left > 0 ? full : null;
            full.flush();
        }
    }

    private void endTableRows() throws IOException, TaskException {
        if (table.nextRow() == batch || table.hasLargeKeys()) {
            endBatch();
        }
    }

    private void endBatch() throws IOException, TaskException {
        boolean isFull = !flushTable();
        boolean isDue = !isJudged && table.size() >= SAMPLE_KEYS;
        isJudged |= isDue;
        boolean hasFewHits = isFull ? table.size() > added - added / 4 : isDue && table.size() > added - added / 16;
        if (isFull || hasFewHits) {
            drain();
        } else if (known != null && (table.size() >= KnownKeys.MAX_KEYS || table.version() != knownVersion)) {
            known = table.size() < KnownKeys.MAX_KEYS ? new KnownKeys() : null;
            knownVersion = table.version();
        }
        if (hasFewHits) {
            singles = singles == null ? new SingleRows() : singles;
            singles.left = BYPASSED_ROWS;
            bypass = singles;
        }
    }

    private boolean flushTable() throws TaskException {
        added += table.nextRow();
        try {
            return table.flush();
        } catch (Throwable e) {
            throw failure(states, row -> table.keyText(spec.keyType(), row), e);
        }
    }

    /** Names the key, if a function has failed for the value of one row. */
    private TaskException failure(GroupStates failed, IntFunction<String> keyOfRow, Throwable thrown) {
        int row = failed.failedRow();
        return UserCodeException.of(
                spec.combineFailurePrefix() + " " + (row < 0 ? "a key" : spec.describeGroup(keyOfRow.apply(row))),
                thrown);
    }

    private void drain() throws IOException, TaskException {
        tally.add(Counter.COMBINE_INPUT_RECORDS, added);
        tally.add(Counter.COMBINE_OUTPUT_RECORDS, table.size());
        added = 0;
        isJudged = false;
        known = null;
        table.drainTo(out);
    }

    private void flushAll() throws IOException, TaskException {
        if (table.nextRow() > 0) {
            flushTable();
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

        /** The number of rows that still bypass the table. */
        int left;

        private final int width = states.width();
        private final long[] entries = new long[batch * width];
        private final int[] places =
                IntStream.range(0, batch).map(row -> row * width).toArray();
        private byte[] keys = new byte[2 * MAX_BATCH_BYTES];
        private final int[] starts = new int[batch + 1];

        boolean add(byte[] key, int offset, int length) {
            int start = starts[rows];
            if (length > keys.length - start) {
                keys = Arrays.copyOf(keys, Math.addExact(start, length));
            }
            KeyBytes.append(key, offset, keys, start, length);
            starts[++rows] = start + length;
            left--;
            return hasRoomForKeys();
        }

        boolean hasRoomForKeys() {
            return starts[rows] <= MAX_BATCH_BYTES;
        }

        void flush() throws IOException, TaskException {
            try {
                states.update(entries, places, 0, rows);
            } catch (Throwable e) {
                throw failure(
                        states, row -> KeyText.of(spec.keyType(), keys, starts[row], starts[row + 1] - starts[row]), e);
            }
            for (int row = 0; row < rows; row++) {
                encode(states, entries, places[row], encoded); // One value never needs a second partial result.
                out.add(keys, starts[row], starts[row + 1] - starts[row], encoded.bytes(), 0, encoded.length());
            }
            Arrays.fill(entries, 0, rows * width, 0);
            states.clear();
            rows = 0;
        }
    }
}
