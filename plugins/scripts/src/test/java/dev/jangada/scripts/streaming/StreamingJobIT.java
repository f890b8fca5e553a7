package dev.jangada.scripts.streaming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.testing.LocalRun;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the contract of streaming jobs with real commands. {@code HadoopStreamingIT} compares it with Hadoop itself.
 */
class StreamingJobIT {
    private static LocalRun job(String input, String... options) {
        LocalRun run = LocalRun.of(new StreamingJob()).input(input);
        for (int i = 0; i < options.length; i += 2) {
            run.arg(StreamingOptions.PREFIX + options[i], options[i + 1]);
        }
        return run;
    }

    private static List<String> output(String input, String... options) {
        return job(input, options).run().output();
    }

    @Test
    void reducerThatChangesItsResultAsACombinerFails() {
        String input = "k\t1\nk\t20\nk\t300\n".repeat(7);
        String awk = "awk '{k = $1; s += $2; n++} END {print k \"\\t\" %s}'";
        for (String result : List.of("s / n", "n")) {
            String command = awk.formatted(result);
            assertThatThrownBy(() -> output(input, "combiner", command, "reducer", command))
                    .hasMessageContaining("the combiner changes the result of the reducer");
        }
        assertThat(output(input, "combiner", awk.formatted("s"), "reducer", awk.formatted("s")))
                .containsExactly("k\t2247");
    }

    @Test
    void pipelineRunsInAShellAndAPlainCommandDoesNot() {
        assertThat(output("a\n", "mapper", "sed s/a/$K/", "env.0", "K=b")).containsExactly("$K");
        assertThat(output("a\n", "mapper", "sed s/a/$K/ | cat", "env.0", "K=b")).containsExactly("b");
    }

    @Test
    void keyEndsAtTheFirstTabAndALineWithoutOneReachesTheReducerWithATab() {
        assertThat(output("k\tv\tw\nbare\n", "reducer", "tr '\t' :")).containsExactly("bare:", "k:v:w");
    }

    @Test
    void linesAreWrittenAsPrinted() {
        assertThat(output("b\t\na\n", "mapper", "cat")).containsExactly("a", "b\t");
        assertThat(output("b\t1\n", "reducer", "cut -f1")).containsExactly("b");
    }

    @Test
    void crBeforeLfIsDroppedAndALoneOneStays() {
        assertThat(output("a\rb\r\n", "mapper", "tr '\r' _")).containsExactly("a_b");
        assertThat(output("a\n", "mapper", "sed 's/$/\r/'", "reducer", "tr '\r\t' '_:'"))
                .containsExactly("a:");
    }

    @Test
    void eachFileHasItsOwnMapper() {
        String mapper = "sed \"s/^/$mapreduce_map_input_file $map_input_file /\" | cat";
        assertThat(job("", "mapper", mapper)
                        .file("x", "1\n")
                        .file("y", "2\n")
                        .run()
                        .output())
                .containsExactly("x x 1", "y y 2");
    }

    @Test
    void valuesAreInInputOrder() {
        assertThat(output("k\t3\nj\t9\nk\t1\nk\t2\n", "reducer", "cat"))
                .containsExactly("j\t9", "k\t3", "k\t1", "k\t2");
    }

    @Test
    void reducerWithoutInputIsNotStarted() {
        assertThat(output("a\n", "mapper", "sed d", "reducer", "false")).isEmpty();
    }

    @Test
    void everyOtherExitCodeFailsUnlessItIsAccepted() {
        assertThatThrownBy(() -> output("a\n", "mapper", "grep b"))
                .hasMessageStartingWith("mapper failed: the command `grep b`");
        assertThat(output("a\nb\n", "mapper", "grep b", "ok-exit.0", "1")).containsExactly("b");
    }

    @Test
    void argumentsBecomeVariablesExceptHadoopSettings() {
        assertThat(job("a\n", "mapper", "sed s/a/$a_b/ | cat")
                        .arg("a.b", "1")
                        .run()
                        .output())
                .containsExactly("1");
        assertThatThrownBy(() -> job("a\n", "mapper", "cat")
                        .arg("stream.num.map.output.key.fields", "2")
                        .run())
                .hasMessageContaining("use --key-fields");
    }

    @Test
    void namedOutputsReplaceSideFiles() {
        String mapper = "sed \"s/$/${mapreduce_task_output_dir-}/\" | cat";
        assertThat(job("odd\t1\neven\t2\tb\n", "mapper", mapper, "map-only", "true", "named-outputs", "true")
                        .run()
                        .outputs())
                .isEqualTo(Map.of("odd", List.of("1"), "even", List.of("2\tb")));
    }

    @Test
    void secondarySortKeepsAPartitionTogether() {
        String firstOfEachUser = "awk -F, '$1 != last {print} {last = $1}'";
        assertThat(output(
                        "bo,9,x\nana,-1.5,y\nbo,10,z\nana,-20,w\n",
                        "reducer",
                        firstOfEachUser,
                        "separator",
                        ",",
                        "key-fields",
                        "2",
                        "partition-fields",
                        "1",
                        "sort",
                        "-k1,1 -k2,2nr"))
                .containsExactlyInAnyOrder("ana,-1.5\ty", "bo,10\tz");
    }

    @ParameterizedTest
    @CsvSource({"1e-05", "' 7'", "nan", "+3"})
    void numericSortRefusesWhatItWouldMisread(String number) {
        assertThatThrownBy(() -> output(number + "\tx\n2\ty\n", "reducer", "cat", "sort", "-k1,1n"))
                .hasMessageContaining("is not a plain decimal number");
    }

    @ParameterizedTest
    @CsvSource({"sum, 8.30, 9223372036854775808", "min, -2, 1", "max, 10.1, 9223372036854775807", "count, 3, 2"})
    void builtInReducersAreExact(String reducer, String first, String second) {
        assertThat(output("a\t10.1\na\t0.20\na\t-2\nb\t9223372036854775807\nb\t1\n", "reducer", reducer))
                .containsExactly("a\t" + first, "b\t" + second);
    }

    @ParameterizedTest
    @CsvSource({
        "reducer, sum, a separator and a number",
        "reducer, aggregate, does not support the key",
        "combiner, sum, use --reducer sum",
        "sort, '-k2,2', add --key-fields 2",
        "sort, -k1.2, does not understand",
        "separator, ab, one ASCII character"
    })
    void mistakesAreExplained(String option, String value, String message) {
        assertThatThrownBy(() -> output("a\tb\n", "mapper", "cat", option, value))
                .hasMessageContaining(message);
    }
}
