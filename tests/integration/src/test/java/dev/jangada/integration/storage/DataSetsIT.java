package dev.jangada.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.data.NamedDataSet;
import dev.jangada.data.Warehouse;
import dev.jangada.integration.jobs.DataJobs;
import dev.jangada.integration.jobs.Gate;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands and jobs for named data sets on a cluster of processes. */
@Tag("processes")
class DataSetsIT {
    private static final Path EXAMPLES = Path.of("../../examples");

    @TempDir
    private static Path directory;

    private static String masters = "";
    private static Jangada jangada;

    @BeforeAll
    static void start() {
        masters = succeed("cluster start --master-count 1 --worker-count 1 --executor in-process --dir ~cluster"
                        + " --warehouse ~home")
                .strip();
        jangada = Jangada.connect(masters);
    }

    @AfterAll
    static void stop() {
        succeed("cluster stop --dir ~cluster");
        jangada.close();
    }

    /** Runs a command line, in which {@code ~} stands for the test's directory. */
    private static TestTerminal run(String line, int code) {
        TestTerminal console = new TestTerminal(Map.of(Jangada.MASTERS_VARIABLE, masters), false);
        int ended = console.run(Stream.of(line.split(" "))
                .map(word -> word.replace("~", directory + "/"))
                .toArray(String[]::new));
        assertThat(ended).as(console.err()).isEqualTo(code);
        return console;
    }

    private static String succeed(String line) {
        return run(line, 0).out();
    }

    private static Warehouse home() {
        return Warehouse.at(directory.resolve("home").toString());
    }

    private static Job program(String name) {
        return Job.of(DataJobs.class).arg("program", name).warehouse(home().location());
    }

    private static Map<Long, Long> numbers(String name, int step) throws IOException {
        NamedDataSet<Long, Long> dataSet = home().data(name, Long.class, Long.class);
        Map<Long, Long> all = LongStream.range(0, 40).boxed().collect(Collectors.toMap(i -> i * step, i -> i));
        dataSet.putAll(all);
        return all;
    }

    @Test
    void dataSetIsStoredProcessedQueriedAndRemoved() throws IOException {
        succeed("data put readings ../../examples/data/ncdc.txt --key-column 1 --reduce-tasks 3");
        succeed("run maxtemp data:readings --output data:years");
        assertThat(succeed("data get years 1950")).isEqualTo("22\n");

        Files.writeString(directory.resolve("more"), "x 1950 x +0005\t106\r\n");
        succeed("data put readings ~more --key-column 2");
        assertThat(run("run maxtemp data:readings --output data:years", 1).err())
                .contains("'years' exists; give --overwrite");
        succeed("run maxtemp data:readings --output data:years --overwrite");

        assertThat(succeed("data get years")).isEqualTo("1949\t111\n1950\t5\n");
        assertThat(succeed("data describe readings")).contains("version 2, at most 6 objects in 2 runs");
        assertThat(succeed("data compact readings")).contains("version 3, 5 objects in 1 run");
        assertThat(succeed("data verify readings")).contains("is intact");
        succeed("data remove readings");
        assertThat(succeed("data list")).contains("years").doesNotContain("readings");
    }

