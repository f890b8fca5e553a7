package dev.jangada.storage.s3.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.local.WriteOnceStoreContract;
import dev.jangada.storage.s3.DroppedResponses;
import dev.jangada.storage.s3.S3Storage;
import dev.jangada.storage.s3.client.TestStore;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.table.Tables;
import dev.jangada.testsupport.LongForm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;

/** Tests publishers that crash, race, resume and lose responses at every step, on a real store. */
class S3PublicationIT {

    private static final int PARTS = 3;
    private static final String[] PUBLISHED = {"_SUCCESS", "_claim", "_manifest", name(0), name(1), name(2)};
    private static final JobIdentity JOB = new JobIdentity("c1", "life-1", "job-2");
    private static final JobIdentity RIVAL = new JobIdentity("c2", "life-9", "job-1");
    private static final S3Client CLIENT = TestStore.client();
    private static final AtomicInteger OUTPUTS = new AtomicInteger();

    private String out = "";

    @BeforeEach
    void chooseOutput() {
        out = "out-" + OUTPUTS.incrementAndGet() + "/";
    }

    @AfterEach
    void clear() {
        TestStore.clear(CLIENT, out);
    }

    /** Simulates the death of a publisher. It is an Error so that production code does not handle it. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    @Test
    void outputIsWhatTheAttemptsHaveWritten() throws IOException {
        Manifest manifest = prepareJob(JOB);
        assertThat(TestStore.keys(CLIENT, out)).allMatch(key -> key.startsWith(".jangada-"));
        area(JOB, step -> {
                    List<String> visible = TestStore.keys(CLIENT, out).stream()
                            .filter(key -> !key.startsWith(".jangada-"))
                            .toList();
                    assertThat(visible).isSubsetOf(PUBLISHED);
                    if (visible.contains("_manifest")) {
                        assertThat(visible).contains(name(0), name(1), name(2));
                    } else {
                        assertThatThrownBy(() -> new S3Storage(CLIENT).list(TestStore.path(out)))
                                .hasMessageContaining("no job has published yet");
                    }
                })
                .publish(manifest);
        assertPublished(JOB, manifest);
        assertThat(new S3Storage(CLIENT).list(TestStore.path(out)))
                .extracting(InputFile::displayName)
                .containsExactly(
                        TestStore.path(out + name(0)), TestStore.path(out + name(1)), TestStore.path(out + name(2)));
        assertThatThrownBy(() -> area(RIVAL).prepare(false))
                .hasMessageContaining("exists")
                .hasMessageContaining("give --overwrite");
    }

    @Test
    void anyCrashIsHealedByTheNextPublisher() throws IOException {
        Set<S3PublishStep> crashed = EnumSet.noneOf(S3PublishStep.class);
        for (int n = 1; crashAfter(n, crashed); n++) {
            area(JOB).publish(manifest());
            assertPublished(JOB, manifest());
            area(JOB).publish(manifest());
            assertPublished(JOB, manifest());
            TestStore.clear(CLIENT, out);
        }
        assertThat(crashed)
                .isEqualTo(EnumSet.complementOf(
                        EnumSet.of(S3PublishStep.OLD_SUCCESS_DELETED, S3PublishStep.OLD_PART_DELETED)));
    }

    @Test
    void abortAfterAnyCrashLeavesAllOrNothing() throws IOException {
        for (int n = 1; crashAfter(n, EnumSet.noneOf(S3PublishStep.class)); n++) {
            boolean isPublished = TestStore.keys(CLIENT, out).contains("_manifest");
            assertThat(area(JOB).abort()).isEqualTo(isPublished);
            assertThat(area(JOB).abort()).isEqualTo(isPublished);
            if (isPublished) {
                assertPublished(JOB, manifest());
            } else {
                assertThat(TestStore.keys(CLIENT, out)).isEmpty();
                assertThatThrownBy(() -> area(JOB).publish(manifest())).hasMessageContaining("has ended");
                assertThat(TestStore.keys(CLIENT, out)).isEmpty();
            }
            TestStore.clear(CLIENT, out);
        }
    }

    @Test
    void nextJobFinishesAPublicationThatNobodyAborts() throws IOException {
        for (int n : new int[] {1, 3, 6}) {
            crashAfter(n, EnumSet.noneOf(S3PublishStep.class));
            assertThatThrownBy(() -> area(RIVAL).prepare(false)).hasMessageContaining("give --overwrite");
            assertPublished(JOB, manifest());
            TestStore.clear(CLIENT, out);
        }
    }

    @Test
    void nextJobClearsAPublicationWhoseUploadsHaveExpired() throws IOException {
        crashAfter(2, EnumSet.noneOf(S3PublishStep.class));
        TestStore.abortUploads(CLIENT, out);

        Manifest next = prepareJob(RIVAL);
        area(RIVAL).publish(next);

        assertPublished(RIVAL, next);
    }

    /** Prepares a job and publishes it up to the n-th step. Returns false if publishing has fewer steps. */
    private boolean crashAfter(int n, Set<S3PublishStep> crashed) throws IOException {
        prepareJob(JOB);
        AtomicInteger steps = new AtomicInteger();
        try {
            area(JOB, step -> {
                        if (steps.incrementAndGet() == n) {
                            crashed.add(step);
                            throw new Crash();
                        }
                    })
                    .publish(manifest());
            return false;
        } catch (Crash e) {
            return true;
        }
    }

