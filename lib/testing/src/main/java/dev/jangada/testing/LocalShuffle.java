package dev.jangada.testing;

import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import dev.jangada.planner.graph.Node;
import dev.jangada.planner.join.Join;
import dev.jangada.planner.shuffle.Partitioning;
import dev.jangada.planner.shuffle.ShuffleSpec;
import dev.jangada.planner.transform.Throwables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * An in-memory shuffle for {@link LocalRun}. It encodes, combines, partitions and groups pairs without using the
 * engine.
 */
final class LocalShuffle {
    /** More than one, so that a user partitioner is exercised. */
    private static final int PARTITIONS = 3;

    private final Node.Grouping grouping;
    private final ShuffleSpec spec;
    private List<EncodedPair> pairs = new ArrayList<>();

    /** Values are encoded with a task's own copy of the grouping, because the type of an aggregate calls functions. */
    LocalShuffle(Node.Grouping grouping) {
        this.grouping = grouping;
        this.spec = grouping.spec();
    }

    /** An encoded key and value. */
    record EncodedPair(Utf8 key, Utf8 value) {}

    /** Decodes a value from a private copy of its bytes. */
    static Object decode(Type<Object> type, Utf8 encoded) {
        return type.decoder().decode(encoded.toByteArray(), 0, encoded.length());
    }

    /** Returns the emitter for one task. */
    Emitter<Object, Object> emitter(LocalTask attempt) {
        return new ShuffleEmitter(attempt);
    }

    /** Formats a key for messages. */
    String quoted(Utf8 key) {
        return Encoding.quote(spec.keyType(), key);
    }

    /**
     * Applies a combiner in an irregular pattern that preserves the order of values. The first value of a key is left
     * alone, the others are combined in two halves, and those results are combined again.
     */
    void combine(CombineFunction<Object, Object> function, LocalTask attempt) {
        List<EncodedPair> combined = new ArrayList<>();
        for (List<EncodedPair> same : runs(Utf8::length)) {
            int first = same.size() == 1 ? 0 : 1;
            int middle = (first + same.size() + 1) / 2;
            List<EncodedPair> halves = new ArrayList<>(combined(same.subList(first, middle), function, attempt));
            halves.addAll(combined(same.subList(middle, same.size()), function, attempt));
            combined.addAll(same.subList(0, first));
            combined.addAll(combined(halves, function, attempt));
        }
        pairs = combined;
    }

    private List<EncodedPair> combined(
            List<EncodedPair> same, CombineFunction<Object, Object> function, LocalTask attempt) {
        if (same.isEmpty()) {
            return same;
        }
        Utf8 key = same.get(0).key();
        Type<Object> type = attempt.own(grouping).spec().valueType();
        List<EncodedPair> results = new ArrayList<>();
        attempt.call(
                bytes -> {
                    try (GroupValues values = new GroupValues(same, type, attempt)) {
                        function.combine(
                                decode(spec.keyType(), key),
                                values,
                                attempt.output(
                                        value -> results.add(new EncodedPair(key, Encoding.encode(type, value)))));
                    }
                },
                key,
                () -> spec.combineFailurePrefix() + " " + spec.describeGroup(quoted(key)));
        return results;
    }

    /** Returns the groups in key order. */
    List<List<EncodedPair>> groups() {
        return runs(key -> spec.secondarySort()
                .map(grouping -> grouping.groupLength(key.bytes(), key.offset(), key.length()))
                .orElse(key.length()));
    }

    /** Sorts the pairs stably by key and splits them wherever the key prefix changes. */
    private List<List<EncodedPair>> runs(ToIntFunction<Utf8> prefix) {
        boolean isJoin = Join.isJoin(grouping); // The values of its right side come first.
        pairs.sort(Comparator.comparing(EncodedPair::key)
                .thenComparing(pair -> isJoin && !Join.isRight(pair.value().byteAt(0))));
        List<List<EncodedPair>> runs = new ArrayList<>();
        Utf8 before = new Utf8();
        for (EncodedPair pair : pairs) {
            Utf8 now = pair.key().slice(0, prefix.applyAsInt(pair.key()));
            if (runs.isEmpty() || !now.equals(before)) {
                runs.add(new ArrayList<>());
            }
            runs.get(runs.size() - 1).add(pair);
            before = now;
        }
        return runs;
    }

    /**
     * Returns the groups of each partition, in key order. Only range partitioning defines the order of the partitions.
     */
    List<List<List<EncodedPair>>> partitions(Variation variation, Partitioning partitioning) {
        List<List<EncodedPair>> groups = groups();
        if (!variation.tasks() && !variation.order()) {
            return List.of(groups);
        }
        List<List<List<EncodedPair>>> partitions = new ArrayList<>();
        if (partitioning instanceof Partitioning.ByFunction byFunction) {
            for (int i = 0; i < PARTITIONS; i++) {
                partitions.add(new ArrayList<>());
            }
            groups.forEach(group ->
                    partitions.get(partition(group.get(0).key(), byFunction)).add(group));
            return partitions;
        }
        for (int i = 0; i < groups.size(); i++) {
            if (Variation.ALL.beginsTask(i, groups.size())) {
                partitions.add(new ArrayList<>());
            }
            partitions.get(partitions.size() - 1).add(groups.get(i));
        }
        if (variation.order() && !(partitioning instanceof Partitioning.ByRange)) {
            Collections.reverse(partitions);
        }
        return partitions;
    }

    private int partition(Utf8 key, Partitioning.ByFunction function) {
        int partition = ask(key, function);
        int again = ask(key, function);
        if (again != partition) {
            throw new LocalRunException("the partitioner gives partition " + again + " for key " + quoted(key)
                    + ", and gave " + partition
                    + " before: the partition must depend only on the content of the key, not on the"
                    + " hashCode() of an array or an enum, on random numbers or on earlier calls");
        }
        return partition;
    }

    private int ask(Utf8 key, Partitioning.ByFunction function) {
        int partition;
        try {
            partition = function.partitioner().partition(decode(spec.keyType(), key), PARTITIONS);
        } catch (Throwable e) {
            throw new LocalRunException(
                    "the partitioner failed for key " + quoted(key) + ": " + Throwables.describe(e), e);
        }
        if (partition < 0 || partition >= PARTITIONS) {
            throw new LocalRunException("the partitioner gave partition " + partition + " for key " + quoted(key)
                    + ": it must be from 0 to " + (PARTITIONS - 1));
        }
        return partition;
    }

    /** Encodes pairs when they are emitted. */
    private final class ShuffleEmitter implements Emitter<Object, Object> {
        private final LocalTask attempt;

        ShuffleEmitter(LocalTask attempt) {
            this.attempt = attempt;
        }

        @Override
        public void emit(Object key, Object value) {
            attempt.checkUse();
            ShuffleSpec own = attempt.own(grouping).spec();
            pairs.add(new EncodedPair(Encoding.encode(own.keyType(), key), Encoding.encode(own.valueType(), value)));
        }

        @Override
        public void emit(Utf8 key, long value) {
            emit((Object) key, (Object) value);
        }

        @Override
        public void emit(String key, long value) {
            emit((Object) key, (Object) value);
        }

        @Override
        public void emit(Object key, int value) {
            emit(key, (Object) (long) value);
        }

        @Override
        public void emit(long key, long value) {
            emit((Object) key, (Object) value);
        }

        @Override
        public TaskContext context() {
            return attempt;
        }
    }
}
