package dev.jangada.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.integration.storage.HdfsServer;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.PathResolver;
import dev.jangada.storage.support.HadoopInstallation;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that calls fail when a NameNode or a DataNode keeps its connections open and stops responding. */
@LongForm
@Timeout(value = 220, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SilentHdfsIT {
    private static final int MORE_THAN_SOCKETS_BUFFER = 32 << 20;

    @TempDir
    private Path directory;

    /** Returns a client with the given settings that does not retry calls to the NameNode. */
    private PathResolver client(Map<String, Integer> settings) throws IOException {
        String property = "<property><name>%s</name><value>%s</value></property>";
        StringBuilder xml = new StringBuilder(property.formatted("dfs.client.retry.policy.enabled", false));
        settings.forEach((name, value) -> xml.append(property.formatted(name, value)));
        Files.writeString(directory.resolve("hdfs-site.xml"), "<configuration>" + xml + "</configuration>");
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("HADOOP_CONF_DIR", directory.toString());
        return HadoopClassLoader.paths(new HadoopInstallation(environment));
    }

    @Test
    void callToASilentNameNodeFailsAfterOurTimeout() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String path = "hdfs://localhost:" + silent.getLocalPort() + "/in";
            HadoopStorage storage = new HadoopStorage(client(Map.of()));

            assertThatThrownBy(() -> storage.open(path))
                    .hasMessageContaining("40000 millis timeout")
                    .matches(e -> e instanceof StorageException failure && failure.retryable());
        }
    }

    @Test
    void readAndWriteFailWhenTheServersFreeze() throws IOException {
        PathResolver paths = client(Map.of(
                "ipc.client.rpc-timeout.ms", 8_000,
                "dfs.client.socket-timeout", 4_000,
                "dfs.datanode.socket.write.timeout", 4_000));
        try (HdfsServer server = HdfsServer.start(directory.resolve("hdfs"))) {
            byte[] bytes = new byte[MORE_THAN_SOCKETS_BUFFER];
            Path file = Files.write(paths.absolute(server.root() + "/in", "in"), bytes);
            InputStream in = Files.newInputStream(file);
            OutputStream out = Files.newOutputStream(file.resolveSibling("out"));
            in.readNBytes(1_000);
            out.write(bytes);

            server.freeze();

            assertThatThrownBy(in::readAllBytes).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> {
                        out.write(bytes);
                        out.close();
                    })
                    .isInstanceOf(IOException.class);
        }
    }
}
