package dev.jangada.storage.s3.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.regions.Region;

/** Every kind of request fails when the store accepts the connection and then stops answering. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SilentStoreTest {
    private final S3Location place = S3Location.of("s3://bucket/key");

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> connections = new CopyOnWriteArrayList<>();

    SilentStoreTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
        for (Socket connection : connections) {
            connection.close();
        }
    }

    /** Returns a client of a store that sends {@code answer} on each connection, and then stops reading and writing. */
    private S3Objects store(String scheme, String answer) {
        Thread acceptor = new Thread(() -> {
            try {
                while (true) {
                    Socket connection = server.accept();
                    connections.add(connection);
                    connection.getOutputStream().write(answer.getBytes(US_ASCII));
                }
            } catch (IOException closed) {
                // The test is over.
            }
        });
        acceptor.setDaemon(true);
        acceptor.start();
        return new S3Objects(S3Clients.builder(Duration.ofMillis(200))
                .endpointOverride(URI.create(scheme + "://127.0.0.1:" + server.getLocalPort()))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test")))
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build());
    }

    private static void assertTimesOut(ThrowingCallable request) {
        assertThatThrownBy(request)
                .hasRootCauseInstanceOf(SocketTimeoutException.class)
                .matches(e -> e instanceof StorageException failure && failure.retryable());
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void requestWithoutAnswerTimesOut(String scheme) {
        S3Objects store = store(scheme, "");
        assertTimesOut(() -> store.head(place));
        assertTimesOut(() -> new S3Uploads(store).begin(place, "mark"));
    }

    @Test
    void answerThatStopsTimesOut() {
        S3Objects store = store("http", "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n<");
        assertTimesOut(() -> store.get(place));
    }

    @Test
    @LongForm
    void objectThatStopsTimesOut() {
        S3Objects store = store(
                "http",
                "HTTP/1.1 206 OK\r\nETag: \"e\"\r\nContent-Range: bytes 0-99/100\r\nContent-Length: 100\r\n\r\nx");
        assertTimesOut(() -> {
            try (ReadableFile file = new S3ReadableFile(store, place)) {
                file.read(0, new byte[100], 0, 100);
            }
        });
    }

    @Test
    void uploadThatIsNotReadTimesOut() {
        S3Uploads uploads = new S3Uploads(store("http", ""));
        OpenUpload upload = new OpenUpload(place, "id", List.of(), OpenUpload.Content.NONE);
        byte[] moreThanSocketsBuffer = new byte[16 << 20];
        assertTimesOut(() -> uploads.send(upload, 1, moreThanSocketsBuffer, moreThanSocketsBuffer.length));
    }
}
