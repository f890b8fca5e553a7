package dev.jangada.integration.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Priority;
import dev.jangada.api.type.Type;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobStatus;
import dev.jangada.client.RefusedException;
import dev.jangada.integration.jobs.IncidentJobs;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.Grants;
import dev.jangada.integration.support.OperatorSession;
import dev.jangada.security.CertificateAuthority;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that users who share a cluster cannot take all of its slots, or the disks of its masters. */
@Tag("processes")
class SharingIT {
    @RegisterExtension
    static final JangadaCluster cluster =
            JangadaCluster.of(3, 1).slots(3).secured().ownDisks();

    private static final OperatorSession OPERATOR = new OperatorSession(cluster);

    @BeforeEach
    void shareData() {
        new Grants(cluster.masterAddresses()).share(cluster.data());
    }

    private static String profile(String user) {
        Path directory = cluster.data().resolve("user-" + user);
        if (!Files.exists(directory)) {
            new CertificateAuthority(cluster.cluster().directory().resolve("security"))
                    .issue("user/" + user + "/submit", List.of(), Duration.ofDays(1), directory);
        }
        return directory + "@" + cluster.cluster().master(cluster.leader()).api();
    }

    /** Ignores interruptions in each task until the gate exists, and leaves a file for each start. */
    public static final class Stubborn implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Path gate = Path.of(job.arguments().string("gate"));
            job.generate(3)
                    .flatMapToPairs(Type.LONG, Type.LONG, (task, out) -> {
                        Files.createTempFile(gate.getParent(), "start", "");
                        while (!Files.exists(gate)) {
                            Thread.interrupted();
                            LockSupport.parkNanos(50_000_000);
                        }
                        out.emit(0L, 1L);
                    })
                    .sum()
                    .writeText();
        }
    }

    private static long files(Path directory) throws IOException {
        try (Stream<Path> found = Files.list(directory)) {
            return found.filter(Files::isRegularFile).count();
        }
    }

    @Test
    void urgentJobAndAnotherUserGetSlotsOfAFullCluster() throws IOException {
        Path starts = Files.createDirectories(cluster.data().resolve("starts"));
        Path gate = starts.resolve("gate");
        try (Jangada ana = Jangada.connect(profile("ana"));
                Jangada bob = Jangada.connect(profile("bob"))) {
            JobHandle hog = ana.submit(Job.of(Stubborn.class)
                    .arg("gate", gate.toString())
                    .attempts(1)
                    .output(cluster.data().resolve("hog")));
            OperatorSession.soon().until(() -> files(starts) == 3);

            JobStatus urgent =
                    cluster.run(IncidentJobs.pause(cluster, "urgent", 1, 0).priority(Priority.URGENT));
            System.out.println("The urgent job started after "
                    + Duration.between(
                                    urgent.times().submitted(),
                                    urgent.times().started().orElseThrow())
                            .toMillis()
                    + " ms, and took " + urgent.duration().orElseThrow().toMillis() + " ms");
            // The other two tasks start again only if they shared the executor that the worker kills.
            OperatorSession.soon().until(() -> files(starts) > 3);

            Job report = IncidentJobs.pause(cluster, "report", 1, 0);
            assertThatThrownBy(() -> bob.submit(report.priority(Priority.URGENT)))
                    .hasMessageContaining("only an operator");
            assertThatThrownBy(() -> hog.setPriority(Priority.URGENT)).hasMessageContaining("only an operator");
            assertThatThrownBy(() -> bob.job(hog.id()).setPriority(Priority.LOW))
                    .isInstanceOf(RefusedException.class);
            assertThat(OPERATOR.jangada("jobs", "priority", hog.id(), "high").out())
                    .contains("has the priority high");
            bob.submit(report).await(Timeouts.LONG);

            Files.writeString(gate, "");
            assertThat(hog.await(Timeouts.LONG).attempts().failed()).isZero();
            assertThat(OPERATOR.jangada("jobs", "explain", hog.id(), "--details")
                            .out())
                    .contains(
                            "spend no retry budget",
                            "which has the priority urgent",
                            "whose user bob had 0",
                            "changed to HIGH");
            assertThat(OPERATOR.jangada("jobs", "list").out()).contains("PRIORITY", "urgent", "high");
        } finally {
            Files.writeString(gate, ""); // After a failure, the tasks would hold all slots during the next test.
        }
    }

    /** Creates a file of zeros that differs from those of other sizes. */
    private static Path file(Path path, long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(bytes);
        }
        return path;
    }

    private static Job shipping(String name, long bytes) throws IOException {
        return IncidentJobs.pause(cluster, name, 1, 0)
                .library(file(cluster.data().resolve(name + ".jar"), bytes));
    }

    /** Each master has a disk of 400 MiB, of which less than 100 MB are not reserved for the log. */
    @Test
    void uploadsLeaveTheLogItsSpaceOnEveryMaster() throws Exception {
        Tool.LOOP_DISKS.require();
        assumeTrue(
                cluster.disks().unavailableReason().isEmpty(),
                () -> cluster.disks().unavailableReason().orElseThrow());
        try (Jangada ana = Jangada.connect(profile("ana"))) {
            assertThatThrownBy(() -> ana.submit(shipping("huge", 144_000_000)))
                    .hasMessageContainingAll("has no room", "reserved for the log");

            ana.submit(shipping("small", 3_000_000)).await(Timeouts.LONG);
            assertThat(OPERATOR.jangada("uploads", "list", "--masters", profile("ana"))
                            .out())
                    .contains("3.0 MB", "ana", "no job");
            assertThat(OPERATOR.jangada("uploads", "remove", "--unused", "--masters", profile("bob"))
                            .out())
                    .contains("removed 0 uploads");
            ExternalCommand removed = OPERATOR.jangada("uploads", "remove", "--unused", "--masters", profile("ana"));
            assertThat(removed.out()).contains("removed").doesNotContain("removed 0");
            for (String master : cluster.masters()) {
                assertThat(files(cluster.cluster().home(master).resolve("artifacts")))
                        .as(master)
                        .isZero();
            }

            // These writes delay the followers' syncs, which can cause an election.
            List<String> filled = cluster.followers();
            for (String follower : filled) {
                Path home = cluster.cluster().home(follower);
                Files.write(home.resolve("other"), new byte[(int) (home.toFile().getUsableSpace() - 200_000_000)]);
            }
            assertThatThrownBy(() -> ana.submit(shipping("late", 1_000_000))).hasMessageContaining("has no room");
            OperatorSession.soon().until(() -> OPERATOR.jangada("status").out().contains("refuses uploads"));
            for (String follower : filled) {
                Files.delete(cluster.cluster().home(follower).resolve("other"));
            }
        }
    }
}
