package dev.jangada.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.jangada.master.Master;
import dev.jangada.master.TestGroup;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a master's HTTP responses when the other masters refuse its connections, and when they stop responding. */
class CutOffMasterIT {
    /** Shorter than the time that a call waits for one silent master. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final HttpClient http = HttpClient.newHttpClient();

    private void awaitStatus(Master master, String... texts) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + master.address().httpAddress() + "/v1/status"))
                .timeout(TIMEOUT)
                .build();
        await().atMost(Timeouts.SHORT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(http.send(request, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .contains(texts));
    }

    /** Binds the API port of a stopped master. The kernel accepts connections there, but nothing responds. */
    private static ServerSocket silence(Master stopped) throws IOException {
        int port = URI.create("//" + stopped.address().apiAddress()).getPort();
        return new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    }

    @Test
    @SuppressWarnings("try") // The sockets only need to stay open.
    void isolatedMasterServesLocalStateAndNamesUnreachablePeers(@TempDir Path directory) throws Exception {
        try (TestGroup group = TestGroup.startWithConsoles(3, directory, ConsoleExtension::new)) {
            Master leader = group.leader();
            List<Master> others = group.followers();
            awaitStatus(leader, "\"stale\":false");

            others.get(0).close();
            awaitStatus(leader, "Master " + others.get(0).address().id() + " is unreachable: it is not running");

            others.get(1).close();
            try (ServerSocket first = silence(others.get(0));
                    ServerSocket second = silence(others.get(1))) {
                awaitStatus(
                        leader,
                        "\"stale\":true",
                        "Master " + leader.address().id() + " has no leader",
                        "gets no answer at " + others.get(0).address().apiAddress(),
                        "gets no answer at " + others.get(1).address().apiAddress());
            }
        }
    }
}
