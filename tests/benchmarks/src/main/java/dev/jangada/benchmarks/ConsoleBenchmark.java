package dev.jangada.benchmarks;

import dev.jangada.benchmarks.support.BenchmarkCluster;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.client.MastersStatus;
import dev.jangada.security.Credentials;
import dev.jangada.security.LoginToken;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Measures the CPU that open console pages and one metrics scrape per second cost an idle leader. Measurements with and
 * without that load alternate.
 */
final class ConsoleBenchmark {
    private static final int PAGES = 50;

    /** The number of pages that show the workers and poll every five seconds. All pages hold the event stream open. */
    private static final int WORKER_PAGES = 10;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final PrintWriter out;
    private final int seconds;

    ConsoleBenchmark(PrintWriter out, int seconds) {
        this.out = out;
        this.seconds = seconds;
    }

    void run(Path directory) throws Exception {
        try (BenchmarkCluster cluster = BenchmarkCluster.start(
                        directory, List.of("--security", "certificates", "--executor", "in-process"));
                Jangada jangada = Jangada.connect(cluster.masters())) {
            for (int job = 0; job < 50; job++) {
                jangada.run(Job.builtIn("noop").arg("tasks", "20"));
            }
            MastersStatus.Master leader = jangada.masters().leader().orElseThrow();
            String login = LoginToken.of(Credentials.in(Path.of(cluster.masters())));
            Function<String, HttpRequest> get =
                    path -> HttpRequest.newBuilder(URI.create("http://" + leader.httpAddress() + path))
                            .header("Authorization", "Bearer " + login)
                            .build();
            ProcessHandle process = cluster.process(leader.id());
            for (int round = 1; round <= 3; round++) {
                double alone = percent(process, List.of());
                List<Stream<String>> pages = new ArrayList<>();
                for (int page = 0; page < PAGES; page++) {
                    pages.add(open(get.apply("/v1/stream")));
                }
                List<HttpRequest> eachSecond =
                        new ArrayList<>(Collections.nCopies(WORKER_PAGES / 5, get.apply("/v1/workers")));
                eachSecond.add(get.apply("/metrics"));
                double watched = percent(process, eachSecond);
                pages.forEach(Stream::close);
                out.printf(
                        "round %d: the leader uses %.1f%% of a core when idle, and %.1f%% with %d"
                                + " pages and one scrape per second%n",
                        round, alone, watched, PAGES);
            }
        }
    }

    private Stream<String> open(HttpRequest stream) throws IOException, InterruptedException {
        Stream<String> lines = checked(http.send(stream, HttpResponse.BodyHandlers.ofLines()));
        var unused = CompletableFuture.runAsync(() -> lines.forEach(line -> {}), reader -> new Thread(reader).start());
        return lines;
    }

    private static <T> T checked(HttpResponse<T> answer) throws IOException {
        if (answer.statusCode() != 200) {
            throw new IOException("refused: " + answer);
        }
        return answer.body();
    }

    private double percent(ProcessHandle leader, List<HttpRequest> eachSecond)
            throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(2); // Let the streams open or close.
        Duration before = leader.info().totalCpuDuration().orElseThrow();
        long begin = System.nanoTime();
        for (int second = 1; second <= seconds; second++) {
            for (HttpRequest request : eachSecond) {
                checked(http.send(request, HttpResponse.BodyHandlers.ofString()));
            }
            TimeUnit.NANOSECONDS.sleep(begin + second * 1_000_000_000L - System.nanoTime());
        }
        return 100.0
                * leader.info().totalCpuDuration().orElseThrow().minus(before).toNanos()
                / (System.nanoTime() - begin);
    }
}
