package dev.jangada.storage.s3.client;

import static dev.jangada.s3server.S3Server.BUCKET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Tests that the store of all other tests enforces the rules of Amazon S3. */
class S3RulesIT {

    private static final S3Client CLIENT = TestStore.clientWithoutRetries();

    private final String key = "rules/" + UUID.randomUUID().toString().substring(0, 8);

    @AfterEach
    void clear() {
        TestStore.clear(CLIENT, "rules/");
        TestStore.abortUploads(CLIENT, "rules/");
    }

    @Test
    void conditionalCompletionFailsAfterAChangeOfItsKey() {
        TestStore.put(CLIENT, key, "old");
        String etag =
                CLIENT.headObject(request -> request.bucket(BUCKET).key(key)).eTag();
        String upload = begin();
        List<CompletedPart> parts = List.of(send(upload, 1, 1));

        TestStore.put(CLIENT, key, "old");
        assertRefused(412, "PreconditionFailed", () -> complete(upload, parts, request -> request.ifMatch(etag)));
        TestStore.clear(CLIENT, key);
        assertRefused(
                409, "ConditionalRequestConflict", () -> complete(upload, parts, request -> request.ifNoneMatch("*")));
        assertRefused(404, "NoSuchKey", () -> complete(upload, parts, request -> request.ifMatch(etag)));

        String later = begin();
        List<CompletedPart> ofLater = List.of(send(later, 1, 1));
        assertRefused(404, "NoSuchKey", () -> complete(later, ofLater, request -> request.ifMatch(etag)));
        complete(upload, parts, request -> {});
        assertThat(TestStore.keys(CLIENT, key)).hasSize(1);
    }

    @Test
    void partsAreCheckedAndAnUploadEndsOnce() {
        String upload = begin();
        CompletedPart large = send(upload, 2, 5 << 20);
        CompletedPart small = send(upload, 1, 1);
        CompletedPart unknown = small.toBuilder().eTag("\"0\"").build();

        assertRefused(400, "InvalidArgument", () -> send(upload, 10_001, 1));
        assertRefused(400, "EntityTooSmall", () -> complete(upload, List.of(small, large), request -> {}));
        assertRefused(400, "InvalidPartOrder", () -> complete(upload, List.of(large, small), request -> {}));
        assertRefused(400, "InvalidPart", () -> complete(upload, List.of(unknown), request -> {}));
        TestStore.abortUploads(CLIENT, key);
        assertRefused(404, "NoSuchUpload", () -> complete(upload, List.of(small), request -> {}));
        assertRefused(404, "NoSuchUpload", () -> send(upload, 1, 1));
    }

    @Test
    void keysAndBatchesAreLimited() {
        List<ObjectIdentifier> keys = IntStream.rangeClosed(0, 1_000)
                .mapToObj(i -> ObjectIdentifier.builder().key(key + i).build())
                .toList();

        assertRefused(400, "KeyTooLongError", () -> TestStore.put(CLIENT, "é/".repeat(341) + "xy", ""));
        assertRefused(
                400,
                "MalformedXML",
                () -> CLIENT.deleteObjects(request -> request.bucket(BUCKET).delete(batch -> batch.objects(keys))));
        assertThat(CLIENT.listObjectsV2(
                                request -> request.bucket(BUCKET).prefix(key).maxKeys(5_000))
                        .maxKeys())
                .isEqualTo(1_000);
    }

    private String begin() {
        return CLIENT.createMultipartUpload(request -> request.bucket(BUCKET).key(key))
                .uploadId();
    }

    private CompletedPart send(String upload, int number, int bytes) {
        String etag = CLIENT.uploadPart(
                        request ->
                                request.bucket(BUCKET).key(key).uploadId(upload).partNumber(number),
                        RequestBody.fromBytes(new byte[bytes]))
                .eTag();
        return CompletedPart.builder().partNumber(number).eTag(etag).build();
    }

    private void complete(
            String upload, List<CompletedPart> parts, Consumer<CompleteMultipartUploadRequest.Builder> condition) {
        CLIENT.completeMultipartUpload(request -> condition.accept(
                request.bucket(BUCKET).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts))));
    }

    private static void assertRefused(int status, String code, ThrowingCallable request) {
        assertThatThrownBy(request).isInstanceOfSatisfying(S3Exception.class, e -> {
            assertThat(e.awsErrorDetails().errorCode()).isEqualTo(code);
            assertThat(e.statusCode()).isEqualTo(status);
        });
    }
}
