package dev.jangada.integration.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.jangada.chaos.hook.Hook;
import dev.jangada.chaos.junit.JangadaCluster;
import dev.jangada.cli.cluster.NodeOptions;
import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.s3server.S3Server;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs the script from the guide for courses on a cluster with its warehouse in S3, and kills the leader during each
 * job.
 */
@LongForm
@Tag("processes")
class CourseChainIT {
    private static final int PAGES = 30;
    private static final int JOBS = 5;

    @RegisterExtension
    static final JangadaCluster CLUSTER = JangadaCluster.of(3, 1)
            .inProcess()
            .launchedWith(options -> new NodeOptions(
                    options.wrapper(), options.jvm(), options.arguments(), S3Server.environment(TestStore.port())));

    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, String> environment = new HashMap<>(S3Server.environment(TestStore.port()));
    private String site = "";

    private static IntStream links(int page) {
        return IntStream.of(0, 4 * page + 1, 4 * page + 2, 4 * page + 3, 4 * page + 4)
                .filter(to -> to < PAGES);
    }

    private static String html(int page) {
        return "raft" + page % 7
                + links(page).mapToObj(to -> " <a href=" + to + ">on</a>").collect(Collectors.joining());
    }

    private HttpServer serve() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String name = exchange.getRequestURI().getPath().substring(1);
            requests.add(name);
            byte[] page = (name.equals("robots.txt") ? "\n" : html(Integer.parseInt(name))).getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        server.start();
        site = "http://localhost:" + server.getAddress().getPort() + "/";
        return server;
    }

    @Test
    void chainGivesWhatIsComputedHere() throws Exception {
        HttpServer server = serve();
        String answer;
        try {
            answer = runChain();
        } finally {
            server.stop(0);
        }

        Map<String, Set<String>> index = new TreeMap<>();
        Map<String, Set<String>> sources = new TreeMap<>();
        for (int page = 0; page < PAGES; page++) {
            String url = site + page;
            Stream.of(html(page).split(" "))
                    .forEach(word -> index.computeIfAbsent(word, absent -> new TreeSet<>())
                            .add(url));
            links(page)
                    .forEach(to -> sources.computeIfAbsent(site + to, absent -> new TreeSet<>())
                            .add(url));
        }
        assertThat(answer).isEqualTo(site + "13:1," + site + "20:1," + site + "27:1," + site + "6:1\n");
        assertHolds("pages", IntStream.range(0, PAGES).mapToObj(page -> site + page + "\t" + html(page)));
        assertHolds(
                "urls",
                sources.entrySet().stream()
                        .map(to -> to.getKey() + "\t" + to.getValue().size()));
        assertHolds(
                "matches",
                IntStream.range(0, PAGES).filter(page -> page % 7 < 2).mapToObj(page -> site + page));
        assertHolds(
                "index",
                index.entrySet().stream()
                        .map(word -> word.getKey() + "\t" + String.join(":1,", word.getValue()) + ":1"));
        assertHolds(
                "linked-from",
                sources.entrySet().stream().map(to -> to.getKey() + "\t" + String.join(",", to.getValue())));
        assertThat(requests).hasSize(PAGES + 1).doesNotHaveDuplicates();
        assertThat(CLUSTER.client().jobs(0)).hasSize(JOBS).allMatch(job -> job.failovers() > 0);
    }

    private String runChain() throws Exception {
        environment.putAll(Map.of(
                "JANGADA_MASTERS",
                CLUSTER.masterAddresses(),
                "JANGADA_WAREHOUSE",
                TestStore.path("course"),
                "DELAY",
                "0"));
        List<Hook> writes = IntStream.rangeClosed(1, JOBS)
                .mapToObj(Hook.pause("dev.jangada.data.TableWriter#commit", Hook.Position.ENTRY)::onTime)
                .toList();
        writes.forEach(write -> CLUSTER.hook("w1", write));
        Path log = CLUSTER.data().resolve("chain.log");
        ProcessBuilder script = new ProcessBuilder(
                        "../../examples/course/workflows",
                        Files.writeString(CLUSTER.data().resolve("seeds"), site + 0)
                                .toString(),
                        "raft[01]",
                        "raft6")
                .redirectError(log.toFile());
        script.environment().putAll(environment);
        script.environment().put("PATH", ExternalCommand.PROJECT.resolve("bin") + ":" + System.getenv("PATH"));
        Process chain = script.start();
        for (Hook write : writes) {
            CLUSTER.awaitReached("w1", write);
            CLUSTER.restart(CLUSTER.leader());
            CLUSTER.awaitHealthy();
            CLUSTER.release("w1", write);
        }
        assertThat(chain.waitFor()).as(Files.readString(log)).isZero();
        return new String(chain.getInputStream().readAllBytes(), UTF_8);
    }

    private void assertHolds(String dataSet, Stream<String> lines) throws Exception {
        assertThat(new Commands(CLUSTER.data(), environment)
                        .succeed("data", "get", dataSet)
                        .lines()
                        .map(String::strip))
                .containsExactlyInAnyOrderElementsOf(lines.toList());
    }
}
