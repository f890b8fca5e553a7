package dev.jangada.storage.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.storage.s3.output.S3PublishStep;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;

/** Tests jobs that replace an output in a real store. A fault is injected before each mutating request in turn. */
class S3OverwriteIT {

    private static final S3Client CLIENT = TestStore.client();
    private static final S3Storage STORAGE = new S3Storage(CLIENT);
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private String out = "";

    /** Simulates the death of a process. It is an Error so that production code does not handle it. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** An action between two requests. */
    @FunctionalInterface
    private interface Event {
        void happen() throws IOException;
    }

    /** Runs an action before the n-th mutating request. The client's other requests wait meanwhile. */
    private static final class Before implements ExecutionInterceptor {
        private final Event event;
        private int left;

        Before(int n, Event event) {
            this.left = n;
            this.event = event;
        }

        static Before crash(int n) {
            return new Before(n, () -> {
                throw new Crash();
            });
        }

        @Override
        public synchronized void beforeTransmission(
                Context.BeforeTransmission context, ExecutionAttributes attributes) {
            if (Set.of("POST", "DELETE").contains(context.httpRequest().method().name()) && --left == 0) {
                must(event);
            }
        }

        synchronized boolean hasHappened() {
            return left <= 0;
        }
    }

    @Test
    void readersSeeTheOldOutputUntilTheManifestIsTheNewOne() throws IOException {
        Manifest old = first();
        Manifest job = written();
        Set<S3PublishStep> steps = ConcurrentHashMap.newKeySet();
        STORAGE.output(
                        TestStore.path(out),
                        job.owner(),
                        step -> must(() -> {
                            steps.add(step);
                            assertRead(step.compareTo(S3PublishStep.MANIFEST_COMPLETED) < 0 ? old : job);
                        }))
                .publish(job);
        assertThat(steps).containsExactlyInAnyOrder(S3PublishStep.values());
        assertAlone(job);
    }

    @Test
    @LongForm
    void removalThatDiesIsFinishedOrUndone() throws IOException {
        boolean hasCrashed = true;
        for (int n = 2; hasCrashed; n++) {
            Manifest old = first();
            Manifest job = new Manifest(nextJob(), "", List.of());
            area(job).prepare(true);
            Before crash = Before.crash(n / 2);
            try {
                area(job, crash).remove();
            } catch (Crash e) {
                // The next call must finish the removal.
            }
            hasCrashed = crash.hasHappened();
            if (n % 2 == 0) {
                area(job).remove();
            } else {
                area(job).abort();
            }
            if (n % 2 == 1 && TestStore.keys(CLIENT, out).contains("_manifest")) {
                assertRead(old);
                published();
            } else {
                assertThat(TestStore.keys(CLIENT, out)).as("request %d", n / 2).isEmpty();
            }
        }
    }

    @Test
    void outputThatHasLostAPartIsRefusedAsAnInput() throws IOException {
        first();
        TestStore.clear(CLIENT, out + "BR/");

        assertThatThrownBy(() -> STORAGE.list(TestStore.path(out)))
                .hasMessageContaining("lacks " + TestStore.path(out + "BR/part-r-00001"));
    }

    @Test
    void foreignObjectsAreNeverReplaced() throws IOException {
        for (String name : List.of("mine.txt", "part-r-00000")) {
            String precious = "x".repeat(first().owner().job().length());
            Manifest job = written();
            TestStore.put(CLIENT, out + name, precious);
            assertThatThrownBy(this::written).hasMessageContainingAll(name, "replaces only the output of a single job");
            assertThatThrownBy(() -> area(job).publish(job)).hasMessageContaining(name);
            area(job).abort();
            assertThat(TestStore.get(CLIENT, out + name)).isEqualTo(precious);
            assertThat(TestStore.keys(CLIENT, out))
                    .contains("_SUCCESS", "BR/part-r-00001")
                    .noneMatch(key -> key.contains(job.owner().tag()));
        }
        TestStore.clear(CLIENT, out + "_");
        assertThatThrownBy(this::written).hasMessageContaining("it is not itself the output of a job");
    }

