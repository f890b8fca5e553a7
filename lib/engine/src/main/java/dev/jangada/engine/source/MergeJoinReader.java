package dev.jangada.engine.source;

import dev.jangada.api.type.Type;
import dev.jangada.data.HashPartition;
import dev.jangada.engine.group.Bucket;
import dev.jangada.engine.group.Grouper;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.run.GroupCursor;
import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.task.CounterTally;
import dev.jangada.engine.task.Counters;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.KeyContract;
import dev.jangada.engine.user.TypedValues;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.transform.KeyGroup;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Reads one partition of a merge join. It produces a group with the values of both sides for each key. The side with
 * more parts determines the partitions. Owned by one thread.
 */
final class MergeJoinReader extends RecordReader {
    private final Grouper grouper;
    private final Type.Decoder<Object> keys;
    private final GroupCursor groups;
    private final TypedValues values;
    private final int part;

    private long count;
    private long bytes;

    private MergeJoinReader(
            SourceKind.MergeJoin source,
            int part,
            JoinInput input,
            Grouper grouper,
            TaskEnvironment environment,
            FailureLatch latch)
            throws IOException, TaskException {
        this.grouper = grouper;
        this.part = part;
        this.keys = KeyContract.decoder(source.probe().types().keyType().orElseThrow());
        Bucket both = new Bucket(input.side(0), input.side(1));
        RecordCursor merged = source.isSorted() ? grouper.sorted(both) : grouper.hashed(List.of(both), false);
        this.groups = new GroupCursor(merged);
        Type.Decoder<Object> decoder = JoinInput.decoder(
                merged,
                TypedValues.copyingDecoder(source.build().types().valueType()),
                TypedValues.copyingDecoder(source.probe().types().valueType()));
        this.values = new TypedValues(groups, decoder, latch, environment);
    }

    static MergeJoinReader open(SourceKind.MergeJoin source, int part, TaskEnvironment environment, FailureLatch latch)
            throws IOException, TaskException {
        int parts = source.steps().stream()
                .mapToInt(environment.steps()::count)
                .max()
                .orElseThrow();
        JoinInput input =
                JoinInput.open(List.of(source.build(), source.probe()), new HashPartition(part, parts), environment);
        Grouper grouper = new Grouper(environment, new CounterTally());
        try {
            return new MergeJoinReader(source, part, grouper.own(input), grouper, environment, latch);
        } catch (Throwable e) {
            grouper.close();
            throw e;
        }
    }

    @Override
    public boolean next() throws IOException, TaskException {
        if (!groups.nextGroup()) {
            return false;
        }
        count++;
        bytes += groups.keyLength();
        return true;
    }

    @Override
    public Object record() {
        Object key = keys.decode(groups.key(), 0, groups.keyLength());
        return new KeyGroup(key, values.ofGroup());
    }

    @Override
    public Counters counters() {
        return grouper.counters();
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
        grouper.close();
    }
}
