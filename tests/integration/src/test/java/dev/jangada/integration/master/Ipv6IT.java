package dev.jangada.integration.master;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.cli.TestTerminal;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.testsupport.LongForm;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a cluster whose every address is an IPv6 literal. */
@Tag("processes")
@LongForm
class Ipv6IT {
    @Test
    void mastersWorkerClientAndConsoleReachEachOther(@TempDir Path directory) throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) != null, "this host has no IPv6");
        try (ServerGroup group = new ServerGroup(directory, 3, 0, "[::1]")) {
            List.of("m1", "m2", "m3").forEach(id -> group.start(id, "--bootstrap"));
            group.startWorker("w1");
            String follower =
                    group.node(group.leader().equals("m1") ? "m2" : "m1").http();

            Path input = Files.writeString(directory.resolve("words"), "a b b\n");
            String output = directory.resolve("counts").toString();
            TestTerminal terminal = new TestTerminal();
            int code = terminal.run(
                    "run",
                    "wordcount",
                    input.toString(),
                    "--output",
                    output,
                    "--reduce-tasks",
                    "2",
                    "--masters",
                    group.api());
            assertThat(code).as(terminal.err()).isZero();
            assertThat(terminal.out()).contains("2 reduce tasks");

            URI jobs = URI.create("http://" + follower + "/v1/jobs");
            try (InputStream answer =
                    jobs.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                assertThat(new String(answer.readAllBytes(), UTF_8)).contains("wordcount");
            }
        }
    }
}
