package dev.jangada.client.internal.classpath;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds advice to compiler errors that come from the habits of Spark and of Java streams. */
final class CompileHints {
    // Patterns for the types of the API, as the compiler prints them.
    private static final String RECORDS = "\\bDataSet<";
    private static final String PAIRS = "KeyedDataSet<";
    private static final String RECORDS_OR_PAIRS = "DataSet<";
    private static final String ANY_API_TYPE = "(DataSet<|Aggregates<|JobBuilder)";

    private static final List<Hint> HINTS = List.of(
            new Hint(
                    List.of("method (mapToPair|flatMapToPair)\\(", "(class|variable) (Tuple2|Pair)\\b"),
                    "Make pairs with keyBy(key).mapValues(value), or use a record."),
            new Hint(
                    List.of(
                            "method (reduce|group|aggregate|count|combine|fold)ByKey",
                            "method (groupBy|groupingBy|agg)\\b"),
                    "After keyBy(key), use reduce, sum, count, aggregate or mapGroups."),
            new Hint(
                    List.of(
                            missingMethod("sort|sortBy|sorted|take|takeOrdered|takeSample|head|findFirst|findAny|skip"),
                            missingMethod("top|first", RECORDS)),
                    "Sort records with orderBy(by -> by.desc(key)), and cut them with limit(n)."),
            new Hint(
                    List.of("method \\w+OuterJoin", "interface (Keyed)?Joined"),
                    "The joins are join, leftJoin and fullJoin. Follow them by map((left, right) -> ...)."),
            new Hint(
                    List.of(
                            "method (read|write)(Csv|Json|Parquet)",
                            "variable (Csv|Json|Parquet|Avro)",
                            "class (Decimal|Row)\\b",
                            "conforms to WriteFormat",
                            "converted to WriteFormat"),
                    "Import dev.jangada.tables.*. Read with read(Csv.of(YourRecord.class)), and write with "
                            + "write(Parquet.output())."),
            new Hint(List.of("Stream<.*Iterable"), "The function of flatMap returns an Iterable: add toList()."),
            new Hint(
                    List.of("incompatible parameter types in lambda"),
                    "The function of map takes (key, value) on pairs, and (left, right) after a join."),
            new Hint(
                    List.of(
                            "DataSet<\\w+> cannot be converted to (long|Long|int)",
                            missingMethod(
                                    "collect\\w*|toList|toArray|toLocalIterator|iterator|stream"
                                            + "|isEmpty|(any|all|none)Match|lookup",
                                    RECORDS_OR_PAIRS)),
                    "define() only describes the job, and cannot see data. Write the result, or broadcast it."),
            new Hint(
                    List.of("class (Dataset|DataFrame|\\w*RDD)\\b"),
                    "The types are DataSet<T> for records and KeyedDataSet<K, V> for pairs."),
            new Hint(
                    List.of(missingMethod("avg|mean")),
                    "The mean is average() on pairs, and all.average(value) in aggregate."),
            new Hint(
                    List.of(missingMethod("persist|unpersist|checkpoint|parallel|boxed")),
                    "Remove the call. Data sets are parallel, and one that is used twice is computed once. To keep"
                            + " records for later jobs, call cache()."),
            new Hint(
                    List.of(missingMethod("reduce|fold|sum|min|max|average|stats|summaryStatistics", RECORDS)),
                    "For a total, use aggregate(Total.class, all -> all.sum(value)), or broadcastReduce(zero, "
                            + "merge) to use it in a function. For each key, call keyBy(key) first."),
            new Hint(
                    List.of(missingMethod(
                            "limit|orderBy|distinct|sample|keyBy|countByValue|broadcastList|zipWithIndex", PAIRS)),
                    "Turn the pairs into records first, with map((key, value) -> new KeyValue<>(key, value)), "
                            + "keys() or values()."),
            new Hint(
                    List.of(missingMethod("mapValues|mapGroups|flatMapGroups|sortByKey|cogroup|keys|values", RECORDS)),
                    "This method needs pairs: call keyBy(key) first."),
            new Hint(
                    List.of(missingMethod("show|print|forEach|foreach|foreachPartition|peek|saveAs\\w+")),
                    "End with writeText() or write(format). jangada run prints the result if it runs without "
                            + "--output."),
            new Hint(
                    List.of(missingMethod("coalesce")),
                    "Remove the call, because each step adapts to its data. To set the number of parts, use "
                            + "repartition."),
            new Hint(
                    List.of(missingMethod("subtract\\w*|except\\w*|intersect\\w*")),
                    "antiJoin keeps the records without a match, and semiJoin those with one."),
            new Hint(
                    List.of(missingMethod("rightJoin|crossJoin|cartesian")),
                    "For a right join, swap the sides of leftJoin. For a cross join, use other.broadcastList() in"
                            + " flatMap."),
            new Hint(
                    List.of(missingMethod("mapTo(Int|Long|Double|Obj)|select|selectExpr|withColumn\\w*|drop|toDF|as")),
                    "Use map, with a function that returns a number or a new record."),
            new Hint(
                    List.of(missingMethod("flatMapValues|mapMulti|explode")),
                    "Use flatMap, with a function that returns an Iterable."),
            new Hint(List.of(missingMethod("where", RECORDS_OR_PAIRS)), "Use filter(condition)."),
            new Hint(List.of(missingMethod("unionAll|unionByName|concat")), "Use union(other)."),
            new Hint(List.of(missingMethod("dropDuplicates")), "Use distinct(), or keyBy(key).first().values()."),
            new Hint(
                    List.of(missingMethod("mapPartitions\\w+|foreachPartition")),
                    "Use mapPartitions(records -> ...), which is called once for each task."),
            new Hint(
                    List.of(
                            missingMethod("partitionBy", RECORDS),
                            missingMethod("partition\\w*|mode|append|overwrite\\w*|replace\\w*", "TableOutput"),
                            missingMethod("insertInto")),
                    "write(Parquet.output().partitionedBy(\"day\")) writes a directory for each day. Add"
                            + " replacePartitions() to keep the other days of an existing table."),
            new Hint(
                    List.of(missingMethod("expect|check|validate|ensure|assert\\w*", RECORDS_OR_PAIRS)),
                    "Use require(name, condition) on records, such as those of count() or aggregate."),
            new Hint(
                    List.of(missingMethod("args|param\\w*|getArg\\w*|argument|getConf\\w*", "JobBuilder")),
                    "job.arg(name) and job.arg(name, default) return the value of --arg NAME=VALUE."),
            new Hint(
                    List.of(missingMethod("textFile|readLines|parallelize|broadcast|\\w*[aA]ccumulator")),
                    "Use job.readText(), job.of(list), broadcastList() or broadcastMap() of a data set, and "
                            + "job.counter(name)."));

