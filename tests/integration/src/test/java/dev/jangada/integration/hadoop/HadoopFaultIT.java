package dev.jangada.integration.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.WorkerStatus;
import dev.jangada.integration.support.Browser;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs Hadoop programs on a cluster with certificates, and breaks that cluster. */
@LongForm
@Tag("processes")
class HadoopFaultIT {
    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(3, 2).secured();

    private final String hadoop = "jangada hadoop --masters " + CLUSTER.masterAddresses();
    private final Path directory = CLUSTER.data().resolve(UUID.randomUUID().toString());
    private HadoopShell shell;

    @BeforeAll
    static void build() {
        HadoopShell.buildPrograms();
    }

    @BeforeEach
    void createShell() throws IOException {
        shell = new HadoopShell(directory).withFastTasks();
        shell.succeed("mkdir lines; echo a b > lines/0; echo b c > lines/1");
    }

    private static JobStatus lastJob() {
        return CLUSTER.client().jobs(1).get(0);
    }

    /** A task JVM of the last stage creates a file, and waits until that is deleted. The faults strike then. */
    @ParameterizedTest
    @EnumSource
    void resultEqualsThatOfTheLocalRunnerWithTheLeaderAndAWorkerKilled(Program program) throws Exception {
        Object expected = program.runLocally(shell);
        Path gate = directory.resolve("gate");
        shell.set(
                program.endsInMaps() ? "mapreduce.map.java.opts" : "mapreduce.reduce.java.opts",
                HadoopShell.FAST_START + " -XX:+UnlockDiagnosticVMOptions -XX:+PauseAtStartup -XX:PauseAtStartupFile="
                        + gate);
        Process driver = shell.start(program.script(hadoop));
        CLUSTER.awaitThat("a task waits", () -> Files.exists(gate) || !driver.isAlive());
        assertThat(driver.isAlive()).as(shell.files().read("log")).isTrue();
        String job = lastJob().id();
        WorkerStatus worker = CLUSTER.client().workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::outputs).thenComparingInt(WorkerStatus::liveAttempts))
                .orElseThrow();
        CLUSTER.kill(CLUSTER.leader());
        CLUSTER.kill(worker.id());
        while (!driver.waitFor(100, TimeUnit.MILLISECONDS)) {
            Files.deleteIfExists(gate);
        }
        String printed = shell.files().read("log");
        assertThat(driver.exitValue()).as(printed).isZero();
        assertThat(program.result(shell, printed)).as(printed).isEqualTo(expected);
        assertThat(CLUSTER.client().job(job).status().failovers()).isPositive();
        shell.assertNoStagingIsLeft();
    }

    @Test
    void rightToCommitPassesOnWhenItsHolderIsLost() throws Exception {
        shell.succeed("touch hold-commit");
        Process driver = shell.start(hadoop + " jar $PROGRAMS_JAR OwnCommitter lines $PWD");
        CLUSTER.awaitThat("an attempt commits", () -> Files.exists(directory.resolve("holding")));
        String holder = CLUSTER.client().workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::liveAttempts))
                .orElseThrow()
                .id();
        CLUSTER.kill(CLUSTER.leader());
        CLUSTER.kill(holder);
        assertThat(driver.waitFor()).as(shell.files().read("log")).isZero();
        assertThat(shell.files().read("calls").lines())
                .containsExactly("setupJob", "commitTask r_000000_0", "commitTask r_000000_1", "commitJob");
    }

    @Test
    void sideFilesOfMapsAppearOnceAfterAWorkerIsLost() throws Exception {
        shell.succeed("hadoop jar $PROGRAMS_JAR ManyOutputs lines/0 lines/1 theirs");
        Path gate = directory.resolve("gate");
        shell.set(
                "mapreduce.reduce.java.opts",
                HadoopShell.FAST_START + " -XX:+UnlockDiagnosticVMOptions -XX:+PauseAtStartup -XX:PauseAtStartupFile="
                        + gate);
        Process driver = shell.start(hadoop + " jar $PROGRAMS_JAR ManyOutputs lines/0 lines/1 ours");
        CLUSTER.awaitThat("a reduce task waits", () -> Files.exists(gate));
        assertThat(directory.resolve("ours")).doesNotExist();
        CLUSTER.kill(CLUSTER.client().workers().stream()
                .max(Comparator.comparingInt(WorkerStatus::outputs))
                .orElseThrow()
                .id());
        while (!driver.waitFor(100, TimeUnit.MILLISECONDS)) {
            Files.deleteIfExists(gate);
        }
        assertThat(driver.exitValue()).as(shell.files().read("log")).isZero();
        assertThat(shell.tree("ours")).isEqualTo(shell.tree("theirs"));
    }

    @Test
    void anotherProcessListsAndKillsAJob() throws Exception {
        Process driver = shell.start(hadoop + " jar $PROGRAMS_JAR Misbehaves -Dmode=hang lines out");
        CLUSTER.awaitThat(
                "a task runs",
                () -> !UserShell.processesWith("dev.jangada.hadoop.task.TaskMain")
                                .isEmpty()
                        && lastJob().state() == JobState.RUNNING);
        String id = lastJob().arguments().get("mapreduce.job.id");
        String job = "HADOOP_CLASSPATH=$(jangada hadoop classpath) hadoop job -Dmapreduce.framework.name=jangada"
                + " -Djangada.masters=" + CLUSTER.masterAddresses();
        assertThat(shell.succeed(job + " -list")).contains(id, "RUNNING");
        assertThat(shell.succeed(job + " -kill " + id)).contains("Killed job");
        assertThat(driver.waitFor()).isOne();
        assertThat(lastJob().state()).isEqualTo(JobState.CANCELLED);
        shell.assertNoStagingIsLeft();
    }

    @Test
    void secretsDoNotReachTheMasters() throws IOException {
        String run = hadoop + " jar $PROGRAMS_JAR Misbehaves -Dmode=print -Dprint=site.password,db.password";
        assertThat(shell.fail(run + " -Ddb.password=swordfish lines out"))
                .contains("db.password looks like a secret")
                .doesNotContain("swordfish");
        shell.set("site.password", "swordfish");
        shell.succeed(run + " -Ddb.password=harmless -Djangada.job.public=db.password lines out");
        assertThat(shell.files().lines("out")).containsOnly("null harmless");
    }

    @Test
    void statusShowsTheJobLikeAnyOther() {
        shell.succeed(hadoop + " jar $EXAMPLES_JAR wordcount lines out");
        JobStatus job = lastJob();
        assertThat(List.of(job.name(), job.output().orElseThrow())).containsExactly("word count", directory + "/out");
        assertThat(job.inputs()).containsExactly(directory + "/lines");
        assertThat(job.counters()).containsEntry("map.input.records", 2L).containsEntry("output.records", 3L);
    }

    @Test
    void consoleShowsTheJobButDoesNotRunItAgainWithItsOldSplits() {
        shell.succeed(hadoop + " jar $EXAMPLES_JAR wordcount lines out");
        String id = lastJob().id();
        OperatorSession operator = new OperatorSession(CLUSTER);
        assertThat(operator.jangada("jobs", "rerun", id, "--overwrite").out()).contains("run the driver again");
        assertThat(lastJob().id()).isEqualTo(id);
        try (Browser browser = new Browser()) {
            browser.open(operator.link(CLUSTER.leader()));
            browser.click(id);
            browser.sees("h1", "word count", "succeeded in");
            assertThat(browser.text("button, .tabs a")).doesNotContain("Run again", "Flame graph");
            browser.click("1. map and reduce");
            browser.sees("main", "TokenizerMapper", "Map tasks: 2 of 2 finished", "CPU time");
            browser.click("Output");
            browser.sees("main", "has no manifest", "b\t2");
            assertThat(browser.errors()).isEmpty();
            shell.succeed("rm -r out");
            browser.open(operator.link(CLUSTER.leader()));
            browser.go("jobs/" + id + "/output");
            browser.sees("main", "there is no readable output at " + directory + "/out any more");
        }
    }
}
