package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.Newline;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.text.Utf8;
import java.util.Collection;
import java.util.List;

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
 * DataSet<Visit> visits = job.readTsv(Visit.class);
 * DataSet<User> users = job.readTsv(User.class, "users");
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
     * Reads lines of text. A line does not include its LF, but it does include a CR before the LF. Each line is a view
     * that is valid only while that line is processed; see {@link Utf8}.
     *
     * <pre>{@code
     * DataSet<Utf8> lines = job.readText();
     * }</pre>
     *
     * @param inputs the names of the inputs to read; none to read the unnamed inputs
     * @return one record for each line
     * @throws JobDefinitionException if an input name is invalid
     */
    DataSet<Utf8> readText(String... inputs);

    /**
     * Reads lines like {@link #readText}, and makes {@link dev.jangada.api.function.TaskContext#lineNumber()
     * TaskContext.lineNumber()} available. To count the lines, the input is read one additional time when the job is
     * planned.
     *
     * <pre>{@code
     * DataSet<String> numbered = job.readNumberedText()
     *         .flatMap(Type.STRING, (line, out) -> out.emit(out.context().lineNumber() + ": " + line));
     * }</pre>
     *
     * @param inputs the names of the inputs to read; none to read the unnamed inputs
     * @return one record for each line
     * @throws JobDefinitionException if an input name is invalid
     */
    DataSet<Utf8> readNumberedText(String... inputs);

    /**
     * Reads tab-separated lines as Java records, with one column for each component. This is the format that
     * {@link DataSet#writeText()} writes; {@link dev.jangada.api.type.RecordType RecordType} describes it. A CR at the
     * end of a line is ignored. A malformed line fails the job, unless the job is allowed to skip bad records.
     *
     * <pre>{@code
     * record Visit(String user, String url, long millis) {}
     *
     * DataSet<Visit> visits = job.readTsv(Visit.class);
     * }</pre>
     *
     * <p>To skip a header, read text and parse the remaining lines:
     *
     * <pre>{@code
     * RecordType<Visit> type = Type.record(Visit.class);
     * DataSet<Visit> visits = job.readText().filter(line -> !line.startsWith("user\t")).map(type::parse);
     * }</pre>
     *
     * @param <R> the record type
     * @param record the class of the records
     * @param inputs the names of the inputs to read; none to read the unnamed inputs
     * @return one record for each line; the records are not views and may be kept
     * @throws JobDefinitionException if the records have no text form, or an input name is invalid
     */
    <R extends Record> DataSet<R> readTsv(Class<R> record, String... inputs);

    /**
     * Reads records of a fixed length that have no separator. A file whose first records are all followed by a newline
     * is rejected; declare the newline with {@link #readFixed(int, Newline, String...)}.
     *
     * <pre>{@code
     * DataSet<Utf8> records = job.readFixed(100);
     * }</pre>
     *
     * @param recordBytes the length of a record in bytes, from 1 to 2<sup>28</sup>
     * @param inputs the names of the inputs to read; none to read the unnamed inputs
     * @return the records, as views
     * @throws JobDefinitionException if the length is out of range, or an input name is invalid
     */
    DataSet<Utf8> readFixed(int recordBytes, String... inputs);

    /**
     * Reads records of a fixed length with a declared separator. The newline stays at the end of each record, and is
     * added to a last record that lacks it. Any other record without it fails the job.
     *
     * <pre>{@code
     * DataSet<Utf8> records = job.readFixed(80, Newline.CRLF);
     * }</pre>
     *
     * @param recordBytes the length of a record without its newline, from 1 to 2<sup>28</sup>
     * @param newline the separator that follows each record
     * @param inputs the names of the inputs to read; none to read the unnamed inputs
     * @return the records, as views
     * @throws JobDefinitionException if the length is out of range, or an input name is invalid
     */
    DataSet<Utf8> readFixed(int recordBytes, Newline newline, String... inputs);

    /**
     * Reads files in a format. The module {@code jangada-tables} has the formats CSV, JSON lines, Parquet and Avro.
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
     * Reads each file as one record, like {@code wholeTextFiles} in Spark. Each file must fit in memory.
     *
     * <pre>{@code
     * DataSet<String> sizes = job.readDocuments().map(file -> file.name() + " " + file.content().length());
     * }</pre>
     *
     * @param inputs the names of the inputs to read; none to read the unnamed inputs
     * @return one record for each file
     * @throws JobDefinitionException if an input name is invalid
     */
    DataSet<Document> readDocuments(String... inputs);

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
     * @param type omit this parameter
     * @return a data set of these records
     * @throws NullPointerException if a record is null
     */
    @SuppressWarnings("unchecked") // The generic varargs array is never written to.
    <R> DataSet<R> of(List<R> records, R... type);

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
    Broadcast<WriteOnceStore> writeOnceStore();

    /**
     * Returns the counter with the given name, and creates it if necessary. Functions can add to it, and a loop can
     * use it as its end condition.
     *
     * <pre>{@code
     * Counter empty = job.counter("empty lines");
     * DataSet<Utf8> lines = job.readText().filter(line -> {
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
     * Declares that a map task may produce different output when it is run again, for example because it uses random
     * numbers or the clock. If a map output is lost, every reduce task that has read it is then restarted, so that the
     * result stays consistent.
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
     * job.inMemory().readText().flatMap(Utf8::words).count().writeText();
     * }</pre>
     *
     * @return this builder
     */
    JobBuilder inMemory();
}
