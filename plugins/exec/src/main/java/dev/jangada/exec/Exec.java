package dev.jangada.exec;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.KeyedDataSet;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import dev.jangada.common.type.DelegatingFunction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Defines a job in the style that many distributed systems courses use: {@code exec({keys, map, reduce, compact, out,
 * memory, rounds})}. The job runs over the objects of a named data set. This class is a thin layer over
 * {@link KeyedDataSet}, and it is not thread-safe.
 *
 * <pre>{@code
 * Exec.on("dlib")
 *         .map(String.class, Long.class, (key, line, out) -> {
 *             for (String word : line.split(" ")) {
 *                 out.emit(word, 1);
 *             }
 *         })
 *         .reduce((word, ones) -> ones.size())
 *         .out("counts")
 *         .define(job);
 * }</pre>
 *
 * @param <K> the key type of the input
 * @param <V> the value type of the input
 * @param <K2> the key type of the emitted pairs and of the result
 * @param <V2> the value type of the emitted pairs
 */
public final class Exec<K, V, K2, V2> {
    private final Input<K, V> input;
    private final Class<K2> keyClass;
    private final Function<KeyedDataSet<K, V>, KeyedDataSet<K2, V2>> mapping;
    private UnaryOperator<KeyedDataSet<K2, V2>> compacting = pairs -> pairs;
    private Function<KeyedDataSet<K2, V2>, KeyedDataSet<K2, ?>> reducing = pairs -> pairs;
    private Consumer<KeyedDataSet<?, ?>> sink = KeyedDataSet::writeText;
    private boolean memory;
    private int rounds = 1;

    /**
     * Transforms one object (a key and its value) of a named data set into any number of pairs.
     *
     * @param <K> the input key type
     * @param <V> the input value type
     * @param <K2> the output key type
     * @param <V2> the output value type
     */
    @FunctionalInterface
    public interface EntryFunction<K, V, K2, V2> {
        /**
         * Emits the pairs for one object.
         *
         * @param key the key of the object
         * @param value the value of the object
         * @param out receives the pairs
         * @throws Exception to fail the attempt
         */
        void map(K key, V value, Emitter<K2, V2> out) throws Exception;
    }

    /**
     * The input of an {@link Exec} job: a named data set, or some of its keys.
     *
     * @param <K> the key type
     * @param <V> the value type
     */
    public static final class Input<K, V> {
        private final String name;
        private final Class<K> keyClass;
        private final Class<V> valueClass;
        private @Nullable List<K> keys;

        private Input(String name, Class<K> keyClass, Class<V> valueClass) {
            this.name = name;
            this.keyClass = keyClass;
            this.valueClass = valueClass;
        }

        /**
         * Restricts the input to some keys. If any of them are missing from the data set, the job fails and names them.
         *
         * @param selected the keys to read
         * @return this input
         */
        public Input<K, V> keys(Collection<? extends K> selected) {
            keys = List.copyOf(selected);
            return this;
        }

        /**
         * Sets the map function.
         *
         * @param <K2> the type of the emitted keys
         * @param <V2> the type of the emitted values
         * @param emittedKey the class of the emitted keys
         * @param emittedValue the class of the emitted values
         * @param function emits the pairs for one object
         * @return the job, to which you can add the other parameters
         */
        public <K2, V2> Exec<K, V, K2, V2> map(
                Class<K2> emittedKey, Class<V2> emittedValue, EntryFunction<K, V, K2, V2> function) {
            return new Exec<>(this, emittedKey, emittedValue, function);
        }

        private KeyedDataSet<K, V> load(JobBuilder job) {
            return keys == null ? job.load(name, keyClass, valueClass) : job.load(name, keyClass, valueClass, keys);
        }
    }

    private Exec(Input<K, V> input, Class<K2> keyClass, Class<V2> valueClass, EntryFunction<K, V, K2, V2> function) {
        this.input = input;
        this.keyClass = keyClass;
        this.mapping = objects -> objects.<Map.Entry<K, V>>map(Map::entry)
                .flatMapToPairs(
                        Type.of(keyClass),
                        Type.of(valueClass),
                        (object, out) -> function.map(object.getKey(), object.getValue(), out));
    }

