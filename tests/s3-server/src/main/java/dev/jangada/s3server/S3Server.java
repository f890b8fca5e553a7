package dev.jangada.s3server;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * An S3-compatible server for tests. It runs S3Proxy in a child process and stores each bucket as a directory. Clients
 * reach it only through a {@linkplain S3Gateway#strict strict gateway}.
 */
public final class S3Server implements Closeable {

    /** A bucket that exists from the start. */
    public static final String BUCKET = "bucket";

    /** A Requester Pays bucket that exists from the start. */
    public static final String REQUESTER_PAYS = "requester-pays";

    private static final String USER = "test";
    private static final String PASSWORD = "secret";
    private static final long START_TIMEOUT_SECONDS = 60;
    private static final long PAUSE_MILLIS = 50;

    private final Process process;
    private final S3Gateway gateway;

    private S3Server(Process process, S3Gateway gateway) {
        this.process = process;
        this.gateway = gateway;
    }

    /** Starts a server and waits until it accepts connections. */
    public static S3Server start(Path directory) throws IOException {
        Path data = Files.createDirectories(directory.resolve("data"));
        Files.createDirectories(data.resolve(BUCKET));
        Files.createDirectories(data.resolve(REQUESTER_PAYS));
        int port = freePort();
        Path settings = Files.write(
                directory.resolve("s3proxy.conf"),
                List.of(
                        "s3proxy.endpoint=http://127.0.0.1:" + port,
                        "s3proxy.authorization=aws-v2-or-v4",
                        "s3proxy.ignore-unknown-headers=true", // The gateway handles x-amz-request-payer.
                        "s3proxy.identity=" + USER,
                        "s3proxy.credential=" + PASSWORD,
                        "jclouds.provider=filesystem-nio2",
                        "jclouds.filesystem.basedir=" + data));
        Path logging = Files.writeString(
                directory.resolve("logback.xml"),
                "<configuration><appender name='out'"
                        + " class='ch.qos.logback.core.ConsoleAppender'><encoder><pattern>%d %p"
                        + " %m%n</pattern></encoder></appender><root level='WARN'><appender-ref"
                        + " ref='out'/></root></configuration>");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "-Dlogback.configurationFile=" + logging,
                        "-cp",
                        jars() + "/*",
                        "org.gaul.s3proxy.Main",
                        "--properties",
                        settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("s3proxy.log").toFile())
                .start();
        S3Server server = new S3Server(process, S3Gateway.strict(port));
        server.await(port);
        return server;
    }

    /**
     * Returns the directory into which the build copies the S3Proxy jars. It is next to this module's classes or jar.
     */
    private static Path jars() {
        return Path.of(URI.create(S3Server.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString()))
                .resolveSibling("server");
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void await(int port) throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
        while (true) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return;
            } catch (IOException e) {
                if (!process.isAlive() || System.nanoTime() > end) {
                    close();
                    throw new IOException("S3Proxy does not answer: see s3proxy.log", e);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
            }
        }
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return gateway.port();
    }

    /** Returns the environment variables that point an S3 client at this server. */
    public Map<String, String> environment() {
        return environment(port());
    }

    /** Returns the environment variables for a client that connects to another port, such as a proxy's. */
    public static Map<String, String> environment(int port) {
        return Map.of(
                "AWS_ENDPOINT_URL_S3",
                "http://127.0.0.1:" + port,
                "AWS_REGION",
                "us-east-1",
                "AWS_ACCESS_KEY_ID",
                USER,
                "AWS_SECRET_ACCESS_KEY",
                PASSWORD);
    }

    /** Points this JVM at a server. Call this before the first use of an {@code s3:} path. */
    public static void useInThisProcess(int port) {
        System.getProperties()
                .putAll(Map.of(
                        "aws.endpointUrlS3",
                        "http://127.0.0.1:" + port,
                        "aws.region",
                        "us-east-1",
                        "aws.accessKeyId",
                        USER,
                        "aws.secretAccessKey",
                        PASSWORD));
    }

    @Override
    public void close() {
        process.destroyForcibly();
        gateway.close();
    }
}
