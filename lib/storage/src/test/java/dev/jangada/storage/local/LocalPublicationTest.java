package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.OutputVerification;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.fs.DurableFiles;
import dev.jangada.storage.fs.FileTrees;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.table.Tables;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests publishers that crash, race and resume at every step. The job writes single-file parts, and one part with named
 * outputs.
 */
public class LocalPublicationTest {

    private static final int PARTS = 3;
    /** The named outputs to which the last part writes. The empty name is the output directory itself. */
    private static final List<String> OUTPUTS = List.of("", "BR", "São Tomé");
    /** The entries of the output directory after the job. {@code OLD} lists those before the job. */
    private static final String[] PUBLISHED = {
        "BR", "São Tomé", "_SUCCESS", "_manifest", name(0), name(1), name(2), name(PARTS)
    };

    private static final String[] OLD = {"BR", "PT", "_SUCCESS", "_manifest"};
    private static final JobIdentity JOB = new JobIdentity("c1", "life-1", "job-2");
    private static final JobIdentity EARLIER = new JobIdentity("c1", "life-1", "job-1");
    private static final JobIdentity LATER = new JobIdentity("c1", "life-1", "job-10");

    @TempDir
    private Path temporary;

    private Path directory;
    private Path output;

    /** The committed summary of the part that has several files. */
    private PartSummary listed = new PartSummary(PartNames.list(name(PARTS)), 1, 0, 0, 0);

    @BeforeEach
    void chooseOutput() throws IOException {
        directory = directory(temporary);
        output = directory.resolve("out");
    }

    /** Returns an empty directory that will be the output's parent. */
    protected Path directory(Path onThisMachine) throws IOException {
        return onThisMachine;
    }

    /** The number of rounds in which publishers race. */
    protected int rounds() {
        return 50;
    }