    /**
     * One publisher pauses after each step in turn. A second publisher runs to completion, and then the first resumes.
     */
    @Test
    @LongForm
    void publisherThatWasOvertakenAnywhereDoesNoHarm() throws IOException {
        boolean stopped = true;
        for (int n = 1; stopped; n++) {
            prepareJob(JOB);
            int at = n;
            AtomicInteger steps = new AtomicInteger();
            area(JOB, step -> {
                        if (steps.incrementAndGet() == at) {
                            quietly(() -> area(JOB).publish(manifest()));
                        }
                    })
                    .publish(manifest());
            stopped = steps.get() >= at;
            assertPublished(JOB, manifest());
            TestStore.clear(CLIENT, out);
        }
    }

    /**
     * A publisher pauses after each step in turn. Meanwhile its job is aborted, and another job publishes to the same
     * path.
     */
    @Test
    @LongForm
    void publisherThatWakesUpAfterItsJobChangesNothing() throws IOException {
        boolean stopped = true;
        for (int n = 1; stopped; n++) {
            prepareJob(JOB);
            int at = n;
            AtomicInteger steps = new AtomicInteger();
            Manifest[] later = new Manifest[1];
            try {
                area(JOB, step -> {
                            if (steps.incrementAndGet() == at) {
                                quietly(() -> area(JOB).abort());
                                TestStore.clear(CLIENT, out); // The user deletes the output if it was published.
                                quietly(() -> {
                                    later[0] = prepareJob(RIVAL);
                                    area(RIVAL).publish(later[0]);
                                });
                            }
                        })
                        .publish(manifest());
            } catch (StorageException e) {
                assertThat(steps.get()).isGreaterThanOrEqualTo(at);
            }
            stopped = steps.get() >= at;
            if (stopped) {
                assertPublished(RIVAL, later[0]);
            }
            TestStore.clear(CLIENT, out);
        }
    }

    /**
     * Two jobs race with two publishers each, and some publishers die. One job must win, and the output must contain
     * only its parts.
     */
    @Test
    void ofTwoJobsWithOneOutputOnePublishes() throws Exception {
        race(4);
    }

    @Test
    @LongForm
    void ofTwoJobsWithOneOutputOnePublishesManyTimes() throws Exception {
        race(100);
    }

