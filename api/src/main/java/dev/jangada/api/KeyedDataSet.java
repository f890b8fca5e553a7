package dev.jangada.api;

import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.function.Partitioner;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.internal.codec.ExactAccumulator;
import dev.jangada.api.type.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes pairs of a key and a value, before and after they are grouped. Keys are compared by their encoded bytes.
 *
 * <p>{@link #reduce(MergeFunction)}, {@link #join} and others group, which moves the pairs between workers, while {@link #filter},
 * {@link #mapValues} and the like go on with single pairs. Pairs of one key stay in input order, but for a {@link #union}. The parameter {@code type} is left
 * out, as in {@link DataSet}.
 *
 * @param <K> the key
 * @param <V> the value
 */
@SuppressWarnings("unchecked") // arrays of T..., which nobody writes to
public interface KeyedDataSet<K, V> {

    /** Keeps the pairs for which a function says true. */
    KeyedDataSet<K, V> filter(BiMapFunction<? super K, ? super V, Boolean> condition);

    /** Replaces each value by another one. */
    <W> KeyedDataSet<K, W> mapValues(MapFunction<? super V, ? extends W> function, W... type);

    /** Makes a record of each pair. */
    <R> DataSet<R> map(BiMapFunction<? super K, ? super V, ? extends R> function, R... type);

    /** Makes none, one or more records of each pair. */
    <R> DataSet<R> flatMap(BiMapFunction<? super K, ? super V, ? extends Iterable<? extends R>> function, R... type);

    /** The key of each pair. */
    DataSet<K> keys();

    /** The value of each pair. */
    DataSet<V> values();

    /** Adds the pairs of another data set. Which of the two come first is not promised. */
    KeyedDataSet<K, V> union(KeyedDataSet<K, V> other);

    /** Chooses the partition of a key by a function of one's own instead of a hash. */
    KeyedDataSet<K, V> partitionBy(Partitioner<? super K> partitioner);

    /** Gives each partition a range of keys, by sampling the input: the parts in turn are then sorted as a whole. */
    KeyedDataSet<K, V> totalOrder();

    /** Sorts the values of each key, the least first, for the grouping that follows, or to be written. */
    <C> KeyedDataSet<K, V> sortedBy(MapFunction<? super V, ? extends C> order, C... type);

    /**
     * Combines the values of one key before they travel. It may run never, once or several times on any of a key's values,
     * so it must not change what the reduce function makes of them.
     */
    KeyedDataSet<K, V> combine(CombineFunction<K, V> function);

    /** Merges the values of each key into one, in their order. Values are merged before they travel, too. */
    KeyedDataSet<K, V> reduce(MergeFunction<V> merge);

    /**
     * Adds the values of each key: numbers, or records of numbers, whose components are added one by one. Those with a fraction are added
     * exactly and rounded once, as {@link ExactAccumulator} does, so their order does not matter. The job fails when a sum of whole numbers, or
     * that of some of them, leaves the range of a {@code long}.
     */
    KeyedDataSet<K, V> sum();

    /** Takes the least value of each key; values must be {@link Type#LONG}. */
    KeyedDataSet<K, Long> min();

    /** Takes the greatest value of each key; values must be {@link Type#LONG}. */
    KeyedDataSet<K, Long> max();

    /** Counts the pairs of each key; the values do not matter and do not travel. */
    KeyedDataSet<K, Long> count();

    /**
     * Takes the mean of the values of each key, which must be {@link Type#LONG} or {@link Type#DOUBLE}: from an exact sum, whatever
     * their order.
     */
    KeyedDataSet<K, Double> average();

    /**
     * Keeps the greatest values of each key, the greatest first, by the order of the values' encoding.
     *
     * @param limit from 1 to 100,000; so many are held in memory
     */
    KeyedDataSet<K, V> top(int limit);

    /** Keeps the greatest values of each key by an order, and those with the lesser encoding first where they are equal in it. */
    <C> KeyedDataSet<K, V> top(int limit, MapFunction<? super V, ? extends C> order, C... type);

    /** Keeps the first pair of each key. */
    KeyedDataSet<K, V> first();

    /** Calls a function once per key, in key order, with all values of the key: the classic reduce function. */
    <K2, V2> KeyedDataSet<K2, V2> reduce(Type<K2> keyType, Type<V2> valueType, ReduceFunction<K, V, K2, V2> function);

    /** Makes one value of all that a key has. */
    <R> KeyedDataSet<K, R> mapGroups(BiMapFunction<? super K, Values<V>, ? extends R> function, R... type);

    /** Makes none, one or more values of all that a key has. */
    <R> KeyedDataSet<K, R> flatMapGroups(
            BiMapFunction<? super K, Values<V>, ? extends Iterable<? extends R>> function, R... type);

    /** Keeps every pair, sorted by key. */
    KeyedDataSet<K, V> sorted();

    /**
     * Calls a function for each value with each that the key has in another data set; keys that only one of them has are left
     * out. Values of the other data set are held in memory, those of one key at a time, so it is the one with fewer for each key.
     * The job fails when they are too many.
     */
    <W, R> KeyedDataSet<K, R> join(
            KeyedDataSet<K, W> other, BiMapFunction<? super V, ? super W, ? extends R> function, R... type);

    /** Joins as {@link #join} does, and calls the function once for each value whose key the other data set lacks. */
    <W, R> KeyedDataSet<K, R> leftJoin(
            KeyedDataSet<K, W> other, BiMapFunction<? super V, Optional<W>, ? extends R> function, R... type);

    /** Joins as {@link #join} does, by a function that makes none, one or more values. */
    <W, R> KeyedDataSet<K, R> flatJoin(
            KeyedDataSet<K, W> other,
            BiMapFunction<? super V, ? super W, ? extends Iterable<? extends R>> function,
            R... type);

    /** Calls a function once for each key of either data set, with all values that each of them has; those of the other are held. */
    <W, R> KeyedDataSet<K, R> cogroup(
            KeyedDataSet<K, W> other, BiMapFunction<Values<V>, List<W>, ? extends R> function, R... type);

    /** Repeats what a function makes of the pairs, as {@link DataSet#iterate} does. */
    KeyedDataSet<K, V> iterate(int limit, BiMapFunction<KeyedDataSet<K, V>, Iteration, KeyedDataSet<K, V>> body);

    /**
     * Gives all pairs to the functions that are defined after this, at most 64 MiB. Each key has one value, or the job fails. The map
     * compares keys as a join does, by their encoding; a lookup with a key of another type throws {@link ClassCastException}.
     */
    Broadcast<Map<K, V>> toMap();

    /** Writes lines of key, tab, value. A line break in them fails the job, as does a tab in a key that is text. */
    void writeText();

    /** Writes the same lines to one of several outputs, as {@link DataSet#writeText(String)} does. */
    void writeText(String output);

    /** Writes the same lines, each in the output that a function names for it, as {@link DataSet#writeTextBy} does. */
    void writeTextBy(BiMapFunction<? super K, ? super V, String> name);

    /** Writes lines of keys only. A line break in them fails the job. */
    void writeKeys();

    /** Writes lines of values only. A line break in them fails the job. */
    void writeValues();

    /** Writes the bytes of the values with nothing between. */
    void writeRaw();

    /**
     * Makes the pairs the objects of a named data set, in the place of those that it had, when the job succeeds. That is the job's only
     * output. Each key has one value, or the job fails; so it does if somebody else changes the data set meanwhile.
     */
    void save(String name);

    /** Adds the pairs to a named data set, as {@link #save} does; keys that it has already get the new values. */
    void append(String name);

    /** Writes nothing. */
    void discard();
}
