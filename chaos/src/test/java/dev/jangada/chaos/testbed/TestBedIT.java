package dev.jangada.chaos.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.system.Signals;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the test bed itself, without a cluster. */
class TestBedIT {

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireBed() {
        TestBedRequirement.check();
    }

    private static TestBed bed(Path directory, String... hosts) throws IOException {
        return TestBed.create(directory.resolve("bed"), directory.resolve("shared"), List.of(hosts));
    }

    @Test
    void hostsShareOnlyTheNamedDirectory() throws IOException {
        Path outside = Files.writeString(directory.resolve("outside"), "real machine");
        try (TestBed bed = bed(directory, "a", "b")) {
            for (String place : List.of("/tmp", "/etc", "/opt", "/dev/shm", Host.DISK)) {
                String file = place + "/" + directory.getFileName() + ".private";
                bed.host("a").shell("echo a >" + file);
                assertThat(bed.host("a").file(file)).hasContent("a");
                assertThat(bed.host("b").file(file)).doesNotExist();
                assertThat(Path.of(file)).doesNotExist();
            }
            assertThat(bed.host("a").file(outside.toString())).doesNotExist();

            bed.host("a").shell("uname -n >" + bed.shared().resolve("file"));
            assertThat(bed.host("b").shell("cat " + bed.shared().resolve("file")))
                    .isEqualTo("a\n");
            assertThat(bed.shared().resolve("file")).hasContent("a");
        }
    }

    /** Nothing listens, so a host that is reached refuses the connection. */
    private static boolean reaches(TestBed bed, String from, String to, int port, String seconds) throws IOException {
        return bed.host(from)
                .run("timeout", seconds, "bash", "-c", ": </dev/tcp/" + to + "/" + port)
                .output()
                .contains("refused");
    }

    private static void assertReaches(TestBed bed, String from, String to, int port) {
        await().pollDelay(Duration.ZERO).atMost(Timeouts.MEDIUM).until(() -> reaches(bed, from, to, port, "5"));
    }

    private static void assertCut(TestBed bed, String from, String to, int port) throws IOException {
        assertThat(reaches(bed, from, to, port, "0.3")).isFalse();
    }

    @Test
    void networkFaultsHitOnlyTheNamedLinksOfOneBed() throws IOException {
        try (TestBed bed = bed(directory, "a", "b", "c");
                TestBed other = bed(directory.resolve("other"), "a", "b")) {
            bed.cut("a", List.of("b"));
            assertCut(bed, "a", "b", 1);
            assertReaches(bed, "a", "c", 1);
            assertReaches(other, "a", "b", 1);
            bed.heal();

            bed.blockPort("a", "b", 1);
            assertCut(bed, "a", "b", 1);
            assertReaches(bed, "a", "b", 2);
            assertReaches(bed, "b", "a", 1);

            bed.unplug("c");
            assertCut(bed, "b", "c", 1);
            bed.slowLink("a", 256);
            assertThat(bed.host("a").shell("tc qdisc show dev eth0")).contains("rate 256Kbit");

            bed.heal();
            assertReaches(bed, "a", "b", 1);
            assertReaches(bed, "b", "c", 1);
            assertThat(bed.host("a").shell("tc qdisc show dev eth0")).doesNotContain("tbf");
        }
    }

    @Test
    void fullDiskRefusesWritesUntilItIsFreed() throws IOException {
        try (TestBed bed = bed(directory, "a", "b")) {
            String write = "echo text | cat >" + Host.DISK + "/file";
            bed.host("a").fillDisk();
            assertThat(bed.host("a").run("sh", "-c", write).output()).contains("No space left");
            bed.host("b").shell(write);
            bed.host("a").freeDisk();
            bed.host("a").shell(write);
        }
    }

    private static boolean isStopped(Host host) throws IOException {
        return Files.readString(Path.of("/proc/" + host.processes().get(0).pid() + "/status"))
                .contains("(stopped)");
    }

    private static Process startSleeping(Host host, Path directory) throws IOException {
        Process process = host.start(directory.resolve("sleep.log"), List.of("sleep", "600"));
        await().atMost(Timeouts.MEDIUM).until(() -> !host.processes().isEmpty());
        return process;
    }

    @Test
    void processesStopContinueAndEnd() throws IOException {
        try (TestBed bed = bed(directory, "a")) {
            Host host = bed.host("a");
            Process process = startSleeping(host, directory);
            Signals.stop(host.processes());
            await().atMost(Timeouts.MEDIUM).until(() -> isStopped(host));
            Signals.resume(host.processes());
            await().atMost(Timeouts.MEDIUM).until(() -> !isStopped(host));
            host.kill();
            assertThat(process.isAlive()).isFalse();
        }
    }

    /** A program that creates a test bed with a stopped process, and then waits to be killed. */
    static final class Owner {
        private Owner() {}

        public static void main(String[] arguments) throws IOException {
            Path directory = Path.of(arguments[0]);
            Host host = bed(directory, "a").host("a");
            Process unused = startSleeping(host, directory);
            Signals.stop(host.processes());
            Files.createFile(directory.resolve("ready"));
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static boolean hasEnded(ProcessHandle process) {
        return process.info().command().isEmpty(); // A zombie has no command either.
    }

    @Test
    void nothingIsLeftWhenTheOwnerIsKilled() throws IOException {
        Process owner = new ProcessBuilder(
                        Installation.java(),
                        "-Djangada.launcher=" + System.getProperty("jangada.launcher", ""),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Owner.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("owner.log").toFile())
                .start();
        try {
            await().atMost(Timeouts.MEDIUM).until(() -> Files.exists(directory.resolve("ready")) || !owner.isAlive());
            assertThat(directory.resolve("owner.log")).isEmptyFile();
            assertThat(Path.of("/proc/self/mounts")).content().doesNotContain(directory.toString());
            assertThat(NetworkInterface.getByName("bridge0")).isNull();
            List<ProcessHandle> processes = owner.descendants().toList();
            assertThat(processes).hasSizeGreaterThan(3);
            owner.destroyForcibly();
            await().atMost(Timeouts.MEDIUM).until(() -> processes.stream().allMatch(TestBedIT::hasEnded));
        } finally {
            owner.destroyForcibly();
        }
    }
}
