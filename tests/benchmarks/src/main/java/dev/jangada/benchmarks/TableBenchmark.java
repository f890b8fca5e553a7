package dev.jangada.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.jangada.benchmarks.jobs.TableScan;
import dev.jangada.benchmarks.support.Summary;
import dev.jangada.client.Jangada;
import dev.jangada.client.Job;
import dev.jangada.s3server.S3Server;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Measures the table formats on TPC-H's {@code lineitem}: scans beside DuckDB, bytes fetched from S3, and memory. */
final class TableBenchmark {

    private static final String SCAN =
            "SELECT count(*), sum(l_partkey), sum(l_extendedprice::DECIMAL(15, 2)), max(l_shipdate),"
                    + " sum(length(l_comment)) FROM '%s/*.%s'";

    /** The heaps that are tried, in MiB. They include the embedded master and worker. */
    private static final List<Integer> HEAPS = List.of(48, 64, 96, 128, 192, 256, 512);

    private final Path directory;
    private final PrintWriter out;
    private final String launcher = System.getProperty("jangada.launcher", "bin/jangada");
    private final String jar = System.getProperty("jangada.benchmarks", "tests/benchmarks")
            + "/target/jangada-benchmarks-0.1.0-SNAPSHOT.jar";

    TableBenchmark(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    void run(String scale, int rounds, boolean measuresMemory) throws Exception {
        for (String format : List.of("csv", "json", "parquet")) {
            if (!Files.exists(directory.resolve(format))) {
                require(
                        Map.of(),
                        "run",
                        "tpch-data",
                        "--arg",
                        "scale=" + scale,
                        "--arg",
                        "format=" + format,
                        "--output",
                        directory + "/" + format);
            }
            compare(format, rounds);
        }
        transfer();
        if (measuresMemory) {
            csvMemory();
            parquetMemory();
        }
    }

    private void compare(String format, int rounds) throws Exception {
        Path table = directory.resolve(format).resolve("lineitem");
        List<Double> whole = new ArrayList<>();
        List<Double> warm = new ArrayList<>();
        List<Double> duck = new ArrayList<>();
        try (Jangada embedded = Jangada.embedded()) {
            for (int round = 0; round <= rounds; round++) {
                long start = System.nanoTime();
                require(Map.of(), scan(table.toString()));
                long afterCommand = System.nanoTime();
                embedded.run(Job.of(TableScan.class)
                        .input(table)
                        .output(directory.resolve("out"))
                        .overwrite());
                long afterWarm = System.nanoTime();
                String expected = duckDb(SCAN.formatted(table, format.replace("json", "jsonl")));
                if (round > 0) {
                    whole.add((afterCommand - start) / 1e9);
                    warm.add((afterWarm - afterCommand) / 1e9);
                    duck.add((System.nanoTime() - afterWarm) / 1e9);
                }
                if (!Files.readString(directory.resolve("out/part-r-00000"))
                        .strip()
                        .equals(expected)) {
                    throw new IOException("the scan of " + format + " differs from DuckDB's " + expected);
                }
            }
        }
        double base = Summary.of(duck).median();
        out.printf(
                Locale.ROOT,
                "%s: DuckDB %s; warm JVM %s, %.2f times; whole command %s, %.2f times%n",
                format,
                Summary.of(duck).in("s"),
                Summary.of(warm).in("s"),
                Summary.of(warm).median() / base,
                Summary.of(whole).in("s"),
                Summary.of(whole).median() / base);
    }

    private String[] scan(String input, String... more) {
        return Stream.concat(Stream.of("run", TableScan.class.getName(), input, "--jar", jar), Stream.of(more))
                .toArray(String[]::new);
    }

    private static String duckDb(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            StringJoiner row = new StringJoiner("\t");
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                row.add(result.getString(i));
            }
            return row.toString();
        }
    }

    /** Counts the bytes that an S3 server sends, in a relay between it and the job. */
    private void transfer() throws Exception {
        AtomicLong sent = new AtomicLong();
        try (S3Server server = S3Server.start(Files.createTempDirectory(directory, "s3"));
                ServerSocket relay = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            require(server.environment(), "run", "tpch-data", "--arg", "scale=0.125", "--output", "s3://bucket/tpch");
            require(
                    Map.of(),
                    "run",
                    "tpch-data",
                    "--arg",
                    "scale=0.125",
                    "--output",
                    directory + "/copy",
                    "--overwrite");
            long size = largestPart(directory.resolve("copy/lineitem")).toFile().length();
            daemon(() -> {
                while (!relay.isClosed()) {
                    Socket client = relay.accept();
                    Socket store = new Socket(InetAddress.getLoopbackAddress(), server.port());
                    daemon(() -> copy(client, store, new AtomicLong()));
                    daemon(() -> copy(store, client, sent));
                }
                return true;
            });
            require(
                    S3Server.environment(relay.getLocalPort()),
                    scan("s3://bucket/tpch/lineitem", "--arg", "narrow=true"));
            out.printf(
                    Locale.ROOT,
                    "two of 16 Parquet columns from S3: %,d of %,d bytes, %.1f%%%n",
                    sent.get(),
                    size,
                    100.0 * sent.get() / size);
        }
    }

    private static boolean copy(Socket from, Socket to, AtomicLong count) throws IOException {
        try (from;
                to) {
            byte[] buffer = new byte[1 << 16];
            for (int length = from.getInputStream().read(buffer);
                    length >= 0;
                    length = from.getInputStream().read(buffer)) {
                count.addAndGet(length);
                to.getOutputStream().write(buffer, 0, length);
            }
        }
        return true;
    }

    /** Runs a part of the relay. It ends with an exception when its socket is closed, which is not a failure. */
    private static void daemon(Callable<Boolean> work) {
        Thread thread = new Thread(new FutureTask<>(work), "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private void csvMemory() throws Exception {
        byte[] content = Files.readAllBytes(largestPart(directory.resolve("csv/lineitem")));
        int header = new String(content, 0, 1_000, UTF_8).indexOf('\n') + 1;
        Path file = Files.write(directory.resolve("large.csv"), content);
        int heap = 0;
        for (long gigabytes : List.of(1L, 10L)) {
            try (OutputStream more = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
                while (Files.size(file) < gigabytes * 1_000_000_000) {
                    more.write(content, header, content.length - header);
                }
            }
            heap = smallestHeap(file, heap);
        }
        Files.delete(file);
    }

    /** DuckDB writes the files. Long comments make them large without making the scan slow. */
    private void parquetMemory() throws Exception {
        Path file = directory.resolve("large.parquet");
        int heap = 0;
        for (long gigabytes : List.of(1L, 10L)) {
            try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                    Statement statement = connection.createStatement()) {
                statement.execute(
                        "COPY (SELECT i AS l_partkey, 1.50 AS l_extendedprice, DATE '2026-01-01' AS l_shipdate,"
                                + " repeat(i::VARCHAR, 16) AS l_comment FROM range(100000000, "
                                + (100_000_000 + gigabytes * 6_500_000) + ") t(i)) TO '"
                                + file + "' (COMPRESSION uncompressed)");
            }
            heap = smallestHeap(file, heap);
        }
        Files.delete(file);
    }

    /** Prints and returns the index of the smallest heap, from an index on, in which a job scans a file. */
    private int smallestHeap(Path file, int from) throws IOException, InterruptedException {
        int heap = from;
        while (!succeeds(Map.of("JANGADA_JAVA_OPTS", "-Xmx" + HEAPS.get(heap) + "m"), scan(file.toString()))) {
            heap++;
        }
        out.printf(
                Locale.ROOT,
                "%s of %.1f GB: runs in a heap of %d MiB%n",
                file.getFileName(),
                Files.size(file) / 1e9,
                HEAPS.get(heap));
        return heap;
    }

    private static Path largestPart(Path table) throws IOException {
        try (Stream<Path> parts = Files.list(table)) {
            return parts.max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    private boolean succeeds(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                Stream.concat(Stream.of(launcher), Stream.of(arguments)).toList());
        command.environment().putAll(environment);
        return command.redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start()
                        .waitFor()
                == 0;
    }

    private void require(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        if (!succeeds(environment, arguments)) {
            throw new IOException(Files.readString(directory.resolve("log")));
        }
    }
}
