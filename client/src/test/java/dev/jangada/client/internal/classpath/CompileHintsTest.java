package dev.jangada.client.internal.classpath;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.testsupport.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class CompileHintsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lines.mapToPair(line -> line)                         | keyBy(key).mapValues(value)
            lines.keyBy(line -> line).reduceByKey(String::concat) | use reduce, sum
            lines.sortBy(line -> line)                            | orderBy(
            pairs.leftJoin(pairs).writeText()                     | map((left, right)
            job.readCsv()                                         | Parquet.output()
            lines.flatMap(line -> line.lines())                   | toList()
            pairs.map(pair -> pair)                               | (key, value) on pairs
            long n = lines.count()                                | only describes the job
            lines.aggregate(R.class, all -> all.avg(line -> 1))   | average
            pairs.mean()                                          | average
            Dataset<String> same = lines                          | DataSet<T> for records
            lines.persist()                                       | computed once
            lines.reduce(String::concat)                          | broadcastReduce
            lines.sum()                                           | all.sum(
            pairs.limit(3)                                        | new KeyValue<>
            pairs.distinct()                                      | new KeyValue<>
            lines.returns(Type.STRING)                            | import dev.jangada.api.type.Type;
            Optional<String> none = null                          | import java.util.Optional;
            lines.forEach(System.out::println)                    | without --output
            lines.coalesce(2)                                     | use repartition
            lines.subtract(lines)                                 | antiJoin
            lines.mapToLong(String::length)                       | Use map
            job.textFile("a")                                     | readText()
            """)
    void habitGetsAdvice(String statement, String advice, @TempDir Path directory) throws Exception {
        Path source = Files.writeString(
                directory.resolve("A.java"),
                "class A { record R(long n) {} void f(dev.jangada.api.JobBuilder job) { var lines = job.readText();"
                        + " var pairs = lines.countByValue(); "
                        + statement + "; } }");

        assertThatThrownBy(() -> SourceFileCompiler.compile(source)).hasMessageContainingAll("Hint: ", advice);
    }
}
