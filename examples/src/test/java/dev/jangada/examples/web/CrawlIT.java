package dev.jangada.examples.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.jangada.api.WriteOnceStore;
import dev.jangada.examples.EngineRun;
import dev.jangada.testing.InMemoryWriteOnceStore;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the crawler against a small local web server. */
class CrawlIT {
    private static final Map<String, String> PAGES = Map.of(
            "/robots.txt", "User-agent: *\nDisallow: /private\n",
            "/", "<a href=a>a</a>\n<a href='/private/x'>x</a> <a href=\"/a#top\">a again</a>\t<a href=gone>gone</a>",
            "/a", "<a href=b?c=d>b</a> <a href='http://elsewhere.invalid/'>elsewhere</a> <a href='mailto:a@b'>mail</a>",
            "/b?c=d", "<a href=/>home</a> <a href=/deep>deep</a>",
            "/deep", "too deep");

    @TempDir
    private Path directory;

    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final List<Long> times = Collections.synchronizedList(new ArrayList<>());
    private final WriteOnceStore notes = new InMemoryWriteOnceStore();
    private HttpServer server;
    private String site = "";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        site = "http://localhost:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        times.add(System.nanoTime());
        requests.add(target);
        byte[] page = PAGES.getOrDefault(target, "<p>not here").getBytes(UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "text/html; charset=utf-8");
        exchange.sendResponseHeaders(PAGES.containsKey(target) ? 200 : 404, page.length);
        exchange.getResponseBody().write(page);
        exchange.close();
    }

    private List<String> urls() {
        return List.of(site + "/\t200", site + "/a\t200", site + "/b?c=d\t200", site + "/gone\t404");
    }

    @Test
    void eachPageIsFetchedOnce() throws Exception {
        Files.writeString(directory.resolve("begin"), site + "\n\n" + site + "/\n");

        EngineRun run = new EngineRun(directory.resolve("run"), 3, 20)
                .run(new Crawl(), Map.of("depth", "2", "delay", "0.05"), directory, "begin");

        Map<String, List<String>> outputs = new TreeMap<>();
        for (Path part : run.partFiles()) {
            String name = part.getName(part.getNameCount() - 2).toString();
            outputs.computeIfAbsent(name, absent -> new ArrayList<>()).addAll(Files.readAllLines(part));
        }
        assertThat(outputs.get("urls")).containsExactlyInAnyOrderElementsOf(urls());
        assertThat(outputs.get("pages"))
                .hasSize(3)
                .contains(site + "/\t"
                        + PAGES.getOrDefault("/", "").replace('\n', ' ').replace('\t', ' '));
        assertThat(requests).containsExactlyInAnyOrder("/robots.txt", "/", "/a", "/gone", "/b?c=d");
        for (int i = 1; i < times.size(); i++) {
            assertThat(Duration.ofNanos(times.get(i) - times.get(i - 1))).isGreaterThanOrEqualTo(Duration.ofMillis(50));
        }
    }

    @Test
    void aLocalRunGivesTheSame() {
        LocalResult result = LocalRun.of(new Crawl())
                .arg("depth", "2")
                .arg("delay", "0")
                .input(site)
                .run();

        assertThat(result.outputs().get("urls")).isEqualTo(urls());
        assertThat(result.outputs().get("pages")).hasSize(3);
    }

    @Test
    void pageLimitIsRespected() {
        LocalResult result = LocalRun.of(new Crawl())
                .arg("pages", "2")
                .arg("delay", "0")
                .input(site)
                .run();

        assertThat(result.outputs().get("urls")).isEqualTo(urls().subList(0, 2));
    }

    @Test
    void anAttemptKnowsWhatOthersHaveFetched() throws Exception {
        for (int attempt = 0; attempt < 3; attempt++) {
            WebHost host = new WebHost(Duration.ZERO, notes);
            assertThat(host.page(site + "/a").orElseThrow().status()).isEqualTo(200);
            assertThat(host.page(site + "/private/x")).isEmpty();
        }
        assertThat(requests).containsExactly("/robots.txt", "/a");
    }

    @Test
    void attemptsAtTheSameTimeFetchAPageOnce() throws Exception {
        Callable<Integer> attempt = () -> new WebHost(Duration.ofMillis(20), notes)
                .page(site + "/a")
                .orElseThrow()
                .status();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Integer> status : threads.invokeAll(Collections.nCopies(4, attempt))) {
                assertThat(status.get()).isEqualTo(200);
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(requests).containsExactly("/robots.txt", "/a");
    }

    @Test
    void unreachableHostIsNotCrawled() throws Exception {
        server.stop(0);
        assertThat(new WebHost(Duration.ZERO, notes).page(site + "/a"))
                .hasValueSatisfying(page -> assertThat(page.status()).isZero());
    }
}
