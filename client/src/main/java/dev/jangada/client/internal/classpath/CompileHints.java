package dev.jangada.client.internal.classpath;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds advice to compiler errors that come from the habits of Spark and of Java streams. */
final class CompileHints {
    /** On each line, a pattern for the compiler's output, and the advice. {@code @} says that a type of the API lacks the method. */
    private static final String HINTS = """
            method (mapToPair|flatMapToPair)\\(|(class|variable) (Tuple2|Pair)\\b => Make pairs with keyBy(key).mapValues(value), or use a record.
            method (reduce|group|aggregate|count|combine|fold)ByKey|method (groupBy|groupingBy|agg)\\b => After keyBy(key), use reduce, sum, count, aggregate or mapGroups.
            method (sort|sortBy|sorted|take|takeOrdered|takeSample|head|findFirst|findAny|skip)@|method (top|first)\\(.*\\n.*\\bDataSet< => Sort records with orderBy(by -> by.desc(key)), and cut them with limit(n).
            method \\w+OuterJoin|interface (Keyed)?Joined => The joins are join, leftJoin and fullJoin. Follow them by map((left, right) -> ...).
            method (read|write)(Csv|Json|Parquet)|variable (Csv|Json|Parquet|Avro)|class (Decimal|Row)\\b|conforms to WriteFormat|converted to WriteFormat => Import dev.jangada.tables.*. Read with read(Csv.of(YourRecord.class)), and write with write(Parquet.output()).
            Stream<.*Iterable => The function of flatMap returns an Iterable: add toList().
            incompatible parameter types in lambda => The function of map takes (key, value) on pairs, and (left, right) after a join.
            DataSet<\\w+> cannot be converted to (long|Long|int)|method (collect\\w*|toList|toArray|toLocalIterator|iterator|stream|isEmpty|(any|all|none)Match|lookup)\\(.*\\n.*DataSet< => define() only describes the job, and cannot see data. Write the result, or broadcast it.
            class (Dataset|DataFrame|\\w*RDD)\\b => The types are DataSet<T> for records and KeyedDataSet<K, V> for pairs.
            method (avg|mean)@ => The mean is average() on pairs, and all.average(value) in aggregate.
            method (countDistinct|countApproxDistinct|approx_count_distinct)@ => Use map(value).distinct().count(). For each key, use map(row -> new KeyValue<>(key, value)).distinct().keyBy(KeyValue::key).count().
            method (cache|persist|unpersist|checkpoint|parallel|boxed)@ => Remove the call. Data sets are parallel, and one that is used twice is computed once.
            method (reduce|fold|sum|min|max|average|stats|summaryStatistics)\\(.*\\n.*\\bDataSet< => For a total, use aggregate(Total.class, all -> all.sum(value)), or broadcastReduce(zero, merge) to use it in a function. For each key, call keyBy(key) first.
            method (limit|orderBy|distinct|sample|keyBy|countByValue|broadcastList)\\(.*\\n.*KeyedDataSet< => Turn the pairs into records first, with map((key, value) -> new KeyValue<>(key, value)), keys() or values().
            method (mapValues|mapGroups|flatMapGroups|sortByKey|cogroup|keys|values)\\(.*\\n.*\\bDataSet< => This method needs pairs: call keyBy(key) first.
            method (show|print|forEach|foreach|foreachPartition|peek|saveAs\\w+)@ => End with writeText() or write(format). jangada run prints the result if it runs without --output.
            method coalesce@ => Remove the call, because each step adapts to its data. To set the number of parts, use repartition.
            method (subtract\\w*|except\\w*|intersect\\w*)@ => antiJoin keeps the records without a match, and semiJoin those with one.
            method (rightJoin|crossJoin|cartesian)@ => For a right join, swap the sides of leftJoin. For a cross join, use other.broadcastList() in flatMap.
            method (mapTo(Int|Long|Double|Obj)|select|selectExpr|withColumn\\w*|drop|toDF|as)@ => Use map, with a function that returns a number or a new record.
            method (flatMapValues|mapMulti|explode)@ => Use flatMap, with a function that returns an Iterable.
            method where\\(.*\\n.*DataSet< => Use filter(condition).
            method (unionAll|unionByName|concat)@ => Use union(other).
            method dropDuplicates@ => Use distinct(), or keyBy(key).first().values().
            method mapPartitions\\w*@ => Use transform(type, factory), whose operator lives as long as a task.
            method (zip\\w*|rank|rowNumber)@ => Records have no position. Number those of a key with sortValuesBy(order).flatMapGroups(...).
            method (textFile|readLines|parallelize|broadcast|\\w*[aA]ccumulator)@ => Use job.readText(), job.of(list), broadcastList() or broadcastMap() of a data set, and job.counter(name).
            method \\w+\\(.*\\n.*\\bValues< => The values of a group can be iterated only once. Use a for loop, or StreamSupport.stream(values.spliterator(), false).
            """;

    private static final String OF_API = "\\(.*\\n.*(DataSet<|Aggregates<|JobBuilder)";
    private static final Pattern UNKNOWN_CLASS = Pattern.compile("(?:symbol: +(?:class|variable)|package) ([A-Z]\\w*)");
    private static final String PACKAGES =
            "dev.jangada.api dev.jangada.api.type dev.jangada.api.function dev.jangada.api.text"
                    + " dev.jangada.api.format dev.jangada.client java.util java.util.stream java.util.function java.math java.time";

    private CompileHints() {}

    /** Returns a line for each hint that applies, or an empty string. */
    static String forErrors(String errors) {
        Stream<String> imports = UNKNOWN_CLASS
                .matcher(errors)
                .results()
                .flatMap(unknown -> Stream.of(PACKAGES.split(" ")).map(each -> each + "." + unknown.group(1)))
                .filter(name ->
                        CompileHints.class.getClassLoader().getResource(name.replace('.', '/') + ".class") != null)
                .map(name -> "Add import " + name + ";");
        Stream<String> habits = HINTS.lines()
                .map(line -> line.split(" => "))
                .filter(hint -> Pattern.compile(hint[0].replace("@", OF_API))
                        .matcher(errors)
                        .find())
                .map(hint -> hint[1]);
        return Stream.concat(imports, habits)
                .distinct()
                .map(hint -> "Hint: " + hint + "\n")
                .collect(Collectors.joining());
    }
}