    @ParameterizedTest
    @ValueSource(strings = {"wordcount", "inverted-index", "link-graph", "tf-idf", "sort"})
    @LongForm
    void filesInADataSetGiveTheSameResultAsPlainFiles(String job) throws IOException {
        succeed("data put files ../../examples/data/pages --reduce-tasks 2");

        succeed("run " + job + " ../../examples/data/pages --output ~plain-" + job);
        succeed("run " + job + " data:files --output ~stored-" + job);

        assertThat(Files.readAllLines(directory.resolve("stored-" + job + "/part-r-00000")))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(
                        Files.readAllLines(directory.resolve("plain-" + job + "/part-r-00000")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cogroup", "rounds", "keys", "shared"})
    void programSavesWhatLocalRunComputes(String name) throws IOException {
        List<String> expected = LocalRun.of(new DataJobs())
                .arg("program", name)
                .data("left", numbers("left", 2))
                .data("right", numbers("right", 3))
                .run()
                .output();

        for (Job job : List.of(program(name), program(name).reducers(3))) {
            jangada.run(job);
            assertThat(succeed("data get result").lines()).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    @Test
    void jobReadsOneVersionInAllStepsAndNeverLosesAnotherWritersChange() throws IOException {
        numbers("left", 2);
        for (String target : List.of("rest", "left")) {
            Gate gate = new Gate(directory.resolve("gate-" + target)).close();
            JobHandle job = jangada.submit(program("twice")
                    .arg("gate", gate.file().toString())
                    .arg("to", target)
                    .reducers(2));
            await().forever().until(gate::isReached);
            home().data("left", Long.class, Long.class).putAll(Map.of(2L, 500L));
            gate.open();

            if (target.equals("left")) {
                assertThatThrownBy(job::await).hasMessageContaining("The data set 'left' was changed by");
            } else {
                job.await();
            }
        }
        assertThat(succeed("data get rest 2")).isEqualTo("779\n");
        assertThat(succeed("data get left 2")).isEqualTo("500\n");
    }

    @Test
    @LongForm
    void restartedJobReadsTheSameVersion() throws IOException {
        numbers("left", 2);
        Gate gate = new Gate(directory.resolve("gate"));
        Gate later = gate.number(2).close();
        JobHandle job = jangada.submit(program("twice")
                .arg("gate", gate.file().toString())
                .arg("to", "again")
                .reducers(2)
                .checkpointEvery(Duration.ZERO));
        await().forever().until(later::isReached);
        home().data("left", Long.class, Long.class).putAll(Map.of(4L, 500L));

        succeed("cluster kill w1 --dir ~cluster");
        FileTrees.delete(directory.resolve("cluster/nodes/w1")); // With its disk, it would keep the finished steps.
        later.open();
        succeed("cluster start --dir ~cluster");

        assertThat(job.await().steps().orElseThrow().restarts()).isOne();
        assertThat(succeed("data get again 2")).isEqualTo("779\n");
    }

    @Test
    void secondJobFetchesNothingFromTheWarehouse() {
        succeed("data put cached ../../examples/data/dlib.txt --key-column 1");
        Job job = Job.builtIn("grep")
                .arg("pattern", "age")
                .input("data:cached")
                .output("data:ages")
                .overwrite()
                .warehouse(home().location());

        assertThat(jangada.run(job).counters()).containsKey("jangada.data.fetched.bytes");
        assertThat(jangada.run(job).counters()).doesNotContainKey("jangada.data.fetched.bytes");
        assertThat(succeed("data get ages --keys-only")).isEqualTo("b1-l2\n");
    }

    @ParameterizedTest
    @CsvSource({
        "HottestYears, ncdc, hottest 1949 1950, 1949=111 1950=22",
        "LibraryWords, dlib, words the age, the=10 age=2"
    })
    @LongForm
    void programsOfThePageForCoursesRunOnTheSamples(String program, String sample, String asked, String expected)
            throws IOException {
        Path source = EXAMPLES.resolve("course/" + program + ".java");
        String text = Files.readString(source);
        assertThat(Files.readString(Path.of("../../docs/guides/course.md")))
                .containsIgnoringWhitespaces(text.substring(text.indexOf("Exec.on"), text.indexOf(".define(job)")));
        succeed("data put " + sample + " ../../examples/data/" + sample + ".txt --key-column 1");

        succeed("run " + source);

        assertThat(succeed("data get " + asked).replace('\t', '=').lines()).containsExactly(expected.split(" "));
    }

    @Test
    void keyIsTakenAsItIsTyped() throws IOException {
        home().data("handles", String.class, String.class).putAll(Map.of("@bob", "one", "@@bob", "two", "-x", "three"));

        assertThat(succeed("data get handles @@bob") + succeed("data get handles -- -x"))
                .isEqualTo("two\nthree\n");
    }

    @Test
    void unknownKeysOfAJobAreNamed() throws IOException {
        numbers("left", 2);

        assertThatThrownBy(() -> jangada.run(program("keys").arg("keys", "1,2,3")))
                .hasMessageContaining("'left' has no key '1', '3'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data get left 1 2 3 | 1 | has no key '1', '3'
            data get left one | 2 | the keys of 'left' are long
            data get nothing | 1 | There is no data set 'nothing' in
            data remove ../x | 2 | is not a valid data set name
            run wordcount data:a/b --output ~no | 2 | is not a valid data set name
            run wordcount data:nothing --output data:no | 1 | There is no data set 'nothing' in
            run wordcount data:left --output ~no --append | 2 | can append only to a named data set
            run by-country data:left --output data:no | 2 | only a single output of pairs or lines can be stored as a data set
            run wordcount data:left --output data:no --compress gzip | 2 | remove --compress
            run wordcount data:left --output data:left --append | 1 | can't be added to it
            run wordcount ~home/left --output ~no | 1 | is a part of a named data set
            data put no ../../examples/data/visits.tsv --key-column 1 | 1 | has several values
            data put no ../../examples/data/users.tsv --key-column 3 | 1 | has no column 3
            """)
    void badInputGivesOneMessage(String line, int code, String words) throws IOException {
        numbers("left", 2);

        assertThat(run(line, code).err()).contains(words);
        assertThat(home().list()).doesNotContainKey("no");
    }
}
