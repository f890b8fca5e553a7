package dev.jangada.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.chaos.system.Poll;
import dev.jangada.chaos.system.Signals;
import dev.jangada.cli.cluster.LocalCluster;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class OwnerKilledIT {
    /** A program that pauses the nodes of its cluster, and then waits to be killed. */
    static final class Owner {
        /** Stands in for a node. Like an executor in a sandbox, its child has its own session and environment. */
        private static final List<String> NODE = List.of("sh", "-c", "env -i setsid sleep 600 & wait", "node");

        private Owner() {}

        public static void main(String[] arguments) throws IOException {
            Path directory = Path.of(arguments[0]);
            ProcessCluster.Config config = new ProcessCluster.Config(
                    new LocalCluster.Size(1, 1, 1, "process"), false, options -> options.withWrapper(NODE));
            ProcessCluster cluster = new ProcessCluster(directory.resolve("cluster"), config, line -> {});
            for (String node : cluster.nodes()) {
                cluster.launch(node);
                ProcessHandle process =
                        cluster.pid(node).flatMap(ProcessHandle::of).orElseThrow();
                assertThat(Poll.until(() -> process.children().anyMatch(Owner::sleeps), Timeouts.MEDIUM))
                        .isTrue();
                Signals.stop(process.children().toList());
                cluster.pause(node);
            }
            Files.createFile(directory.resolve("ready"));
            System.in.transferTo(OutputStream.nullOutputStream());
            cluster.close();
        }

        private static boolean sleeps(ProcessHandle process) {
            return process.info().command().orElse("").endsWith("/sleep");
        }
    }

    @Test
    void pausedNodesEndWhenTheirOwnerIsKilled(@TempDir Path directory) throws IOException {
        Process owner = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Owner.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("owner.log").toFile())
                .start();
        List<ProcessHandle> processes = List.of();
        try {
            await().atMost(Timeouts.MEDIUM).until(() -> Files.exists(directory.resolve("ready")) || !owner.isAlive());
            assertThat(owner.isAlive())
                    .as(Files.readString(directory.resolve("owner.log")))
                    .isTrue();
            processes = owner.descendants().toList();
            assertThat(processes)
                    .as("two nodes, their children and the watchdog")
                    .hasSize(5);
            owner.destroyForcibly();
            for (ProcessHandle process : processes) {
                await().atMost(Timeouts.MEDIUM)
                        .until(() -> process.info().command().isEmpty()); // A zombie has no command.
            }
        } finally {
            owner.destroyForcibly();
            processes.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
