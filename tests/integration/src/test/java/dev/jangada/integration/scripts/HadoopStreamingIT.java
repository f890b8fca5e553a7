package dev.jangada.integration.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same scripts under Jangada and under the local runner of Hadoop Streaming, and compares the lines. */
@Tag("processes")
class HadoopStreamingIT {
    private static final String HADOOP = "'" + Path.of(System.getProperty("java.home"), "bin", "java")
            + "' ${JANGADA_JAVA_OPTS:-} -XX:+UseSerialGC -cp '" + classPath()
            + "' org.apache.hadoop.streaming.HadoopStreaming"
            + " -Dhadoop.tmp.dir=$PWD/hadoop-tmp -Dmapreduce.client.completion.pollinterval=100 ";

    @TempDir
    private Path directory;

    private UserShell shell() {
        return new UserShell(directory);
    }

    private static String classPath() {
        String home = System.getenv("HADOOP_HOME") + "/share/hadoop/";
        return Stream.of("client", "common/lib", "tools/lib")
                .map(part -> home + part + "/*")
                .collect(Collectors.joining(":"));
    }

    @BeforeEach
    void writeInput() throws IOException {
        shell().write("in/a.txt", "to be or\r\nnot to be\n\n1 1.0 1e0 é\n");
        shell().write("in/b.txt", "be\tquick\tnow\nlast line without a line feed");
    }

    /** Returns the lines of both systems. Hadoop adds a tab to a line that has none, which is removed here. */
    private List<String> compare(String hadoopOptions, String options) {
        shell().succeed(HADOOP + hadoopOptions + " -input in -output theirs");
        shell().succeed("jangada stream in --output ours " + options);
        List<String> theirs = shell().lines("theirs").stream()
                .map(line -> line.replaceFirst("^([^\t]*)\t$", "$1"))
                .toList();
        List<String> ours = shell().lines("ours").stream()
                .map(line -> line.replaceFirst("^([^\t]*)\t$", "$1"))
                .toList();
        assertThat(ours).isNotEmpty().containsExactlyElementsOf(theirs);
        return ours;
    }

    @Test
    void pythonScriptsWithACombiner() {
        Tool.PYTHON3.require();
        assertThat(compare(
                        "-mapper $EXAMPLES/streaming/map.py -combiner $EXAMPLES/streaming/reduce.py -reducer"
                                + " $EXAMPLES/streaming/reduce.py",
                        "--mapper ./map.py --combiner reduce.py --reducer 'python3 reduce.py'"
                                + " --file $EXAMPLES/streaming/map.py --file $EXAMPLES/streaming/reduce.py"))
                .contains("be\t3", "or\t1");
    }

    @Test
    void secondarySort() throws IOException {
        shell().succeed("rm in/*");
        Random random = new Random(1);
        shell().write(
                        "in/rows",
                        IntStream.range(0, 500)
                                .mapToObj(i -> "user" + random.nextInt(12) + "," + (i * 37 % 500 - 250)
                                        + (i % 3 == 0 ? ".5" : "") + ",v," + i + "\n")
                                .collect(Collectors.joining()));
        compare(
                "-Dstream.map.output.field.separator=, -Dmapreduce.map.output.key.field.separator=,"
                        + " -Dstream.num.map.output.key.fields=2 -Dmapreduce.partition.keypartitioner.options=-k1,1"
                        + " -Dmapreduce.job.output.key.comparator.class=org.apache.hadoop.mapred.lib.KeyFieldBasedComparator"
                        + " '-Dmapreduce.partition.keycomparator.options=-k1,1r -k2,2nr'"
                        + " -partitioner org.apache.hadoop.mapred.lib.KeyFieldBasedPartitioner -mapper cat"
                        + " -reducer cat",
                "--mapper cat --reducer cat --separator , --key-fields 2 --partition-fields 1 --sort '-k1,1r -k2,2nr'");
    }

    @Test
    @LongForm
    void awkScripts() {
        String commands =
                " -mapper \"awk -f $EXAMPLES/streaming/map.awk\" -reducer \"awk -f $EXAMPLES/streaming/reduce.awk\"";
        assertThat(compare(commands, commands.replace(" -mapper", " --mapper").replace(" -reducer", " --reducer")))
                .contains("1\t1", "1.0\t1", "1e0\t1");
    }

    @Test
    @LongForm
    void goMapperWithTheBuiltInSumAndACounter() {
        Tool.GO.require();
        shell().succeed("GOCACHE=$PWD/cache go build -o map $EXAMPLES/streaming/map.go");
        compare(
                "-mapper $PWD/map -reducer \"awk -f $EXAMPLES/streaming/reduce.awk\"",
                "--mapper ./map --file map --reducer sum --reduce-tasks 1");
        assertThat(shell().succeed("jangada stream in --mapper ./map --file map --reducer count"))
                .contains("counter text.words = 19");
    }

    @Test
    @LongForm
    void keysValuesAndTheTotalOfOneReducer() throws IOException {
        shell().write(
                        "show",
                        "#!/bin/sh\nawk -F'\\t' '{print NR \" \" NF \" [\" $0 \"]\"} END {print \"total \" NR}'\n");
        shell().succeed("chmod +x show");
        compare("-mapper cat -reducer $PWD/show", "--mapper cat --reducer show --file show");
    }

    @Test
    @LongForm
    void variables() throws IOException {
        shell().write("show", """
                #!/bin/sh
                cat > /dev/null
                echo "$mapreduce_map_input_file $map_input_file $mapreduce_map_input_start $mapreduce_map_input_length" \\
                  "$mapreduce_task_ismap $mapred_task_is_map $mapreduce_job_reduces $a_b $K"
                """);
        shell().write("ids", """
                #!/bin/sh
                cat
                echo "$mapreduce_task_partition $mapred_task_partition $mapreduce_task_ismap"
                echo "$mapreduce_task_id $mapreduce_task_attempt_id $mapred_task_id" | tr ' ' '\\n' | cut -d_ -f1,4-
                echo "$mapreduce_job_id" | cut -d_ -f1
                """);
        shell().succeed("chmod +x show ids");
        compare(
                "-Da.b=1 -cmdenv K=2 -mapper $PWD/show -reducer $PWD/ids",
                "--arg a.b=1 --env K=2 --mapper show --reducer ids --file show --file ids");
    }

    @Test
    @LongForm
    void aggregate() throws IOException {
        shell().write("map.awk", """
                { for (i = 1; i <= NF; i++) {
                    print "LongValueSum:" $i "\\t1"; print "LongValueMin:min\\t" length($0); print "LongValueMax:max\\t" i
                    print "DoubleValueSum:half\\t0.5"; print "StringValueMin:first\\t" $i } }
                """);
        compare(
                "-mapper \"awk -f $PWD/map.awk\" -reducer aggregate",
                "--mapper 'awk -f map.awk' --file map.awk --reducer aggregate --reduce-tasks 1");
    }
}