    private static final Pattern UNKNOWN_CLASS = Pattern.compile("(?:symbol: +(?:class|variable)|package) ([A-Z]\\w*)");
    /** The packages in which an unknown class is looked up. */
    private static final List<String> PACKAGES = List.of(
            "dev.jangada.api",
            "dev.jangada.api.type",
            "dev.jangada.api.function",
            "dev.jangada.api.text",
            "dev.jangada.api.format",
            "dev.jangada.client",
            "java.util",
            "java.util.stream",
            "java.util.function",
            "java.math",
            "java.time");

    /**
     * Advice for one habit.
     *
     * @param symptoms regular expressions; the advice applies if the compiler's output contains any of them
     */
    private record Hint(List<String> symptoms, String advice) {
        boolean appliesTo(String errors) {
            return symptoms.stream()
                    .anyMatch(
                            symptom -> Pattern.compile(symptom).matcher(errors).find());
        }
    }

    private CompileHints() {}

    /** Returns a line for each hint that applies, or an empty string. */
    static String forErrors(String errors) {
        Stream<String> imports = UNKNOWN_CLASS
                .matcher(errors)
                .results()
                .flatMap(unknown -> PACKAGES.stream().map(each -> each + "." + unknown.group(1)))
                .filter(name ->
                        CompileHints.class.getClassLoader().getResource(name.replace('.', '/') + ".class") != null)
                .map(name -> "Add import " + name + ";");
        Stream<String> habits =
                HINTS.stream().filter(hint -> hint.appliesTo(errors)).map(Hint::advice);
        return Stream.concat(imports, habits)
                .distinct()
                .map(hint -> "Hint: " + hint + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the pattern of the error that a type of the API has no method with one of these names. */
    private static String missingMethod(String names) {
        return missingMethod(names, ANY_API_TYPE);
    }

    /** The compiler names a missing method on one line, and the type that lacks it on the next. */
    private static String missingMethod(String names, String type) {
        return "method (" + names + ")\\(.*\\n.*" + type;
    }
}
