package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the programs in {@code src/test/resources/hadoop} on an embedded cluster. */
@LongForm
@Tag("processes")
class HadoopFeaturesIT {
    private static final String RUN = "jangada hadoop jar $PROGRAMS_JAR ";

    @TempDir
    private Path directory;

    private HadoopShell shell;

    @BeforeAll
    static void build() {
        HadoopShell.buildPrograms();
    }

    @BeforeEach
    void writeInput() throws IOException {
        shell = new HadoopShell(directory).withFastTasks();
        shell.succeed("mkdir in; for i in 0 1 2 3 4 5; do echo a$i b c$((i % 2)) > in/$i; done");
    }

    /** Runs a program on both systems, and returns its output, which must be equal, as must its printed counters. */
    private Map<String, String> compare(String program) throws IOException {
        List<String> theirs = counters(shell.succeed("hadoop jar $PROGRAMS_JAR " + program + " theirs"));
        assertThat(counters(shell.succeed(RUN + program + " ours"))).isEqualTo(theirs);
        assertThat(shell.tree("ours")).isEqualTo(shell.tree("theirs"));
        shell.assertNoStagingIsLeft();
        return shell.tree("ours");
    }

    private static List<String> counters(String printed) {
        return printed.lines().filter(line -> line.startsWith("counter ")).toList();
    }

    @Test
    void severalInputsAndOutputsWithSideFilesAndCounters() throws IOException {
        assertThat(compare("ManyOutputs in/0 in/1"))
                .containsKeys("part-r-00000/data", "part-r-00000/index", "_notes/m 0.txt", "seen-m-00001")
                .containsKey("letter=b/words-r-00000");
    }

    @Test
    void oldApiWithFileNamesFromKeysAndACombiner() throws IOException {
        assertThat(compare("OldApi in")).containsEntry("b/part-00000", "b\t6\n");
    }

