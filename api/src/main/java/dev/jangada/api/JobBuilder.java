package dev.jangada.api;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.staged.StagedOperator;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.Type;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * The entry point for describing a job: it provides the job's arguments, sources and counters. A job needs at
 * least one source. It must end with one unnamed output, one or more named outputs, or {@code discard()}.
 *
 * <h2>Inputs</h2>
 *
 * <p>A job definition contains no paths; they are given when the job is submitted. A read method without input
 * names reads the unnamed inputs. A read method with names reads the inputs that are given as {@code name=PATH}:
 *
 * <pre>{@code
 * // jangada run JOB /logs/visits users=/data/users.tsv
 * DataSet<Visit> visits = job.read(Tsv.of(Visit.class));
 * DataSet<User> users = job.read(Tsv.of(User.class), "users");
 * }</pre>
 *
 * <p>An input name starts with an ASCII letter and consists of letters, digits, hyphens and underscores.
 *
 * <p>A builder may be used only during {@link JobDefinition#define}, by the thread that called that method.
 */
public interface JobBuilder {
    /**
     * Returns the arguments that the job was submitted with.
     *
     * <pre>{@code
     * int minLength = job.arguments().intValue("min-length", 8);
     * }</pre>
     *
     * @return the job's arguments
     */
    Arguments arguments();

    /**
     * Returns the value of {@code --arg NAME=VALUE}. {@link #arguments()} has further ways to read one.
     *
     * <pre>{@code
     * String day = job.arg("day");
     * }</pre>
     *
     * @param name the name of the argument
     * @return the value
     * @throws dev.jangada.api.error.JobDefinitionException if the argument is not given
     */
    default String arg(String name) {
        return arguments().required(name, "VALUE");
    }

    /**
     * Returns the value of {@code --arg NAME=VALUE}, or a default.
     *
     * <pre>{@code
     * String country = job.arg("country", "BR");
     * }</pre>
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is not given
     * @return the value
     */
    default String arg(String name, String defaultValue) {
        return arguments().string(name, defaultValue);
    }

    /**
     * Returns the value of {@code --arg NAME=VALUE} as an int, or a default.
     *
     * <pre>{@code
     * int top = job.arg("top", 10);
     * }</pre>
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is not given
     * @return the value
     */
    default int arg(String name, int defaultValue) {
        return arguments().intValue(name, defaultValue);
    }

    /**
     * Returns the value of {@code --arg NAME=VALUE} as a long, or a default.
     *
     * <pre>{@code
     * long minMillis = job.arg("min-millis", 1_000L);
     * }</pre>
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is not given
     * @return the value
     */
    default long arg(String name, long defaultValue) {
        return arguments().longValue(name, defaultValue);
    }

    /**
     * Returns the value of {@code --arg NAME=VALUE} as a double, or a default.
     *
     * <pre>{@code
     * double threshold = job.arg("threshold", 0.5);
     * }</pre>
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is not given
     * @return the value
     */
    default double arg(String name, double defaultValue) {
        return arguments().doubleValue(name, defaultValue);
    }

    /**
     * Returns the value of {@code --arg NAME=VALUE}, which is true or false, or a default.
     *
     * <pre>{@code
     * boolean isStrict = job.arg("strict", false);
     * }</pre>
     *
     * @param name the name of the argument
     * @param defaultValue the result if the argument is not given
     * @return the value
     */
    default boolean arg(String name, boolean defaultValue) {
        return arguments().contains(name) ? arguments().flag(name) : defaultValue;
    }

    /**
     * Reads lines of text. This is short for {@code read(Text.lines(), inputs)}. A line does not include its LF or
     * CRLF.
     *
     * <pre>{@code
     * DataSet<String> lines = job.readText();
     * }</pre>
     *
     * @param inputs the names of the inputs to read; none to read the unnamed inputs
     * @return one record for each line
     * @throws JobDefinitionException if an input name is invalid
     */
    DataSet<String> readText(String... inputs);

    /**
     * Reads files in a format, such as {@link Text}, {@link Tsv}, {@link FixedLength} or {@link WholeFiles}. The module
     * {@code jangada-tables} has the formats CSV, JSON, Parquet and Avro.
     *
     * <pre>{@code
     * DataSet<Long> numbers = job.read(new LongsFormat(), "numbers");
     * }</pre>
     *
     * @param <T> the record type
     * @param format reads the records of a file
     * @param inputs the names of the inputs to read; none to read the unnamed inputs
     * @return the records of all files
     * @throws JobDefinitionException if an input name is invalid
     */
    <T> DataSet<T> read(ReadFormat<T> format, String... inputs);

    /**
     * Reads a named data set, which was written by {@link KeyedDataSet#save} or by {@code jangada data put}. The job
     * sees the version that was the latest when the job was planned. The job fails if the classes do not match the
     * stored schemas.
     *
     * <pre>{@code
     * KeyedDataSet<String, User> users = job.load("users", String.class, User.class);
     * }</pre>
     *
     * @param <K> the key type
     * @param <V> the value type
     * @param name the name of the data set
     * @param keyClass the class of the keys; {@code String} for data from {@code jangada data put}
     * @param valueClass the class of the values; {@code String} for text from {@code jangada data put}
     * @return one pair for each key, in unspecified order
     * @throws JobDefinitionException if the name is invalid, or a class has no {@link dev.jangada.api.type.Type Type}
     */
    @Experimental
    <K, V> KeyedDataSet<K, V> load(String name, Class<K> keyClass, Class<V> valueClass);

    /**
     * Reads selected keys of a named data set. If any of the keys are missing, the job fails and names them.
     *
     * <pre>{@code
     * KeyedDataSet<String, User> users = job.load("users", String.class, User.class, List.of("ana", "bo"));
     * }</pre>
     *
     * @param <K> the key type
     * @param <V> the value type
     * @param name the name of the data set
     * @param keyClass the class of the keys
     * @param valueClass the class of the values
     * @param keys the keys to read
     * @return one pair for each distinct key in {@code keys}, in unspecified order
     * @throws JobDefinitionException if the name is invalid, or a class has no {@link dev.jangada.api.type.Type Type}
     */
    @Experimental
    <K, V> KeyedDataSet<K, V> load(String name, Class<K> keyClass, Class<V> valueClass, Collection<? extends K> keys);

    /**
     * Creates a data set from a list, like {@code parallelize} in Spark. A single task emits the records in list
     * order.
     *
     * <pre>{@code
     * DataSet<String> seeds = job.of(List.of("a.example", "b.example"));
     * }</pre>
     *
     * @param <R> the record type
     * @param records the records
     * @return a data set of these records
     * @throws NullPointerException if a record is null
     */
    <R> DataSet<R> of(List<R> records);

    /**
     * Creates the numbers from 0 to {@code tasks - 1}, each in its own map task. Use it to generate data in tests and
     * benchmarks.
     *
     * <pre>{@code
     * DataSet<Long> squares = job.generate(100).map(n -> n * n);
     * }</pre>
     *
     * @param tasks the number of tasks, from 1 to 1,000,000
     * @return one number for each task
     * @throws JobDefinitionException if {@code tasks} is out of range
     */
    DataSet<Long> generate(int tasks);

    /**
     * Runs an engine of your own, which plans each of its stages from the results of the ones before.
     *
     * <pre>{@code
     * DataSet<Long> median = job.runStages(search, List.of(job.readText().map(Utf8::of)), Type.LONG);
     * }</pre>
     *
     * @param <R> the record type
     * @param operator the engine
     * @param inputs the data sets that its stages read; each record is one block
     * @param type the type of the records that its last stage emits
     * @return these records
     * @throws JobDefinitionException in the body of a loop
     */
    @Experimental
    <R> DataSet<R> runStages(StagedOperator operator, List<DataSet<Utf8>> inputs, Type<R> type);

    /**
     * Returns a store that all task attempts of this job share and that survives their failures. Use it to record work
     * that a retry should not repeat, such as a request to an external server. The entries are stored with the job's
     * output, so a job without an output cannot use the store.
     *
     * <pre>{@code
     * Broadcast<WriteOnceStore> store = job.writeOnceStore();
     * DataSet<byte[]> pages = urls.map(url -> {
     *     Optional<byte[]> saved = store.get().read(url);
     *     return saved.isPresent() ? saved.get() : store.get().create(url, download(url));
     * });
     * }</pre>
     *
     * @return a handle from which functions get the store
     */
    @Experimental
    Broadcast<WriteOnceStore> writeOnceStore();

    /**
     * Returns the counter with the given name, and creates it if necessary. Functions can add to it, and a loop can
     * use it as its end condition.
     *
     * <pre>{@code
     * Counter empty = job.counter("empty lines");
     * DataSet<String> lines = job.readText().filter(line -> {
     *     empty.add(line.isEmpty() ? 1 : 0);
     *     return !line.isEmpty();
     * });
     * }</pre>
     *
     * @param name the name of the counter, 1 to 100 characters
     * @return the counter
     * @throws JobDefinitionException if the name has an invalid length, is the name of a built-in counter or starts
     *     with {@code jangada.}, or if the job already has 100 counters
     */
    Counter counter(String name);

    /**
     * Declares that the job uses a secret of its submitter, such as a password. The job fails before any task runs if
     * no worker has the secret. A new value invalidates no cache and no finished work.
     *
     * <pre>{@code
     * Secret token = job.secret("api-token");
     * DataSet<byte[]> pages = urls.map(url -> download(url, token.get()));
     * }</pre>
     *
     * @param name 1 to 100 ASCII letters, digits, dots, hyphens and underscores, starting with a letter or a digit
     * @return a handle from which functions get the value
     * @throws JobDefinitionException if the name is invalid, or the job already has 32 secrets
     */
    @Experimental
    Secret secret(String name);

    /**
     * Adds a class that Jangada cannot store, by converting it to one that it can. The class can then be a key, a
     * value, a component and a column. Call this before the first use of the class.
     *
     * <pre>{@code
     * job.type(java.nio.file.Path.class, String.class, Object::toString, java.nio.file.Path::of);
     * }</pre>
     *
     * <p>The two functions must be deterministic, and each must undo the other. They never receive null. Keys are
     * compared and sorted in their stored form.
     *
     * @param <T> the class to add
     * @param <S> the stored class
     * @param type the class to add; the conversion also applies to its subclasses
     * @param stored a class that {@link Type#of} supports
     * @param toStored converts a value to its stored form
     * @param fromStored restores a value
     * @return this builder
     * @throws JobDefinitionException if the class is already added or is built in, or the stored class is not supported
     */
    <T, S> JobBuilder type(Class<T> type, Class<S> stored, Function<T, S> toStored, Function<S, T> fromStored);

    /**
     * Declares that a map task may produce different output when it is run again, for example because it uses random
     * numbers or the clock. If a map output is lost, every reduce task that has read it is then restarted, so that the
     * result stays consistent. This turns off no {@linkplain dev.jangada.api.annotation.Check check}.
     *
     * <pre>{@code
     * job.nonDeterministic().readText().filter(line -> Math.random() < 0.01).writeText();
     * }</pre>
     *
     * @return this builder
     */
    JobBuilder nonDeterministic();

    /**
     * Asks workers to keep intermediate data in memory instead of on disk, as long as they have room. This affects
     * only speed, not the result.
     *
     * <pre>{@code
     * job.inMemory().readText().countByValue().writeText();
     * }</pre>
     *
     * @return this builder
     */
    JobBuilder inMemory();

    /**
     * Declares that the cost of the job is in its functions and not in the size of its data, for example because they
     * call a model or a service. A small input or shuffle is then divided among all slots, down to about 512 bytes for
     * each task, unless the submitter has set the split size or the number of reduce tasks.
     *
     * <pre>{@code
     * job.expensiveFunctions().readText().map(url -> download(url).length).writeText();
     * }</pre>
     *
     * <p>Without faults, each record then passes through each function exactly once. A sort stores its input before it
     * takes a sample, and no task gets a speculative attempt. A check calls a function again only if that has changed
     * its own variables, and is certain to do nothing but compute and log. A combiner and a partitioner may still be
     * called several times.
     *
     * @return this builder
     */
    @Experimental
    JobBuilder expensiveFunctions();
}