    private void race(int rounds) throws Exception {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (int round = 0; round < rounds; round++) {
                List<Manifest> manifests = List.of(prepareJob(JOB), prepareJob(RIVAL));
                CyclicBarrier together = new CyclicBarrier(4);
                List<Future<Boolean>> results = new ArrayList<>();
                for (int i = 0; i < 4; i++) {
                    Manifest manifest = manifests.get(i % 2);
                    int dies = i < 2 ? 1 + random.nextInt(8) : Integer.MAX_VALUE;
                    results.add(threads.submit(racer(together, manifest, dies)));
                }
                List<Boolean> published = new ArrayList<>();
                for (Future<Boolean> result : results) {
                    published.add(result.get());
                }
                boolean first = published.get(2);
                assertThat(published.get(3)).as("seed %d round %d", seed, round).isEqualTo(!first);
                assertThat(published.get(first ? 1 : 0)).isFalse();
                area(first ? RIVAL : JOB).abort();
                assertPublished(first ? JOB : RIVAL, manifests.get(first ? 0 : 1));
                TestStore.clear(CLIENT, out);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private Callable<Boolean> racer(CyclicBarrier together, Manifest manifest, int dies) {
        AtomicInteger steps = new AtomicInteger();
        return () -> {
            together.await();
            try {
                area(manifest.owner(), step -> {
                            if (steps.incrementAndGet() == dies) {
                                throw new Crash();
                            }
                        })
                        .publish(manifest);
                return true;
            } catch (Crash | StorageException e) {
                return false;
            }
        };
    }

    @Test
    void lostResponsesDoNotChangeTheResult() throws IOException {
        for (DroppedResponses lost : List.of(
                new DroppedResponses("PutObject", true),
                new DroppedResponses("UploadPart", true),
                new DroppedResponses("CompleteMultipartUpload", true),
                new DroppedResponses("AbortMultipartUpload", true),
                new DroppedResponses("PutObject", false),
                new DroppedResponses("CompleteMultipartUpload", false))) {
            S3Client client = TestStore.client(lost);
            Manifest manifest = prepareJob(JOB, client);
            area(JOB, client, step -> {}).publish(manifest);
            assertThat(lost.answers()).as("%s", lost).isGreaterThan(1);
            assertPublished(JOB, manifest);
            TestStore.clear(CLIENT, out);
        }
    }

    @Test
    void storeThatIgnoresConditionsIsFoundBeforeAnythingIsWritten() {
        for (String operation : List.of("PutObject", "CompleteMultipartUpload")) {
            S3Client ignorant = TestStore.client(new ExecutionInterceptor() {
                @Override
                public SdkHttpRequest modifyHttpRequest(
                        Context.ModifyHttpRequest context, ExecutionAttributes attributes) {
                    boolean isMeant =
                            context.request().getClass().getSimpleName().equals(operation + "Request");
                    return isMeant
                            ? context.httpRequest().toBuilder()
                                    .removeHeader("If-None-Match")
                                    .build()
                            : context.httpRequest();
                }
            });
            assertThatThrownBy(() -> area(JOB, ignorant, step -> {}).prepare(false))
                    .as(operation)
                    .hasMessageContaining("ignores If-None-Match")
                    .matches(e -> !((StorageException) e).retryable());
            assertThat(TestStore.keys(CLIENT, out)).isEmpty();
        }
    }

    @Test
    void marksAreFoundAlsoInHeadersWithCapitals() throws IOException {
        S3Client capitals = TestStore.client(new ExecutionInterceptor() {
            @Override
            public SdkHttpResponse modifyHttpResponse(
                    Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
                SdkHttpResponse response = context.httpResponse();
                return response.firstMatchingHeader("x-amz-meta-jangada")
                        .map(mark -> response.toBuilder()
                                .removeHeader("x-amz-meta-jangada")
                                .putHeader("X-Amz-Meta-Jangada", mark)
                                .build())
                        .orElse(response);
            }
        });
        Manifest manifest = prepareJob(JOB, capitals);
        area(JOB, capitals, step -> {}).publish(manifest);
        area(JOB, capitals, step -> {}).publish(manifest);
        assertPublished(JOB, manifest);
    }

    @Test
    void objectsOfOthersAreNeitherPublishedNorRemoved() throws IOException {
        Manifest manifest = prepareJob(JOB);
        TestStore.put(CLIENT, out + "part-r-00009", "precious");
        assertThatThrownBy(() -> area(JOB).publish(manifest))
                .hasMessageContaining("part-r-00009 is there")
                .matches(e -> !((StorageException) e).retryable());
        area(JOB).abort();
        assertThat(TestStore.keys(CLIENT, out)).containsExactly("part-r-00009");
        TestStore.clear(CLIENT, out);

        Manifest again = prepareJob(JOB);
        TestStore.put(CLIENT, out + name(1), "precious");
        assertThatThrownBy(() -> area(JOB).publish(again)).hasMessageContaining("something else has written there");
        area(JOB).abort();
        assertThat(TestStore.keys(CLIENT, out)).containsExactly(name(1));
    }

    @Test
    void attemptAfterTheEndOfItsJobFailsAndLeavesNothing() throws IOException {
        prepareJob(JOB);
        PartWriter late = area(JOB).createPart(name(0), 9);
        late.write(new byte[10], 0, 10);
        area(JOB).abort();
        assertThatThrownBy(() -> late.commit(1)).hasMessageContaining("has ended");
        late.close();
        assertThat(TestStore.keys(CLIENT, out)).isEmpty();
    }

    @Test
    void writeOnceValuesEndWithTheJob() throws Exception {
        WriteOnceStoreContract.check(area(JOB));
        Manifest manifest = prepareJob(RIVAL);
        area(RIVAL).createWriteOnce("a", new byte[1]);
        area(RIVAL).publish(manifest);
        assertPublished(RIVAL, manifest);
    }

    @Test
    void largePartIsUploadedInPieces() throws IOException {
        OutputArea area = area(JOB);
        area.prepare(false);
        byte[] bytes = new byte[17 << 20];
        new Random(5).nextBytes(bytes);
        PartSummary summary;
        try (PartWriter writer = area.createPart(name(0), 1)) {
            for (int done = 0; done < bytes.length; done += 1 << 20) {
                writer.write(bytes, done, 1 << 20);
            }
            summary = writer.commit(1);
        }
        area.publish(new Manifest(JOB, "large", List.of(summary)));
        assertThat(new Tables(new S3Storage(CLIENT)).verify(TestStore.path(out)).damages())
                .isEmpty();

        TestStore.put(CLIENT, out + name(0), "damaged");
        TestStore.put(CLIENT, out + name(1), "more");
        assertThat(new Tables(new S3Storage(CLIENT)).verify(TestStore.path(out)).damages())
                .satisfiesExactly(
                        damage -> assertThat(damage).contains(name(0), "has 7 bytes"),
                        damage -> assertThat(damage).contains(name(1), "not in the manifest"));
    }

    @Test
    void partOfSeveralFilesIsPublishedWithTheOthers() throws IOException {
        OutputArea area = area(JOB);
        area.prepare(false);
        List<PartSummary> parts = new ArrayList<>();
        for (int part = 0; part < 2; part++) {
            PartFiles files = area.createFiles(name(part), 1);
            for (String output : List.of("São Tomé", "", "BR", "BR")) {
                files.append(output, "", 1, new byte[] {'x', '\n'}, 2);
            }
            parts.add(files.commit());
            files.close();
        }
        area.createFiles(name(2), 1).close();
        area.publish(new Manifest(JOB, "by country", parts));
        assertThat(TestStore.keys(CLIENT, out))
                .containsExactly(
                        "BR/part-r-00000",
                        "BR/part-r-00001",
                        "São Tomé/part-r-00000",
                        "São Tomé/part-r-00001",
                        "_SUCCESS",
                        "_claim",
                        "_manifest",
                        "part-r-00000",
                        "part-r-00001");
        assertThat(TestStore.get(CLIENT, out + "BR/part-r-00001")).isEqualTo("x\nx\n");
        assertThat(new Tables(new S3Storage(CLIENT)).verify(TestStore.path(out)).damages())
                .isEmpty();
        assertThat(new Tables(new S3Storage(CLIENT)).verify(TestStore.path(out)).records())
                .isEqualTo(8);
        assertThat(new S3Storage(CLIENT).list(TestStore.path(out + "BR"))).hasSize(2);
    }

    @Test
    void partsOfATableWithoutRowsAreOmitted() throws IOException {
        OutputArea area = area(JOB);
        area.prepare(false);
        List<PartSummary> parts = new ArrayList<>();
        for (int part = 0; part < 2; part++) {
            try (PartFiles files = area.createFiles(name(part), 1)) {
                files.append(part == 0 ? "" : "k=1", ".csv", part, new byte[] {'a', '\n'}, 2);
                parts.add(files.commit());
            }
        }

        area.publish(new Manifest(JOB, "table", parts));

        assertThat(TestStore.keys(CLIENT, out))
                .containsExactly("_SUCCESS", "_claim", "_manifest", "k=1/part-r-00001.csv");
    }

    private Manifest prepareJob(JobIdentity job) throws IOException {
        return prepareJob(job, CLIENT);
    }

    /** Prepares a job and writes its parts. Two attempts write one of the parts. */
    private Manifest prepareJob(JobIdentity job, S3Client client) throws IOException {
        OutputArea area = area(job, client, step -> {});
        area.prepare(false);
        area.prepare(false);
        List<PartSummary> parts = new ArrayList<>();
        for (int part = 0; part < PARTS; part++) {
            write(area, job, part, 0);
            parts.add(write(area, job, part, 1));
        }
        return new Manifest(job, "word count", parts);
    }

    private static PartSummary write(OutputArea area, JobIdentity job, int part, int attempt) throws IOException {
        byte[] bytes = text(job, part).getBytes(StandardCharsets.UTF_8);
        try (PartWriter writer = area.createPart(name(part), attempt)) {
            writer.write(bytes, 0, bytes.length);
            return writer.commit(1);
        }
    }

    private static String text(JobIdentity job, int part) {
        return part == 2 ? "" : "part " + part + " of " + job;
    }

    private void assertPublished(JobIdentity job, Manifest manifest) throws IOException {
        assertThat(TestStore.keys(CLIENT, out)).containsExactly(PUBLISHED);
        for (int part = 0; part < PARTS; part++) {
            assertThat(TestStore.get(CLIENT, out + name(part))).isEqualTo(text(job, part));
        }
        assertThat(TestStore.get(CLIENT, out + "_manifest"))
                .isEqualTo(new String(ManifestJson.encode(manifest), StandardCharsets.UTF_8));
    }

    /** The result of {@link #prepareJob} for the first job. */
    private static Manifest manifest() {
        List<PartSummary> parts = new ArrayList<>();
        for (int part = 0; part < PARTS; part++) {
            byte[] bytes = text(JOB, part).getBytes(StandardCharsets.UTF_8);
            CRC32C crc = new CRC32C();
            crc.update(bytes);
            parts.add(new PartSummary(name(part), 1, 1, bytes.length, (int) crc.getValue()));
        }
        return new Manifest(JOB, "word count", parts);
    }

    private OutputArea area(JobIdentity job) throws StorageException {
        return area(job, step -> {});
    }

    private OutputArea area(JobIdentity job, S3PublishStep.Observer observer) throws StorageException {
        return area(job, CLIENT, observer);
    }

    private OutputArea area(JobIdentity job, S3Client client, S3PublishStep.Observer observer) throws StorageException {
        return new S3Storage(client).output(TestStore.path(out), job, observer);
    }

    /** Runs code with checked exceptions inside an observer. */
    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }

    private static void quietly(Work work) {
        try {
            work.run();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String name(int part) {
        return "part-r-0000" + part;
    }
}