    /**
     * Starts a job over a data set with string keys and values, such as one written by {@code jangada data put}.
     *
     * @param dataSet the name of the data set
     * @return the input, on which you call {@code map}
     */
    public static Input<String, String> on(String dataSet) {
        return on(dataSet, String.class, String.class);
    }

    /**
     * Starts a job over a data set with the given key and value classes.
     *
     * @param <K> the key type
     * @param <V> the value type
     * @param dataSet the name of the data set
     * @param keyClass the class of the keys
     * @param valueClass the class of the values
     * @return the input, on which you call {@code map}
     */
    public static <K, V> Input<K, V> on(String dataSet, Class<K> keyClass, Class<V> valueClass) {
        return new Input<>(dataSet, keyClass, valueClass);
    }

    /**
     * Sets a combiner, which merges some values of a key before the shuffle. It may run any number of times, including
     * zero. A job with a combiner also needs a {@link #reduce} function.
     *
     * @param function computes one value from a key and some of its values
     * @return this job
     */
    public Exec<K, V, K2, V2> compact(BiMapFunction<? super K2, List<V2>, ? extends V2> function) {
        compacting = pairs -> pairs.combine((key, values, out) -> out.emit(function.map(key, list(values))));
        return this;
    }

    /**
     * Sets the reduce function. Without one, the result consists of the emitted pairs.
     *
     * @param <R> the result type
     * @param function computes the result from a key and all its values, which are held in memory
     * @return this job
     */
    public <R> Exec<K, V, K2, V2> reduce(BiMapFunction<? super K2, List<V2>, ? extends R> function) {
        reducing = pairs -> pairs.mapGroups(
                new DelegatingFunction<K2, Values<V2>, R>(function, (key, values) -> function.map(key, list(values))));
        return this;
    }

    /**
     * Saves the result as a named data set. By default, the result is written as text to the job's output.
     *
     * @param dataSet the name of the data set
     * @return this job
     */
    public Exec<K, V, K2, V2> out(String dataSet) {
        sink = result -> result.save(dataSet);
        return this;
    }

    /**
     * Sets whether workers keep intermediate data in memory; see {@link JobBuilder#inMemory}.
     *
     * @param inMemory true to keep it in memory
     * @return this job
     */
    public Exec<K, V, K2, V2> memory(boolean inMemory) {
        memory = inMemory;
        return this;
    }

    /**
     * Repeats the map and reduce functions. The result of each round is the input of the next, so it must have the same
     * key and value classes as the input.
     *
     * @param times the number of rounds, at least 1
     * @return this job
     */
    public Exec<K, V, K2, V2> rounds(int times) {
        rounds = times;
        return this;
    }

    /**
     * Adds this job to a job definition.
     *
     * @param job the builder that was passed to {@link JobDefinition#define}
     * @throws JobDefinitionException if the parameters are inconsistent
     */
    @SuppressWarnings("unchecked") // The keys are checked here, and the values by the loop.
    public void define(JobBuilder job) {
        if (memory) {
            job.inMemory();
        }
        if (rounds > 1 && keyClass != input.keyClass) {
            throw new JobDefinitionException("rounds(" + rounds
                    + ") needs a result with the same classes as the input, but the result has keys of "
                    + keyClass.getSimpleName() + ", and the input has " + input.keyClass.getSimpleName());
        }
        Function<KeyedDataSet<K, V>, KeyedDataSet<K2, ?>> round =
                now -> reducing.apply(compacting.apply(mapping.apply(now)));
        KeyedDataSet<K, V> objects = input.load(job);
        sink.accept(
                rounds == 1
                        ? round.apply(objects)
                        : objects.iterate(rounds, (now, loop) -> (KeyedDataSet<K, V>) round.apply(now)));
    }

    private static <T> List<T> list(Values<T> values) {
        List<T> all = new ArrayList<>();
        values.forEach(all::add);
        return all;
    }
}
