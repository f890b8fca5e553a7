package dev.jangada.integration.storage;

import static org.awaitility.Awaitility.await;

import dev.jangada.testsupport.TestProcesses;
import dev.jangada.testsupport.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs HDFS in a separate process. */
public final class HdfsServer implements AutoCloseable {

    private static final Path HOME = Path.of(System.getenv("HADOOP_HOME"));

    private static @Nullable HdfsServer shared;

    private final Process process;
    private final Path directory;
    private final int port;

    private HdfsServer(Process process, Path directory, int port) {
        this.directory = directory;
        this.process = process;
        this.port = port;
    }

    /** Returns the server that all tests of this JVM share. A test must use its own paths, and must not stop it. */
    public static synchronized HdfsServer shared() {
        if (shared == null) {
            shared = TestProcesses.startShared(
                    () -> start(Files.createTempDirectory(Path.of("target").toAbsolutePath(), "hdfs-")));
        }
        return shared;
    }

    /** Starts HDFS in an empty directory, and waits until it is ready. Only a test that breaks it needs its own. */
    public static HdfsServer start(Path directory) throws IOException {
        int port;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        return start(directory, port);
    }

    private static HdfsServer start(Path directory, int port) throws IOException {
        Files.createDirectories(directory);
        Path log = directory.resolve("hdfs.log");
        Process process = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx400m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:CompileThresholdScaling=10",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "-cp",
                        HOME + "/share/hadoop/client/*:" + HOME + "/share/hadoop/common/lib/*",
                        Path.of("src/test/resources/HdfsProcess.java").toString(),
                        directory.resolve("data").toString(),
                        String.valueOf(port)))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        HdfsServer server = new HdfsServer(process, directory, port);
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        await().atMost(Timeouts.LONG).until(() -> {
            String said = Files.readString(log);
            if (!process.isAlive()) {
                throw new IOException(said);
            }
            return said.contains("ready\n");
        });
        return server;
    }

    /** Starts a new process with the same files and port. This server must be closed first. */
    public HdfsServer startAgain() throws IOException {
        return start(directory, port);
    }

    /** Stops the process without closing its connections. Only {@link #close} may follow. */
    public void freeze() throws IOException {
        new ProcessBuilder("kill", "-STOP", String.valueOf(process.pid()))
                .start()
                .onExit()
                .join();
    }

    /** Returns the NameNode's port. */
    public int port() {
        return port;
    }

    /** Returns the URI prefix of this file system, without a trailing slash. */
    public String root() {
        return "hdfs://localhost:" + port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
