package dev.jangada.worker.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Asks a stand-in on loopback. Finding the address of a real service contacts nothing. */
class MetadataServiceIT {
    @TempDir
    private Path sys;

    @Test
    void onlyAMachineInACloudHasAService() throws IOException {
        Path vendor = Files.createDirectories(sys.resolve("class/dmi/id")).resolve("sys_vendor");

        Files.writeString(vendor, "Dell Inc.\n");
        assertThat(new MetadataService(Map.of(), sys).address()).isEmpty();
        Files.writeString(vendor, "Amazon EC2\n");
        assertThat(new MetadataService(Map.of(), sys).address()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "/latest/meta-data/iam/security-credentials/, X-aws-ec2-metadata-token, token, true",
        "/computeMetadata/v1/instance/service-accounts/, Metadata-Flavor, Google, true",
        "/metadata/identity/oauth2/token, Metadata, true, true",
        "/latest/meta-data/instance-id, X-aws-ec2-metadata-token, token, false"
    })
    void findsCredentialsOnlyWhereTheyAreServed(String path, String header, String value, boolean hasCredentials)
            throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                boolean isServed = exchange.getRequestMethod().equals("PUT")
                        || (exchange.getRequestURI().getPath().equals(path)
                                && value.equals(exchange.getRequestHeaders().getFirst(header)));
                exchange.sendResponseHeaders(isServed ? 200 : 404, 0);
                exchange.getResponseBody().write("token".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/";

            assertThat(new MetadataService(Map.of("AWS_EC2_METADATA_SERVICE_ENDPOINT", address), sys).hasCredentials())
                    .isEqualTo(hasCredentials);
        } finally {
            server.stop(0);
        }
    }
}
