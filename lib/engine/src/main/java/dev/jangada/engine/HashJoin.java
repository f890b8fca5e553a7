package dev.jangada.engine;

import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Operator;
import dev.jangada.api.text.ByteSink;
import dev.jangada.api.type.Type;
import dev.jangada.engine.collect.KeyPartitioner;
import dev.jangada.engine.collect.KeyRanges;
import dev.jangada.engine.run.SegmentReader;
import dev.jangada.engine.shuffle.ShuffledSegments.FetchedSegment;
import dev.jangada.engine.source.JoinHashTable;
import dev.jangada.engine.task.Counter;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.SkipMode;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.planner.graph.StepResults.BuildTable;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinMatcher;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.transform.Pair;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Joins the partitions of a reduce task one at a time. It loads the build side of a partition into a hash table, and
 * streams the other side past it, unsorted. Owned by the task's thread.
 *
 * <p>A partition that exceeds the limit of the table takes several passes over its probe side. The limit is part of the
 * plan, so the order of the results does not depend on the worker.
 */
final class HashJoin {
    private static final int MAX_BATCH_BYTES = 1 << 16;

    private final Shuffle shuffle;
    private final Shuffle.Hashing hashing;
    private final ValueJoin join;
    private final JoinMatcher matcher;
    private final Type.Decoder<Object> keys;
    private final Type.Decoder<Object> values;
    private final TaskEnvironment environment;
    private final SkipMode skipMode;
    private final CounterTally tally;
    private final Failures failures;

    /** The pairs of a batch. For each, {@link #offsets} has the start of the key and of the value. */
    private final ByteSink batch = new ByteSink(MAX_BATCH_BYTES);

    private final int[] offsets = new int[2 * BuildTable.MAX_KEYS + 1];

    /** The probe pairs that an earlier pass has matched. It is used only in a partition with several passes. */
    private final BitSet matched = new BitSet();

    private boolean isFirstPass;
    private boolean isLastPass;

    /** Turns what a user's function has thrown for a key into the task's failure. */
    interface Failures {
        TaskException of(Throwable thrown, byte[] key, int length) throws IOException, TaskException;
    }

    /**
     * Creates a join. Its results have no real keys unless {@code needsKeys} is set or the API gives them to the user.
     */
    HashJoin(
            Shuffle shuffle,
            Emitter<Object, Object> out,
            boolean needsKeys,
            TaskEnvironment environment,
            SkipMode skipMode,
            CounterTally tally,
            Failures failures) {
        this.shuffle = shuffle;
        this.hashing = shuffle.hashing().orElseThrow();
        this.join = Join.valueJoin(shuffle.reduction()).orElseThrow();
        Operator<Object, Object> results = pair -> out.emit(((Pair) pair).key(), ((Pair) pair).value());
        this.matcher = join.stage(results);
        this.keys = needsKeys || join.isSorted() ? shuffle.spec().keyType().decoder() : (bytes, offset, length) -> join;
        this.values = TypedValues.copyingDecoder(hashing.probe().valueType());
        this.environment = environment;
        this.skipMode = skipMode;
        this.tally = tally;
        this.failures = failures;
    }

    /** Joins pieces of run files, each of which has pairs of one side and one partition. */
    void run(List<FetchedSegment> pieces) throws IOException, TaskException {
        KeyPartitioner partitioner = KeyPartitioner.of(shuffle.spec(), hashing.partitions(), KeyRanges.NONE);
        Map<Integer, List<FetchedSegment>> build = new HashMap<>();
        Map<Integer, List<FetchedSegment>> probe = new TreeMap<>();
        for (FetchedSegment piece : pieces) {
            try (SegmentReader first = piece.open()) {
                first.advance();
                int partition = partitioner.partition(first.bytes(), first.keyOffset(), first.keyLength());
                (Join.isRight(first.bytes()[first.valueOffset()]) == hashing.buildsRight() ? build : probe)
                        .computeIfAbsent(partition, absent -> new ArrayList<>())
                        .add(piece);
            }
        }
        int done = 0;
        for (Map.Entry<Integer, List<FetchedSegment>> partition : probe.entrySet()) {
            join(build.getOrDefault(partition.getKey(), List.of()), partition.getValue());
            environment.progress().progress(0.5 + 0.5 * ++done / probe.size());
        }
    }

