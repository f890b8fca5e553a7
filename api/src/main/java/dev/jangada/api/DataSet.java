package dev.jangada.api;

import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.FlatMapFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.type.Type;
import java.util.List;

/**
 * Describes the records of an input, or what functions have made of them. What is used several times is computed once.
 *
 * <p>Callers leave out the last parameter of methods that have {@code type}: by it the compiler tells the class that a function
 * returns. Such a class needs a {@link Type} only where records are grouped or written: it is one that {@link Type#of} knows. If
 * it isn't, the job is refused with the line in question.
 *
 * @param <T> what a record is
 */
@SuppressWarnings("unchecked") // arrays of T..., which nobody writes to
public interface DataSet<T> {

    /** Keeps the records that a condition accepts. */
    DataSet<T> filter(FilterFunction<? super T> condition);

    /** Replaces each record by another one. */
    <R> DataSet<R> map(MapFunction<? super T, ? extends R> function, R... type);

    /** Replaces each record by none, one or more others. */
    <R> DataSet<R> flatMap(MapFunction<? super T, ? extends Iterable<? extends R>> function, R... type);

    /** Replaces each record by what a function puts out, which also gets the record's {@link TaskContext place and counters}. */
    <R> DataSet<R> flatMap(Type<R> type, FlatMapFunction<? super T, R> function);

    /** Adds the records of another data set. Which of the two come first is not promised. */
    DataSet<T> union(DataSet<T> other);

    /** Gives each record a key. */
    <K> KeyedDataSet<K, T> keyBy(MapFunction<? super T, ? extends K> key, K... type);

    /** Turns records into pairs of key and value: the classic map function, and the fastest. */
    <K, V> KeyedDataSet<K, V> map(Type<K> keyType, Type<V> valueType, PairFlatMapFunction<? super T, K, V> function);

    /** Counts how often each record occurs. */
    KeyedDataSet<T, Long> count();

    /** Keeps each record once, however often it occurs. */
    DataSet<T> distinct();

    /** Sorts the records over all parts in turn, the least first; those that are equal in this order stay as they came. */
    <C> DataSet<T> sortedBy(MapFunction<? super T, ? extends C> order, C... type);

    /**
     * Keeps the greatest records of all, the greatest first. Of those that are equal in this order, the one with the lesser encoding comes first.
     *
     * @param limit from 1 to 100,000; so many are held in memory
     */
    <C> DataSet<T> top(int limit, MapFunction<? super T, ? extends C> order, C... type);

    /**
     * Repeats what a function makes of the records, until a {@link Iteration#until condition} holds after a round.
     *
     * @param limit how many rounds there are at most
     * @param body makes the data set with which the next round begins. Called once, to learn what a round is. Other data sets of
     *     the body cannot be used after the loop
     */
    DataSet<T> iterate(int limit, BiMapFunction<DataSet<T>, Iteration, DataSet<T>> body);

    /** Gives all records to the functions that are defined after this, at most 64 MiB. */
    Broadcast<List<T>> toList();

    /**
     * Merges all records into one for the functions that are defined after this.
     *
     * @param none the result if there are no records; it is not merged with the records
     * @param merge merges two; the result must not depend on which two are merged first
     */
    Broadcast<T> fold(T none, MergeFunction<T> merge);

    /** Writes each record as a line. A line break in one fails the job. */
    void writeText();

    /**
     * Writes each record as a line of one of several outputs, which all appear at once: {@code OUT/NAME/part-...}. In the body of a
     * loop, each round adds to it.
     */
    void writeText(String output);

    /**
     * Writes each record as a line of the output that a function names for it, a directory within the job's: {@code
     * users.writeTextBy(User::country)} writes {@code OUT/BR/part-...} and others. A name that can't be that of a directory fails
     * the job, as do more than 10,000 names in one task.
     */
    void writeTextBy(MapFunction<? super T, String> name);

    /** Writes the bytes of each record with nothing between. */
    void writeRaw();

    /** Writes nothing. */
    void discard();
}
