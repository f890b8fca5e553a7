package dev.jangada.scripts;

import dev.jangada.api.DataSet;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.Optional;

/**
 * A data set of a script job. Records, keys and values are bytes that only the language package understands. Equal keys
 * have equal bytes, and keys sort by their bytes. A script sees a pair as a {@link Frames#pair}. Use it only while the
 * job is being defined.
 */
sealed interface Elements {
    /** Stands for the side of a join that has no match. */
    Utf8 ABSENT = Utf8.of("");

    /** Returns the elements as a script sees them. */
    DataSet<Utf8> records();

    /** Returns the pairs. */
    KeyedDataSet<Utf8, Utf8> pairs();

    /** Elements without keys, or pairs that have not been split yet. */
    record Records(DataSet<Utf8> records) implements Elements {
        @Override
        public KeyedDataSet<Utf8, Utf8> pairs() {
            return records.flatMapToPairs(
                    Type.TEXT, Type.TEXT, (pair, out) -> out.emit(Frames.first(pair), Frames.second(pair)));
        }
    }

    /** Elements with keys. */
    record Pairs(KeyedDataSet<Utf8, Utf8> pairs) implements Elements {
        @Override
        public DataSet<Utf8> records() {
            return pairs.map(Frames::pair);
        }
    }

    /** A pair as a record, for the operators that only records have. */
    record Entry(Utf8 key, Utf8 value) {}

    /** Names the elements, without adding an operator. */
    default void setName(String name) {
        if (this instanceof Pairs own) {
            own.pairs().named(name);
        } else {
            records().named(name);
        }
    }

    /** Makes the pairs of each key consecutive. Only the first of them has the key; the others have an empty one. */
    default Records groups() {
        return new Records(pairs().reduceGroups(Type.TEXT, Type.TEXT, (key, values, out) -> {
                    Utf8 shown = key;
                    for (Utf8 value : values) {
                        out.emit(ABSENT, Frames.pair(shown, value));
                        shown = ABSENT;
                    }
                })
                .values());
    }

    /** Joins by key. Each value of an inner or outer join is the pair of the two values. */
    default Pairs join(Elements other, String kind) {
        KeyedDataSet<Utf8, Utf8> left = pairs();
        KeyedDataSet<Utf8, Utf8> right = other.pairs();
        return new Pairs(
                switch (kind) {
                    case "inner" -> left.join(right).map(Frames::pair);
                    case "left" -> left.leftJoin(right).map((own, match) -> Frames.pair(own, match.orElse(ABSENT)));
                    case "full" ->
                        left.fullJoin(right).map((own, match) -> Frames.pair(own.orElse(ABSENT), match.orElse(ABSENT)));
                    case "semi" -> left.semiJoin(right);
                    case "anti" -> left.antiJoin(right);
                    default -> throw new IllegalArgumentException("unknown kind of join '" + kind + "'");
                });
    }

    /** Returns the values in the order of their keys. With a limit, only the first values are kept. */
    default Records sort(boolean isDescending, Optional<Long> limit) {
        DataSet<Entry> sorted = records()
                .map(pair -> new Entry(Frames.first(pair), Frames.second(pair)))
                .returns(Type.of(Entry.class))
                .orderBy(by -> isDescending ? by.desc(Entry::key) : by.asc(Entry::key));
        return new Records(limit.map(sorted::limit).orElse(sorted).map(Entry::value));
    }

    /** Returns the records that start with a byte, without that byte. */
    default Records select(long tag) {
        return new Records(records().flatMap(Type.TEXT, (record, out) -> {
            if (record.byteAt(0) == tag) {
                out.emit(record.slice(1));
            }
        }));
    }
}
