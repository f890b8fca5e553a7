package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.integration.support.Outputs;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests adding and removing masters while jobs run. */
@Tag("processes")
class MembershipChangeIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private static TestTerminal masters(ServerGroup group, int code, String... words) {
        return mastersAt(group.api(), code, words);
    }

    private static TestTerminal mastersAt(String addresses, int code, String... words) {
        TestTerminal console = new TestTerminal();
        String[] line = new String[words.length + 3];
        line[0] = "masters";
        System.arraycopy(words, 0, line, 1, words.length);
        line[words.length + 1] = "--masters";
        line[words.length + 2] = addresses;
        assertThat(console.run(line)).as(console.err()).isEqualTo(code);
        return console;
    }

    @Test
    @Tag("scenario:master-replaced-one-by-one")
    void allMastersAreReplacedOneByOneUnderAJob() throws IOException {
        Path text = Files.writeString(directory.resolve("text"), "a b a\n@gate\n");
        Path gate = directory.resolve("gate");
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 3, 3)) {
            group.startWorker("w1");
            JobHandle job;
            try (Jangada before = Jangada.connect(group.node("m1").api())) {
                job = before.submit(Job.of(GatedWordCount.class)
                        .input(text)
                        .output(directory.resolve("out"))
                        .reducers(1)
                        .arg("gate", gate.toString()));
                await().atMost(Timeouts.MEDIUM)
                        .until(() -> job.status().stages().stream()
                                .anyMatch(stage -> stage.stage() == Stage.MAP && stage.running() == 1));
                CompletableFuture<JobStatus> end = CompletableFuture.supplyAsync(() -> job.await(Timeouts.MEDIUM));
                for (String old : List.of("m1", "m2", "m3")) {
                    String fresh = "m" + (3 + Integer.parseInt(old.substring(1)));
                    group.start(fresh, "--join");
                    TestTerminal said = masters(group, ExitCode.SUCCEEDED, "replace", old, group.words(fresh));
                    assertThat(said.err()).contains(fresh + " is catching up", fresh + " is a member");
                    assertThat(said.out()).contains(fresh).doesNotContain(old + ",", old + "\n");
                    assertThat(group.exitCode(old)).as(group.log(old)).isZero();
                    assertThat(group.log(old)).contains("master " + old + " was removed from its cluster");
                }
                // The client was given only m1, and the worker none of the current masters. Both have learned the new
                // members.
                Files.createFile(gate);
                assertThat(end.join().state()).isEqualTo(JobState.SUCCEEDED);
            }
            assertThat(Outputs.counts(directory.resolve("out"))).isEqualTo(Outputs.countsOf(Files.readAllBytes(text)));
            group.awaitEqual("m4", "m5", "m6");
            group.kill(group.leader());
            try (Jangada after = Jangada.connect(group.api())) {
                await().atMost(Timeouts.MEDIUM)
                        .until(() -> after.workers().stream().anyMatch(worker -> worker.attached()));
                assertThat(after.job(job.id()).status().attempts().started()).isEqualTo(4);
            }
            group.start("m1");
            assertThat(group.exitCode("m1")).isEqualTo(ExitCode.FAILED);
            assertThat(group.log("m1")).contains("master m1 was removed from cluster test-cluster and cannot rejoin");
        }
    }

    @Test
    @LongForm
    void lostMasterIsReplacedOnItsOwnPorts() {
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 3, 1)) {
            group.awaitEqual("m1", "m2", "m3");
            String successor = group.node("m1").api();

            // As in a StatefulSet, the successor has the same id. The client knows no other master.
            group.kill("m1");
            group.home("m1", directory.resolve("empty"));
            group.start("m1", "--join");
            group.awaitServing("m1");
            assertThat(mastersAt(successor, ExitCode.SUCCEEDED, "list").out())
                    .containsPattern("m1 +UNREACHABLE")
                    .contains("m2", "m3");
            assertThat(mastersAt(successor, ExitCode.FAILED, "add", group.words("m1"))
                            .err())
                    .contains("jangada masters replace m1");
            assertThat(mastersAt(successor, ExitCode.SUCCEEDED, "replace", "m1", group.words("m1"))
                            .out())
                    .contains("the masters are m1, m2, m3");
            assertThat(masters(group, ExitCode.SUCCEEDED, "replace", "m1", group.words("m1"))
                            .err())
                    .doesNotContain("removing");
            group.awaitEqual("m1", "m2", "m3");
            masters(group, ExitCode.SUCCEEDED, "transfer", "m1");

            // This successor has a new id, and its first replacement was interrupted after the removal.
            group.kill("m1");
            group.takeAddresses("m4", "m1");
            group.start("m4", "--join");
            group.awaitServing("m4");
            masters(group, ExitCode.SUCCEEDED, "remove", "m1");
            assertThat(masters(group, ExitCode.SUCCEEDED, "replace", "m1", group.words("m4"))
                            .out())
                    .contains("the masters are m2, m3, m4");
            group.awaitEqual("m2", "m3", "m4");

            group.kill("m4");
            group.home("m1", directory.resolve("empty-again"));
            group.start("m1", "--join");
            group.awaitServing("m1");
            assertThat(masters(group, ExitCode.SUCCEEDED, "replace", "m4", group.words("m1"))
                            .out())
                    .contains("the masters are m1, m2, m3");
            group.awaitEqual("m1", "m2", "m3");

            String slow = group.leader().equals("m3") ? "m2" : "m3";
            group.signal(slow, "STOP");
            assertThat(mastersAt(successor, ExitCode.FAILED, "transfer", slow).err())
                    .contains("master " + slow + " did not take over in time", "try again")
                    .doesNotContain("Exception", "TIMED_OUT");
        }
    }

    @Test
    @LongForm
    void unsafeChangesAreRefusedAndRepeatedOnesAreAccepted() {
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 3, 1)) {
            group.awaitEqual("m1", "m2", "m3");
            assertThat(masters(group, ExitCode.FAILED, "replace", "m9", group.words("m4"))
                            .err())
                    .contains("there is no master m9 to replace: the masters are m1, m2, m3");
            assertThat(masters(group, ExitCode.SUCCEEDED, "replace", "m3", group.words("m3"))
                            .err())
                    .contains("m3 is a member");
            assertThat(masters(group, ExitCode.FAILED, "replace", "m3", group.words("m2"))
                            .err())
                    .contains("would leave 2 masters");
            String leader = group.leader();
            String dead = leader.equals("m3") ? "m2" : "m3";
            String other = List.of("m1", "m2", "m3").stream()
                    .filter(id -> !id.equals(leader) && !id.equals(dead))
                    .findFirst()
                    .orElseThrow();
            group.kill(dead);
            await().atMost(Timeouts.MEDIUM)
                    .untilAsserted(() -> assertThat(masters(group, ExitCode.FAILED, "remove", other)
                                    .err())
                            .contains("of the 2 masters that would remain, only 1 respond"));
            masters(group, ExitCode.SUCCEEDED, "remove", dead);
            assertThat(masters(group, ExitCode.SUCCEEDED, "remove", dead).err()).contains(dead + " is not a member");
            group.start(dead);
            assertThat(group.exitCode(dead)).as(group.log(dead)).isZero();
            assertThat(group.log(dead)).contains("was removed from its cluster");
            group.start("m4", "--join");
            masters(group, ExitCode.SUCCEEDED, "add", group.words("m4"));
            assertThat(masters(group, ExitCode.SUCCEEDED, "add", group.words("m4"))
                            .err())
                    .contains("m4 is a member");
        }
    }
}
