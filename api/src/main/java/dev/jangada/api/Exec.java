package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.Emitter;
import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Describes a job by the parameters that courses give it, {@code exec({keys, map, reduce, compact, out, memory, rounds})}, over the objects
 * of a named data set. It adds nothing to {@link KeyedDataSet}. Used by one thread.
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
 * @param <K> the keys of the objects
 * @param <V> their values
 * @param <K2> the keys that the map function emits, and those of the result
 * @param <V2> the values that it emits
 */
public final class Exec<K, V, K2, V2> {
    private final Input<K, V> input;
    private final Class<K2> keyClass;
    private final Function<KeyedDataSet<K, V>, KeyedDataSet<K2, V2>> mapping;
    private UnaryOperator<KeyedDataSet<K2, V2>> compacting = pairs -> pairs;
    private Function<KeyedDataSet<K2, V2>, KeyedDataSet<K2, ?>> reducing = pairs -> pairs;
    private Class<?> resultClass;
    private Consumer<KeyedDataSet<?, ?>> ending = KeyedDataSet::writeText;
    private boolean memory;
    private int rounds = 1;

    /** Maps one object to any number of pairs. */
    @FunctionalInterface
    public interface EntryFunction<K, V, K2, V2> {
        /** Called once for each object. */
        void map(K key, V value, Emitter<K2, V2> out) throws Exception;
    }

    /** Selects the objects that the map function gets. */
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

        /** Only the objects with these keys, instead of all. The job fails and names those that the data set lacks. */
        public Input<K, V> keys(Collection<? extends K> wanted) {
            keys = List.copyOf(wanted);
            return this;
        }

        /** The map function, and the classes of the keys and values that it emits. */
        public <K2, V2> Exec<K, V, K2, V2> map(
                Class<K2> emittedKey, Class<V2> emittedValue, EntryFunction<K, V, K2, V2> function) {
            return new Exec<>(this, emittedKey, emittedValue, function);
        }

        private KeyedDataSet<K, V> load(JobBuilder job) {
            return keys == null ? job.load(name, keyClass, valueClass) : job.load(name, keyClass, valueClass, keys);
        }
    }

    @SuppressWarnings("unchecked") // entries are neither grouped nor written, so they need no type
    private Exec(Input<K, V> input, Class<K2> keyClass, Class<V2> valueClass, EntryFunction<K, V, K2, V2> function) {
        this.input = input;
        this.keyClass = keyClass;
        this.resultClass = valueClass;
        this.mapping = objects -> objects.<Map.Entry<K, V>>map(Map::entry)
                .map(
                        Type.of(keyClass),
                        Type.of(valueClass),
                        (object, out) -> function.map(object.getKey(), object.getValue(), out));
    }

    /** Begins a job over a data set of texts, such as {@code jangada data put} makes. */
    public static Input<String, String> on(String dataSet) {
        return on(dataSet, String.class, String.class);
    }

    /** Begins a job over a data set with keys and values of these classes. */
    public static <K, V> Input<K, V> on(String dataSet, Class<K> keyClass, Class<V> valueClass) {
        return new Input<>(dataSet, keyClass, valueClass);
    }

    /** Makes one value of some that a key has, before they travel. It may run never, once or often, as any combiner. */
    public Exec<K, V, K2, V2> compact(BiMapFunction<? super K2, List<V2>, ? extends V2> function) {
        compacting = pairs -> pairs.combine((key, values, out) -> out.emit(function.map(key, list(values))));
        return this;
    }

    /**
     * Makes the result of a key of all its values, which are held in memory; without it, the result is what was emitted.
     *
     * @param type left out, as in {@link DataSet}
     */
    @SuppressWarnings("unchecked") // an array of R..., which only tells its class
    public <R> Exec<K, V, K2, V2> reduce(BiMapFunction<? super K2, List<V2>, ? extends R> function, R... type) {
        resultClass = type.getClass().getComponentType();
        reducing = pairs -> pairs.<R>mapGroups((key, values) -> function.map(key, list(values)), type);
        return this;
    }

    /** Saves the result as a data set; without it, the result is lines of key and value in the job's output. */
    public Exec<K, V, K2, V2> out(String dataSet) {
        ending = result -> result.save(dataSet);
        return this;
    }

    /** Whether to keep what lies between tasks {@link JobBuilder#inMemory in memory}. */
    public Exec<K, V, K2, V2> memory(boolean inMemory) {
        memory = inMemory;
        return this;
    }

    /** Maps and reduces so many times: the result of a round is the objects of the next one, and must be of their classes. */
    public Exec<K, V, K2, V2> rounds(int times) {
        rounds = times;
        return this;
    }

    /**
     * Makes it the job's definition.
     *
     * @throws JobDefinitionException when the parameters don't fit together
     */
    @SuppressWarnings("unchecked") // the classes are compared
    public void define(JobBuilder job) {
        if (memory) {
            job.inMemory();
        }
        if (rounds > 1 && (keyClass != input.keyClass || resultClass != input.valueClass)) {
            throw new JobDefinitionException("with rounds(" + rounds + ") the map function gets what a round has made, "
                    + keyClass.getSimpleName() + " and " + resultClass.getSimpleName() + ", but it takes "
                    + input.keyClass.getSimpleName() + " and " + input.valueClass.getSimpleName()
                    + ": let both be the same");
        }
        Function<KeyedDataSet<K, V>, KeyedDataSet<K2, ?>> round =
                now -> reducing.apply(compacting.apply(mapping.apply(now)));
        KeyedDataSet<K, V> objects = input.load(job);
        ending.accept(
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
