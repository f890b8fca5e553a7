package dev.jangada.testing;

import dev.jangada.api.ByteSink;
import dev.jangada.api.CombineFunction;
import dev.jangada.api.Emitter;
import dev.jangada.api.PrintableText;
import dev.jangada.api.TaskContext;
import dev.jangada.api.Type;
import dev.jangada.api.Utf8;
import dev.jangada.api.plan.MapStage;
import dev.jangada.api.plan.Partitioning;
import dev.jangada.api.plan.Throwables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/** Collects the pairs of a grouping, encoded as they would travel, and brings together those of each key. */
final class Shuffle {
    /** More than one, so that a partitioner shows what it does. */
    private static final int PARTITIONS = 3;

    private final MapStage stage;
    private final boolean counts;
    private List<Encoded> pairs = new ArrayList<>();

    /** With whether only the number of pairs matters, not their values. */
    Shuffle(MapStage stage, boolean counts) {
        this.stage = stage;
        this.counts = counts;
    }

    /** A pair that travels. */
    record Encoded(Utf8 key, Utf8 value) {}

    static Utf8 encode(Type<Object> type, Object value) {
        ByteSink sink = new ByteSink(64);
        type.encode(value, sink);
        return Utf8.wrap(sink.bytes(), 0, sink.length());
    }

    /** The value that bytes stand for, which look at a copy of their own. */
    static Object decode(Type<Object> type, Utf8 encoded) {
        return type.decoder().decode(encoded.toByteArray(), 0, encoded.length());
    }

    /** Takes what the functions of a task emit. */
    Emitter<Object, Object> emitter(Attempt attempt) {
        return new Travel(attempt);
    }

    /** Key as messages show it. */
    String shown(Utf8 key) {
        ByteSink sink = new ByteSink(64);
        stage.keyType().render(key.bytes(), key.offset(), key.length(), sink);
        return PrintableText.quoted(sink.bytes(), 0, sink.length());
    }

    /**
     * Combines values of each key before they are grouped, in their order: the first one stays as it is, the others are combined in
     * halves, and what comes of these again.
     */
    void combine(CombineFunction<Object, Object> function, Attempt attempt) {
        List<Encoded> combined = new ArrayList<>();
        for (List<Encoded> same : runs(Utf8::length)) {
            int first = same.size() == 1 ? 0 : 1;
            int middle = (first + same.size() + 1) / 2;
            List<Encoded> halves = new ArrayList<>(combined(same.subList(first, middle), function, attempt));
            halves.addAll(combined(same.subList(middle, same.size()), function, attempt));
            combined.addAll(same.subList(0, first));
            combined.addAll(combined(halves, function, attempt));
        }
        pairs = combined;
    }

    private List<Encoded> combined(List<Encoded> same, CombineFunction<Object, Object> function, Attempt attempt) {
        if (same.isEmpty()) {
            return same;
        }
        Utf8 key = same.get(0).key();
        List<Encoded> results = new ArrayList<>();
        attempt.call(
                bytes -> {
                    try (GroupValues values = new GroupValues(same, stage.valueType(), attempt)) {
                        function.combine(
                                decode(stage.keyType(), key),
                                values,
                                attempt.output(
                                        value -> results.add(new Encoded(key, encode(stage.valueType(), value)))));
                    }
                },
                key,
                () -> stage.combineFailed() + " " + stage.describeGroup(shown(key)));
        return results;
    }

    /** The pairs of each key, in key order. */
    private List<List<Encoded>> groups() {
        return runs(key -> stage.grouping()
                .map(grouping -> grouping.groupLength(key.bytes(), key.offset(), key.length()))
                .orElse(key.length()));
    }

    /** Sorts all pairs by their keys, those with equal ones as they came, and cuts them where the part of a key is another one. */
    private List<List<Encoded>> runs(ToIntFunction<Utf8> prefix) {
        pairs.sort(Comparator.comparing(Encoded::key));
        List<List<Encoded>> runs = new ArrayList<>();
        Utf8 before = new Utf8();
        for (Encoded pair : pairs) {
            Utf8 now = pair.key().slice(0, prefix.applyAsInt(pair.key()));
            if (runs.isEmpty() || !now.equals(before)) {
                runs.add(new ArrayList<>());
            }
            runs.get(runs.size() - 1).add(pair);
            before = now;
        }
        return runs;
    }

    /** The groups of each partition. Within one they are in key order, and nothing is promised about others but by ranges. */
    List<List<List<Encoded>>> partitions(Variation variation, Partitioning partitioning) {
        List<List<Encoded>> groups = groups();
        if (!variation.tasks() && !variation.order()) {
            return List.of(groups);
        }
        List<List<List<Encoded>>> partitions = new ArrayList<>();
        if (partitioning instanceof Partitioning.ByFunction byFunction) {
            for (int i = 0; i < PARTITIONS; i++) {
                partitions.add(new ArrayList<>());
            }
            groups.forEach(group ->
                    partitions.get(partition(group.get(0).key(), byFunction)).add(group));
            return partitions;
        }
        for (int i = 0; i < groups.size(); i++) {
            if (Variation.ALL.begins(i, groups.size())) {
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
            throw new LocalRunException("the partitioner gives partition " + again + " for key " + shown(key)
                    + ", and gave " + partition
                    + " before: it must follow from what the key holds, not from the hashCode() of"
                    + " an array or an enum, from chance or from what it was asked before");
        }
        return partition;
    }

    private int ask(Utf8 key, Partitioning.ByFunction function) {
        int partition;
        try {
            partition = function.partitioner().partition(decode(stage.keyType(), key), PARTITIONS);
        } catch (Throwable e) {
            throw new LocalRunException(
                    "the partitioner failed for key " + shown(key) + ": " + Throwables.describe(e), e);
        }
        if (partition < 0 || partition >= PARTITIONS) {
            throw new LocalRunException("the partitioner gave partition " + partition + " for key " + shown(key)
                    + ": it must be from 0 to " + (PARTITIONS - 1));
        }
        return partition;
    }

    /** Encodes pairs when they are emitted. */
    private final class Travel implements Emitter<Object, Object> {
        private final Attempt attempt;

        Travel(Attempt attempt) {
            this.attempt = attempt;
        }

        @Override
        public void emit(Object key, Object value) {
            attempt.checkUse();
            Object travelling = counts ? (Object) 1L : value;
            pairs.add(new Encoded(encode(stage.keyType(), key), encode(stage.valueType(), travelling)));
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
