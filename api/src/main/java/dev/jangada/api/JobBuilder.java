package dev.jangada.api;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.function.TaskContext;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.RecordType;
import java.util.Collection;
import java.util.List;

/**
 * Describes one job: what it reads, what to do with the records, and where they end. At least one source and exactly one terminal
 * operation ({@code write...} or {@code discard}) are needed. Used by one thread.
 *
 * <p>A source without names reads the inputs that the job is given without a name. One with names, as {@code
 * readTsv(User.class, "users")}, reads those given as {@code users=PATH}.
 */
public interface JobBuilder {

    /** The arguments given with the job. */
    Arguments arguments();

    /** Reads lines, each without its LF; a CR before it stays part of the line. */
    DataSet<Utf8> readText(String... inputs);

    /** Reads lines and lets {@link TaskContext#lineNumber()} tell their numbers; planning reads the input once more. */
    DataSet<Utf8> readNumberedText(String... inputs);

    /**
     * Reads lines whose columns have tabs between them, as {@code writeText} writes records of the class; see {@link RecordType} for what may be in it. A CR at the end of a line is left out. A line that does not fit fails the job, or is
     * one of its skippable records. The records may be kept.
     *
     * <p>To leave out lines by what they look like, such as one with the names of the columns, read text and parse the others:
     *
     * <pre>{@code
     * RecordType<Visit> visits = Type.record(Visit.class);
     * job.readText().filter(line -> !line.startsWith("user\t")).map(visits::parse)
     * }</pre>
     *
     * @throws JobDefinitionException when there is no text for such records
     */
    <R extends Record> DataSet<R> readTsv(Class<R> record, String... inputs);

    /**
     * Reads records of a fixed length. When a newline (LF or CRLF) follows each record in a file, it stays with the record
     * and comes in addition to {@code recordBytes}, unless {@code recordBytes} already ends at the newline. A last record
     * that lacks the newline of the others is given one.
     */
    DataSet<Utf8> readFixed(int recordBytes, String... inputs);

    /** Reads whole files, each as one record. */
    DataSet<Document> readDocuments(String... inputs);

    /**
     * Reads a named data set: each key once, in no order. The job sees the version that was the latest when it was planned.
     *
     * @param keyClass of the keys, as they were saved; {@code String} for what {@code jangada data put} has stored
     * @param valueClass of the values, likewise. With other classes the job fails and says which ones are right
     */
    <K, V> KeyedDataSet<K, V> load(String name, Class<K> keyClass, Class<V> valueClass);

    /** Reads some objects of a named data set. If it lacks any of these keys, the job fails and names them. */
    <K, V> KeyedDataSet<K, V> load(String name, Class<K> keyClass, Class<V> valueClass, Collection<? extends K> keys);

    /** Records that stand in the program itself, in their order. */
    @SuppressWarnings("unchecked") // an array of R..., which only tells its class
    <R> DataSet<R> of(List<R> records, R... type);

    /** Reads nothing: one map task each for the numbers from 0 up to {@code tasks}, at most 1,000,000. For tests. */
    DataSet<Long> generate(int tasks);

    /**
     * Notes that all tasks of the job see until it ends, whatever attempts and workers fail: for what must not be done twice, such
     * as a request to somebody's server. They lie with the output, so a job without one has none.
     */
    Broadcast<WriteOnceStore> writeOnceStore();

    /**
     * A counter that functions can add to, and by which a loop can end. One with the same name is the same.
     *
     * @throws JobDefinitionException if the engine has a counter of this name, or the name starts with {@code jangada.}
     */
    Counter counter(String name);

    /**
     * Declares that a map task run twice may give different output (it is random, or reads a clock). A lost map output then
     * restarts every reduce that used it.
     */
    JobBuilder nonDeterministic();

    /** Asks workers to keep what lies between tasks in memory while they have room, and not on their disks. The result is the same. */
    JobBuilder inMemory();
}
