package dev.jangada.storage.s3.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.s3server.S3Gateway;
import dev.jangada.storage.CacheFiles;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.StoredFiles;
import dev.jangada.storage.s3.S3Storage;
import dev.jangada.storage.s3.TestOutput;
import dev.jangada.storage.s3.output.S3PublishStep;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests writes that meet a limit or a rule of the store. */
class S3WritingIT {

    private static final JobIdentity JOB = new JobIdentity("c", "life", "job-1");

    /** The content is longer than one chunk, so its upload begins before the commit. */
    private static final int LARGE = 9 << 20;

    private final S3Gateway gateway = new S3Gateway(TestStore.port());
    private final S3Storage storage = new S3Storage(TestStore.client(gateway.port(), "secret"));
    private final TestOutput out = new TestOutput();

    S3WritingIT() throws IOException {}

    @AfterEach
    void close() {
        gateway.close();
        out.clear();
    }

    @Test
    void largeCacheFileReplacesAnotherWhileASecondWriterIsOpen() throws IOException {
        CacheFiles cache = storage.cache(out.path(), true);
        try (StoredFiles.Writer first = cache.create("a");
                StoredFiles.Writer second = cache.create("a")) {
            first.write(new byte[LARGE], 0, LARGE);
            second.write(new byte[LARGE + 1], 0, LARGE + 1);
            first.commit();
            second.commit();
        }
        try (ReadableFile file = cache.open("a").orElseThrow()) {
            assertThat(file.length()).isEqualTo(LARGE + 1);
        }
    }

    @Test
    void storedOutputThatIsSupersededWhileItIsWrittenFailsOnlyItsAttempt() throws IOException {
        OutputArea area = new S3Storage(TestStore.clientWithoutRetries()).output(out.path(), JOB);
        area.prepare(false);
        try (StoredFiles.Writer slow = area.storedFiles().create("a");
                StoredFiles.Writer quick = area.storedFiles().create("a")) {
            slow.write(new byte[LARGE], 0, LARGE);
            quick.commit();
            area.storedFiles().delete(name -> true);

            assertThatThrownBy(slow::commit)
                    .hasMessageContaining("was deleted while this attempt wrote it")
                    .matches(e -> ((StorageException) e).retryable());
        }
    }

    @Test
    @LongForm
    void completionThatFailsAfterTheStatus200IsRepeated() throws IOException {
        out.published();
        Manifest job = TestOutput.nextJob();
        Set<String> failed = ConcurrentHashMap.newKeySet();
        gateway.follow((request, server) -> request.matches("POST .*uploadId.*") && failed.add(request)
                ? S3Gateway.error(request, 200, "InternalError", "")
                : server.call());

        storage.output(out.path(), job.owner()).prepare(true);
        job = out.written(job.owner());
        storage.output(out.path(), job.owner()).publish(job);

        assertThat(failed).hasSizeGreaterThan(5);
        out.assertAlone(job);
    }

    @Test
    @LongForm
    void outputIsReplacedThoughTheStoreRejectsTheChunksOfAKilledJob() throws IOException {
        out.published();
        Manifest killed = out.killedAfter(S3PublishStep.CLAIMED);
        gateway.follow((request, server) ->
                request.matches("POST .*/part-.*" + killed.owner().tag() + ".*")
                        ? S3Gateway.error(request, 400, "InvalidPart", "")
                        : server.call());

        assertThat(storage.output(out.path(), JOB).repair()).isTrue();

        out.assertAlone(out.published());
    }

    @Test
    void storeWithoutConditionalWritesIsRefused() {
        gateway.follow((request, server) ->
                request.startsWith("PUT") ? S3Gateway.error(request, 501, "NotImplemented", "") : server.call());

        assertRefused(() -> storage.output(out.path(), JOB).prepare(false), "does not support conditional writes");
    }

    @Test
    void placeThatCannotHoldAnOutputIsRefusedWithoutARequest() {
        String directoryBucket = "s3://fast--usw2-az1--x-s3/out";

        assertRefused(() -> storage.output(directoryBucket, JOB).prepare(false), "is a directory bucket");
        assertRefused(() -> storage.cache(directoryBucket, true), "is a directory bucket");
        assertRefused(() -> storage.metadata(directoryBucket).create(directoryBucket, new byte[1]), "directory bucket");
        assertRefused(
                () -> storage.output(TestStore.path("é/".repeat(320)), JOB).prepare(false), "by 31 bytes");
        assertThat(gateway.requests()).isZero();
    }

    private static void assertRefused(ThrowingCallable call, String words) {
        assertThatThrownBy(call).hasMessageContaining(words).matches(e -> !((StorageException) e).retryable());
    }
}
