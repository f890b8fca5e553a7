package dev.jangada.storage.s3.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.StorageException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

class UploadStreamTest {

    /** A store that only notes the length of each chunk. */
    private static final class ChunkCounter implements S3Client {
        final List<Long> chunks = new ArrayList<>();

        @Override
        public CreateMultipartUploadResponse createMultipartUpload(CreateMultipartUploadRequest request) {
            return CreateMultipartUploadResponse.builder().uploadId("1").build();
        }

        @Override
        public UploadPartResponse uploadPart(UploadPartRequest request, RequestBody body) {
            chunks.add(body.optionalContentLength().orElseThrow());
            return UploadPartResponse.builder().eTag("etag").build();
        }

        @Override
        public String serviceName() {
            return SERVICE_NAME;
        }

        @Override
        public void close() {}
    }

    private final ChunkCounter store = new ChunkCounter();

    @Test
    void chunksGrowOnlyForAStreamOutsideR2() {
        ChunkSizes ofR2 = ChunkSizes.ofStream(Optional.of(URI.create("https://account.eu.r2.cloudflarestorage.com")));

        assertThat(sizes(ofR2).distinct()).containsExactly(8 << 20);
        assertThat(sizes(ChunkSizes.ofStream(Optional.empty())).asLongStream().sum())
                .isEqualTo(496_000L << 20);
        for (long bytes : new long[] {0, 17L << 30, 80_000L << 20, 1L << 40}) {
            assertThat(sizes(ChunkSizes.ofFile(bytes)).distinct()).hasSize(1);
            assertThat(sizes(ChunkSizes.ofFile(bytes)).asLongStream().sum()).isGreaterThanOrEqualTo(bytes);
        }
    }

    @Test
    void streamFillsTheLastChunkAndRefusesMore() throws StorageException {
        UploadStream stream = stream();
        stream.write(new byte[20_000], 0, 20_000);

        assertThatThrownBy(() -> stream.write(new byte[1], 0, 1))
                .hasMessageContaining("the limit of one file")
                .matches(e -> !((StorageException) e).retryable());
        stream.finish(0);
        assertThat(store.chunks).hasSize(10_000).containsOnly(2L);
    }

    private UploadStream stream() {
        return new UploadStream(
                new S3Uploads(new S3Objects(store)), new S3Location("bucket", "key"), "mark", new ChunkSizes(2, false));
    }

    private static IntStream sizes(ChunkSizes chunks) {
        return IntStream.range(0, ChunkSizes.MAX_CHUNKS).map(chunks::bytes);
    }
}
