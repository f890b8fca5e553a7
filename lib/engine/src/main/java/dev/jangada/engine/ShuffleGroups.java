package dev.jangada.engine;

import dev.jangada.api.text.ByteSink;
import dev.jangada.engine.collect.PartitionBuffers;
import dev.jangada.engine.group.Bucket;
import dev.jangada.engine.group.Grouper;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RecordRange;
import dev.jangada.engine.run.TwoWayMergeCursor;
import dev.jangada.engine.shuffle.ShuffledSegments;
import dev.jangada.engine.task.CancellationCheck;
import dev.jangada.engine.task.ReduceTask;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.engine.user.KeyText;
import dev.jangada.engine.user.PairEmitter;
import dev.jangada.planner.aggregate.Aggregation;
import dev.jangada.planner.aggregate.OneGroup;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.join.JoinSide;
import dev.jangada.planner.shuffle.Shuffle;
import dev.jangada.planner.shuffle.ShuffleSpec;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Brings the fetched pairs of a reduce task together by key, with the {@linkplain Shuffle.Method method} of its
 * shuffle. Owned by the task's thread.
 */
final class ShuffleGroups {
    /** A run file stores these bits of the number of a piece. */
    private static final int PIECE_MASK = 0xffff;

    private final Shuffle shuffle;
    private final ReduceTask task;
    private final ShuffledSegments segments;
    private final Grouper grouper;
    private final CancellationCheck cancellation;

    /** The pairs that the sort has not seen, because they were merged into others. */
    private long mergedAway;

    private long bytes;

    ShuffleGroups(
            Shuffle shuffle,
            ReduceTask task,
            ShuffledSegments segments,
            Grouper grouper,
            CancellationCheck cancellation) {
        this.shuffle = shuffle;
        this.task = task;
        this.segments = segments;
        this.grouper = grouper;
        this.cancellation = cancellation;
        this.bytes = segments.bytes();
    }

    /** Returns the shuffled pairs. Among the pairs of a join, those of the right side come first. */
    RecordCursor open() throws IOException, TaskException {
        if (shuffle.method() == Shuffle.Method.HASH) {
            boolean repeatsLeft = Join.valueJoin(shuffle.reduction())
                    .filter(join -> join.kind().usesRightValues())
                    .isPresent();
            return grouper.hashed(List.copyOf(buckets().values()), repeatsLeft);
        }
        return sorted();
    }

    /** Returns the shuffled pairs with those of the same partition of an earlier result. The right side comes first. */
    RecordCursor openWith(List<RecordRange> stored, JoinSide storedSide) throws IOException, TaskException {
        boolean isStoredFirst = storedSide == JoinSide.RIGHT;
        if (shuffle.method() != Shuffle.Method.HASH) {
            RecordCursor own = sorted();
            RecordCursor other = grouper.sorted(stored);
            return isStoredFirst ? new TwoWayMergeCursor(other, own) : new TwoWayMergeCursor(own, other);
        }
        SortedMap<Integer, Bucket> buckets = buckets();
        int pieces = task.width() * PartitionBuffers.piecesPerPartition(task.partitions() * task.width());
        int number = task.partition() * pieces;
        for (RecordRange part : grouper.partitioned(stored, number, pieces, task.partitions() * pieces)) {
            buckets.computeIfAbsent(number++ & PIECE_MASK, absent -> Bucket.empty())
                    .second()
                    .add(part);
            bytes += part.bytes();
        }
        return grouper.hashed(
                buckets.values().stream()
                        .map(both -> isStoredFirst ? both.swapped() : both)
                        .toList(),
                false);
    }

    /** Returns the number of fetched pairs that the cursor does not return. */
    long mergedAway() {
        return mergedAway;
    }

    /** Returns the approximate size of the pairs that the cursor returns. */
    long bytes() {
        return Math.max(1, bytes);
    }

    private RecordCursor sorted() throws IOException, TaskException {
        RecordCursor sorted;
        if (shuffle.hasSortedRuns()) {
            sorted = segments.merged();
        } else if ((Object) shuffle.spec().valueType() instanceof Aggregation aggregation && aggregation.isExact()) {
            sorted = grouper.sorted(sorter -> mergeGroups(aggregation.newGroup(), sorter));
        } else {
            sorted = grouper.sorted(Bucket.of(buckets().values()));
        }
        return PartitionCheck.of(sorted, shuffle.spec(), task);
    }

    /** Leaves one partial result of each key for the sort. A user's function runs later, where a key can be skipped. */
    private void mergeGroups(OneGroup state, PairEmitter.PairConsumer sorter) throws IOException, TaskException {
        try (RecordCursor pairs = grouper.hashed(List.copyOf(buckets().values()), false)) {
            GroupCursor groups = new GroupCursor(pairs);
            ByteSink merged = new ByteSink(64);
            long kept = 0;
            bytes = 0;
            while (groups.nextGroup()) {
                cancellation.check();
                merge(groups, state);
                for (boolean hasMore = true; hasMore; kept++) {
                    hasMore = write(state, merged);
                    sorter.add(groups.key(), 0, groups.keyLength(), merged.bytes(), 0, merged.length());
                    bytes += 2L + groups.keyLength() + merged.length();
                }
            }
            mergedAway = groups.records() - kept;
        }
    }

    private void merge(GroupCursor groups, OneGroup state) throws IOException, TaskException {
        state.clear();
        RecordCursor pair = groups.record();
        while (groups.nextValue()) {
            try {
                state.merge(pair.bytes(), pair.valueOffset(), pair.valueLength());
            } catch (Exception e) {
                ShuffleSpec spec = shuffle.spec();
                String key = KeyText.of(spec.keyType(), groups.key(), 0, groups.keyLength());
                throw UserCodeException.of(spec.reduceFailurePrefix() + " " + spec.describeGroup(key), e);
            }
        }
    }

    private static boolean write(OneGroup state, ByteSink out) throws TaskException {
        out.clear();
        try {
            return state.write(out);
        } catch (Exception e) {
            throw UserCodeException.of("the reduce function failed for a key", e);
        }
    }

    /** Returns the pairs by the number of their piece. Those of the left side of a join are the second input. */
    private SortedMap<Integer, Bucket> buckets() throws IOException, TaskException {
        SortedMap<Integer, Bucket> buckets = new TreeMap<>();
        for (List<ShuffledSegments.Piece> segment : segments.pieces()) {
            boolean isSecond = !segment.isEmpty()
                    && Join.isJoin(shuffle.reduction())
                    && isLeft(segment.get(0).range());
            for (ShuffledSegments.Piece piece : segment) {
                Bucket bucket = buckets.computeIfAbsent(piece.header().number(), absent -> Bucket.empty());
                (isSecond ? bucket.second() : bucket.first()).add(piece.range());
            }
        }
        return buckets;
    }

    /** A task writes only one side of a join, so the first value of a segment tells the side of all. */
    private static boolean isLeft(RecordRange pairs) throws IOException, TaskException {
        try (RecordCursor first = pairs.open()) {
            return first.advance() && !Join.isRight(first.bytes()[first.valueOffset()]);
        }
    }
}
