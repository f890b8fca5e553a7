package dev.jangada.storage.s3.credentials;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;

/** Asks a service in which the worker's session tags leave little room for a policy. */
class TokenServiceTest {

    private HttpServer server;
    private volatile int room = 2_048;
    private volatile String refusal = "PackedPolicyTooLarge";
    private volatile String policy = "";

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            policy = URLDecoder.decode(form.replaceFirst(".*Policy=([^&]*).*", "$1"), UTF_8);
            boolean fits = policy.length() <= room;
            byte[] body = (fits
                            ? "<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>job</AccessKeyId>"
                                    + "<SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>"
                                    + "</Credentials></AssumeRoleResult></AssumeRoleResponse>"
                            : "<ErrorResponse><Error><Code>" + refusal
                                    + "</Code><Message>112%</Message></Error></ErrorResponse>")
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(fits ? 200 : 400, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String issue(String role, Stream<String> inputs) throws StorageException {
        TokenService service = new TokenService(
                Region.US_EAST_1,
                Optional.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort())),
                StaticCredentialsProvider.create(AwsBasicCredentials.create("worker", "secret")),
                role);
        List<String> reads = inputs.map("s3://b/"::concat).toList();
        return service.issue(Optional.of(new Storage.Access(reads, List.of(), List.of())))
                .accessKeyId();
    }

    @Test
    void policyHasNothingThatTheJobDoesNotNeed() throws StorageException {
        issue("role", Stream.of("in", "in/a", "logs/2020-*"));

        assertThat(policy.replace("\"", "").replace("arn:aws:s3:::", ""))
                .contains("[b/*/_SUCCESS,b/*/_claim,b/*/_manifest,b/in,b/in/*,b/logs/2020-*]")
                .contains("s3:prefix:[in/*,logs/2020-*]")
                .doesNotContain("Deny");
    }

    @Test
    void inputsAreReplacedByTheirSharedDirectoryUntilThePolicyFits() throws StorageException {
        room = 600;
        Stream<String> days = IntStream.range(10, 22).mapToObj(day -> "logs/2020/" + day);

        assertThat(issue("role", Stream.concat(days, Stream.of("users/all")))).isEqualTo("job");
        assertThat(policy).contains(":b/logs/2020/*", ":b/users/all/*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"role", ""})
    void policyThatCannotFitGivesNeitherTheBucketNorTheKeyOfTheWorker(String role) {
        room = 100;

        assertThatThrownBy(() -> issue(role, Stream.of("a/x", "b/y")))
                .hasMessageContainingAll("112%", "session tags")
                .hasMessageNotContaining("none")
                .matches(e -> !((StorageException) e).retryable());
        assertThat(policy).doesNotContain(":b/*\"");
    }

    @Test
    void noFailureSuggestsTheKeyOfTheWorker() {
        room = 0;
        refusal = "AccessDenied";

        assertThatThrownBy(() -> issue("role", Stream.of("in")))
                .hasMessageContaining("Cannot get temporary credentials")
                .hasMessageNotContaining("none");
    }
}
