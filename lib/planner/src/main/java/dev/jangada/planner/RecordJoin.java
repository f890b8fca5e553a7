package dev.jangada.planner;

import static dev.jangada.planner.transform.Erasure.erase;

import dev.jangada.api.DataSet;
import dev.jangada.api.Joined;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.type.Type;
import dev.jangada.planner.join.ValueJoin;
import dev.jangada.planner.transform.FunctionResults;
import dev.jangada.planner.transform.KnownFunctions;
import dev.jangada.planner.transform.LazyType;
import dev.jangada.planner.types.MissingValues;
import dev.jangada.usercode.CallSite;
import dev.jangada.usercode.loader.Signatures;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Expresses a join of records as a join of pairs. It finds one key type for both key functions. */
final class RecordJoin {
    private final RecordDataSet<?> left;
    private final RecordDataSet<?> right;
    private final LazyType keyType;
    private MapFunction<Object, Object> leftKey;
    private MapFunction<Object, Object> rightKey;

    /** The key functions, if their results are the keys as they are. */
    private Object[] sources = {};

    RecordJoin(RecordDataSet<?> left, MapFunction<?, ?> key, RecordDataSet<?> right, MapFunction<?, ?> otherKey) {
        left.type().learnFrom(key);
        right.type().learnFrom(otherKey);
        this.left = left;
        this.right = right;
        this.leftKey = erase(key);
        this.rightKey = erase(otherKey);
        java.lang.reflect.Type first = Signatures.result(key);
        java.lang.reflect.Type second = Signatures.result(otherKey);
        boolean mayBeNull = Signatures.mayReturnNull(key) || Signatures.mayReturnNull(otherKey);
        if (first.equals(second) && !isOpen(Signatures.raw(first))) {
            keyType = LazyType.resultOf(key).asKey();
            sources = new Object[] {key, otherKey};
            return;
        }
        Class<?> one = Signatures.raw(Signatures.content(first));
        Class<?> other = Signatures.raw(Signatures.content(second));
        boolean areWhole = JoinKeys.isWhole(one) && JoinKeys.isWhole(other);
        boolean arePlain = !mayBeNull && Signatures.raw(first) == one && Signatures.raw(second) == other;
        keyType = areWhole && arePlain
                ? LazyType.of(Type.LONG)
                : LazyType.declared(Object.class, key).asKey();
        boolean allowsNull = !areWhole || !arePlain;
        leftKey = comparable(leftKey, allowsNull);
        rightKey = comparable(rightKey, allowsNull);
        if (isOpen(one) || isOpen(other)) {
            compareClassesAtRunTime();
        } else if (one != other && !areWhole) {
            throw KeyClasses.differ(CallSite.current(), "");
        }
    }

    private static boolean isOpen(Class<?> keys) {
        return Signatures.isErased(keys) || isOptionalNumber(keys) || JoinKeys.isGeneric(keys);
    }

    private static boolean isOptionalNumber(Class<?> keys) {
        return keys == OptionalInt.class || keys == OptionalLong.class || keys == OptionalDouble.class;
    }

    /** With {@code allowsNull}, null becomes an empty {@code Optional}, which matches nothing. */
    private static MapFunction<Object, Object> comparable(MapFunction<Object, Object> key, boolean allowsNull) {
        return new KnownFunctions.Converted(
                key,
                found -> found == null && allowsNull
                        ? Optional.empty()
                        : JoinKeys.widened(MissingValues.unwrap(FunctionResults.requireNonNull("key", found))));
    }

    private void compareClassesAtRunTime() {
        MapFunction<Object, Object> key = leftKey;
        KeyClasses expected = KeyClasses.of(right, rightKey, CallSite.current());
        leftKey = record -> expected.check(key.map(record));
    }

    <A, B> Joined<A, B> joined(PairJoin.Kind kind) {
        return new Matches<>(new PairJoin<>(
                left.keyed(leftKey, keyType, sources), right.keyed(rightKey, keyType, sources), kind, false));
    }

    /** Drops the keys from the results of a join of pairs. */
    private record Matches<A, B>(PairJoin<Object, A, B> join) implements Joined<A, B> {
        @Override
        public Joined<A, B> filter(BiMapFunction<? super A, ? super B, Boolean> condition) {
            return new Matches<>(join.filter(condition));
        }

        @Override
        public <R> DataSet<R> map(BiMapFunction<? super A, ? super B, ? extends R> function) {
            return RecordDataSet.unordered(join.<R>map(function).values());
        }

        @Override
        public <R> DataSet<R> flatMap(BiMapFunction<? super A, ? super B, ? extends Iterable<? extends R>> function) {
            return RecordDataSet.unordered(join.<R>flatMap(function).values());
        }
    }

    /** Returns a semi join or an anti join. Only the keys of the right side are shuffled, with few duplicates. */
    <T> DataSet<T> filtered(ValueJoin.Kind kind) {
        MapFunction<Object, Object> key = rightKey;
        PairDataSet<Object, T> records = left.keyed(leftKey, keyType, sources);
        PairDataSet<Object, Object> keys = right.pairs(
                (record, out) -> {
                    Object found = key.map(record);
                    if (found != null) {
                        out.emit(found, true);
                    }
                },
                keyType.orNullFrom(sources),
                LazyType.of(Type.of(Boolean.class)));
        return RecordDataSet.unordered(PairJoin.filtered(records, keys.withFewerDuplicateKeys(), kind, false)
                .values());
    }
}
