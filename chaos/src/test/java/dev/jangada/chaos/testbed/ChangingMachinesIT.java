package dev.jangada.chaos.testbed;

import static dev.jangada.api.type.Type.LONG;
import static dev.jangada.api.type.Type.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.text.Utf8;
import dev.jangada.chaos.fault.Healing;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.JobHandle;
import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.OutputPart;
import dev.jangada.client.WorkerStatus;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Changes the address, the shared mount and the link of one of two workers, which have the default settings. */
class ChangingMachinesIT {
    private static final int MAPS = 12;
    private static final int REDUCERS = 4;
    private static final int LINE_BYTES = 8;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;

    private static TestBedCluster cluster;
    private static Jangada client;

    private final List<Healing> faults = new ArrayList<>();

    /** Each map task writes random keys of 256 bytes. The last one waits while the file {@code gate} exists. */
    @SuppressCheck(Check.HOST)
    public static final class Gated implements JobDefinition {
        @Override
        public void define(JobBuilder job) {
            Path gate = Path.of(job.arguments().required("gate", "FILE"));
            int keys = Integer.parseInt(job.arguments().required("keys", "NUMBER"));
            job.read(Text.utf8())
                    .flatMapToPairs(TEXT, LONG, (line, out) -> {
                        int number = Integer.parseInt(line.toString());
                        while (number == MAPS - 1 && Files.exists(gate)) {
                            LockSupport.parkNanos(20_000_000);
                        }
                        Random random = new Random(number);
                        byte[] key = new byte[192];
                        for (int i = 0; i < keys; i++) {
                            random.nextBytes(key);
                            out.emit(Utf8.of(Base64.getEncoder().encodeToString(key)), 1);
                        }
                    })
                    .sum()
                    .writeText();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        TestBedRequirement.check();
        cluster = TestBedCluster.create(directory, new LocalCluster.Size(1, 2, 2, "process"));
        // The sandboxes of w2 see its later mounts, as under systemd. Those of w1 keep the mounts that they began with.
        cluster.host("w2").shell("mount --make-shared " + cluster.data());
        cluster.start();
        client = Jangada.connect(cluster.masterAddresses());
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < MAPS; i++) {
            lines.append("%07d\n".formatted(i));
        }
        Files.writeString(Files.createDirectory(cluster.data().resolve("in")).resolve("numbers"), lines);
    }

    @AfterEach
    void heal() throws Exception {
        Files.deleteIfExists(gate());
        cluster.bed().heal();
        for (Healing fault : faults) {
            fault.run();
        }
        faults.clear();
        await().atMost(Timeouts.MEDIUM)
                .untilAsserted(() -> assertThat(output("status")).doesNotContain("DEGRADED"));
    }

