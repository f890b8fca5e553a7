package dev.jangada.integration.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.cli.TestTerminal;
import dev.jangada.cli.terminal.ExitCode;
import dev.jangada.client.address.MasterAddresses;
import dev.jangada.client.internal.rpc.MasterClient;
import dev.jangada.integration.support.ServerGroup;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands and views of an operator while masters are down. */
@Tag("processes")
@LongForm
class OperatorViewIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final HttpClient http = HttpClient.newHttpClient();

    private HttpResponse<String> get(ServerGroup group, String path) throws IOException, InterruptedException {
        return get(group, "m1", path);
    }

    private HttpResponse<String> get(ServerGroup group, String master, String path)
            throws IOException, InterruptedException {
        URI address = URI.create("http://" + group.node(master).http() + path);
        return http.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static TestTerminal ask(ServerGroup group, String line) {
        TestTerminal console = new TestTerminal();
        assertThat(console.run((line + " --masters " + group.api()).split(" ")))
                .as(console.err())
                .isZero();
        return console;
    }

    @Test
    void survivingMasterReportsItsStateAndTheMissingLeader() throws Exception {
        Path input = Files.writeString(directory.resolve("in.txt"), "a\n");
        try (ServerGroup group = ServerGroup.founded(directory.resolve("servers"), 3, 0)) {
            ask(group, "run wordcount " + input + " --output " + directory.resolve("out") + " --detach");
            group.kill("m3");
            await().atMost(Timeouts.MEDIUM)
                    .ignoreExceptionsInstanceOf(IOException.class) // The console may start later than the API.
                    .until(() -> get(group, "/metrics").body().contains("jangada_masters_silent 1"));
            await().atMost(Timeouts.MEDIUM).until(() -> get(group, "/readyz").statusCode() == 200);
            await().atMost(Timeouts.MEDIUM) // One of the two is a follower, which must know that it has caught up.
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> get(group, "m2", "/readyz").statusCode() == 200);
            await().atMost(Timeouts.MEDIUM) // The surviving master may lag behind.
                    .until(() -> get(group, "/v1/jobs").body().contains("job-1"));

            group.kill("m2");
            await().atMost(Timeouts.MEDIUM)
                    .until(() -> get(group, "/metrics").body().contains("jangada_raft_leader_known 0"));
            assertThat(get(group, "/readyz").statusCode()).isEqualTo(503);
            TestTerminal list = ask(group, "jobs list");
            assertThat(list.out()).contains("job-1", "SUBMITTED");
            assertThat(list.err()).contains("no leader responded, so this information may be stale");
            TestTerminal explained = ask(group, "jobs explain job-1 --details");
            assertThat(explained.out()).contains("The job is SUBMITTED");
            assertThat(explained.err()).contains("no leader responded, so this information may be stale");
        }
    }

    @Test
    void clusterAnswersWhileItIsRestarted() {
        String cluster = directory.resolve("cluster").toString();
        String masters = TestTerminal.startCluster(Path.of(cluster), 3, 1, 1);
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Void> asking = CompletableFuture.runAsync(() -> {
            try (MasterClient client = new MasterClient(MasterAddresses.parse(masters), Duration.ofSeconds(10))) {
                while (!over.get()) {
                    client.jobs(1);
                }
            }
        });
        try {
            TestTerminal console = new TestTerminal();
            assertThat(console.run("cluster", "restart", "--dir", cluster))
                    .as(console.err())
                    .isZero();
            over.set(true);
            asking.join();
            assertThat(console.run("cluster", "kill", "m1", "m9", "--dir", cluster))
                    .as("nothing is killed when a name is wrong")
                    .isEqualTo(ExitCode.FAILED);
            assertThat(console.run("cluster", "kill", "m1", "m3", "--dir", cluster))
                    .isZero();
            assertThat(console.err()).contains("killed m1", "killed m3");
            assertThat(console.run("cluster", "restart", "m2", "--dir", cluster))
                    .isEqualTo(ExitCode.FAILED);
            assertThat(console.err()).contains("no master can lead while m1, m3 do not run");
        } finally {
            over.set(true);
            new TestTerminal().run("cluster", "stop", "--dir", cluster);
        }
    }
}
