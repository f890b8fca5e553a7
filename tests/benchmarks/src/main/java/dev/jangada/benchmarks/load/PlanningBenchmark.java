package dev.jangada.benchmarks.load;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.jangada.protocol.JobRequests;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.InputPath;
import dev.jangada.protocol.v1.JobDescription;
import dev.jangada.protocol.v1.JobRequest;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.s3server.S3Server;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the plan task on a simulated S3 bucket, which invents its objects and answers each request after 30 ms.
 * Thread-safe.
 */
public final class PlanningBenchmark {
    private static final long OBJECT_BYTES = 256_000_000;
    private static final int LATENCY_MILLIS = 30;
    private static final int KEYS_PER_PAGE = 1000;
    private static final int SLOTS = 1600;
    private static final int LINE_BYTES = 100;
    private static final Pattern RANGE = Pattern.compile("bytes=(\\d+)-(\\d+)");
    private static final Pattern TOKEN = Pattern.compile("continuation-token=(\\d+)");

    private final int objects;
    private final AtomicInteger listings = new AtomicInteger();
    private final AtomicInteger reads = new AtomicInteger();

    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger maxWaiting = new AtomicInteger();

    /** Every object repeats these lines. */
    private final byte[] text = new byte[10_000 * LINE_BYTES];

    /** Creates a benchmark for a bucket with the given number of objects. */
    public PlanningBenchmark(int objects) {
        this.objects = objects;
        Random random = new Random(1);
        for (int i = 0; i < text.length; i++) {
            text[i] = (byte) ((i + 1) % LINE_BYTES == 0 ? '\n' : 'a' + random.nextInt(26));
        }
    }

    /** Plans a word count, which only divides its input, and a sort, which also samples it. Returns whether both succeeded. */
    public boolean run(Path directory, PrintWriter out) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true");
        ExecutorService threads = Executors.newCachedThreadPool();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
        try {
            S3Server.useInThisProcess(server.getAddress().getPort());
            return plan("wordcount", directory, out) && plan("sort", directory, out);
        } finally {
            server.stop(0);
            threads.shutdownNow();
        }
    }

    private boolean plan(String name, Path directory, PrintWriter out) {
        JobDescription job = JobDescription.newBuilder()
                .setJob("job-1")
                .setClusterId("benchmark")
                .setClusterIncarnation(name)
                .setRequest(JobRequest.newBuilder()
                        .setProgram(JobRequests.builtIn(name))
                        .addInputs(InputPath.newBuilder()
                                .setPath("s3://bucket/in/")
                                .setDisplayName("s3://bucket/in/"))
                        .setOutput(JobRequests.files(
                                directory.toAbsolutePath().resolve(name).toString(), false)))
                .build();
        Assignment assignment = Assignment.newBuilder()
                .setAttempt(AttemptRef.newBuilder().setJob(job.getJob()).setStage(TaskStage.PLAN))
                .setClusterSlots(SLOTS)
                .build();
        RealPlanner.Result plan = RealPlanner.plan(job, assignment, directory);
        out.printf(
                "%s: %s; %,d list requests, %,d reads, up to %d at once%n",
                name, plan.describe(), listings.getAndSet(0), reads.getAndSet(0), maxWaiting.getAndSet(0));
        return plan.outcome().hasCommitted();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            maxWaiting.accumulateAndGet(waiting.incrementAndGet(), Math::max);
            Thread.sleep(LATENCY_MILLIS);
            waiting.decrementAndGet();
            String query = String.valueOf(exchange.getRequestURI().getQuery());
            Matcher range =
                    RANGE.matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Range")));
            if (query.contains("list-type")) {
                Matcher token = TOKEN.matcher(query);
                list(exchange, token.find() ? Integer.parseInt(token.group(1)) : 0);
            } else if (range.matches() && exchange.getRequestURI().getPath().endsWith(".txt")) {
                read(
                        exchange,
                        Long.parseLong(range.group(1)),
                        Math.min(OBJECT_BYTES, Long.parseLong(range.group(2)) + 1));
            } else {
                exchange.sendResponseHeaders(404, -1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void list(HttpExchange exchange, int first) throws IOException {
        listings.incrementAndGet();
        int end = Math.min(objects, first + KEYS_PER_PAGE);
        StringBuilder page = new StringBuilder("<ListBucketResult><IsTruncated>" + (end < objects) + "</IsTruncated>");
        if (end < objects) {
            page.append("<NextContinuationToken>" + end + "</NextContinuationToken>");
        }
        for (int i = first; i < end; i++) {
            page.append(String.format(
                    Locale.ROOT,
                    "<Contents><Key>in/%09d.txt</Key><ETag>\"1\"</ETag><Size>%d</Size></Contents>",
                    i,
                    OBJECT_BYTES));
        }
        byte[] body = (page + "</ListBucketResult>").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
    }

    private void read(HttpExchange exchange, long from, long to) throws IOException {
        reads.incrementAndGet();
        exchange.getResponseHeaders().set("ETag", "\"1\"");
        exchange.getResponseHeaders().set("Content-Range", "bytes " + from + "-" + (to - 1) + "/" + OBJECT_BYTES);
        exchange.sendResponseHeaders(206, to - from);
        for (long at = from; at < to; ) {
            int offset = (int) (at % text.length);
            int length = (int) Math.min(to - at, text.length - offset);
            exchange.getResponseBody().write(text, offset, length);
            at += length;
        }
    }
}
