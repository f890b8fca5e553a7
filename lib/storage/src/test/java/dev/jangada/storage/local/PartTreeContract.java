package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartTree;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The contract of {@link OutputArea#createTree} and {@link OutputArea#withOtherFiles} in every storage. */
public abstract class PartTreeContract {

    protected static final JobIdentity JOB = new JobIdentity("c1", "life-1", "job-2");
    private static final JobIdentity LATER = new JobIdentity("c1", "life-1", "job-3");
    private static final Map<String, String> OTHER = Map.of("_partition.lst", "keys", "old/notes", "precious");
    private static final Map<String, String> OF_MAP = Map.of("old/added", "a", "_metadata", "m");
    private static final Map<String, String> OF_REDUCE = Map.of("part-00000", "p", "new/x/data", "d", "_metadata", "m");

    protected abstract Storage storage();

    /** Returns the output path, which does not exist when a test starts. */
    protected abstract String output();

    /** Returns the area of {@link #JOB}, which runs an action after each step of a publication. */
    protected abstract OutputArea observed(Runnable afterStep) throws IOException;

    /** Resolves the location of a tree. */
    protected abstract Path resolve(String location) throws IOException;

    /** Writes a file directly into the output. */
    protected abstract void put(String name, String content) throws IOException;

    /** Deletes a file from the output, if it exists. */
    protected abstract void delete(String name) throws IOException;

    /** Returns the content of all files in the output by relative path, except for the private files of jobs. */
    protected abstract Map<String, String> files() throws IOException;

    /** Deletes the output directory. */
    protected abstract void clear() throws IOException;

    /** Simulates the death of a publisher. It is an Error so that production code does not handle it. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    @Test
    void filesArePublishedUnderTheirOwnPaths() throws IOException {
        Map<String, String> kept = Map.of(
                "part-r-00000/data", "values",
                "part-r-00000/index", "",
                "_logs/_SUCCESS", "nested",
                ".alone.crc", "not a checksum file",
                "country=BR/a b%20+-r-00001.gz", "zipped",
                "São Tomé/日本", "text");
        Map<String, String> written = new TreeMap<>(kept);
        written.putAll(Map.of("_SUCCESS", "x", "._SUCCESS.crc", "x", "part-r-00000/.data.crc", "x"));
        OutputArea area = prepared(area(JOB));
        write(area, "part-m-00000", 1, Map.of("of-a-lost-attempt", "x"));
        PartSummary map = write(area, "part-m-00000", 2, Map.of("part-00000", "mapped"));
        PartSummary reduce = write(area, "part-r-00000", 1, written);
        assertThat(reduce.name()).startsWith("part-r-00000.");
        assertThat(reduce.records()).isEqualTo(7);
        assertThat(files()).isEmpty();

        area.publish(manifest(map, reduce));

        assertPublished(List.of(kept, Map.of("part-00000", "mapped")));
        assertThat(new Tables(storage()).verify(output()))
                .isEqualTo(new OutputVerification("job-2", 7, 14, map.bytes() + reduce.bytes(), List.of()));
        assertThat(storage().list(output(), output()))
                .extracting(InputFile::displayName)
                .contains(output() + "/part-00000", output() + "/part-r-00000/data");
    }

    @Test
    void treeWithoutFilesIsNoPart() throws IOException {
        OutputArea area = prepared(area(JOB));
        try (PartTree tree = area.createTree("part-m-00000", 1)) {
            Path directory = resolve(tree.location());
            Files.createDirectories(directory.resolve("empty/too"));
            Files.writeString(directory.resolve("_SUCCESS"), "");
            assertThat(tree.commit(0)).isEmpty();
            assertThat(Files.exists(directory)).isFalse();
        }
        Path discarded;
        try (PartTree tree = area.createTree("part-m-00001", 1)) {
            discarded = fill(tree, Map.of("a/b", "x"));
        }
        assertThat(Files.exists(discarded)).isFalse();
        area.publish(manifest());
        assertPublished(List.of());
        assertRefused(() -> area.createTree("part-m-00002", 1), "has ended");
    }

    @Test
    void reservedAndUnsafeNamesAreRefused() throws IOException {
        OutputArea area = prepared(area(JOB));
        for (String name : List.of("_manifest", "_claim", "_SUCCESS/x", ".jangada-x/job", "a\\b", "a\nb")) {
            assertRefused(() -> write(area, "part-m-00000", 1, Map.of(name, "x")), "choose another name");
        }
        area.abort();
    }

    @Test
    void equalFilesOfTwoPartsArePublishedOnce() throws IOException {
        OutputArea area = prepared(area(JOB));
        area.publish(manifest(write(area, "part-m-00000", 1, OF_MAP), write(area, "part-m-00001", 1, OF_MAP)));
        assertPublished(List.of(OF_MAP));
        assertThat(new Tables(storage()).verify(output()))
                .isEqualTo(new OutputVerification("job-2", 2, 14, 2, List.of()));
    }

    @Test
    void conflictingPathsFailBeforeAnythingIsVisible() throws IOException {
        OutputArea area = prepared(area(JOB));
        PartSummary file = write(area, "part-m-00000", 1, Map.of("a/same", "1"));
        PartSummary different = write(area, "part-m-00001", 1, Map.of("a/same", "2"));
        PartSummary below = write(area, "part-m-00002", 1, Map.of("a/same/b/c", "1"));
        assertRefused(() -> area.publish(manifest(file, different)), "a/same", "part-m-00000", "part-m-00001");
        assertRefused(() -> area.publish(manifest(file, below)), "a/same", "part-m-00000", "part-m-00002");
        assertRefused(() -> area.publish(manifest(below, file)), "a/same", "part-m-00000", "part-m-00002");
        assertThat(files()).isEmpty();
        assertThat(area.abort()).isFalse();
    }

    @Test
    void otherFilesMayAppearWhileTheJobRuns() throws IOException {
        OutputArea area = prepared(area(JOB).withOtherFiles());
        put("reduce-out", "3.14");
        put("_SUCCESS", "");
        area.publish(manifest());
        assertPublished(List.of(Map.of("reduce-out", "3.14")));
        assertRefused(() -> area(LATER).withOtherFiles().prepare(false), "_manifest of another job");
    }

    @Test
    void manifestOfAnotherJobFailsThePublication() throws IOException {
        Manifest manifest = prepareWithOtherFiles();
        put("_manifest", "{\"cluster\": \"c2\", \"job\": \"job-1\"}");
        Map<String, String> before = files();
        assertRefused(() -> area(JOB).withOtherFiles().publish(manifest), "manifest of another job");
        assertThat(area(JOB).withOtherFiles().abort()).isFalse();
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void anyCrashAmongOtherFilesIsHealedByTheNextPublisher() throws IOException {
        for (int n = 1; ; n++) {
            Manifest manifest = prepareWithOtherFiles();
            if (!crashAfter(n, manifest)) {
                assertThat(n).isGreaterThan(8);
                return;
            }
            if (files().containsKey("_SUCCESS")) {
                assertThat(files()).containsAllEntriesOf(OF_MAP).containsAllEntriesOf(OF_REDUCE);
            }
            area(JOB).withOtherFiles().publish(manifest);
            assertPublished(List.of(OTHER, OF_MAP, OF_REDUCE));
            clear();
        }
    }

    @Test
    void abortAfterAnyCrashKeepsTheOtherFiles() throws IOException {
        boolean crashed = true;
        for (int n = 1; crashed; n++) {
            Manifest manifest = prepareWithOtherFiles();
            crashed = crashAfter(n, manifest);
            boolean isPublished = files().containsKey("_manifest");
            assertThat(area(JOB).withOtherFiles().abort()).isEqualTo(isPublished);
            Map<String, String> after = files();
            if (isPublished) {
                assertPublished(List.of(OTHER, OF_MAP, OF_REDUCE));
            } else {
                assertRefused(() -> area(JOB).withOtherFiles().publish(manifest), "has ended");
                assertThat(files()).isEqualTo(after).containsAllEntriesOf(OTHER);
            }
            clear();
        }
    }

    @Test
    void publishersAmongOtherFilesAllSucceed() throws Exception {
        int publishers = 4;
        ExecutorService threads = Executors.newFixedThreadPool(publishers);
        try {
            for (int round = 0; round < rounds(); round++) {
                Manifest manifest = prepareWithOtherFiles();
                CyclicBarrier together = new CyclicBarrier(publishers);
                Callable<String> publisher = () -> {
                    together.await();
                    area(JOB).withOtherFiles().publish(manifest);
                    return "published";
                };
                for (Future<String> result : threads.invokeAll(Collections.nCopies(publishers, publisher))) {
                    assertThat(result.get()).isEqualTo("published");
                }
                assertMerged();
                clear();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** The number of rounds in which publishers race. */
    protected int rounds() {
        return 3;
    }

    /**
     * A publisher pauses after each step in turn. Meanwhile a second one finishes, the user deletes the output, and a
     * later job writes there. Its client deletes the manifest.
     */
    @Test
    void delayedPublisherAndAbortDoNotChangeALaterOutput() throws IOException {
        Map<String, String> later = Map.of("part-00000", "later", "old/added", "later");
        AtomicInteger steps = new AtomicInteger();
        for (int n = 1; steps.get() >= n - 1; n++) {
            Manifest manifest = prepareWithOtherFiles();
            int at = n;
            steps.set(0);
            try {
                observed(() -> {
                            if (steps.incrementAndGet() == at) {
                                finishAndReplace(manifest, later);
                            }
                        })
                        .withOtherFiles()
                        .publish(manifest);
            } catch (StorageException e) {
                assertThat(steps.get()).isGreaterThanOrEqualTo(at);
            }
            if (steps.get() >= at) {
                area(JOB).withOtherFiles().abort();
                assertThat(files()).isEqualTo(later);
            }
            clear();
        }
    }

    private void finishAndReplace(Manifest manifest, Map<String, String> later) {
        try {
            area(JOB).withOtherFiles().publish(manifest);
            assertPublished(List.of(OTHER, OF_MAP, OF_REDUCE));
            clear();
            OutputArea area = prepared(area(LATER).withOtherFiles());
            area.publish(new Manifest(LATER, "later", List.of(write(area, "part-r-00000", 1, later))));
            for (String name : List.of("_claim", "_manifest", "_SUCCESS")) {
                delete(name);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Publishes up to the n-th step. Returns false if publishing has fewer steps. */
    private boolean crashAfter(int n, Manifest manifest) throws IOException {
        AtomicInteger steps = new AtomicInteger();
        try {
            observed(() -> {
                        if (steps.incrementAndGet() == n) {
                            throw new Crash();
                        }
                    })
                    .withOtherFiles()
                    .publish(manifest);
            return false;
        } catch (Crash e) {
            return true;
        }
    }

    /** Prepares a job in a directory that has other files, and writes its parts. */
    protected Manifest prepareWithOtherFiles() throws IOException {
        for (Map.Entry<String, String> file : OTHER.entrySet()) {
            put(file.getKey(), file.getValue());
        }
        OutputArea area = prepared(area(JOB).withOtherFiles());
        return manifest(write(area, "part-m-00000", 1, OF_MAP), write(area, "part-r-00000", 1, OF_REDUCE));
    }

    /** Checks the result of publishing {@link #prepareWithOtherFiles}. */
    protected void assertMerged() throws IOException {
        assertPublished(List.of(OTHER, OF_MAP, OF_REDUCE));
    }

    private void assertPublished(List<Map<String, String>> groups) throws IOException {
        Map<String, String> expected = new TreeMap<>(Map.of("_SUCCESS", ""));
        groups.forEach(expected::putAll);
        Map<String, String> found = new TreeMap<>(files());
        assertThat(found.remove("_manifest")).contains(JOB.job());
        found.remove("_claim");
        assertThat(found).isEqualTo(expected);
    }

    protected static void assertRefused(ThrowingCallable call, String... words) {
        assertThatThrownBy(call)
                .isInstanceOf(StorageException.class)
                .hasMessageContainingAll(words)
                .matches(e -> !((StorageException) e).retryable());
    }

    protected OutputArea area(JobIdentity job) throws StorageException {
        return storage().output(output(), job);
    }

    protected static OutputArea prepared(OutputArea area) throws StorageException {
        area.prepare(false);
        return area;
    }

    protected static Manifest manifest(PartSummary... parts) {
        return new Manifest(JOB, "hadoop", List.of(parts));
    }

    private PartSummary write(OutputArea area, String part, int attempt, Map<String, String> files) throws IOException {
        try (PartTree tree = area.createTree(part, attempt)) {
            fill(tree, files);
            return tree.commit(7).orElseThrow();
        }
    }

    /** Writes files as Hadoop does, which creates missing parent directories. Returns the tree's directory. */
    protected Path fill(PartTree tree, Map<String, String> files) throws IOException {
        Path directory = resolve(tree.location());
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return directory;
    }
}
