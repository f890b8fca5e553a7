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
import java.nio.file.Path;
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
}