    @Test
    void cacheFilesArchivesAndLibraries() throws IOException {
        shell.succeed("mkdir -p side/d; echo one > side/1; echo two > side/2; echo three > side/d/3; tar -C side -czf"
                + " side/a.tgz d");
        assertThat(compare("CacheReader -files side/1#first -archives side/a.tgz#packed -libjars $LIBRARY_JAR"
                        + " side/2 in/0"))
                .containsEntry("part-m-00000", "one two two three library\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bytes", "reversed"})
    void manySpillsAreMerged(String order) throws IOException {
        shell.succeed("rm in/*; for i in 1 2 3; do seq $i 3 400000 | rev > in/$i; done");
        compare("Numbers -Dmapreduce.task.io.sort.mb=1 -Dmapreduce.job.reduces=2 -Dorder=" + order + " in");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HADOOP_CLASSPATH=$PROGRAMS_JAR "})
    void eachAttemptHasItsOwnStaticFieldsPropertiesAndDirectory(String variable) {
        shell.succeed(variable + RUN
                + "Misbehaves -Dmode=leak -Dmapreduce.map.env=A=1,B=x,y -Dmapreduce.map.java.opts='-Dc=$A$A"
                + " <ADD_OPENS>' in out");
        assertThat(shell.files().lines("out")).hasSize(6).containsOnly("0 null false 1 x,y 11");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-Dmode=exit|exited with code 0 before the task had finished",
                "-Dmode=fill -Dmapreduce.map.memory.mb=100|raise mapreduce.map.memory.mb",
                "-Dmode=hang -Dmapreduce.task.timeout=10000|no progress for",
                "-Dmode=swallow -Dmapreduce.task.io.sort.mb=1|the combiner fails",
                "-Dmode=define|has registered its own comparator",
                "-Dmode=collide|differ",
                "-Dmapreduce.job.reduce.shuffle.consumer.plugin.class=a.B|"
                        + "mapreduce.job.reduce.shuffle.consumer.plugin.class=a.B is not",
                "-Dmode=token|delegation tokens"
            })
    void failureHasAReasonAndLeavesNothing(String options, String reason) throws IOException {
        assertThat(shell.fail(RUN + "Misbehaves -Dmapreduce.map.maxattempts=1 -Dmapreduce.reduce.maxattempts=1 "
                        + options + " in out"))
                .contains(reason);
        assertThat(directory.resolve("out")).doesNotExist();
        shell.assertNoStagingIsLeft();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-Dmultiple=true"})
    void inputThatChangesFailsTheJob(String option) {
        assertThat(shell.fail(RUN + "Misbehaves -Dmode=append -Dfile=$PWD/in/0 " + option + " in/0 out"))
                .contains("changed after the job was submitted");
        assertThat(directory.resolve("out")).doesNotExist();
    }

    @Test
    void failureOfAMapTaskNamesItsInput() {
        assertThat(shell.fail("rm in/*; echo no gzip > in/damaged.gz; " + RUN
                        + "Numbers -Dmapreduce.map.maxattempts=1 -Dmapreduce.reduce.maxattempts=1 in out"))
                .contains("the map task for file:" + directory + "/in/damaged.gz:0+8 failed");
    }

    @Test
    void ownCommitterIsCalledInOrderAndIgnoredSettingsAreReported() throws IOException {
        assertThat(shell.succeed(RUN + "OwnCommitter -Dmapreduce.job.queuename=night in $PWD"))
                .containsOnlyOnce("these settings have no effect: mapreduce.job.queuename\n");
        assertThat(shell.files().read("calls").lines())
                .containsExactly("setupJob", "commitTask r_000000_0", "commitJob");
        shell.fail("rm calls; " + RUN
                + "OwnCommitter -Dfail=true -Dmapreduce.reduce.maxattempts=1 -Dmapreduce.map.maxattempts=1 in $PWD");
        assertThat(shell.files().read("calls").lines()).containsExactly("setupJob", "abortTask r_000000_0", "abortJob");
    }

    @Test
    void jdbcDriverIsOnTheClassPathOfTheJvm() {
        shell.succeed(
                RUN + "Misbehaves -libjars $LIBRARY_JAR -Dmode=system -Dmapreduce.jdbc.driver.class=Library in/0 out");
        assertThat(shell.files().lines("out")).containsExactly("true");
    }

    @Test
    void hadoopsOwnCommitterCanBeChosen() throws IOException {
        compare("ManyOutputs -Djangada.output.atomic=false in/0 in/1");
    }

    @Test
    void emptyInputGivesEmptyParts() throws IOException {
        shell.succeed("rm in/*");
        assertThat(compare("Numbers in")).containsOnlyKeys("_SUCCESS", "part-r-00000");
    }

    @Test
    void jobOutlivesTheMainMethodAndCanBeKilled() {
        shell.succeed(RUN + "Misbehaves -Dmode=detach in out");
        assertThat(directory.resolve("out/_SUCCESS")).exists();
        assertThat(shell.fail(RUN + "Misbehaves -Dmode=hang -Dkill=true in killed"))
                .contains("state KILLED");
        assertThat(directory.resolve("killed")).doesNotExist();
    }

    @Test
    void noProcessSurvivesTheCommand() throws Exception {
        String mark = "-Dmark=" + UUID.randomUUID();
        Process command =
                shell.start("exec " + RUN + "Misbehaves -Dmode=hang -Dmapreduce.map.java.opts=" + mark + " in out");
        await().atMost(Timeouts.LONG).until(() -> !UserShell.processesWith(mark).isEmpty());
        command.destroy();
        command.waitFor();
        await().atMost(Timeouts.MEDIUM)
                .until(() -> UserShell.processesWith(mark).isEmpty());
        shell.assertNoStagingIsLeft();
    }

    @Test
    void missingInstallationIsExplained() {
        assertThat(shell.fail("HADOOP_HOME=$PWD " + RUN + "Numbers in out"))
                .contains("no Hadoop installation was found");
    }
}
