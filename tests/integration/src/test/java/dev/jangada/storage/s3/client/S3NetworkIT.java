package dev.jangada.storage.s3.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.jangada.s3server.S3Gateway;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StorageRetries;
import dev.jangada.storage.s3.S3Storage;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.SdkGlobalTime;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests the client over real connections against a store that throttles, breaks connections and refuses requests. */
class S3NetworkIT {

    private static final String TEXT = "0123456789".repeat(1_000);
    private static final String PATH = TestStore.path("network/text");

    private final S3Gateway gateway = new S3Gateway(TestStore.port());
    private final S3Client client = TestStore.client(gateway.port(), "secret");
    private final S3Storage storage = new S3Storage(client);
    private final List<StorageRetries.Cause> retries = Collections.synchronizedList(new ArrayList<>());

    S3NetworkIT() throws IOException {}

    @BeforeEach
    void listen() {
        TestStore.put(TestStore.client(), "network/text", TEXT);
        StorageRetries.begin((cause, pause) -> retries.add(cause));
    }

    @AfterEach
    void close() throws IOException {
        StorageRetries.end();
        SdkGlobalTime.setGlobalTimeOffset(0); // The SDK shares the learned clock skew among all clients.
        gateway.close();
    }

    @Test
    void throttlingIsWaitedOutAndReported() throws IOException {
        gateway.follow((request, server) ->
                gateway.requests() == 1 ? S3Gateway.error(request, 503, "SlowDown", "") : server.call());
        assertThat(ParallelRequests.each(List.of(PATH), 1, storage::list).get(0))
                .hasSize(1);
        assertThat(retries).containsExactly(StorageRetries.Cause.THROTTLED);
    }

    @ParameterizedTest
    @CsvSource({
        "409, ConditionalRequestConflict",
        "409, OperationAborted",
        "408, RequestTimeout",
        "400, IncompleteBody",
        "400, BadDigest",
        "500, InternalError"
    })
    void everyKindOfRequestIsRepeatedAfterARetryableAnswer(int status, String code) throws IOException {
        // The answer to a HEAD request has no code, so its status 400 cannot be told from a permanent error.
        AtomicInteger answers = new AtomicInteger();
        gateway.follow((request, server) ->
                !(status == 400 && request.startsWith("HEAD")) && answers.incrementAndGet() % 2 == 1
                        ? S3Gateway.error(request, status, code, "")
                        : server.call());
        S3Objects objects = new S3Objects(client);
        S3Uploads uploads = new S3Uploads(objects);
        S3Location small = S3Location.of(TestStore.path("retryable/" + code + "/small"));
        S3Location large = S3Location.of(TestStore.path("retryable/" + code + "/large"));
        byte[] bytes = TEXT.getBytes(UTF_8);

        objects.putOnce(small, bytes);
        uploads.complete(uploads.begin(large, "mark"), "mark", bytes, null);
        uploads.abort(uploads.begin(large, "mark"));
        assertThat(objects.get(large).orElseThrow()).isEqualTo(bytes);
        assertThat(objects.mark(large)).contains("mark");
        assertThat(objects.list(small, "retryable/" + code + "/")).hasSize(2);
        objects.delete(small);
        objects.delete(large);
        assertThat(retries).hasSize(answers.get() / 2).containsOnly(StorageRetries.Cause.FAILED);
    }

    @Test
    void answerThatBreaksOffIsNeverTakenForAll() throws IOException {
        // Cuts the first answer to each request. A listing makes further requests in parallel, to look for markers.
        Set<String> cut = ConcurrentHashMap.newKeySet();
        gateway.follow((request, server) -> {
            byte[] answer = server.call();
            return cut.add(request) ? Arrays.copyOf(answer, answer.length - 100) : answer;
        });
        byte[] bytes = new byte[TEXT.length()];
        try (ReadableFile file = storage.open(PATH)) {
            assertThat(file.read(0, bytes, 0, bytes.length)).isEqualTo(bytes.length);
        }
        assertThat(bytes).isEqualTo(TEXT.getBytes(UTF_8));
        assertThat(retries).hasSize(1);
        retries.clear();
        cut.clear();
        assertThat(new S3Objects(client).get(S3Location.of(PATH)).orElseThrow().length)
                .isEqualTo(bytes.length);
        assertThat(storage.list(TestStore.path("network/"))).hasSize(1);
        assertThat(retries).hasSizeGreaterThan(1).hasSameSizeAs(cut).containsOnly(StorageRetries.Cause.FAILED);
    }

    @Test
    @LongForm
    @Timeout(120)
    void throttlingThatNeverEndsFailsTheAttempt() {
        gateway.follow((request, server) -> S3Gateway.error(request, 503, "SlowDown", ""));
        assertThatThrownBy(() -> storage.list(PATH))
                .hasMessageContainingAll("503", "keeps responding")
                .matches(e -> ((StorageException) e).retryable());
        assertThat(gateway.requests()).isEqualTo(8);
    }

    @Test
    void objectThatIsOpenedAheadIsAskedForOnceBeforeItIsRead() throws IOException {
        try (ReadableFile file = storage.openAhead(PATH, TEXT.length()).orElseThrow()) {
            await().until(() -> gateway.requests() == 1);
            assertThat(file.read(0, new byte[20_000], 0, 20_000)).isEqualTo(TEXT.length());
            assertThat(gateway.requests()).isEqualTo(1);
        }
        try (ReadableFile file = storage.openAhead(PATH + "-none", 1).orElseThrow()) {
            assertThatThrownBy(file::length).hasMessageContaining("no longer exists");
        }
    }

    @Test
    void refusalsHaveClearMessages() {
        assertRefused(403, "AccessDenied", "", "denied for the credentials of this process");
        assertRefused(404, "NoSuchBucket", "", "there is no bucket bucket");
        assertRefused(
                301, "PermanentRedirect", "x-amz-bucket-region: eu-west-1\r\n", "region eu-west-1; set AWS_REGION");
    }

    /** The SDK first retries with the store's time, but this store rejects that too. */
    @Test
    @LongForm
    @Timeout(120)
    void clockSkewHasAClearMessage() {
        assertRefused(
                403,
                "RequestTimeTooSkewed",
                "Date: Sat, 01 Jan 2000 00:00:00 GMT\r\n",
                "the clock of this machine is wrong");
    }

    private void assertRefused(int status, String code, String headers, String words) {
        gateway.follow((request, server) -> S3Gateway.error(request, status, code, headers));
        assertThatThrownBy(() -> storage.list(PATH))
                .hasMessageContaining(words)
                .matches(e -> !((StorageException) e).retryable());
        assertThatThrownBy(() -> storage.output(TestStore.path("out"), new JobIdentity("c", "life", "job-1"))
                        .prepare(false))
                .hasMessageContaining(words);
    }
}
