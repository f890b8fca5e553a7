package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Programs that others have compiled. Each writes the directory {@code out}. */
enum Program {
    WORD_COUNT("", "jar $EXAMPLES_JAR wordcount -Dmapreduce.job.reduces=3 in out"),
    WORD_MEAN("", "jar $EXAMPLES_JAR wordmean in out"),
    SECONDARY_SORT("", "jar $EXAMPLES_JAR secondarysort -Dmapreduce.job.reduces=2 pairs out"),
    GREP("", "jar $EXAMPLES_JAR grep in out 'w1[0-9]*'"),
    TERA_GEN("", "jar $EXAMPLES_JAR teragen -Dmapreduce.job.maps=2 20000 out"),
    TERA_SORT(Program.GENERATE, "jar $EXAMPLES_JAR terasort -Dmapreduce.job.reduces=3 gen out"),
    TERA_VALIDATE(
            Program.GENERATE + "; hadoop jar $EXAMPLES_JAR terasort -Dmapreduce.job.reduces=3 gen sorted",
            "jar $EXAMPLES_JAR teravalidate sorted out"),
    SORT(
            "hadoop jar $EXAMPLES_JAR randomtextwriter -Dmapreduce.randomtextwriter.bytespermap=300000"
                    + " -Dmapreduce.randomtextwriter.totalbytes=600000 random",
            "jar $EXAMPLES_JAR sort -r 2 -outFormat " + Program.TEXT_OUTPUT + " -outKey org.apache.hadoop.io.Text"
                    + " -outValue org.apache.hadoop.io.Text random out"),
    JOIN(
            "",
            "jar $EXAMPLES_JAR join -r 1 -inFormat org.apache.hadoop.mapreduce.lib.input.KeyValueTextInputFormat"
                    + " -outFormat " + Program.TEXT_OUTPUT + " -outKey org.apache.hadoop.io.Text"
                    + " -outValue org.apache.hadoop.mapreduce.lib.join.TupleWritable -joinOp inner a b out"),
    PI("", "jar $EXAMPLES_JAR pi 4 1000"),
    MR_BENCH("", "org.apache.hadoop.mapred.MRBench -baseDir bench -numRuns 1 -maps 2 -reduces 1 -inputLines 10"),
    DFS_IO(
            "",
            "org.apache.hadoop.fs.TestDFSIO -write -nrFiles 2 -size 1MB; $HADOOP org.apache.hadoop.fs.TestDFSIO"
                    + " -read -nrFiles 2 -size 1MB"),
    FAIL("", "org.apache.hadoop.mapreduce.FailJob -failMappers || echo \"exit code $?\""),
    STREAMING("", "jar $STREAMING_JAR -input in -output out -mapper 'tr a-z A-Z' -reducer 'uniq -c'"),
    AGGREGATE("", "jar $EXAMPLES_JAR aggregatewordcount in out 2 textinputformat");

    private static final String GENERATE = "hadoop jar $EXAMPLES_JAR teragen 20000 gen";
    private static final String TEXT_OUTPUT = "org.apache.hadoop.mapreduce.lib.output.TextOutputFormat";

    private final String preparation;
    private final String arguments;

    Program(String preparation, String arguments) {
        this.preparation = preparation;
        this.arguments = arguments;
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(i -> line.apply(i) + "\n").collect(Collectors.joining());
    }

    /** Writes the inputs, runs the program in Hadoop's local runner, and returns its {@link #result}. */
    Object runLocally(HadoopShell shell) throws IOException {
        Random random = new Random(1);
        for (String name : List.of("0", "1", "2")) {
            shell.files()
                    .write(
                            "in/" + name,
                            lines(3_000, i -> "w" + random.nextInt(500) + " é" + random.nextInt(20) + " the"));
            shell.files()
                    .write("pairs/" + name, lines(2_000, i -> (random.nextInt(100) - 50) + " " + random.nextInt()));
        }
        shell.files().write("a/0", lines(900, i -> String.format("k%04d\ta%d", i / 2, i)));
        shell.files().write("b/0", lines(600, i -> String.format("k%04d\tb%d", i, i)));
        shell.succeed(preparation);
        Object result = result(shell, shell.succeed(script("hadoop")));
        shell.succeed("rm -rf out benchmark TestDFSIO_results.log");
        return result;
    }

    /** Returns the script that runs the program with a command, such as {@code jangada hadoop}. */
    String script(String hadoop) {
        return (arguments.startsWith("jar ") ? "" : "export HADOOP_CLASSPATH=$TESTS_JAR; ") + hadoop + " "
                + arguments.replace("$HADOOP ", hadoop + " ");
    }

    /** Returns whether the program's first job has no reduce task that would run. */
    boolean endsInMaps() {
        return this == TERA_GEN || this == FAIL;
    }

    /** Checks what is known about the result, and returns what must be equal on both systems. */
    Object result(HadoopShell shell, String printed) throws IOException {
        return switch (this) {
            case WORD_MEAN -> List.of(line(printed, "The mean is: "), shell.tree("out"));
            case TERA_GEN -> { // The local runner ignores the number of maps.
                String all = String.join("", shell.tree("out").values());
                assertThat(all.length()).isEqualTo(2_000_000);
                yield all;
            }
            case TERA_SORT -> { // The sample that chooses the partitions is taken by several threads.
                Map<String, String> files = shell.tree("out");
                yield List.of(
                        files.keySet(),
                        files.get("part-r-00000") + files.get("part-r-00001") + files.get("part-r-00002"));
            }
            case TERA_VALIDATE -> {
                assertThat(shell.files().lines("out"))
                        .singleElement()
                        .asString()
                        .startsWith("checksum\t");
                yield shell.tree("out");
            }
            case JOIN -> { // Hadoop's sort is not stable.
                List<String> lines = shell.files().lines("out");
                assertThat(lines).hasSize(900);
                yield List.of(
                        lines.stream().map(line -> line.substring(0, 5)).toList(),
                        lines.stream().sorted().toList());
            }
            case PI -> line(printed, "Estimated value of Pi is 3.14000000000000000000");
            case MR_BENCH -> line(printed, "10\t\t2\t1\t").isEmpty();
            case DFS_IO -> {
                assertThat(shell.files()
                                .read("TestDFSIO_results.log")
                                .lines()
                                .filter(line -> line.matches(" *Total MBytes processed: 2")))
                        .hasSize(2);
                yield shell.tree("benchmark/io_data");
            }
            case FAIL -> line(printed, "exit code 1");
            default -> {
                assertThat(shell.files().lines("out")).isNotEmpty();
                yield shell.tree("out");
            }
        };
    }

    private static String line(String printed, String start) {
        return printed.lines()
                .filter(line -> line.startsWith(start))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no line starts with '" + start + "' in:\n" + printed));
    }
}
