package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests I/O errors and slow writes on the disks of three masters. No state may be lost. */
@Tag("processes")
@LongForm
class MasterStorageIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private ServerGroup group(Path homeOfM3) {
        ServerGroup group = new ServerGroup(directory.resolve("servers"), 3, 0);
        group.home("m3", homeOfM3);
        return group;
    }

    private static void lead(ServerGroup group, String wanted) {
        group.leader();
        group.awaitEqual("m1", "m2", "m3");
        await().atMost(Timeouts.MEDIUM).until(() -> {
            new TestTerminal().run("masters", "transfer", wanted, "--masters", group.api());
            return group.leader().equals(wanted);
        });
    }

    private static List<String> strace(String injection) {
        return List.of(
                Tool.STRACE.require().toString(),
                "-f",
                "--seccomp-bpf",
                "-o",
                "/dev/null",
                "-e",
                "trace=fsync,fdatasync",
                "-e",
                "inject=fsync,fdatasync:" + injection);
    }

    @Test
    @Tag("scenario:storage-fsync-slow")
    void masterWhoseFsyncTakesFiveSecondsStaysAndNothingIsLost() {
        try (ServerGroup group = group(directory.resolve("m3"))) {
            group.start("m1", "--bootstrap");
            group.start("m2", "--bootstrap");
            group.startUnder(strace("delay_enter=5000000:when=10"), "m3", "--bootstrap");
            lead(group, "m3");
            try (Jangada client = Jangada.connect(group.api())) {
                for (int number = 0; number < 30; number++) {
                    client.submit(Job.builtIn("noop"));
                }
                assertThat(client.jobs(0)).hasSize(30);
            }
            group.awaitEqual("m1", "m2", "m3");
            assertThat(group.runs("m3")).isTrue();
        }
    }

    /** A vote needs two syncs, so it takes longer than the usual election timeout. */
    @Test
    void mastersWhoseEverySyncIsSlowElectALeaderAtTheStartAndAfterALoss() {
        try (ServerGroup group = group(directory.resolve("m3"))) {
            for (String master : List.of("m1", "m2", "m3")) {
                group.startUnder(strace("delay_enter=600000"), master, "--bootstrap");
            }
            String first = group.leader();
            try (Jangada client = Jangada.connect(group.api())) {
                client.submit(Job.builtIn("noop"));
                group.kill(first);
                group.leaderOtherThan(first);
                client.submit(Job.builtIn("noop"));
                assertThat(client.jobs(0)).hasSize(2);
            }
        }
    }

    /** The first entry of a term needs several syncs, which together take longer than any timer of a term. */
    @Test
    void onlyMasterWhoseSyncsTakeFourSecondsKeepsItsFirstTerm() {
        try (ServerGroup group = new ServerGroup(directory.resolve("servers"), 1, 0)) {
            group.startUnder(strace("delay_enter=4000000"), "m1", "--bootstrap");
            try (Jangada client = Jangada.connect(group.api(), Timeouts.LONG)) {
                client.submit(Job.builtIn("noop"));
                assertThat(client.masters().masters().get(0).term()).isOne();
            }
        }
    }

    /** Every sync hangs, also those of votes and of the small files that the threads of the API write. */
    @Test
    void leaderWhoseDiskHangsIsReplacedAndNamed() throws IOException {
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 3, 0);
                Jangada client = Jangada.connect(group.api())) {
            String leader = group.leader();
            List<String> command = new ArrayList<>(strace("delay_enter=600000000"));
            command.remove("--seccomp-bpf");
            command.addAll(List.of("-p", String.valueOf(group.pid(leader))));
            Process strace = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                await().atMost(Timeouts.LONG)
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(() -> {
                            client.submit(Job.builtIn("noop"));

                            assertThat(group.seenBy(group.leaderOtherThan(leader)))
                                    .anyMatch(master ->
                                            master.getId().equals(leader) && master.getDiskStallMillis() > 30_000);
                        });
                TestTerminal status = new TestTerminal();
                status.run("status", "--masters", group.api());
                assertThat(status.out())
                        .contains("The disk of master " + leader + " hangs")
                        .doesNotContain("is unreachable");
            } finally {
                strace.destroyForcibly();
            }
        }
    }
}
