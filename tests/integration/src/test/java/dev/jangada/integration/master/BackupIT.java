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
import dev.jangada.integration.jobs.GatedWordCount;
import dev.jangada.integration.support.Outputs;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests backups of a running cluster, and what a restore does to outputs and job ids. */
@Tag("processes")
class BackupIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private static TestTerminal run(int code, String... words) {
        TestTerminal console = new TestTerminal();
        assertThat(console.run(words)).as(console.err()).isEqualTo(code);
        return console;
    }

    private Job count(String words, String output) throws IOException {
        Path input = Files.writeString(directory.resolve(words + ".txt"), words + "\n");
        return Job.of(GatedWordCount.class)
                .input(input)
                .output(directory.resolve(output))
                .arg("gate", input.toString())
                .overwrite();
    }

    private static TestTerminal restore(int code, ServerGroup group, Path backup, Path home, String... more) {
        List<String> words = new ArrayList<>(
                List.of("masters", "restore", backup.toString(), group.words("m1"), "--directory", home.toString()));
        words.addAll(List.of(more));
        return run(code, words.toArray(String[]::new));
    }

    private TestTerminal loseAndRestore(ServerGroup group, Path backup, String home) {
        group.kill("m1");
        group.home("m1", directory.resolve(home));
        TestTerminal restored = restore(ExitCode.SUCCEEDED, group, backup, group.home("m1"));
        group.start("m1");
        group.leader();
        return restored;
    }

    @Test
    void restoreChangesNoOutputAndReusesNoId() throws IOException {
        Path backup = directory.resolve("masters.zip");
        Set<String> ids = new HashSet<>();
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 1, 0)) {
            try (Jangada client = Jangada.connect(group.api())) {
                JobHandle old = client.submit(count("old", "report"));
                JobHandle other = client.submit(count("other", "other"));
                run(ExitCode.SUCCEEDED, "masters", "backup", backup.toString(), "--masters", group.api());
                client.job(other.id()).cancel("not now");
                group.startWorker("w1");
                old.await(Timeouts.MEDIUM);
                JobHandle newer = client.submit(count("newer", "report"));
                assertThat(newer.await(Timeouts.MEDIUM).state()).isEqualTo(JobState.SUCCEEDED);
                ids.addAll(List.of(old.id(), other.id(), newer.id()));
            }

            assertThat(loseAndRestore(group, backup, "restored").out())
                    .containsPattern("job-1 .* paused .*report")
                    .containsPattern("job-2 .* paused .*other");
            try (Jangada client = Jangada.connect(group.api())) {
                assertThat(client.jobs(0)).extracting(JobStatus::state).containsOnly(JobState.PAUSED);
                assertThat(run(ExitCode.FAILED, "jobs", "resume", "job-1", "--masters", group.api())
                                .err())
                        .contains("was published by job-3, which was submitted after job-1");
                assertThat(Outputs.counts(directory.resolve("report"))).containsOnlyKeys("newer");
                run(
                        ExitCode.SUCCEEDED,
                        "jobs",
                        "resume",
                        "job-2",
                        "--masters",
                        group.api()); // Its jar is in the backup.
                assertThat(Outputs.counts(directory.resolve("other"))).containsOnlyKeys("other");
                assertThat(ids.add(client.submit(Job.builtIn("noop")).id())).isTrue();
            }

            loseAndRestore(group, backup, "restored-again");
            try (Jangada client = Jangada.connect(group.api())) {
                assertThat(ids.add(client.submit(Job.builtIn("noop")).id()))
                        .as("an id after the second restore")
                        .isTrue();
            }
        }
    }

    /**
     * All three jobs are running at the backup. Two finish before the loss, and a later job replaces one of their
     * outputs.
     */
    @Test
    void jobsThatWereRunningAtTheBackupGoOnOrSayWhatBecameOfTheirOutput() throws IOException {
        Path backup = directory.resolve("masters.zip");
        List<String> names = List.of("finished", "replaced", "unfinished");
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 1, 0)) {
            group.startWorker("w1");
            try (Jangada client = Jangada.connect(group.api())) {
                for (String name : names) {
                    JobHandle job = client.submit(count("@gate " + name, name)
                            .arg("gate", directory.resolve(name + ".gate").toString()));
                    await("it has a plan")
                            .atMost(Timeouts.MEDIUM)
                            .until(() -> job.status().attempts().started() > 1);
                    job.pause();
                }
                run(ExitCode.SUCCEEDED, "masters", "backup", backup.toString(), "--masters", group.api());
                for (String name : names) {
                    Files.createFile(directory.resolve(name + ".gate"));
                }
                run(ExitCode.SUCCEEDED, "jobs", "resume", "job-1", "--masters", group.api());
                run(ExitCode.SUCCEEDED, "jobs", "resume", "job-2", "--masters", group.api());
                client.run(count("newer", "replaced"));
            }

            loseAndRestore(group, backup, "restored");

            assertThat(run(ExitCode.FAILED, "jobs", "resume", "job-1", "--masters", group.api())
                            .err())
                    .contains("names this job")
                    .doesNotContain("not shared", "published nothing");
            assertThat(run(ExitCode.FAILED, "jobs", "resume", "job-2", "--masters", group.api())
                            .err())
                    .contains("was published by job-4, which was submitted after job-2");
            run(ExitCode.SUCCEEDED, "jobs", "resume", "job-3", "--masters", group.api());
            assertThat(Outputs.counts(directory.resolve("finished"))).containsKey("finished");
            assertThat(Outputs.counts(directory.resolve("replaced"))).containsOnlyKeys("newer");
            assertThat(Outputs.counts(directory.resolve("unfinished"))).containsKey("unfinished");
        }
    }

    @Test
    void damagedOrForeignBackupIsRefusedAndChangesNothing() throws IOException {
        Path backup = directory.resolve("masters.zip");
        Path target = directory.resolve("target");
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 1, 0);
                Jangada client = Jangada.connect(group.api())) {
            client.submit(count("words", "out"));
            run(ExitCode.SUCCEEDED, "masters", "backup", backup.toString(), "--masters", group.api());
            assertThat(run(ExitCode.SUCCEEDED, "masters", "check-backup", backup.toString())
                            .out())
                    .contains("is a complete backup of cluster test-cluster", "job-1");

            byte[] whole = Files.readAllBytes(backup);
            Path damaged = directory.resolve("damaged.zip");
            for (byte[] content : List.of(
                    flipped(whole, 100),
                    flipped(whole, whole.length / 2),
                    Arrays.copyOf(whole, whole.length - 9),
                    new byte[0])) {
                Files.write(damaged, content);
                assertThat(run(ExitCode.FAILED, "masters", "check-backup", damaged.toString())
                                .err())
                        .contains("is not a usable backup");
                restore(ExitCode.FAILED, group, damaged, target);
            }
            assertThat(restore(ExitCode.FAILED, group, backup, target, "--cluster-id", "green")
                            .err())
                    .contains("is a backup of cluster test-cluster, not of green");
            assertThat(target).doesNotExist();

            String identity =
                    Files.readString(group.home("m1").resolve("identity")).replace("test-cluster", "green");
            Files.writeString(Files.createDirectory(target).resolve("identity"), identity);
            assertThat(restore(ExitCode.FAILED, group, backup, target).err()).contains("belongs to cluster green");
            assertThat(target.toFile().list()).containsExactly("identity");
            assertThat(restore(ExitCode.FAILED, group, backup, group.home("m1")).err())
                    .contains("may be newer than the backup");
        }
    }

    private static byte[] flipped(byte[] content, int position) {
        byte[] copy = content.clone();
        copy[position] ^= 1;
        return copy;
    }
}
