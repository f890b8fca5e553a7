package dev.jangada.integration.support;

import static org.awaitility.Awaitility.await;

import dev.jangada.master.FreePorts;
import dev.jangada.s3server.S3Gateway;
import dev.jangada.testsupport.Timeouts;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** An S3 server that issues temporary credentials and enforces their policies, which S3Proxy does not. */
public record MinioServer(Process process, S3Gateway gateway) implements AutoCloseable {
    public static final String BUCKET = "bucket";
    public static final AwsBasicCredentials KEY = AwsBasicCredentials.create("worker", "key-of-the-worker");

    /** Starts a server with one bucket. */
    public static MinioServer start(Path directory) throws IOException {
        String program = Tool.MINIO.require().toString();
        Path data = Files.createDirectories(directory.resolve("minio"));
        int port = FreePorts.find(1, directory).get(0);
        String address = "127.0.0.1:" + port;
        ProcessBuilder command = new ProcessBuilder(program, "server", "--address", address, data.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("minio.log").toFile());
        command.environment()
                .putAll(Map.of(
                        "HOME",
                        directory.toString(),
                        "MINIO_ROOT_USER",
                        KEY.accessKeyId(),
                        "MINIO_ROOT_PASSWORD",
                        KEY.secretAccessKey(),
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_UPDATE",
                        "off"));
        MinioServer server = new MinioServer(command.start(), S3Gateway.strict(port));
        try (S3Client client = server.client(KEY)) {
            await().atMost(Timeouts.MEDIUM).ignoreExceptions().until(() -> client.listBuckets() != null);
            client.createBucket(request -> request.bucket(BUCKET));
        }
        return server;
    }

    /** Returns the address of the strict gateway in front of the server. */
    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + gateway.port());
    }

    public S3Client client(AwsCredentials credentials) {
        return S3Client.builder()
                .endpointOverride(endpoint())
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(StaticCredentialsProvider.create(credentials))
                .build();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        gateway.close();
    }
}
