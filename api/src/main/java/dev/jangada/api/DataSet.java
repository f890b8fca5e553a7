package dev.jangada.api;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.FlatMapFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.function.Operator;
import dev.jangada.api.function.PairFlatMapFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A distributed collection of records, comparable to an RDD in Spark. A data set is an immutable description: each
 * operator returns a new data set, and no record is read until the job runs.
 *
 * <pre>{@code
 * record Visit(String user, String url, long millis) {}
 *
 * DataSet<Visit> visits = job.read(Tsv.of(Visit.class));
 * visits.filter(visit -> visit.millis() > 100).map(Visit::url).countByValue().writeText();
 * }</pre>
 *
 * <p>The records that {@link #join}, {@link #distinct} and {@code aggregate} return have no promised order. That order
 * is repeatable: the same job on the same input and the same number of slots writes the same bytes, whatever fails. Use
 * {@link #orderBy} to choose an order.
 *
 * <p>Every data set must be used, either by another operator or by a write method. A data set that is used several
 * times is computed only once. A record must not be null when it is stored or written. At most 600 operators may follow
 * one another without a shuffle between them.
 *
 * <h2>Types</h2>
 *
 * <p>Records that are shuffled, stored or written must be of a class that {@link Type#of} supports, or an
 * {@code Optional}, {@code List}, {@code Set}, {@code Map} or {@code Map.Entry} of such classes. Otherwise the job is
 * refused, and the message names the source line. Jangada takes the class from the function that creates the records.
 * If the compiler has erased it, as in a generic method, each record is stored together with its class.
 * {@link #returns} declares the class instead.
 *
 * <p>A data set may be used only during {@link JobDefinition#define}, by the thread that called that method.
 *
 * @param <T> the record type
 */
public interface DataSet<T> {
    /**
     * Keeps the records that satisfy a condition.
     *
     * <pre>{@code
     * DataSet<Visit> slow = visits.filter(visit -> visit.millis() > 1000);
     * }</pre>
     *
     * @param condition returns true for each record to keep
     * @return the records that satisfy the condition
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    DataSet<T> filter(FilterFunction<? super T> condition);

    /**
     * Transforms each record into one output record.
     *
     * <pre>{@code
     * DataSet<String> urls = visits.map(Visit::url);
     * }</pre>
     *
     * @param <R> the output record type
     * @param function computes the output record
     * @return one record for each input record
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    <R> DataSet<R> map(MapFunction<? super T, ? extends R> function);

    /**
     * Transforms each record into any number of output records, which the function returns.
     *
     * <pre>{@code
     * DataSet<String> words = job.readText().flatMap(Text::words);
     * }</pre>
     *
     * @param <R> the output record type
     * @param function returns the output records for one input record
     * @return all records that the function returns
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    <R> DataSet<R> flatMap(MapFunction<? super T, ? extends Iterable<? extends R>> function);

    /**
     * Transforms each record into any number of output records, which the function emits. The function also has access
     * to the {@link dev.jangada.api.function.TaskContext TaskContext}, with the location of the record and the
     * counters.
     *
     * <pre>{@code
     * DataSet<String> errors = job.readText().flatMap(Type.STRING, (line, out) -> {
     *     if (line.startsWith("ERROR")) {
     *         out.emit(out.context().file() + ": " + line);
     *     }
     * });
     * }</pre>
     *
     * @param <R> the output record type
     * @param type the type of the output records
     * @param function emits the output records for one input record
     * @return all records that the function emits
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    <R> DataSet<R> flatMap(Type<R> type, FlatMapFunction<? super T, R> function);

    /**
     * Declares the type of the records. Use it for a custom {@link Type}, and where the compiler has erased the class:
     * after {@code flatMap} with a lambda, and in a generic method. A table and a named data set need a known class.
     * Other operators work without it, and are faster with it.
     *
     * <pre>{@code
     * DataSet<String> words = job.readText().flatMap(line -> List.of(line.split(" "))).returns(Type.STRING);
     * }</pre>
     *
     * @param type the type of the records
     * @return the same records
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    DataSet<T> returns(Type<T> type);

    /**
     * Passes the records of each task through an {@link Operator}, which can set up and release resources and can emit
     * records after the last input record. Use it for a database connection or a batch per task. It corresponds to
     * {@code mapPartitions} in Spark.
     *
     * <pre>{@code
     * DataSet<String> batches = urls.transform(Type.STRING, () -> new Operator<String, String>() {
     *     private final List<String> batch = new ArrayList<>();
     *     private Collector<String> out;
     *
     *     public void open(TaskContext context, Collector<String> out) {
     *         this.out = out;
     *     }
     *
     *     public void accept(String url) {
     *         batch.add(url);
     *         if (batch.size() == 100) {
     *             flush();
     *         }
     *     }
     *
     *     public void finish() {
     *         flush();
     *     }
     *
     *     private void flush() {
     *         batch.forEach(url -> out.emit(url.toLowerCase()));
     *         batch.clear();
     *     }
     * });
     * }</pre>
     *
     * <p>The output records have no input location, and a failure in or after the operator is never treated as a bad
     * record that the job may skip. {@link Operator} describes the full contract.
     *
     * @param <R> the output record type
     * @param type the type of the output records
     * @param factory creates a new operator for each task attempt
     * @return all records that the operators emit
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    @Experimental
    <R> DataSet<R> transform(Type<R> type, Supplier<? extends Operator<? super T, R>> factory);

    /**
     * Names this data set in the console, in plans and in progress reports. The name of a source is shown for its
     * table. Any other name is shown for the step that computes the data set; of several names in one step, the last is
     * shown. A name changes no result, and a job can be resumed with other names without repeating work.
     *
     * <pre>{@code
     * DataSet<String> errors = job.readText().named("logs").filter(line -> line.contains("ERROR")).named("errors");
     * }</pre>
     *
     * @param name 1 to 60 characters on one line
     * @return this data set
     * @throws JobDefinitionException if the name is invalid
     */
    DataSet<T> named(String name);

    /**
     * Lets later jobs reuse these records. A job with {@code --cache DIR} computes them only for the files and the code
     * that have changed. Its output and its counters equal those of a job with an empty cache.
     *
     * <pre>{@code
     * job.readText().map(String::strip).cache().filter(line -> !line.isEmpty()).writeText();
     * }</pre>
     *
     * <p>Only records that come from files without a shuffle are stored. After a shuffle or in a loop, the call has no
     * effect, and the job's summary says so. The operators before it start again for each piece of a file. The call
     * implies {@link JobBuilder#expensiveFunctions}, except that all operators keep their checks.
     *
     * <p>A job with {@code --cache} is refused if these operators may depend on something that it cannot identify,
     * such as a service, a command or the host. Call {@link #cache(String)} instead.
     *
     * @return this data set
     */
    @Experimental
    DataSet<T> cache();

    /**
     * Like {@link #cache()}, for operators that depend on something outside the job.
     *
     * <pre>{@code
     * job.readText().map(String::strip).cache("model 3").writeText();
     * }</pre>
     *
     * @param version stands for all that the job cannot see. Change it to compute the records again
     * @return this data set
     * @throws JobDefinitionException if the version is empty
     */
    @Experimental
    DataSet<T> cache(String version);

    /**
     * Declares what each task needs that runs the operator which produced this data set. A task waits until a worker
     * has the resources free. {@code LocalRun} ignores them. This implies {@link JobBuilder#expensiveFunctions},
     * except that later operators keep their checks.
     *
     * <pre>{@code
     * job.readText().pipe("python3", "embed.py").withResources(Resources.NONE.with("gpu", 1).memory(8L << 30));
     * }</pre>
     *
     * @param resources the needs, which replace those of an earlier call
     * @return this data set
     * @throws JobDefinitionException if this data set is a source, or comes directly from a union, a sort or a loop
     */
    @Experimental
    DataSet<T> withResources(Resources resources);

    /**
     * Passes the records through an external program. This is short for {@code pipe(Command.of(words))}.
     *
     * <pre>{@code
     * DataSet<String> cleaned = job.readText().pipe("python3", "clean.py");
     * }</pre>
     *
     * @param words the program and its arguments; no shell interprets them
     * @return one record for each line that the program prints
     * @throws JobDefinitionException if the command is empty, or the records have no text form
     */
    DataSet<String> pipe(String... words);

    /**
     * Passes the records through an external command, like {@code pipe} in Spark. Each task attempt starts the command
     * when it has its first record. The command reads the lines that {@link #writeText()} would write from its standard
     * input. Its standard error goes to the attempt's log.
     *
     * <pre>{@code
     * DataSet<String> errors = job.readText().pipe(Command.shell("grep ERROR | cut -f2").okExit(1));
     * }</pre>
     *
     * <p>The attempt fails unless the command reads all input, ends its output and exits with code 0. An output line
     * may have at most 64 MiB. Processes that the command leaves behind are killed. The rules of {@link Operator}
     * apply, so the result must not depend on how the records are divided among tasks.
     *
     * @param command the command; submit its scripts with {@code Job.file} or {@code --file}
     * @return one record for each line that the command prints, without its LF
     * @throws JobDefinitionException if the records have no text form
     */
    DataSet<String> pipe(Command command);

    /**
     * Combines the records of two data sets. Duplicates are kept, and the order of the two data sets is unspecified.
     *
     * <pre>{@code
     * DataSet<String> all = job.readText("old").union(job.readText("new"));
     * }</pre>
     *
     * @param other a data set of the same job
     * @return the records of both data sets
     * @throws JobDefinitionException if either data set belongs to the body of a loop that has ended
     */
    DataSet<T> union(DataSet<T> other);

    /**
     * Gives each record a key. This does not shuffle the records; a later grouping or join does.
     *
     * <pre>{@code
     * KeyedDataSet<String, Visit> byUser = visits.keyBy(Visit::user);
     * }</pre>
     *
     * @param <K> the key type
     * @param key computes the key of a record
     * @return pairs with the computed key and the record as value
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    <K> KeyedDataSet<K, T> keyBy(MapFunction<? super T, ? extends K> key);

    /**
     * Transforms each record into any number of key-value pairs. This is the map function of classic MapReduce. It is
     * the fastest way to feed a shuffle, because the pairs are encoded directly into the shuffle buffer.
     *
     * <pre>{@code
     * KeyedDataSet<Utf8, Long> ones = job.read(Text.utf8()).flatMapToPairs(Type.TEXT, Type.LONG, (line, out) -> {
     *     for (Utf8 word : line.words()) {
     *         out.emit(word, 1);
     *     }
     * });
     * }</pre>
     *
     * @param <K> the key type
     * @param <V> the value type
     * @param keyType the type of the emitted keys
     * @param valueType the type of the emitted values
     * @param function emits the pairs for one record
     * @return all pairs that the function emits
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    <K, V> KeyedDataSet<K, V> flatMapToPairs(
            Type<K> keyType, Type<V> valueType, PairFlatMapFunction<? super T, K, V> function);

    /**
     * Counts the occurrences of each distinct record, like {@code countByValue} in Spark. This needs a shuffle.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> visitsPerUrl = visits.map(Visit::url).countByValue();
     * }</pre>
     *
     * @return one pair of record and count for each distinct record
     * @throws JobDefinitionException if the records have no {@link Type}
     */
    KeyedDataSet<T, Long> countByValue();

    /**
     * Counts all records. This needs a shuffle of one number for each task.
     *
     * <pre>{@code
     * visits.count().writeText();
     * }</pre>
     *
     * @return exactly one number, even if this data set is empty
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    DataSet<Long> count();

    /**
     * Removes duplicate records. Two records are duplicates if they are equal as keys, as the decimals 1.0 and 1.00
     * are. The first of them is kept unchanged. This needs a shuffle.
     *
     * <pre>{@code
     * DataSet<String> visitors = visits.map(Visit::user).distinct();
     * }</pre>
     *
     * @return each distinct record once, in unspecified order
     * @throws JobDefinitionException if the records have no {@link Type}
     */
    DataSet<T> distinct();

    /**
     * Spreads the records evenly over a number of tasks, like {@code repartition} in Spark. The following operators run
     * in exactly these tasks, up to the next shuffle, whatever the size of the data and {@code --reduce-tasks} are.
     * This needs a shuffle, and does not keep the order of the records.
     *
     * <pre>{@code
     * DataSet<byte[]> pages = urls.repartition(64).map(url -> download(url));
     * }</pre>
     *
     * <p>Each earlier task sends its records to the new tasks in turn. If it may emit them in another order when it
     * runs again, the job must call {@link JobBuilder#nonDeterministic()}.
     *
     * @param tasks the number of tasks, from 1 to 100,000
     * @return the same records
     * @throws JobDefinitionException if {@code tasks} is out of range, or the records have no {@link Type}
     */
    DataSet<T> repartition(int tasks);

    /**
     * Sorts all records by one or more keys. The output parts, read in sequence, are sorted as a whole. Records with
     * equal keys are sorted by their own encoding, so the result does not depend on the order of the input.
     *
     * <pre>{@code
     * visits.orderBy(by -> by.desc(Visit::millis).asc(Visit::user)).writeText();
     * }</pre>
     *
     * @param order lists the sort keys
     * @return the sorted records
     * @throws JobDefinitionException if the records or the sort keys have no {@link Type}
     */
    DataSet<T> orderBy(UnaryOperator<Order<T>> order);

    /**
     * Keeps the first records. After {@link #orderBy}, these are the first in that order; a limit of up to 100,000 then
     * needs no sort. Otherwise they are the first in input order.
     *
     * <p>If the records come from one {@code read} without a shuffle, the job starts with one task and the first MiB,
     * and reads more only while it has too few. Functions then do not see the rest, and counters do not count it.
     *
     * <pre>{@code
     * DataSet<Visit> slowest = visits.orderBy(by -> by.desc(Visit::millis)).limit(10);
     * }</pre>
     *
     * @param count the number of records to keep
     * @return at most {@code count} records, in one part
     * @throws JobDefinitionException if {@code count} is negative, or the records have no {@link Type}
     */
    DataSet<T> limit(long count);

    /**
     * Numbers the records from 0, like {@code zipWithIndex} in Spark. After {@link #orderBy}, the numbers follow that
     * order, and otherwise the order of the input.
     *
     * <pre>{@code
     * DataSet<String> ranking = visits.orderBy(by -> by.desc(Visit::millis))
     *         .zipWithIndex()
     *         .map((visit, index) -> (index + 1) + ". " + visit.url());
     * }</pre>
     *
     * <p>The results of {@link #distinct}, {@link #repartition}, a join or an aggregation have no order. They are
     * sorted by their content first, so that their numbers do not depend on the number of tasks. After a
     * {@code flatMap} of such results, a {@link #union} or any other grouping, call {@code orderBy} yourself.
     *
     * <p>This needs a shuffle, and one task numbers all records. They need not fit in memory.
     *
     * @return one pair of record and number for each record, in the order of the numbers and in one part
     * @throws JobDefinitionException if the records have no {@link Type}
     */
    KeyedDataSet<T, Long> zipWithIndex();

    /**
     * Keeps a random sample that is the same in every run. Each record is an independent draw, even if records are
     * equal.
     *
     * <p>A record from a file is chosen by the seed, the name of the file and its position there. After a grouping, a
     * join, a union or an {@link Operator}, records have no unique position, so the sample needs a shuffle and has no
     * order.
     *
     * <pre>{@code
     * DataSet<Visit> onePercent = visits.sample(0.01, 42);
     * }</pre>
     *
     * @param fraction the probability that a record is kept, from 0 to 1
     * @param seed any number; another seed gives an independent sample
     * @return the chosen records
     * @throws JobDefinitionException if {@code fraction} is out of range, or the sample would lose the order of a sort
     */
    DataSet<T> sample(double fraction, long seed);

    /**
     * Computes aggregates of all records. For aggregates by key, see {@link KeyedDataSet#aggregate}.
     *
     * <pre>{@code
     * record Totals(long visits, Optional<Long> slowest) {}
     *
     * DataSet<Totals> totals = visits.aggregate(Totals.class, all -> all.count().max(Visit::millis));
     * }</pre>
     *
     * @param <R> the result type
     * @param result a record class with one component for each aggregate
     * @param aggregates lists the aggregates
     * @return exactly one record, even if this data set is empty
     * @throws JobDefinitionException if the components of the result do not match the aggregates
     */
    <R> DataSet<R> aggregate(Class<R> result, UnaryOperator<Aggregates<T>> aggregates);

    /**
     * Performs an inner join, which matches each record with each record of {@code other} that has the same key.
     *
     * <pre>{@code
     * DataSet<String> pages = visits.join(people, Visit::user, User::name)
     *         .map((visit, user) -> user.country() + visit.url());
     * }</pre>
     *
     * <p>Pass the smaller data set as {@code other}. {@link KeyedDataSet#join} describes how a join runs, and its
     * limits. To join on several columns, use a record as the key. A key may be an {@code Optional} on either side. As
     * in SQL, a key that is missing, or has a missing component, matches nothing. Whole numbers match by their value,
     * so one key may be a {@code long} and the other an {@code int}.
     *
     * @param <U> the record type of the other data set
     * @param <K> the key type; both functions must return the same class, or whole numbers
     * @param other the right side
     * @param key computes the key of a record of this data set
     * @param otherKey computes the key of a record of {@code other}
     * @return the matches
     * @throws JobDefinitionException if the keys have no {@link Type}
     */
    <U, K> Joined<T, U> join(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey);

    /**
     * Performs a left outer join. It is like {@link #join}, but a record without a match is kept once.
     *
     * <pre>{@code
     * DataSet<String> countries = visits.leftJoin(people, Visit::user, User::name)
     *         .map((visit, user) -> user.map(User::country).orElse("unknown"));
     * }</pre>
     *
     * @param <U> the record type of the other data set
     * @param <K> the key type; both functions must return the same class, or whole numbers
     * @param other the right side
     * @param key computes the key of a record of this data set
     * @param otherKey computes the key of a record of {@code other}
     * @return the matches, and the unmatched records of this data set
     * @throws JobDefinitionException if the keys have no {@link Type}
     */
    <U, K> Joined<T, Optional<U>> leftJoin(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey);

    /**
     * Performs a full outer join. It is like {@link #join}, but each record of either side without a match is kept
     * once.
     *
     * <pre>{@code
     * DataSet<Boolean> isMatched = visits.fullJoin(people, Visit::user, User::name)
     *         .map((visit, user) -> visit.isPresent() && user.isPresent());
     * }</pre>
     *
     * @param <U> the record type of the other data set
     * @param <K> the key type; both functions must return the same class, or whole numbers
     * @param other the right side
     * @param key computes the key of a record of this data set
     * @param otherKey computes the key of a record of {@code other}
     * @return the matches, and the unmatched records of both data sets
     * @throws JobDefinitionException if the keys have no {@link Type}
     */
    <U, K> Joined<Optional<T>, Optional<U>> fullJoin(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey);

    /**
     * Keeps the records whose key occurs in {@code other}, like {@code EXISTS} in SQL.
     *
     * <pre>{@code
     * DataSet<User> active = people.semiJoin(visits, User::name, Visit::user);
     * }</pre>
     *
     * @param <U> the record type of the other data set
     * @param <K> the key type; both functions must return the same class, or whole numbers
     * @param other the right side
     * @param key computes the key of a record of this data set
     * @param otherKey computes the key of a record of {@code other}
     * @return each such record once, in unspecified order
     * @throws JobDefinitionException if the keys have no {@link Type}
     */
    <U, K> DataSet<T> semiJoin(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey);

    /**
     * Keeps the records whose key does not occur in {@code other}, like {@code NOT EXISTS} in SQL.
     *
     * <pre>{@code
     * DataSet<User> inactive = people.antiJoin(visits, User::name, Visit::user);
     * }</pre>
     *
     * @param <U> the record type of the other data set
     * @param <K> the key type; both functions must return the same class, or whole numbers
     * @param other the right side
     * @param key computes the key of a record of this data set
     * @param otherKey computes the key of a record of {@code other}
     * @return each such record once, in unspecified order
     * @throws JobDefinitionException if the keys have no {@link Type}
     */
    <U, K> DataSet<T> antiJoin(
            DataSet<U> other, MapFunction<? super T, ? extends K> key, MapFunction<? super U, ? extends K> otherKey);

    /**
     * Applies a loop body repeatedly. Each iteration starts with the result of the previous iteration. The loop ends
     * after {@code limit} iterations, or earlier if an {@link Iteration#until until} condition holds.
     *
     * <pre>{@code
     * Counter changed = job.counter("changed");
     * DataSet<Long> odd = job.of(List.of(12L, 40L)).iterate(64, (current, loop) -> {
     *     loop.until(changed, count -> count == 0);
     *     return current.map(n -> {
     *         changed.add(n % 2 == 0 ? 1 : 0);
     *         return n % 2 == 0 ? n / 2 : n;
     *     });
     * });
     * }</pre>
     *
     * <p>The body only describes an iteration, so it is called once, not once per iteration. Of the data sets that the
     * body creates, only the returned one can be used after the loop. Loops cannot be nested.
     *
     * @param limit the maximum number of iterations, at least 1
     * @param body receives the input of an iteration and returns its result
     * @return the result of the last iteration
     * @throws JobDefinitionException if {@code limit} is less than 1, the loop is nested in another, or the body
     *     returns its input or records of a different type
     */
    DataSet<T> iterate(int limit, BiMapFunction<DataSet<T>, Iteration, DataSet<T>> body);

    /**
     * Broadcasts all records as a list. Functions that are defined after this call can read the list. The job fails if
     * the records take more than 64 MiB.
     *
     * <pre>{@code
     * Broadcast<List<String>> blocked = job.readText("blocked").broadcastList();
     * DataSet<Visit> allowed = visits.filter(visit -> !blocked.get().contains(visit.user()));
     * }</pre>
     *
     * @return a broadcast variable that holds an unmodifiable list
     * @throws JobDefinitionException if this data set belongs to the body of a loop that has ended
     */
    Broadcast<List<T>> broadcastList();

    /**
     * Merges all records into one value and broadcasts it. Functions that are defined after this call can read the
     * value.
     *
     * <pre>{@code
     * Broadcast<Long> total = visits.map(Visit::millis).broadcastReduce(0L, Long::sum);
     * DataSet<Double> shares = visits.map(visit -> (double) visit.millis() / total.get());
     * }</pre>
     *
     * @param ifEmpty the result for an empty data set. Unlike the zero value in Spark, it is never merged with a
     *     record
     * @param merge merges two values; the result must not depend on which values are merged first
     * @return a broadcast variable that holds the merged value
     * @throws JobDefinitionException if the records have no {@link Type}
     */
    Broadcast<T> broadcastReduce(T ifEmpty, MergeFunction<T> merge);

    /**
     * Writes each record as one line of the job's output. The components of a Java record are separated by tabs. The
     * job fails if a record contains a line break, or if a component contains a tab.
     *
     * <pre>{@code
     * visits.map(Visit::url).writeText();
     * }</pre>
     *
     * @throws JobDefinitionException if the records have no text form, the job already has an output, or this is
     *     called in a loop body
     */
    void writeText();

    /**
     * Writes each record as one line of a named output, the directory {@code OUTPUT/name}. A job can have several
     * named outputs, which are committed together. In a loop body, each iteration appends to the output.
     *
     * <pre>{@code
     * visits.filter(visit -> visit.millis() > 1000).writeText("slow");
     * visits.filter(visit -> visit.millis() <= 1000).writeText("fast");
     * }</pre>
     *
     * <p>Only the output {@code _rejects} may exist beside an unnamed output. Readers of {@code OUTPUT} skip it, and it
     * is dropped if the result is returned to the client.
     *
     * @param output the name of the output
     * @throws JobDefinitionException if the records have no text form, the name is in use or is not a valid directory
     *     name, or the job already has an unnamed output
     */
    void writeText(String output);

    /**
     * Writes the records in a format, as the job's only output. See {@link Text} and {@link FixedLength}. The module
     * {@code jangada-tables} has the formats CSV, JSON, Parquet and Avro.
     *
     * <pre>{@code
     * job.readText().map(Long::parseLong).write(new LongsFormat());
     * }</pre>
     *
     * @param format writes the records of a part file
     * @throws JobDefinitionException if the format cannot store the records or has an invalid extension, the job
     *     already has an output, or this is called in a loop body
     */
    void write(WriteFormat<? super T> format);

    /**
     * Writes the records in a format, to a named output; see {@link #writeText(String)}.
     *
     * <pre>{@code
     * job.readText().map(Long::parseLong).write(new LongsFormat(), "numbers");
     * }</pre>
     *
     * @param format writes the records of a part file
     * @param output the name of the output
     * @throws JobDefinitionException if the format cannot store the records or has an invalid extension, the name is in
     *     use or is not a valid directory name, or the job already has an unnamed output
     */
    void write(WriteFormat<? super T> format, String output);

    /**
     * Computes the records and writes nothing. Use it for a job that is run for its counters or side effects. Such a
     * job takes no output path.
     *
     * <pre>{@code
     * visits.flatMap(Type.STRING, (visit, out) -> out.context().count("visits", 1)).discard();
     * }</pre>
     *
     * @throws JobDefinitionException if the job already has an output, or this is called in a loop body
     */
    void discard();

    /**
     * Fails the job unless each record satisfies a condition. The check stands beside the job's outputs, and this data
     * set needs no other use. A failure publishes nothing, is not retried, and shows the name and the record.
     *
     * <p>To check a total, call it on the result of {@link #count} or {@link #aggregate}. That has a record even if the
     * input is empty:
     *
     * <pre>{@code
     * visits.count().require("at least 1,000 rows", rows -> rows >= 1_000);
     * }</pre>
     *
     * @param name what the check demands, for the message
     * @param condition returns whether a record is acceptable
     * @see dev.jangada.api.error.RequirementFailedException
     */
    void require(String name, FilterFunction<? super T> condition);

    /**
     * Passes all records of each task to a function, which returns the output records. Use it to open a connection once
     * for each task. The result must not depend on how the records are divided among tasks, and a task without records
     * does not call the function. The records wait on the worker's disk, which {@link #transform} avoids.
     *
     * <pre>{@code
     * DataSet<Integer> sizes = urls.mapPartitions(all -> all.stream().map(url -> download(url).length).toList());
     * }</pre>
     *
     * @param <R> the class of the results
     * @param function gets records that it can iterate once; its result may be lazy, such as {@code stream::iterator}
     * @return the results of all tasks
     */
    <R> DataSet<R> mapPartitions(MapFunction<Values<T>, ? extends Iterable<? extends R>> function);

    /**
     * Like {@link #mapPartitions(MapFunction)}, for a function that emits its results, which need not fit in memory.
     *
     * <pre>{@code
     * DataSet<byte[]> pages = urls.mapPartitions(Type.BYTES, (all, out) -> {
     *     all.forEach(url -> out.emit(download(url)));
     * });
     * }</pre>
     *
     * @param <R> the class of the results
     * @param type the type of the results
     * @param function gets records that it can iterate once
     * @return the results of all tasks
     */
    <R> DataSet<R> mapPartitions(Type<R> type, FlatMapFunction<Values<T>, R> function);

    /**
     * Passes lists of records to a function, which returns any number of results for each list. Use it for a service or
     * a model that takes many records in one call. The result must not depend on how the records are divided.
     *
     * <pre>{@code
     * DataSet<String> lower = urls.mapBatches(100, batch -> batch.stream().map(String::toLowerCase).toList());
     * }</pre>
     *
     * @param <R> the class of the results
     * @param size the largest number of records in a list, at least 1
     * @param function gets a list that it may keep, with at least one record
     * @return the results of all lists
     */
    <R> DataSet<R> mapBatches(int size, MapFunction<List<T>, ? extends Iterable<? extends R>> function);
}
