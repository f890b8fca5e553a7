package dev.jangada.api;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.function.AggregateFunction;
import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.CombineFunction;
import dev.jangada.api.function.MapFunction;
import dev.jangada.api.function.MergeFunction;
import dev.jangada.api.function.Partitioner;
import dev.jangada.api.function.ReduceFunction;
import dev.jangada.api.function.Values;
import dev.jangada.api.type.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A distributed collection of key-value pairs, comparable to a pair RDD in Spark. A key can occur any number of
 * times. Keys are compared and sorted by their encoded bytes; see {@link Type}.
 *
 * <p>Missing values work as in SQL. All empty {@code Optional} keys form one group, but match nothing in a join.
 * {@link #sum}, {@link #min}, {@link #max} and {@link #average} skip empty {@code Optional} values.
 *
 * <pre>{@code
 * record Visit(String user, String url, long millis) {}
 *
 * KeyedDataSet<String, Visit> byUser = job.read(Tsv.of(Visit.class)).keyBy(Visit::user);
 * byUser.mapValues(Visit::millis).sum().writeText();
 * }</pre>
 *
 * <p>There are three kinds of operators:
 *
 * <ul>
 *   <li>{@link #filter}, {@link #mapValues}, {@link #map} and similar operators process one pair at a time.
 *   <li>{@link #reduce(MergeFunction) reduce}, {@link #sum}, {@link #join} and similar operators group the pairs
 *       by key, which usually needs a shuffle. The values of a key stay in input order, except that the order of
 *       the two sides of a {@link #union} is unspecified.
 *   <li>{@link #partitionBy}, {@link #partitionByRange}, {@link #sortValuesBy}, {@link #orderValuesBy} and
 *       {@link #combine} are <i>grouping options</i>: they configure the grouping that follows. If no grouping follows
 *       one of the first four, the pairs are shuffled as by {@link #sortWithinPartitions}.
 * </ul>
 *
 * <p>The rules of {@link DataSet} apply here too.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public interface KeyedDataSet<K, V> {
    /**
     * Keeps the pairs that satisfy a condition.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> frequent = counts.filter((word, count) -> count >= 10);
     * }</pre>
     *
     * @param condition receives a key and a value, and returns true for each pair to keep
     * @return the pairs that satisfy the condition
     * @throws JobDefinitionException if this data set is the result of {@link #combine}, or belongs to the body of a
     *     loop that has ended
     */
    KeyedDataSet<K, V> filter(BiMapFunction<? super K, ? super V, Boolean> condition);

    /**
     * Transforms the value of each pair and keeps its key.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> millis = byUser.mapValues(Visit::millis);
     * }</pre>
     *
     * @param <W> the new value type
     * @param function computes the new value
     * @return one pair for each input pair
     * @throws JobDefinitionException if this data set is the result of {@link #combine}, or belongs to the body of a
     *     loop that has ended
     */
    <W> KeyedDataSet<K, W> mapValues(MapFunction<? super V, ? extends W> function);

    /**
     * Transforms each pair into one record.
     *
     * <pre>{@code
     * DataSet<String> report = counts.map((word, count) -> word + " occurs " + count + " times");
     * }</pre>
     *
     * @param <R> the record type
     * @param function computes a record from a key and a value
     * @return one record for each pair
     * @throws JobDefinitionException if this data set is the result of {@link #combine}, or belongs to the body of a
     *     loop that has ended
     */
    <R> DataSet<R> map(BiMapFunction<? super K, ? super V, ? extends R> function);

    /**
     * Transforms each pair into any number of records.
     *
     * <pre>{@code
     * DataSet<String> repeated = counts.flatMap((word, count) -> Collections.nCopies(count.intValue(), word));
     * }</pre>
     *
     * @param <R> the record type
     * @param function returns the records for a key and a value
     * @return all records that the function returns
     * @throws JobDefinitionException if this data set is the result of {@link #combine}, or belongs to the body of a
     *     loop that has ended
     */
    <R> DataSet<R> flatMap(BiMapFunction<? super K, ? super V, ? extends Iterable<? extends R>> function);

    /**
     * Returns the key of each pair. Duplicates are kept.
     *
     * <pre>{@code
     * DataSet<String> vocabulary = counts.keys();
     * }</pre>
     *
     * @return one key for each pair
     * @throws JobDefinitionException if this data set is the result of {@link #combine}, or belongs to the body of a
     *     loop that has ended
     */
    DataSet<K> keys();

    /**
     * Returns the value of each pair.
     *
     * <pre>{@code
     * DataSet<Visit> firstVisits = byUser.first().values();
     * }</pre>
     *
     * @return one value for each pair
     * @throws JobDefinitionException if this data set is the result of {@link #combine}, or belongs to the body of a
     *     loop that has ended
     */
    DataSet<V> values();

    /**
     * Declares the types of the keys and values; see {@link DataSet#returns}.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> known = counts.returns(Type.STRING, Type.LONG);
     * }</pre>
     *
     * @param keyType the type of the keys
     * @param valueType the type of the values
     * @return the same pairs
     * @throws JobDefinitionException if this data set is the result of {@link #combine}
     */
    KeyedDataSet<K, V> returns(Type<K> keyType, Type<V> valueType);

    /**
     * Passes the pairs through an external program. This is short for {@code pipe(Command.of(words))}.
     *
     * <pre>{@code
     * DataSet<String> report = counts.pipe("python3", "report.py");
     * }</pre>
     *
     * @param words the program and its arguments; no shell interprets them
     * @return one record for each line that the program prints
     * @throws JobDefinitionException if the command is empty, or the keys or values have no text form
     */
    DataSet<String> pipe(String... words);

    /**
     * Passes the pairs through an external command, as lines of key, tab and value; see {@link DataSet#pipe(Command)}.
     * After {@link #sortWithinPartitions}, one process receives all pairs of a key, and receives its keys in ascending
     * order.
     *
     * <pre>{@code
     * DataSet<String> totals = counts.sortWithinPartitions().pipe(Command.of("./reduce").env("MIN_COUNT", "3"));
     * }</pre>
     *
     * @param command the command
     * @return one record for each line that the command prints, without its LF
     * @throws JobDefinitionException if the keys or values have no text form
     */
    DataSet<String> pipe(Command command);

    /**
     * Combines the pairs of two data sets. Duplicates are kept, and the order of the two data sets is unspecified.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> totals = counts.union(job.load("totals", String.class, Long.class)).sum();
     * }</pre>
     *
     * @param other a data set of the same job
     * @return the pairs of both data sets
     * @throws JobDefinitionException if either data set is the result of {@link #combine}
     */
    KeyedDataSet<K, V> union(KeyedDataSet<K, V> other);

    /**
     * Makes the next grouping use a custom partitioner instead of the hash of the key.
     *
     * <pre>{@code
     * counts.partitionBy((word, partitions) -> word.length() % partitions).sum().writeText();
     * }</pre>
     *
     * @param partitioner chooses the partition of a key
     * @return the same pairs with this grouping option
     * @throws JobDefinitionException if this method or {@link #partitionByRange} was already called for this
     *     grouping
     */
    KeyedDataSet<K, V> partitionBy(Partitioner<? super K> partitioner);

    /**
     * Makes the next grouping partition by key range, so that the output parts, read in sequence, are sorted as a
     * whole. To choose the ranges, the preceding functions are also run on a sample of the input when the step is
     * planned.
     *
     * <pre>{@code
     * counts.partitionByRange().sum().writeText();
     * }</pre>
     *
     * @return the same pairs with this grouping option
     * @throws JobDefinitionException if {@link #partitionBy} or {@code partitionByRange} was already called for this
     *     grouping
     */
    KeyedDataSet<K, V> partitionByRange();

    /**
     * Makes the next grouping sort the values of each key in ascending order of a sort key. Hadoop calls this a
     * secondary sort. For several sort keys or a descending order, use {@link #orderValuesBy}.
     *
     * <pre>{@code
     * KeyedDataSet<String, Visit> fastest = byUser.sortValuesBy(Visit::millis).first();
     * }</pre>
     *
     * @param <C> the type of the sort key
     * @param order computes the sort key of a value
     * @return the same pairs with this grouping option
     * @throws JobDefinitionException if {@code sortValuesBy} was already called for this grouping, or the values or
     *     sort keys have no {@link Type}
     */
    <C> KeyedDataSet<K, V> sortValuesBy(MapFunction<? super V, ? extends C> order);

    /**
     * Makes the next grouping sort the values of each key by several sort keys, or in descending order. Values with
     * equal sort keys stay in input order. What this interface says about {@link #sortValuesBy} applies here too.
     *
     * <pre>{@code
     * KeyedDataSet<String, Visit> slowest = byUser.orderValuesBy(by -> by.desc(Visit::millis).asc(Visit::url)).first();
     * }</pre>
     *
     * @param order lists the sort keys, as for {@link DataSet#orderBy}
     * @return the same pairs with this grouping option
     * @throws JobDefinitionException if the values already have an order for this grouping, or the values or sort keys
     *     have no {@link Type}
     */
    KeyedDataSet<K, V> orderValuesBy(UnaryOperator<Order<V>> order);

    /**
     * Adds a combiner to the next grouping, to reduce the amount of shuffled data. The combiner may run any number of
     * times, including zero, on any subset of a key's values. It must therefore not change the result of the reduce
     * function, and each task checks that on a few values. Built-in aggregations such as {@link #sum} have their own
     * combiner.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> sums = counts
     *         .combine((word, values, out) -> out.emit(total(values)))
     *         .mapGroups((word, values) -> total(values));
     * }</pre>
     *
     * @param function replaces some values of a key by fewer values
     * @return the same pairs with this grouping option; call {@link #reduceGroups},
     *     {@link #mapGroups} or {@link #flatMapGroups} next
     * @throws JobDefinitionException if {@code combine} was already called for this grouping
     */
    KeyedDataSet<K, V> combine(CombineFunction<K, V> function);

    /**
     * Merges the values of each key into one value, like {@code reduceByKey} in Spark. Values are merged in order,
     * both before and after the shuffle.
     *
     * <pre>{@code
     * KeyedDataSet<String, Visit> slowest = byUser.reduce((a, b) -> a.millis() >= b.millis() ? a : b);
     * }</pre>
     *
     * @param merge an associative function that merges two values
     * @return one pair for each key
     * @throws JobDefinitionException if the keys or values have no {@link Type}, or if {@link #combine} was called for
     *     this grouping
     */
    KeyedDataSet<K, V> reduce(MergeFunction<V> merge);

    /**
     * Adds the values of each key. A value is a number, or a record of numbers, whose components are added
     * separately. Decimals are added exactly.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> totalMillis = byUser.mapValues(Visit::millis).sum();
     * }</pre>
     *
     * <p>Floating-point numbers are added exactly and rounded once, so the result does not depend on their order. The
     * job fails if an integer sum overflows. It may also fail if only a partial sum overflows a {@code long}.
     *
     * @return one pair for each key
     * @throws JobDefinitionException if the values are not numbers or records of numbers, or if {@link #combine} or
     *     {@link #sortValuesBy} was called for this grouping
     */
    KeyedDataSet<K, V> sum();

    /**
     * Finds the smallest value of each key.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> fastest = byUser.mapValues(Visit::millis).min();
     * }</pre>
     *
     * @return one pair for each key
     * @throws JobDefinitionException if the values have no {@link Type}, or if {@link #combine} or
     *     {@link #sortValuesBy} was called for this grouping
     */
    KeyedDataSet<K, V> min();

    /**
     * Finds the largest value of each key.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> slowest = byUser.mapValues(Visit::millis).max();
     * }</pre>
     *
     * @return one pair for each key
     * @throws JobDefinitionException if the values have no {@link Type}, or if {@link #combine} or
     *     {@link #sortValuesBy} was called for this grouping
     */
    KeyedDataSet<K, V> max();

    /**
     * Counts the pairs of each key. The values are not shuffled.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> visitsPerUser = byUser.count();
     * }</pre>
     *
     * @return one pair for each key
     * @throws JobDefinitionException if the keys have no {@link Type}, or if {@link #combine} or {@link #sortValuesBy}
     *     was called for this grouping
     */
    KeyedDataSet<K, Long> count();

    /**
     * Computes the arithmetic mean of the values of each key. The mean is computed from an exact sum, so it does not
     * depend on the order of the values.
     *
     * <pre>{@code
     * KeyedDataSet<String, Double> meanMillis = byUser.mapValues(Visit::millis).average();
     * }</pre>
     *
     * @return one pair for each key
     * @throws JobDefinitionException if the values are not numbers, or if
     *     {@link #combine} or {@link #sortValuesBy} was called for this grouping
     */
    KeyedDataSet<K, Double> average();

    /**
     * Computes several aggregates of the values of each key, like {@code GROUP BY} in SQL. The result record has the
     * key first, and then one component for each aggregate. A key that is a record may also be spread over several
     * components.
     *
     * <pre>{@code
     * record Summary(String user, long visits, double meanMillis) {}
     *
     * DataSet<Summary> summaries = byUser.aggregate(Summary.class, all -> all.count().average(Visit::millis));
     * }</pre>
     *
     * @param <R> the result type
     * @param result the class of the result records
     * @param aggregates lists the aggregates
     * @return one record for each key, in unspecified order
     * @throws JobDefinitionException if the components of the result do not match the key and the aggregates, or if
     *     {@link #combine} or {@link #sortValuesBy} was called for this grouping
     */
    <R> DataSet<R> aggregate(Class<R> result, UnaryOperator<Aggregates<V>> aggregates);

    /**
     * Computes a user-defined aggregate of the values of each key. Each task aggregates its values before the shuffle.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> pagesPerUser = byUser.mapValues(Visit::url).aggregate(distinctCount);
     * }</pre>
     *
     * @param <R> the result type
     * @param function the aggregate; it receives every value, even an empty {@code Optional}
     * @return one pair for each key
     * @throws JobDefinitionException if the keys or accumulators have no {@link Type}, or if {@link #combine} or
     *     {@link #sortValuesBy} was called for this grouping
     */
    <R> KeyedDataSet<K, R> aggregate(AggregateFunction<? super V, ?, R> function);

    /**
     * Keeps the largest values of each key, in descending order. Values are compared by their encoding.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> longestWaits = byUser.mapValues(Visit::millis).top(3);
     * }</pre>
     *
     * @param limit the number of values to keep per key, from 1 to 100,000; they are held in memory
     * @return at most {@code limit} pairs for each key
     * @throws JobDefinitionException if {@code limit} is out of range, or if {@link #combine} or {@link #sortValuesBy}
     *     was called for this grouping
     */
    KeyedDataSet<K, V> top(int limit);

    /**
     * Keeps the values with the largest sort keys for each key, in descending order. Among values with equal sort
     * keys, the value with the smaller encoding comes first.
     *
     * <pre>{@code
     * KeyedDataSet<String, Visit> slowest = byUser.top(3, Visit::millis);
     * }</pre>
     *
     * @param <C> the type of the sort key
     * @param limit the number of values to keep per key, from 1 to 100,000; they are held in memory
     * @param order computes the sort key of a value
     * @return at most {@code limit} pairs for each key
     * @throws JobDefinitionException if {@code limit} is out of range, or if {@link #combine} or {@link #sortValuesBy}
     *     was called for this grouping
     */
    <C> KeyedDataSet<K, V> top(int limit, MapFunction<? super V, ? extends C> order);

    /**
     * Keeps the first value of each key, in input order or in the order given by {@link #sortValuesBy}.
     *
     * <pre>{@code
     * KeyedDataSet<String, Visit> firstVisits = byUser.first();
     * }</pre>
     *
     * @return one pair for each key
     * @throws JobDefinitionException if the keys or values have no {@link Type}, or if {@link #combine} was called for
     *     this grouping
     */
    KeyedDataSet<K, V> first();

    /**
     * Calls a function once for each key, with all values of the key. This is the reduce function of classic
     * MapReduce. Each task processes its keys in ascending order.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> totals = byUser.reduceGroups(Type.STRING, Type.LONG, (user, values, out) -> {
     *     long total = 0;
     *     for (Visit visit : values) {
     *         total += visit.millis();
     *     }
     *     out.emit(user, total);
     * });
     * }</pre>
     *
     * @param <K2> the output key type
     * @param <V2> the output value type
     * @param keyType the type of the emitted keys
     * @param valueType the type of the emitted values
     * @param function emits any number of pairs for one key
     * @return all pairs that the function emits
     * @throws JobDefinitionException if the keys or values have no {@link Type}
     */
    <K2, V2> KeyedDataSet<K2, V2> reduceGroups(
            Type<K2> keyType, Type<V2> valueType, ReduceFunction<K, V, K2, V2> function);

    /**
     * Computes one result from all values of each key. The values are streamed, so they need not fit in memory.
     *
     * <pre>{@code
     * KeyedDataSet<String, String> paths = byUser.mapGroups((user, values) -> {
     *     StringJoiner path = new StringJoiner(" > ");
     *     values.forEach(visit -> path.add(visit.url()));
     *     return path.toString();
     * });
     * }</pre>
     *
     * @param <R> the result type
     * @param function computes the result from a key and its values
     * @return one pair for each key
     * @throws JobDefinitionException if the keys or values have no {@link Type}
     */
    <R> KeyedDataSet<K, R> mapGroups(BiMapFunction<? super K, Values<V>, ? extends R> function);

    /**
     * Computes any number of results from all values of each key.
     *
     * <pre>{@code
     * KeyedDataSet<String, String> distinctUrls = byUser.flatMapGroups((user, values) -> {
     *     Set<String> seen = new TreeSet<>();
     *     values.forEach(visit -> seen.add(visit.url()));
     *     return seen;
     * });
     * }</pre>
     *
     * @param <R> the result type
     * @param function returns the results for a key and its values
     * @return one pair of key and result for each result
     * @throws JobDefinitionException if the keys or values have no {@link Type}
     */
    <R> KeyedDataSet<K, R> flatMapGroups(BiMapFunction<? super K, Values<V>, ? extends Iterable<? extends R>> function);

    /**
     * Shuffles the pairs and sorts each partition by key. To sort across partitions, use {@link #sortByKey}.
     *
     * <pre>{@code
     * byUser.sortWithinPartitions().writeText();
     * }</pre>
     *
     * @return all pairs, sorted by key within each partition
     * @throws JobDefinitionException if the keys or values have no {@link Type}
     */
    KeyedDataSet<K, V> sortWithinPartitions();

    /**
     * Sorts all pairs by key. The output parts, read in sequence, are sorted as a whole. This is short for
     * {@code partitionByRange().sortWithinPartitions()}.
     *
     * <pre>{@code
     * counts.sortByKey().writeText();
     * }</pre>
     *
     * @return all pairs in ascending order of their keys
     * @throws JobDefinitionException if the keys or values have no {@link Type}, or a partitioning was already chosen
     */
    KeyedDataSet<K, V> sortByKey();

    /**
     * Performs an inner join, which matches each value with each value of {@code other} that has the same key.
     *
     * <p>Pass the smaller data set as {@code other}. It is the <i>build side</i>: its values are held in memory, one
     * key at a time. Those of a very frequent key go to disk, which is slower. The values of this data set, the
     * <i>probe side</i>, are streamed.
     *
     * <p>Jangada can use a broadcast join if either side has at most 32 MiB and the result is shuffled again. It
     * also omits the shuffle if both sides are already partitioned by the key.
     *
     * <pre>{@code
     * KeyedDataSet<String, String> pages = byUser.join(users).map((visit, user) -> user.country() + visit.url());
     * }</pre>
     *
     * @param <W> the value type of the other data set
     * @param other the right side
     * @return the matches
     * @throws JobDefinitionException if the key types differ, or either side has a grouping option
     */
    <W> KeyedJoined<K, V, W> join(KeyedDataSet<K, W> other);

    /**
     * Performs a left outer join. It is like {@link #join}, but a value without a match is kept once.
     *
     * <pre>{@code
     * KeyedDataSet<String, Boolean> isKnown = byUser.leftJoin(users).map((visit, user) -> user.isPresent());
     * }</pre>
     *
     * @param <W> the value type of the other data set
     * @param other the right side
     * @return the matches, and the unmatched values of this data set
     * @throws JobDefinitionException if the key types differ, or either side has a grouping option
     */
    <W> KeyedJoined<K, V, Optional<W>> leftJoin(KeyedDataSet<K, W> other);

    /**
     * Performs a full outer join. It is like {@link #join}, but each value of either side without a match is kept once.
     *
     * <pre>{@code
     * KeyedDataSet<String, Boolean> isIdle = byUser.fullJoin(users).map((visit, user) -> visit.isEmpty());
     * }</pre>
     *
     * @param <W> the value type of the other data set
     * @param other the right side
     * @return the matches, and the unmatched values of both data sets
     * @throws JobDefinitionException if the key types differ, or either side has a grouping option
     */
    <W> KeyedJoined<K, Optional<V>, Optional<W>> fullJoin(KeyedDataSet<K, W> other);

    /**
     * Keeps the pairs whose key occurs in {@code other}, like {@code EXISTS} in SQL.
     *
     * <pre>{@code
     * KeyedDataSet<String, User> active = users.semiJoin(byUser);
     * }</pre>
     *
     * @param <W> the value type of the other data set
     * @param other the right side
     * @return each such pair once
     * @throws JobDefinitionException if the key types differ, or either side has a grouping option
     */
    <W> KeyedDataSet<K, V> semiJoin(KeyedDataSet<K, W> other);

    /**
     * Keeps the pairs whose key does not occur in {@code other}, like {@code NOT EXISTS} in SQL.
     *
     * <pre>{@code
     * KeyedDataSet<String, User> inactive = users.antiJoin(byUser);
     * }</pre>
     *
     * @param <W> the value type of the other data set
     * @param other the right side
     * @return each such pair once
     * @throws JobDefinitionException if the key types differ, or either side has a grouping option
     */
    <W> KeyedDataSet<K, V> antiJoin(KeyedDataSet<K, W> other);

    /**
     * Groups both data sets by key. The values of {@code other} come as a read-only list, which is valid during the
     * call. Beyond 32 MiB, its elements are read from disk. As in any grouping, missing keys form one group.
     *
     * <pre>{@code
     * KeyedDataSet<String, Integer> accounts = byUser.cogroup(users).map((mine, theirs) -> theirs.size());
     * }</pre>
     *
     * @param <W> the value type of the other data set
     * @param other the right side
     * @return the values of both sides for each key that occurs in either; one of the two may be empty
     * @throws JobDefinitionException if the key types differ, or either side has a grouping option
     */
    <W> KeyedJoined<K, Values<V>, List<W>> cogroup(KeyedDataSet<K, W> other);

    /**
     * Applies a loop body repeatedly. The rules of {@link DataSet#iterate} apply.
     *
     * <pre>{@code
     * KeyedDataSet<String, Long> decayed = counts.iterate(3, (current, loop) -> current.mapValues(n -> n / 2));
     * }</pre>
     *
     * @param limit the maximum number of iterations, at least 1
     * @param body receives the input of an iteration and returns its result
     * @return the result of the last iteration
     * @throws JobDefinitionException if {@code limit} is less than 1, the loop is nested in another, or the body
     *     returns its input or pairs of different types
     */
    KeyedDataSet<K, V> iterate(int limit, BiMapFunction<KeyedDataSet<K, V>, Iteration, KeyedDataSet<K, V>> body);

    /**
     * Broadcasts all pairs as a map. Functions that are defined after this call can read the map. The job fails if a
     * key has several values, or if the pairs take more than 64 MiB.
     *
     * <pre>{@code
     * Broadcast<Map<String, User>> byName = users.broadcastMap();
     * DataSet<Visit> registered = visits.filter(visit -> byName.get().containsKey(visit.user()));
     * }</pre>
     *
     * <p>The map compares keys by their encoding, as a join does. A lookup with a key of another type throws
     * {@link ClassCastException}.
     *
     * @return a broadcast variable that holds an unmodifiable map
     * @throws JobDefinitionException if this data set is the result of {@link #combine}, or belongs to the body of a
     *     loop that has ended
     */
    Broadcast<Map<K, V>> broadcastMap();

    /**
     * Writes each pair as one line of the job's output: the key, a tab and the value. The job fails if a key or value
     * contains a line break, or if a text key or a record component contains a tab.
     *
     * <pre>{@code
     * counts.writeText();
     * }</pre>
     *
     * @throws JobDefinitionException if the keys or values have no text form, the job already has an output, or this
     *     is called in a loop body
     */
    void writeText();

    /**
     * Writes the same lines as {@link #writeText()} to a named output; see {@link DataSet#writeText(String)}.
     *
     * <pre>{@code
     * byUser.count().writeText("visits");
     * byUser.mapValues(Visit::millis).sum().writeText("millis");
     * }</pre>
     *
     * @param output the name of the output
     * @throws JobDefinitionException if the keys or values have no text form, the name is in use or is not a valid
     *     directory name, or the job already has an unnamed output
     */
    void writeText(String output);

    /**
     * Writes the pairs in a format, as the job's only output. A table gets the columns {@code key} and {@code value}. A
     * key or value that is a record gets a column for each component instead.
     *
     * <pre>{@code
     * counts.write(Text.outputBy(pair -> pair.value() > 1000 ? "common" : "rare"));
     * }</pre>
     *
     * @param format writes the pairs of a part file
     * @throws JobDefinitionException if the format cannot store the pairs, the job already has an output, or this is
     *     called in a loop body
     */
    void write(WriteFormat<? super KeyValue<K, V>> format);

    /**
     * Writes the pairs in a format, to a named output; see {@link DataSet#writeText(String)}.
     *
     * <pre>{@code
     * counts.write(Text.output(), "counts");
     * }</pre>
     *
     * @param format writes the pairs of a part file
     * @param output the name of the output
     * @throws JobDefinitionException if the format cannot store the pairs, the name is in use or is not a valid
     *     directory name, or the job already has an unnamed output
     */
    void write(WriteFormat<? super KeyValue<K, V>> format, String output);

    /**
     * Replaces the contents of a named data set with these pairs when the job succeeds. Other jobs can read it with
     * {@link JobBuilder#load(String, Class, Class) load}. The job fails if a key has several values, or if another job
     * or client changes the data set in the meantime.
     *
     * <pre>{@code
     * counts.save("word-counts");
     * }</pre>
     *
     * @param name the name of the data set: 1 to 100 ASCII letters, digits, dots, hyphens and underscores, starting
     *     with a letter or digit
     * @throws JobDefinitionException if the name is invalid, the keys or values have a custom {@link Type}, the job
     *     already has an output, or this is called in a loop body
     */
    @Experimental
    void save(String name);

    /**
     * Adds these pairs to a named data set when the job succeeds. Existing keys get the new values. Otherwise this
     * works like {@link #save}.
     *
     * <pre>{@code
     * users.append("users");
     * }</pre>
     *
     * @param name the name of the data set
     * @throws JobDefinitionException if the name is invalid, the keys or values have a custom {@link Type}, the job
     *     already has an output, or this is called in a loop body
     */
    @Experimental
    void append(String name);

    /**
     * Names this data set in the console, in plans and in progress reports; see {@link DataSet#named}.
     *
     * <pre>{@code
     * counts.named("word counts").writeText();
     * }</pre>
     *
     * @param name 1 to 60 characters on one line
     * @return this data set
     * @throws JobDefinitionException if the name is invalid
     */
    KeyedDataSet<K, V> named(String name);

    /**
     * Lets later jobs reuse these pairs; see {@link DataSet#cache()}.
     *
     * <pre>{@code
     * job.readText().keyBy(String::length).cache().count().writeText();
     * }</pre>
     *
     * @return this data set
     */
    @Experimental
    KeyedDataSet<K, V> cache();

    /**
     * Lets later jobs with the same version reuse these pairs; see {@link DataSet#cache(String)}.
     *
     * <pre>{@code
     * job.readText().keyBy(String::length).cache("model 3").count().writeText();
     * }</pre>
     *
     * @param version stands for all that the job cannot see
     * @return this data set
     * @throws JobDefinitionException if the version is empty
     */
    @Experimental
    KeyedDataSet<K, V> cache(String version);

    /**
     * Computes the pairs and writes nothing; see {@link DataSet#discard}.
     *
     * <pre>{@code
     * counts.discard();
     * }</pre>
     *
     * @throws JobDefinitionException if the job already has an output, or this is called in a loop body
     */
    void discard();
}