    /** The last byte of a shuffled key and the first of a value name the side, and are left out. */
    private void join(List<FetchedSegment> build, List<FetchedSegment> probe) throws IOException, TaskException {
        matched.clear();
        isFirstPass = true;
        isLastPass = false;
        long stored = build.stream().mapToLong(FetchedSegment::length).sum();
        long capacity = Math.min(stored + stored / 4, hashing.tableBytes() + MAX_BATCH_BYTES);
        JoinHashTable table = new JoinHashTable(capacity);
        long records = 0;
        for (FetchedSegment piece : build) {
            environment.cancellation().check();
            try (SegmentReader in = piece.open()) {
                for (; in.advance(); records++) {
                    if (table.bytes() > hashing.tableBytes()) {
                        pass(table, probe);
                        table.clear();
                    }
                    table.add(
                            in.bytes(),
                            in.keyOffset(),
                            in.keyLength() - 1,
                            in.bytes(),
                            in.valueOffset() + 1,
                            in.valueLength() - 1);
                }
            }
        }
        isLastPass = true;
        tally.add(Counter.REDUCE_INPUT_RECORDS, records + pass(table, probe));
    }

    /** Returns the number of probe pairs. */
    private long pass(JoinHashTable table, List<FetchedSegment> probe) throws IOException, TaskException {
        JoinHashTable.View view = table.index().view(hashing.build());
        long records = 0;
        int count = 0;
        for (FetchedSegment piece : probe) {
            try (SegmentReader in = piece.open()) {
                while (in.advance()) {
                    view.setKey(count, in.bytes(), in.keyOffset(), in.keyLength() - 1);
                    batch.write(in.bytes(), in.keyOffset(), in.keyLength() + in.valueLength());
                    offsets[2 * count + 1] = offsets[2 * count] + in.keyLength();
                    offsets[2 * ++count] = batch.length();
                    if (count == BuildTable.MAX_KEYS || batch.length() > MAX_BATCH_BYTES) {
                        records += matchBatch(view, count, records);
                        count = 0;
                    }
                }
            }
        }
        records += matchBatch(view, count, records);
        isFirstPass = false;
        return records;
    }

    private int matchBatch(BuildTable table, int count, long before) throws IOException, TaskException {
        table.lookUp(count);
        int needed = join.kind() == ValueJoin.Kind.SEMI || join.kind() == ValueJoin.Kind.ANTI ? 1 : Integer.MAX_VALUE;
        for (int i = 0; i < count; i++) {
            if (skipMode.isOn() && skipMode.skipsGroup(key(i), key(i).length)) {
                tally.add(Counter.RECORDS_SKIPPED, isLastPass ? 1 : 0);
                continue;
            }
            try {
                List<Object> build = table.values(i, needed);
                if (hasResults(!build.isEmpty(), before + i)) {
                    match(i, build);
                }
            } catch (Throwable e) {
                throw failures.of(e, key(i), key(i).length);
            }
            environment.cancellation().check();
        }
        batch.clear();
        return count;
    }

    private byte[] key(int index) {
        return Arrays.copyOfRange(batch.bytes(), offsets[2 * index], offsets[2 * index + 1]);
    }

    /** Returns whether this pass produces results for a probe pair, and notes a match for later passes. */
    private boolean hasResults(boolean isFound, long position) {
        ValueJoin.Kind kind = join.kind();
        boolean wasFound = false;
        if (kind != ValueJoin.Kind.INNER && !(isFirstPass && isLastPass)) {
            wasFound = matched.get(Math.toIntExact(position));
            matched.set((int) position, wasFound || isFound);
        }
        return switch (kind) {
            case INNER -> isFound;
            case LEFT -> isFound || (isLastPass && !wasFound);
            case SEMI -> isFound && !wasFound;
            case ANTI -> isLastPass && !isFound && !wasFound;
        };
    }

    private void match(int index, List<Object> build) throws Exception {
        int value = offsets[2 * index + 1];
        Object key = keys.decode(batch.bytes(), offsets[2 * index], value - offsets[2 * index]);
        Object own = values.decode(batch.bytes(), value + 1, offsets[2 * index + 2] - value - 1);
        if (hashing.buildsRight()) {
            matcher.match(key, own, build);
            return;
        }
        for (Object left : build) {
            matcher.emit(key, left, own);
        }
    }
}