    @AfterAll
    static void stop() throws IOException {
        if (client != null) {
            client.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    /** The gate is in the input directory, where a sandbox can read it. Its name is not that of an input file. */
    private static Path gate() {
        return cluster.data().resolve("in/_gate");
    }

    private static Job job(String output, int keys) {
        return Job.of(Gated.class)
                .input(cluster.data().resolve("in"))
                .output(cluster.data().resolve(output))
                .arg("gate", gate().toString())
                .arg("keys", String.valueOf(keys))
                .splitSize(LINE_BYTES)
                .reducers(REDUCERS);
    }

    /** Returns when all map tasks but the last have finished, and {@code holder} has some of their outputs. */
    private static JobHandle runToGate(Job job, String holder) throws IOException {
        Files.createFile(gate());
        JobHandle handle = client.submit(job);
        await().atMost(Timeouts.LONG)
                .until(() -> handle.status().stages().stream()
                        .anyMatch(stage -> stage.tasks() == MAPS && stage.committed() == MAPS - 1));
        assertThat(worker(holder).outputs()).isPositive();
        return handle;
    }

    private static JobStatus awaitOutput(JobHandle job, String output, int keys) throws IOException {
        JobStatus status = job.await(Timeouts.LONG);
        assertThat(status.state()).isEqualTo(JobState.SUCCEEDED);
        long records = 0;
        for (OutputPart part : status.parts()) {
            records += Files.readAllLines(cluster.data().resolve(output).resolve(part.name()))
                    .size();
        }
        assertThat(records).isEqualTo((long) MAPS * keys);
        System.out.println(output + ": " + status.duration().orElseThrow() + ", " + status.attempts());
        return status;
    }

    private static WorkerStatus worker(String id) {
        return client.workers().stream()
                .filter(worker -> worker.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static String output(String command) throws IOException {
        return cluster.jangada(command.split(" ")).output().replaceAll("\\s+", " ");
    }

    private static void awaitStatus(String... expected) {
        await().atMost(Timeouts.MEDIUM)
                .untilAsserted(() -> assertThat(output("status")).contains(expected));
    }

    @Test
    void outputsOfAWorkerWithANewAddressAreFetchedFromThere() throws IOException {
        WorkerStatus before = worker("w2");
        JobHandle job = runToGate(job("moved", 10).withoutSpeculation(), "w2");

        faults.add(cluster.changeAddress("w2"));
        Files.delete(gate());

        JobStatus status = awaitOutput(job, "moved", 10);
        assertThat(status.attempts().started())
                .as("with the plan and the publication")
                .isEqualTo(MAPS + REDUCERS + 2);
        assertThat(worker("w2").address()).isNotEqualTo(before.address());
        assertThat(worker("w2").epoch()).isEqualTo(before.epoch());
        assertThat(client.workers()).allMatch(worker -> worker.reason().isEmpty(), "gets tasks");
    }

    @Test
    void workerWithoutTheMountIsNamedAndJobsRunOnTheOther() throws Exception {
        String shared = cluster.data().toString();
        Healing fault = cluster.unmount("w1");
        faults.add(fault);

        JobStatus status = awaitOutput(client.submit(job("unmounted", 10)), "unmounted", 10);

        assertThat(status.attempts().failed()).isZero();
        awaitStatus("DEGRADED", "Worker w1 cannot use " + shared + " (", "Mount");
        assertThat(cluster.host("w1").shell("ls -A " + shared)).isEmpty();

        // The spare executor that this job would get was started without the mount.
        heal();
        awaitOutput(client.submit(job("remounted", 10).attempts(1)), "remounted", 10);
    }

    @Test
    void jobSurvivesAWorkerThatLosesItsMount() throws IOException {
        JobHandle job = runToGate(job("lost-mount", 10).withoutSpeculation().attempts(1), "w2");

        faults.add(cluster.unmount("w2"));
        Files.delete(gate());

        awaitOutput(job, "lost-mount", 10);
        awaitStatus("Worker w2 cannot use " + cluster.data());
        assertThat(cluster.host("w2").shell("ls -A " + cluster.data())).isEmpty();
    }

    @Test
    @LongForm
    void outputsBehindASlowLinkAreComputedAgainAndTheLinkIsNamed() throws IOException {
        JobHandle job = runToGate(job("slow", 20_000).withoutSpeculation(), "w2");

        cluster.bed().slowLink("w2", 2_000);
        Files.delete(gate());

        awaitStatus("DEGRADED", "The network link of worker w2 is slow");
        awaitOutput(job, "slow", 20_000);
        assertThat(output("jobs explain --details " + job.id()))
                .contains(" on w2, first at", "the network link of worker w2 is slow")
                .doesNotContainPattern("reduce/\\S+ on w1\\S* is slow");
        assertThat(worker("w2").reason()).doesNotContain("fenced");
    }

    @Test
    @LongForm
    void jobSurvivesAWorkerWhoseMountHangs() throws IOException {
        assumeTrue(Files.exists(Path.of("/dev/fuse")), "a mount that hangs needs /dev/fuse");
        // No process reads the requests of this file system.
        cluster.host("w1")
                .shell("exec 3<>/dev/fuse && mount -i -c -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0 hanging "
                        + cluster.data() + " && { sleep 600 >/dev/null 2>&1 & echo $! >/tmp/fuse.pid; }");
        faults.add(() -> cluster.host("w1").shell("kill $(cat /tmp/fuse.pid) && umount -c -l " + cluster.data()));

        awaitOutput(client.submit(job("hanging", 10).withoutSpeculation().attempts(1)), "hanging", 10);

        awaitStatus("Worker w1 cannot use " + cluster.data() + " (it does not answer)");
    }

    @Test
    @LongForm
    void jobSurvivesAWorkerWhoseMountBecomesReadOnly() throws IOException {
        cluster.host("w2").shell("mount -o remount,bind,ro " + cluster.data());
        faults.add(() -> cluster.host("w2").shell("mount -o remount,bind,rw " + cluster.data()));

        awaitOutput(client.submit(job("read-only", 10).attempts(1)), "read-only", 10);

        awaitStatus("Worker w2 cannot use " + cluster.data() + " (it is not writable there)");
    }
}
