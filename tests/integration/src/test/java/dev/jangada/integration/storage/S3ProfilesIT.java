package dev.jangada.integration.storage;

import static dev.jangada.integration.support.MinioServer.BUCKET;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.jangada.integration.support.MinioServer;
import dev.jangada.integration.support.TlsProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Reads S3 with the profile of {@code aws sso login}, where a private authority has signed all certificates. */
class S3ProfilesIT {

    private static final String CONFIG = """
            [default]
            region = us-east-1
            sso_session = work
            sso_account_id = 123456789012
            sso_role_name = reader

            [sso-session work]
            sso_region = us-east-1
            sso_start_url = https://127.0.0.1/start
            """;

    private static void issue(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = """
                    {"roleCredentials": {"accessKeyId": "worker", "secretAccessKey": "key-of-the-worker", "sessionToken": "", "expiration": %d}}
                    """.formatted(Instant.now().plusSeconds(3_600).toEpochMilli())
                    .getBytes(UTF_8);
            boolean isKnown = "of-ana".equals(exchange.getRequestHeaders().getFirst("x-amz-sso_bearer_token"));
            exchange.sendResponseHeaders(isKnown ? 200 : 401, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Test
    void profileWorksAfterLoginAndSaysWhyNotBefore(@TempDir Path home) throws Exception {
        HttpServer sso = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        sso.createContext("/", S3ProfilesIT::issue);
        sso.start();
        try (MinioServer minio = MinioServer.start(home);
                S3Client s3 = minio.client(MinioServer.KEY);
                TlsProxy store = new TlsProxy(home, minio.endpoint().getPort());
                TlsProxy portal = new TlsProxy(home, sso.getAddress().getPort())) {
            s3.putObject(request -> request.bucket(BUCKET).key("a.csv"), RequestBody.fromString("word,n\nsail,1\n"));
            Path cache = Files.createDirectories(home.resolve(".aws/sso/cache"));
            Files.writeString(home.resolve(".aws/config"), CONFIG);
            Path bundle = Files.writeString(home.resolve("ca.pem"), "no certificate");
            Commands commands = new Commands(
                    home,
                    Map.of(
                            "HOME", home.toString(),
                            "AWS_CA_BUNDLE", bundle.toString(),
                            "AWS_ENDPOINT_URL", portal.endpoint(),
                            "AWS_ENDPOINT_URL_S3", store.endpoint(),
                            "AWS_EC2_METADATA_DISABLED", "true"));
            String input = "s3://bucket/a.csv";

            assertThat(commands.run("cat", input)).isNotZero();
            assertThat(commands.said()).contains("CA bundle " + bundle);

            Files.writeString(bundle, store.certificate());
            assertThat(commands.run("cat", input)).isNotZero();
            assertThat(commands.said())
                    .contains("has no credentials for S3 (The SSO session", "aws sso login")
                    .doesNotContain("Provider(");

            String name =
                    HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest("work".getBytes(UTF_8)));
            Files.writeString(
                    cache.resolve(name + ".json"),
                    "{\"accessToken\": \"of-ana\", \"expiresAt\": \""
                            + Instant.now().plusSeconds(3_600) + "\"}");
            assertThat(commands.succeed("cat", input)).contains("sail");
        } finally {
            sso.stop(0);
        }
    }
}
