package dev.jangada.storage.s3;

import static dev.jangada.storage.s3.Before.must;
import static dev.jangada.storage.s3.Before.succeeds;
import static dev.jangada.storage.s3.TestOutput.CLIENT;
import static dev.jangada.storage.s3.TestOutput.STORAGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.storage.s3.output.S3PublishStep;
import dev.jangada.storage.support.ParallelRequests;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** Tests jobs that replace an output in a real store. {@code S3InterruptionsIT} stops them before each request. */
class S3OverwriteIT {

    private final TestOutput out = new TestOutput();

    @AfterEach
    void clear() {
        out.clear();
    }

    @Test
    void noReaderSeesOldAndNewPartsTogether() throws IOException {
        Manifest old = out.published();
        Manifest job = out.written();
        Set<S3PublishStep> steps = ConcurrentHashMap.newKeySet();
        STORAGE.output(
                        out.path(),
                        job.owner(),
                        step -> must(() -> {
                            steps.add(step);
                            out.assertUnmixed();
                            if (step.compareTo(S3PublishStep.OLD_PART_DELETED) < 0) {
                                out.assertRead(old);
                            } else if (step.compareTo(S3PublishStep.MANIFEST_COMPLETED) >= 0) {
                                out.assertRead(job);
                            }
                        }))
                .publish(job);
        assertThat(steps).containsExactlyInAnyOrder(S3PublishStep.values());
        out.assertAlone(job);
    }

    @Test
    void readerTakesNoOutputBetweenItsOldAndNewPartsForEmpty() throws IOException {
        out.published();
        out.killedAfter(S3PublishStep.OLD_SUCCESS_DELETED);
        List.of("BR/", "part-").forEach(parts -> TestStore.clear(CLIENT, out.key(parts)));
        TestStore.put(CLIENT, out.key("").replace("day=1", "day=2") + "part-r-00000", "another day");

        ParallelRequests.each(
                List.of(out.path(), out.glob(), out.path() + "BR", out.path() + "part-*"),
                4,
                input -> assertThatThrownBy(() -> STORAGE.list(input))
                        .as(input)
                        .hasMessageContaining("wait until no job is replacing it")
                        .matches(e -> ((StorageException) e).retryable()));
    }

    @Test
    void oldOutputStaysIfAnUploadOfTheNewOneIsLost() throws IOException {
        Manifest old = out.published();
        for (String lost : List.of("BR/", "_manifest")) {
            Manifest job = out.written();
            TestStore.abortUploads(CLIENT, out.key(lost));

            assertThatThrownBy(() -> out.area(job).publish(job)).hasMessageContainingAll(lost, "its upload is gone");

            assertThat(out.area(job).abort()).isFalse();
            out.assertAlone(old);
        }
    }

    @Test
    void outputThatHasLostAPartIsRefusedAsAnInput() throws IOException {
        out.published();
        TestStore.clear(CLIENT, out.key("BR/"));

        assertThatThrownBy(() -> STORAGE.list(out.path()))
                .hasMessageContaining("lacks " + out.path() + "BR/part-r-00001");
    }

    @Test
    void outputWithoutItsMarkerIsReplaced() throws IOException {
        out.published();
        TestStore.clear(CLIENT, out.key("_SUCCESS"));

        out.assertAlone(out.published());
    }

    @Test
    void foreignObjectsAreNeverReplaced() throws IOException {
        for (String name : List.of("mine.txt", "part-r-00000")) {
            out.clear();
            String precious = "x".repeat(out.published().owner().job().length());
            Manifest job = out.written();
            TestStore.put(CLIENT, out.key(name), precious);
            assertThatThrownBy(out::written).hasMessageContainingAll(name, "replaces only the output of a single job");
            assertThatThrownBy(() -> out.area(job).publish(job)).hasMessageContaining(name);
            out.area(job).abort();
            assertThat(TestStore.get(CLIENT, out.key(name))).isEqualTo(precious);
            assertThat(out.names())
                    .contains("_SUCCESS", "BR/part-r-00001.parquet")
                    .noneMatch(key -> key.contains(job.owner().tag()));
        }
        TestStore.clear(CLIENT, out.key("_"));
        assertThatThrownBy(out::written).hasMessageContaining("it is not itself the output of a job");
    }

    @Test
    void storeThatIgnoresIfMatchIsFoundBeforeAnythingIsWritten() throws IOException {
        Manifest old = out.published();
        for (String method : List.of("POST", "DELETE")) {
            OutputArea area = out.area(TestOutput.nextJob(), new ExecutionInterceptor() {
                @Override
                public SdkHttpRequest modifyHttpRequest(
                        Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
                    SdkHttpRequest request = context.httpRequest();
                    return request.method().name().equals(method)
                            ? request.toBuilder().removeHeader("If-Match").build()
                            : request;
                }
            });
            assertThatThrownBy(() -> area.prepare(true)).hasMessageContaining("ignores If-Match");
        }
        out.assertAlone(old);
    }

    @Test
    void listingThatIsOutOfDateIsMadeAgain() throws IOException {
        out.published();
        Manifest job = out.written();
        S3Storage slow = new S3Storage(TestStore.client(new ExecutionInterceptor() {
            @Override
            public void afterExecution(Context.AfterExecution context, ExecutionAttributes attributes) {
                if (context.response() instanceof ListObjectsV2Response) {
                    must(() -> out.area(job).publish(job));
                }
            }
        }));
        assertThat(slow.list(out.path()))
                .hasSize(2)
                .allMatch(file -> file.path().contains(job.owner().tag()));
        TestStore.put(CLIENT, out.key("part-r-00009"), "added by hand");
        assertThat(STORAGE.list(out.path())).hasSize(3);
    }

    @Test
    @LongForm
    void lostResponsesDoNotChangeTheResult() throws IOException {
        out.published();
        for (DroppedResponses lost : List.of(
                new DroppedResponses("CompleteMultipartUpload", true),
                new DroppedResponses("CompleteMultipartUpload", false),
                new DroppedResponses("UploadPart", true),
                new DroppedResponses("PutObject", true),
                new DroppedResponses("DeleteObject", true))) {
            Manifest job = out.written();
            out.area(job, lost).publish(job);
            assertThat(lost.answers()).isGreaterThan(1);
            out.assertAlone(job);
        }
    }

    @Test
    @LongForm
    void ofTwoJobsOneReplacesTheOutputWhileAReaderLists() throws Exception {
        out.published();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (int round = 0; round < 20; round++) {
                List<Manifest> jobs = List.of(out.written(), out.written());
                List<Future<Boolean>> results = jobs.stream()
                        .map(job -> threads.submit(
                                () -> succeeds(() -> out.area(job).publish(job))))
                        .toList();
                while (!results.stream().allMatch(Future::isDone)) {
                    assertWholeOrWaiting();
                }
                assertThat(results.get(0).get()).isNotEqualTo(results.get(1).get());
                int winner = results.get(0).get() ? 0 : 1;
                out.area(jobs.get(1 - winner)).abort();
                out.assertAlone(jobs.get(winner));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void assertWholeOrWaiting() {
        try {
            List<String> paths =
                    STORAGE.list(out.glob()).stream().map(InputFile::path).toList();
            assertThat(paths).hasSize(2);
            assertThat(paths.get(0).replace("BR/part-r-00001", "part-r-00000")).isEqualTo(paths.get(1) + ".parquet");
        } catch (StorageException e) {
            assertThat(e).hasMessageContaining("wait until no job is replacing it");
        }
    }
}