    @Test
    void storeThatIgnoresIfMatchIsFoundBeforeAnythingIsWritten() throws IOException {
        Manifest old = first();
        for (String method : List.of("POST", "DELETE")) {
            OutputArea area = area(new Manifest(nextJob(), "", List.of()), new ExecutionInterceptor() {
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
        assertAlone(old);
    }

    @Test
    void listingThatIsOutOfDateIsMadeAgain() throws IOException {
        first();
        Manifest job = written();
        S3Storage slow = new S3Storage(TestStore.client(new ExecutionInterceptor() {
            @Override
            public void afterExecution(Context.AfterExecution context, ExecutionAttributes attributes) {
                if (context.response() instanceof ListObjectsV2Response) {
                    must(() -> area(job).publish(job));
                }
            }
        }));
        assertThat(slow.list(TestStore.path(out)))
                .hasSize(2)
                .allMatch(file -> file.path().endsWith(job.owner().tag()));
        TestStore.put(CLIENT, out + "part-r-00009", "added by hand");
        assertThat(STORAGE.list(TestStore.path(out))).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @LongForm
    void afterAnyCrashThereIsOneWholeOutput(boolean isAborted) throws IOException {
        Manifest now = first();
        for (int n = 1; ; n++) {
            Manifest job = written();
            Before crash = Before.crash(n);
            succeeds(() -> area(job, crash).publish(job));
            now = isPublished(job) ? job : now;
            assertRead(now);
            if (isAborted) {
                area(job).abort();
            } else {
                area(job).publish(job);
                now = job;
            }
            assertAlone(now);
            if (!crash.hasHappened()) {
                assertThat(n).isGreaterThan(10);
                return;
            }
        }
    }

    @Test
    @LongForm
    void abortThatDiesAnywhereIsFinishedByTheNext() throws IOException {
        Manifest old = first();
        boolean hasDied = true;
        for (int n = 1; hasDied; n++) {
            Manifest job = written();
            succeeds(() -> area(job, Before.crash(6)).publish(job));
            assertThatThrownBy(this::written).hasMessageContaining("is not complete");
            Before crash = Before.crash(n);
            hasDied = !succeeds(() -> area(job, crash).abort());
            assertRead(old);
            area(job).abort();
            assertAlone(old);
        }
    }

    /** While a publisher is paused, its job ends, and a later job may replace the output. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    @LongForm
    void latePublisherChangesNothing(boolean isAborted, boolean isReplaced) throws IOException {
        boolean wasLate = true;
        for (int n = 1; wasLate; n++) {
            Manifest[] last = {first()};
            Manifest job = written();
            Before pause = new Before(n, () -> {
                if (isAborted) {
                    area(job).abort();
                } else {
                    area(job).publish(job);
                }
                if (isReplaced) {
                    last[0] = published();
                } else if (isPublished(job)) {
                    last[0] = job;
                }
            });
            boolean hasSucceeded = succeeds(() -> area(job, pause).publish(job));
            assertThat(hasSucceeded || isAborted || isReplaced).isTrue();
            wasLate = pause.hasHappened();
            assertAlone(wasLate ? last[0] : job);
        }
    }

    @Test
    @LongForm
    void lostResponsesDoNotChangeTheResult() throws IOException {
        first();
        for (DroppedResponses lost : List.of(
                new DroppedResponses("CompleteMultipartUpload", true),
                new DroppedResponses("CompleteMultipartUpload", false),
                new DroppedResponses("UploadPart", true),
                new DroppedResponses("DeleteObject", true))) {
            Manifest job = written();
            area(job, lost).publish(job);
            assertThat(lost.answers()).isGreaterThan(1);
            assertAlone(job);
        }
    }

    @Test
    @LongForm
    void ofTwoJobsOneReplacesTheOutputWhileAReaderLists() throws Exception {
        first();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (int round = 0; round < 40; round++) {
                List<Manifest> jobs = List.of(written(), written());
                List<Future<Boolean>> results = jobs.stream()
                        .map(job ->
                                threads.submit(() -> succeeds(() -> area(job).publish(job))))
                        .toList();
                while (!results.stream().allMatch(Future::isDone)) {
                    List<String> paths = STORAGE.list(TestStore.path(out)).stream()
                            .map(InputFile::path)
                            .toList();
                    assertThat(paths).hasSize(2);
                    assertThat(paths.get(0).replace("BR/part-r-00001", "part-r-00000"))
                            .isEqualTo(paths.get(1));
                }
                assertThat(results.get(0).get()).isNotEqualTo(results.get(1).get());
                int winner = results.get(0).get() ? 0 : 1;
                area(jobs.get(1 - winner)).abort();
                assertAlone(jobs.get(winner));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Publishes to a new location. */
    private Manifest first() throws IOException {
        out = "replaced-" + NUMBERS.incrementAndGet() + "/";
        return published();
    }

    private Manifest published() throws IOException {
        Manifest job = written();
        area(job).publish(job);
        return job;
    }

    private static JobIdentity nextJob() {
        return new JobIdentity("c", "life", "job-" + NUMBERS.incrementAndGet());
    }

    /** Prepares a job that has written its id to a plain part and to a part of a named output. */
    private Manifest written() throws IOException {
        JobIdentity job = nextJob();
        OutputArea area = STORAGE.output(TestStore.path(out), job);
        area.prepare(true);
        byte[] id = job.job().getBytes(UTF_8);
        try (PartWriter plain = area.createPart("part-r-00000", 1);
                PartFiles named = area.createFiles("part-r-00001", 1)) {
            plain.write(id, 0, id.length);
            named.append("BR", "", 1, id, id.length);
            return new Manifest(job, "test", List.of(plain.commit(1), named.commit()));
        }
    }

    private OutputArea area(Manifest job, ExecutionInterceptor... between) throws StorageException {
        return (between.length == 0 ? STORAGE : new S3Storage(TestStore.client(between)))
                .output(TestStore.path(out), job.owner());
    }

    private boolean isPublished(Manifest job) {
        return TestStore.get(CLIENT, out + "_manifest")
                .contains('"' + job.owner().job() + '"');
    }

    /**
     * Checks that every form of the input path reads this output, and that {@code _SUCCESS} never appears next to other
     * parts.
     */
    private void assertRead(Manifest job) throws IOException {
        for (String input : List.of("", "BR", "part-*")) {
            assertThat(STORAGE.list(TestStore.path(out + input)))
                    .map(file -> TestStore.get(
                            CLIENT, file.path().substring(TestStore.path("").length())))
                    .isEqualTo(Collections.nCopies(
                            input.isEmpty() ? 2 : 1, job.owner().job()));
        }
        List<String> keys = TestStore.keys(CLIENT, out);
        if (keys.contains("_SUCCESS")) {
            assertThat(keys).filteredOn(key -> !key.startsWith(".")).hasSize(5);
        }
    }

    private void assertAlone(Manifest job) throws IOException {
        assertRead(job);
        assertThat(TestStore.keys(CLIENT, out)).hasSize(5);
        assertThat(STORAGE.verify(TestStore.path(out)).damages()).isEmpty();
    }

    private static boolean succeeds(Event work) throws IOException {
        try {
            work.happen();
            return true;
        } catch (Crash | StorageException e) {
            return false;
        }
    }

    private static void must(Event event) {
        try {
            event.happen();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