    /** Simulates the death of a publisher. It is an Error so that production code does not handle it. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anyCrashIsHealedByTheNextPublisher(boolean overwrite) throws IOException {
        Set<PublishStep> crashed = EnumSet.noneOf(PublishStep.class);
        for (int n = 1; crashAfter(n, overwrite, crashed); n++) {
            area().publish(manifest());
            assertPublished();
            area().publish(manifest());
            assertPublished();
            FileTrees.delete(output);
        }
        assertPublished();
        Set<PublishStep> expected = EnumSet.allOf(PublishStep.class);
        expected.remove(PublishStep.TRASH_LEFT);
        expected.removeAll(EnumSet.range(PublishStep.MERGE_STARTED, PublishStep.NEW_UNMASKED));
        if (!overwrite) {
            expected.remove(PublishStep.OLD_MOVED_ASIDE);
        }
        assertThat(crashed).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void abortAfterAnyCrashLeavesTheOldOutputOrTheNew(boolean overwrite) throws IOException {
        for (int n = 1; crashAfter(n, overwrite, EnumSet.noneOf(PublishStep.class)); n++) {
            assertThat(area().abort()).isEqualTo(Files.exists(output.resolve(name(0))));
            if (overwrite && ManifestJson.ownerOf(output).equals(Optional.of(EARLIER))) {
                assertThat(names(output)).containsExactly(OLD);
            } else if (overwrite || Files.exists(output)) {
                assertThat(names(output)).containsExactly(PUBLISHED);
            }
            assertThat(names(directory)).isSubsetOf("out");
            FileTrees.delete(output);
        }
    }

    /** Prepares a job and publishes it up to the n-th step. Returns false if publishing has fewer steps. */
    private boolean crashAfter(int n, boolean overwrite, Set<PublishStep> crashed) throws IOException {
        prepareJob(overwrite);
        int[] steps = {0};
        try {
            area(step -> {
                        if (++steps[0] == n) {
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
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void publisherThatWasOvertakenAnywhereDoesNoHarm(boolean overwrite) throws IOException {
        boolean stopped = true;
        for (int n = 1; stopped; n++) {
            prepareJob(overwrite);
            int at = n;
            int[] steps = {0};
            area(step -> {
                        if (++steps[0] == at) {
                            publishQuietly();
                        }
                    })
                    .publish(manifest());
            stopped = steps[0] >= at;
            assertPublished();
            FileTrees.delete(output);
        }
    }

    /**
     * A publisher sees an old output and pauses. It resumes after a second publisher has found no old output and has
     * published.
     */
    @Test
    void stalePublisherCannotMoveAPublishedOutputAside() throws IOException {
        prepareJob(true);
        FileTrees.delete(output);
        OutputLayout layout = OutputLayout.of(output, output.toString(), JOB);
        List<PublishStep> tried = new ArrayList<>();

        area(step -> {
                    if (EnumSet.range(PublishStep.RENAMED, PublishStep.CLEANED).contains(step)) {
                        tried.add(step);
                        assertThatThrownBy(() -> DurableFiles.rename(
                                        output,
                                        StagingLayout.old(layout.staging().replaceable())))
                                .isInstanceOf(IOException.class);
                    }
                })
                .publish(manifest());

        assertThat(tried).hasSize(4);
        assertPublished();
    }

    @Test
    void zombiePublisherDoesNotBringADeletedOutputBack() throws IOException {
        prepareJob(false);
        area().publish(manifest());
        FileTrees.delete(output);

        assertThatThrownBy(() -> area().publish(manifest())).hasMessageContaining("the job has ended");
        assertThat(output).doesNotExist();
    }

    @Test
    void zombiePublisherDoesNotReplaceTheOutputOfALaterJob() throws IOException {
        prepareJob(false);
        area().publish(manifest());
        Storage storage = Storages.byPath();
        OutputArea later = storage.output(output.toString(), LATER);
        later.prepare(true);
        later.publish(new Manifest(LATER, "other", List.of()));

        assertThatThrownBy(() -> area().publish(manifest())).isInstanceOf(StorageException.class);
        assertThat(names(output)).containsExactly("_SUCCESS", "_manifest");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Slow
    void publishersAtTheSameTimeAllSucceed(boolean overwrite) throws Exception {
        int publishers = 4;
        ExecutorService threads = Executors.newFixedThreadPool(publishers);
        try {
            for (int round = 0; round < rounds(); round++) {
                prepareJob(overwrite);
                CyclicBarrier together = new CyclicBarrier(publishers);
                Callable<String> publisher = () -> {
                    together.await();
                    area().publish(manifest());
                    return "published";
                };
                List<Future<String>> results = new ArrayList<>();
                for (int i = 0; i < publishers; i++) {
                    results.add(threads.submit(publisher));
                }
                for (Future<String> result : results) {
                    assertThat(result.get()).isEqualTo("published");
                }
                assertPublished();
                FileTrees.delete(output);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void fileAddedToTheOldOutputIsKept() throws IOException {
        prepareJob(true);
        Files.writeString(output.resolve("notes.txt"), "precious");

        assertThatThrownBy(() -> area().publish(manifest()))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("holds notes.txt, which its manifest does not name")
                .matches(e -> !((StorageException) e).retryable());
        assertThatThrownBy(() -> area().publish(manifest())).hasMessageContaining("something else was created");
        assertThat(names(output)).containsExactly("BR", "PT", "_SUCCESS", "_manifest", "notes.txt");
        area().abort();
        assertThat(names(output)).containsExactly("BR", "PT", "_SUCCESS", "_manifest", "notes.txt");
        assertThat(names(directory)).containsExactly("out");
    }

    @Test
    void partOfTheOldOutputThatWasChangedWithoutGrowingIsKept() throws IOException {
        prepareJob(false);
        area().publish(manifest());
        Path part = output.resolve(name(0));
        do {
            flipBit(part, 0);
            flipBit(part, 1);
            flipBit(part, 1);
        } while (Files.getLastModifiedTime(part).compareTo(Files.getLastModifiedTime(output.resolve("_SUCCESS"))) <= 0
                || Files.readString(part).equals(text(0)));
        assertThatThrownBy(() -> later().prepare(true)).hasMessageContaining(name(0) + " was changed");
        flipBit(part, 0);
        later().prepare(true);
        later().abort();
    }

    /** The old output cannot be restored while its path is occupied. It is kept, and restored later. */
    @Test
    void foreignFilesAreNeverDeleted() throws IOException {
        prepareJob(true);
        Files.writeString(output.resolve("notes.txt"), "precious");
        OutputArea publisher = area(step -> {
            if (step == PublishStep.OLD_MOVED_ASIDE) {
                createDirectoryWithAFile(output);
            }
        });

        assertThatThrownBy(() -> publisher.publish(manifest())).hasMessageContaining("(it is now in ");
        area().abort();
        assertThat(names(output)).containsExactly("new.txt");
        FileTrees.delete(output);
        assertThatThrownBy(() -> later().prepare(true)).hasMessageContaining("holds notes.txt");
        assertThat(names(output)).containsExactly("BR", "PT", "_SUCCESS", "_manifest", "notes.txt");
    }

    @Test
    void oldOutputIsKeptAsLongAsNothingHasReplacedIt() throws IOException {
        prepareJob(true);
        OutputArea publisher = area(step -> {
            if (step == PublishStep.OLD_MOVED_ASIDE) {
                createDirectoryWithAFile(output);
            }
        });

        assertThatThrownBy(() -> publisher.publish(manifest())).hasMessageContaining("something else was created");
        area().abort();
        assertThat(names(output)).containsExactly("new.txt");
        FileTrees.delete(output);
        later().prepare(true);
        assertThat(names(output)).containsExactly(OLD);
    }

    @Test
    void strangeFileAmongThePartsIsNotPublished() throws IOException {
        prepareJob(false);
        Path strange = OutputLayout.of(output, output.toString(), JOB)
                .staging()
                .complete()
                .resolve("part-r-00007");
        Files.writeString(strange, "of another job");

        assertThatThrownBy(() -> area().publish(manifest())).hasMessageContaining("part-r-00007 is there, which");
        assertThat(output).doesNotExist();
    }

    @Test
    @Tag("scenario:storage-bit-flip-part")
    void partThatWasDamagedBeforeItWasPublishedIsNotPublished() throws IOException {
        prepareJob(false);
        Path staged = OutputLayout.of(output, output.toString(), JOB).staging().attempt(name(1), 1);
        FileTime verified = Files.getLastModifiedTime(staged.resolveSibling(staged.getFileName() + ".verified"));
        flipBit(staged, 3);
        while (Files.getLastModifiedTime(staged).compareTo(verified) <= 0) { // The file system's clock is coarse.
            Files.write(staged, Files.readAllBytes(staged));
        }

        assertThatThrownBy(() -> area().publish(manifest()))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(name(1))
                .hasMessageContaining("damaged")
                .hasMessageContaining("attempt 1")
                .matches(e -> !((StorageException) e).retryable());
        assertThat(output).doesNotExist();
    }

    @Test
    void writeOnceValuesEndWithTheJob() throws Exception {
        WriteOnceStoreContract.check(area());
        assertThat(names(directory)).isEmpty();
    }

    @Test
    void verificationNamesEveryDamagedFile() throws IOException {
        prepareJob(false);
        area().publish(manifest());
        Storage storage = Storages.byPath();
        OutputVerification intact = new Tables(storage).verify(output.toString());
        assertThat(intact.damages()).isEmpty();
        assertThat(intact.isIntact()).isTrue();
        assertThat(intact.job()).isEqualTo("job-2");
        assertThat(intact.records()).isEqualTo(PARTS + OUTPUTS.size());

        flipBit(output.resolve(name(0)), 0);
        Files.delete(output.resolve(name(1)));
        Files.writeString(output.resolve(name(2)), text(2) + "more");
        Files.delete(output.resolve("_SUCCESS"));
        Files.writeString(output.resolve("part-r-00009"), "not ours");
        Files.writeString(output.resolve("BR/part-r-00009"), "not ours");
        flipBit(output.resolve("BR").resolve(name(PARTS)), 0);
        assertThat(new Tables(storage).verify(output.toString()).damages())
                .satisfiesExactly(
                        damage -> assertThat(damage).contains(name(0), "checksum"),
                        damage -> assertThat(damage).contains("there is no file", name(1)),
                        damage -> assertThat(damage).contains(name(2), "bytes"),
                        damage -> assertThat(damage).contains("BR/" + name(PARTS), "checksum"),
                        damage -> assertThat(damage).contains("_SUCCESS"),
                        damage -> assertThat(damage).contains("BR/part-r-00009", "not in the manifest"),
                        damage -> assertThat(damage).contains("part-r-00009", "not in the manifest"));
    }

    @Test
    @Tag("scenario:storage-bit-flip-part")
    void verificationNoticesADamagedManifest() throws IOException {
        prepareJob(false);
        area().publish(manifest());
        Path file = output.resolve("_manifest");
        int parts = Files.readString(file).indexOf("\"parts\"");
        for (int at = parts; at < Files.size(file); at++) {
            flipBit(file, at);
            assertThatThrownBy(() -> {
                        OutputVerification found = new Tables(Storages.byPath()).verify(output.toString());
                        if (!found.isIntact()) {
                            throw StorageException.permanent("noticed");
                        }
                    })
                    .as("byte %d", at)
                    .isInstanceOf(StorageException.class);
            flipBit(file, at);
        }
        assertThatThrownBy(() -> new Tables(Storages.byPath()).verify(directory.toString()))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("no output of a job");
    }

    @Test
    void checkpointsEndWithTheJob() throws IOException {
        prepareJob(false);
        StoredFilesContract.use(area());
        area().publish(manifest());
        StoredFilesContract.assertOver(area());
        assertPublished();
    }

    @Test
    void tableIsReplacedWhereverASecondPublisherOvertakesTheFirst() throws IOException {
        int[] steps = {0};
        for (int n = 1; steps[0] >= n - 1; n++) {
            JobIdentity job = new JobIdentity("c1", "life-1", "job-" + n);
            OutputLayout layout = OutputLayout.of(output, output.toString(), job);
            OutputArea second = new LocalOutputArea(layout, step -> {});
            second.prepare(true);
            List<PartSummary> parts = new ArrayList<>();
            for (int part = 0; part < PARTS; part++) {
                try (PartWriter writer = second.createPart(name(part) + ".csv", 1)) {
                    writer.write(new byte[] {'a', '\n'}, 0, 2);
                    parts.add(writer.commit(part % 2));
                }
            }
            Manifest manifest = new Manifest(job, "table", parts);
            int pause = n;
            steps[0] = 0;
            new LocalOutputArea(layout, step -> {
                        if (++steps[0] == pause) {
                            assertThatCode(() -> second.publish(manifest)).doesNotThrowAnyException();
                        }
                    })
                    .publish(manifest);

            assertThat(names(output)).containsExactly("_SUCCESS", "_manifest", name(1) + ".csv");
            assertThat(ManifestJson.ownerOf(output)).contains(job);
            assertThat(new Tables(Storages.byPath()).verify(output.toString()).damages())
                    .isEmpty();
        }
        Path manifest = output.resolve("_manifest");
        Files.delete(manifest.resolve(names(manifest).get(0)));
        assertThatThrownBy(() -> Storages.byPath().list(output.toString(), "out"))
                .hasMessageContaining("is still being copied");
        assertThatThrownBy(() -> later().prepare(true)).hasMessageContaining("_manifest is damaged");
    }

    private static void flipBit(Path file, int at) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[at] ^= 1;
        Files.write(file, bytes);
    }

    private void prepareJob(boolean overwrite) throws IOException {
        if (overwrite) {
            List<PartSummary> old = new ArrayList<>();
            for (String name : List.of("BR", "PT")) {
                Files.createFile(Files.createDirectories(output.resolve(name)).resolve(name(0)));
                old.add(new PartSummary(PartNames.file(name, name(0)), 0, 0, 0, 0));
            }
            Files.write(output.resolve("_manifest"), ManifestJson.encode(new Manifest(EARLIER, "old", old)));
            Files.writeString(output.resolve("_SUCCESS"), "");
        }
        OutputArea area = area();
        area.prepare(overwrite);
        for (int part = 0; part < PARTS; part++) {
            byte[] bytes = text(part).getBytes(StandardCharsets.UTF_8);
            try (PartWriter writer = area.createPart(name(part), 1)) {
                writer.write(bytes, 0, bytes.length);
                assertThat(writer.commit(1)).isEqualTo(summary(part));
            }
        }
        byte[] bytes = text(PARTS).getBytes(StandardCharsets.UTF_8);
        try (PartFiles files = area.createFiles(name(PARTS), 1)) {
            for (String name : OUTPUTS) {
                files.append(name, "", 1, bytes, bytes.length);
            }
            listed = files.commit();
        }
    }

    private void assertPublished() throws IOException {
        assertThat(names(directory)).containsExactly("out");
        assertThat(names(output)).containsExactly(PUBLISHED);
        for (int part = 0; part < PARTS; part++) {
            assertThat(output.resolve(name(part))).hasContent(text(part));
        }
        List<PartSummary> files = new ArrayList<>(List.of(summary(0), summary(1), summary(2)));
        for (String name : OUTPUTS) {
            assertThat(output.resolve(name).resolve(name(PARTS))).hasContent(text(PARTS));
            files.add(summary(PartNames.file(name, name(PARTS)), PARTS));
        }
        assertThat(Files.readAllBytes(output.resolve("_manifest")))
                .isEqualTo(ManifestJson.encode(new Manifest(JOB, "word count", files)));
    }

    private OutputArea later() throws StorageException {
        return Storages.byPath().output(output.toString(), LATER);
    }

    private static void createDirectoryWithAFile(Path directory) {
        try {
            Files.createDirectory(directory);
            Files.writeString(directory.resolve("new.txt"), "new");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void publishQuietly() {
        try {
            area().publish(manifest());
        } catch (StorageException e) {
            throw new AssertionError(e);
        }
    }

    private OutputArea area() throws StorageException {
        return area(step -> {});
    }

    private OutputArea area(PublishStep.Observer observer) throws StorageException {
        return new LocalOutputArea(OutputLayout.of(output, output.toString(), JOB), observer);
    }

    private Manifest manifest() {
        return new Manifest(JOB, "word count", List.of(summary(0), summary(1), summary(2), listed));
    }

    private static PartSummary summary(int part) {
        return summary(name(part), part);
    }

    private static PartSummary summary(String name, int part) {
        byte[] bytes = text(part).getBytes(StandardCharsets.UTF_8);
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return new PartSummary(name, 1, 1, bytes.length, (int) crc.getValue());
    }

    private static String text(int part) {
        return "text of part " + part + "\n";
    }

    private static String name(int part) {
        return "part-r-0000" + part;
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.map(child -> child.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }
}
