package dev.jangada.engine.source;

import dev.jangada.api.internal.KeyBytes;
import dev.jangada.api.type.Type;
import dev.jangada.data.HashPartition;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.MergeCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.TwoWayMergeCursor;
import dev.jangada.engine.shuffle.ResultSegments;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.JobContractException;
import dev.jangada.engine.task.StepResultParts;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyContract;
import dev.jangada.engine.user.KeyText;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.JoinValue;
import dev.jangada.planner.transform.KeyGroup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Reads one partition of a merge join. It produces a group with the values of both sides for each key. The side with
 * more parts determines the partitions. Owned by one thread.
 */
final class MergeJoinReader extends RecordReader {
    private final ResultSegments segments;
    private final Type<Object> keyType;
    private final Type.Decoder<Object> keys;
    private final GroupCursor groups;
    private final TypedValues values;
    private final int part;
    private final int parts;
    private byte[] previousKey = new byte[0];
    private int previousKeyLength = -1;
    /** The previous decoded key. The initial value is a sentinel that equals no key. */
    private Object lastKey = this;

    private long count;
    private long bytes;

    private MergeJoinReader(
            SourceKind.MergeJoin source,
            HashPartition partition,
            ResultSegments segments,
            TaskEnvironment environment,
            FailureLatch latch)
            throws IOException, TaskException {
        this.segments = segments;
        this.part = partition.index();
        this.parts = partition.count();
        this.keyType = source.probe().types().keyType().orElseThrow();
        this.keys = TypedValues.copyingDecoder(keyType);
        Iterator<RecordCursor> opened = segments.cursors().iterator();
        List<RecordCursor> both = new ArrayList<>();
        for (String step : source.steps()) {
            List<RecordCursor> side = new ArrayList<>();
            for (HashPartition stored :
                    partition.overlapping(environment.steps().count(step))) {
                side.add(
                        stored.equals(partition)
                                ? opened.next()
                                : new PartitionFilter(opened.next(), stored, partition, keyType));
            }
            both.add(MergeCursor.of(side));
        }
        TwoWayMergeCursor merged = new TwoWayMergeCursor(both.get(0), both.get(1));
        this.groups = new GroupCursor(merged);
        Type.Decoder<Object> build =
                TypedValues.copyingDecoder(source.build().types().valueType());
        Type.Decoder<Object> probe =
                TypedValues.copyingDecoder(source.probe().types().valueType());
        this.values = new TypedValues(
                groups,
                (encoded, offset, length) -> {
                    boolean isBuildSide = merged.isFromFirst();
                    Object value = (isBuildSide ? build : probe).decode(encoded, offset, length);
                    return new JoinValue(isBuildSide, value, length);
                },
                latch,
                environment.cancellation());
    }

    static MergeJoinReader open(SourceKind.MergeJoin source, int part, TaskEnvironment environment, FailureLatch latch)
            throws IOException, TaskException {
        HashPartition partition = new HashPartition(
                part,
                source.steps().stream()
                        .mapToInt(environment.steps()::count)
                        .max()
                        .orElseThrow());
        List<StepResultParts.Part> parts = new ArrayList<>();
        for (String step : source.steps()) {
            partition
                    .overlapping(environment.steps().count(step))
                    .forEach(stored -> parts.add(new StepResultParts.Part(step, stored.index())));
        }
        ResultSegments segments = ResultSegments.open(parts, environment);
        boolean isOpen = false;
        try {
            MergeJoinReader input = new MergeJoinReader(source, partition, segments, environment, latch);
            isOpen = true;
            return input;
        } finally {
            if (!isOpen) {
                segments.close();
            }
        }
    }

    static JobContractException unstableEncoding(String key) {
        return new JobContractException("the key " + key + " was encoded differently in an earlier step: a type must"
                + " always encode equal values to the same bytes");
    }

    @Override
    public boolean next() throws IOException, TaskException {
        if (!groups.nextGroup()) {
            return false;
        }
        checkPartitionAndOrder();
        count++;
        bytes += groups.keyLength();
        return true;
    }

    /**
     * Checks the partition and order of the current key. A type with an unstable encoding would otherwise lose matches
     * silently.
     */
    private void checkPartitionAndOrder() throws TaskException {
        byte[] key = groups.key();
        int length = groups.keyLength();
        boolean isInOrder =
                previousKeyLength < 0 || Arrays.compareUnsigned(previousKey, 0, previousKeyLength, key, 0, length) < 0;
        if (!isInOrder || KeyBytes.partition(KeyBytes.hash(key, 0, length), parts) != part) {
            throw unstableEncoding(KeyText.of(keyType, key, 0, length));
        }
        if (previousKey.length < length) {
            previousKey = new byte[Math.max(length, key.length)];
        }
        System.arraycopy(key, 0, previousKey, 0, length);
        previousKeyLength = length;
    }

    @Override
    public Object record() {
        Object key = keys.decode(groups.key(), 0, groups.keyLength());
        KeyContract.checkDiffers(key, lastKey);
        lastKey = key;
        return new KeyGroup(key, values.ofGroup());
    }

    @Override
    public long bytesRead() {
        return bytes;
    }

    @Override
    public boolean hasLocation() {
        return false;
    }

    @Override
    public Optional<String> object() {
        return Optional.of("key number " + offset() + " of partition " + part + " of a join");
    }

    @Override
    public long offset() {
        return count - 1;
    }

    @Override
    public void close() throws IOException {
        segments.close();
    }
}
