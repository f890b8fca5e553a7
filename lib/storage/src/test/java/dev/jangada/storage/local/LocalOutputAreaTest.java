package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalOutputAreaTest {

    @TempDir
    private Path directory;

    private Path parent;
    private Path output;
    private OutputArea area;

    @BeforeEach
    void createArea() throws StorageException {
        parent = directory.resolve("a/b");
        output = parent.resolve("out");
        area = area(output, "job-1");
    }

    @Test
    void publishesTheWinnersAndNothingElse() throws IOException {
        area.prepare(false);
        write(area, 0, 1, "loser\n");
        PartSummary winner = write(area, 0, 2, "hello\nworld\n");
        PartSummary empty = write(area, 1, 1, "");

        area.publish(manifest(winner, empty));

        assertThat(names(output)).containsExactly("_SUCCESS", "_manifest", "part-r-00000", "part-r-00001");
        assertThat(output.resolve("part-r-00000")).hasContent("hello\nworld\n");
        assertThat(output.resolve("_SUCCESS")).isEmptyFile();
        assertThat(output.resolve("_manifest")).content().isEqualToNormalizingNewlines("""
                {
                  "format" : 1,
                  "cluster" : "c1",
                  "incarnation" : "life-of-job-1",
                  "job" : "job-1",
                  "owner" : "",
                  "definition" : "word count",
                  "records" : 2,
                  "bytes" : 12,
                  "tables" : [ ],
                  "parts" : [
                    {
                      "name" : "part-r-00000",
                      "records" : 2,
                      "bytes" : 12,
                      "crc32c" : "%08x"
                    },
                    {
                      "name" : "part-r-00001",
                      "records" : 0,
                      "bytes" : 0,
                      "crc32c" : "00000000"
                    }
                  ]
                }
                """.formatted(winner.crc32c()));
        assertThat(names(parent)).containsExactly("out");
    }

    @Test
    void outputInTheDirectoryOfAWorkerIsRefused() throws IOException {
        Path worker = directory.resolve("w1");
        Files.createDirectories(worker.resolve("epochs"));
        Files.createFile(worker.resolve("worker.marker"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), worker.resolve("epochs"));

        for (Path inside : List.of(worker.resolve("epochs/new/out"), link.resolve("out"))) {
            assertThatThrownBy(() -> area(inside, "job-2").prepare(false))
                    .hasMessageContaining("the directory of a worker");
        }
        assertThat(worker.resolve("epochs")).isEmptyDirectory();
    }

    @Test
    void nothingIsVisibleBeforePublication() throws IOException {
        area.prepare(false);
        write(area, 0, 1, "hello\n");

        assertThat(output).doesNotExist();
    }

    @Test
    void outputWithoutPartsIsFine() throws IOException {
        area.prepare(false);
        area.publish(manifest());

        assertThat(names(output)).containsExactly("_SUCCESS", "_manifest");
    }

    @Test
    void partsAreCountedAndSummed() throws IOException {
        area.prepare(false);
        byte[] megabyte = new byte[1 << 20];
        PartSummary summary;
        try (PartWriter writer = area.createPart("part-m-00003", 7)) {
            writer.write(megabyte, 0, megabyte.length);
            writer.write("123456789".getBytes(StandardCharsets.US_ASCII), 0, 9);
            summary = writer.commit(5);
        }

        assertThat(summary.bytes()).isEqualTo(megabyte.length + 9);
        assertThat(summary)
                .extracting(PartSummary::name, PartSummary::attempt, PartSummary::records)
                .containsExactly("part-m-00003", 7, 5L);
        try (PartWriter writer = area.createPart("part-m-00004", 7)) {
            writer.write("x123456789".getBytes(StandardCharsets.US_ASCII), 1, 9);
            assertThat(writer.commit(1).crc32c())
                    .as("the check value of CRC32C")
                    .isEqualTo(0xE3069283);
        }
    }

    @Test
    void closingWithoutCommitDiscards() throws IOException {
        area.prepare(false);
        try (PartWriter writer = area.createPart("part-r-00000", 1)) {
            writer.write(new byte[10], 0, 10);
        }

        assertThat(names(staging().resolve("attempts"))).isEmpty();
    }

    @Test
    void attemptNumberIsUsedOnce() throws IOException {
        area.prepare(false);
        write(area, 0, 1, "x");

        assertThatThrownBy(() -> area.createPart("part-r-00000", 1))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("was started before");
    }

    @Test
    @Tag("scenario:input-output-exists")
    void existingOutputIsRefusedUnlessEmpty() throws IOException {
        Files.createDirectories(output);
        area.prepare(false);
        area.abort();
        area.prepare(false);
        area.publish(manifest());

        assertThatThrownBy(() -> area(output, "job-2").prepare(false))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("out exists; give --overwrite");
        assertThat(names(parent)).containsExactly("out");
    }

    @Test
    void emptyDirectoryIsReplaced() throws IOException {
        Files.createDirectories(output);
        area.prepare(false);
        area.publish(manifest(write(area, 0, 1, "x\n")));

        assertThat(names(output)).contains("_SUCCESS");
    }

    @Test
    void directoryThatIsReplacedStaysPrivate() throws IOException {
        Set<PosixFilePermission> ownerOnly = PosixFilePermissions.fromString("rwx------");
        Files.setPosixFilePermissions(Files.createDirectories(output), ownerOnly);
        area.prepare(true);

        area.publish(manifest(write(area, 0, 1, "x\n")));

        assertThat(Files.getPosixFilePermissions(output)).isEqualTo(ownerOnly);
    }

    @Test
    void overwriteKeepsTheOldOutputUntilPublication() throws IOException {
        OutputArea earlier = area(output, "job-0");
        earlier.prepare(false);
        earlier.publish(new Manifest(identity("job-0"), "word count", List.of(write(earlier, 9, 1, "old\n"))));
        area.prepare(true);
        PartSummary part = write(area, 0, 1, "x\n");
        assertThat(names(output)).containsExactly("_SUCCESS", "_manifest", "part-r-00009");

        area.publish(manifest(part));

        assertThat(names(output)).containsExactly("_SUCCESS", "_manifest", "part-r-00000");
        assertThat(names(parent)).containsExactly("out");
    }

    /** The directory holds unrelated files, a nested output, or a part that was changed after publication. */
    @ParameterizedTest
    @ValueSource(strings = {"photo.jpg", "part-r-00000", "nested/_SUCCESS", "_logs"})
    void foreignFilesAreNotOverwritten(String name) throws IOException {
        area.prepare(false);
        area.publish(manifest(write(area, 0, 1, "x\n")));
        Files.createDirectories(output.resolve(name).getParent());
        Files.writeString(output.resolve(name), "precious");

        assertThatThrownBy(() -> area(output, "job-2").prepare(true))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(name.split("/")[0])
                .hasMessageContaining("--overwrite replaces only the output of a single job");
        assertThat(output.resolve(name)).hasContent("precious");
        assertThat(names(parent)).containsExactly("out");
    }

    @Test
    void refusalToOverwriteAParentNamesTheOutputInIt() throws IOException {
        area.prepare(false);
        area.publish(manifest(write(area, 0, 1, "x\n")));

        assertThatThrownBy(() -> area(parent, "job-2").prepare(true))
                .hasMessageContaining("it holds out, which is the output of another job");
        assertThat(names(output)).contains("part-r-00000");
    }

    /** The name has the maximum length in bytes that the file system allows. */
    @ParameterizedTest
    @ValueSource(strings = {"n", "名", "😀"})
    void longestNameIsFine(String letter) throws IOException {
        int bytes = letter.getBytes(StandardCharsets.UTF_8).length;
        Path longest = parent.resolve(letter.repeat(255 / bytes));
        OutputArea long1 = area(longest, "job-1");
        long1.prepare(false);
        long1.publish(manifest(write(long1, 0, 1, "x\n")));

        assertThat(names(longest)).contains("_SUCCESS", "part-r-00000");
        assertThat(names(parent)).hasSize(1);
    }

    @Test
    @Tag("scenario:input-symlinks")
    void filesAndLinksAreNotOverwritten() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "x");
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory.resolve("a"));

        assertThatThrownBy(() -> area(file, "j").prepare(true)).hasMessageContaining("is a file");
        assertThatThrownBy(() -> area(link, "j").prepare(true)).hasMessageContaining("is a symbolic link");
        assertThatThrownBy(() -> area(file.resolve("out"), "j").prepare(false))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("is a file");
        assertThatThrownBy(() -> area(Path.of("/"), "j")).hasMessageContaining("choose a directory below it");
    }

    @Test
    void unwritableParentIsAClearError() throws IOException {
        Path locked = Files.createDirectory(directory.resolve("locked"));
        Files.setPosixFilePermissions(locked, PosixFilePermissions.fromString("r-xr-xr-x"));
        boolean allPowerful = Files.isWritable(locked);
        assumeFalse(allPowerful, "this user may write everywhere (root)");

        assertThatThrownBy(() -> area(locked.resolve("out"), "j").prepare(false))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("permission denied");
    }

    @Test
    void unwritableFileSystemIsAClearError() {
        assertThatThrownBy(() -> area(Path.of("/proc/out"), "j").prepare(false))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("Cannot create the output /proc/out");
    }

    @Test
    void prepareMayBeRepeated() throws IOException {
        area.prepare(false);
        PartSummary part = write(area, 0, 1, "x\n");
        area(output, "job-1").prepare(false);
        area.publish(manifest(part));

        assertThat(names(output)).contains("part-r-00000");
    }

    @Test
    void interruptedPreparationLeavesNothing() throws IOException {
        Files.createDirectories(parent);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> area.prepare(false)).isInstanceOf(StorageException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(names(parent)).isEmpty();
    }

    @Test
    void jobsWithTheSameOutputDoNotMix() throws IOException {
        JobIdentity unlisted = new JobIdentity("c2", "c2", "job-1");
        OutputArea other = Storages.forPath("/").output(output.toString(), unlisted);
        area.prepare(false);
        other.prepare(false);
        PartSummary part = write(area, 0, 1, "first\n");
        PartSummary late = write(other, 0, 1, "second\n");
        area.publish(manifest(part));

        assertThatThrownBy(() -> other.publish(new Manifest(unlisted, "word count", List.of(late))))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("something else was created there")
                .satisfies(e -> assertThat(((StorageException) e).retryable()).isFalse());
        other.abort();
        assertThat(output.resolve("part-r-00000")).hasContent("first\n");
        assertThat(names(parent)).containsExactly("out");
    }

    @Test
    void zombieAttemptCannotBringAnAbortedJobBack() throws IOException {
        area.prepare(false);
        try (PartWriter zombie = area.createPart("part-r-00000", 1)) {
            zombie.write(new byte[10], 0, 10);
            area.abort();
            area.abort();

            assertThatThrownBy(() -> zombie.commit(1)).hasMessageContaining("the job has ended");
        }
        assertThatThrownBy(() -> area.createPart("part-r-00001", 1))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("the job has ended")
                .satisfies(e -> assertThat(((StorageException) e).retryable()).isFalse());
        assertThatThrownBy(() -> area.publish(manifest())).hasMessageContaining("the job has ended");
        assertThat(names(parent)).isEmpty();
    }

    @Test
    void abortNeverTouchesAPublishedOutput() throws IOException {
        area.prepare(false);
        area.publish(manifest(write(area, 0, 1, "x\n")));

        area.abort();

        assertThat(names(output)).contains("_SUCCESS", "part-r-00000");
    }

    @Test
    void lostWinnerIsNamedAndNotRetried() throws IOException {
        area.prepare(false);
        PartSummary part = write(area, 0, 1, "x\n");
        Files.delete(staging().resolve("attempts/part-r-00000.1"));

        assertThatThrownBy(() -> area.publish(manifest(part)))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("part-r-00000, attempt 1, is lost")
                .satisfies(e -> assertThat(((StorageException) e).retryable()).isFalse());
        assertThat(output).doesNotExist();
    }

    @Test
    void winnerOfAnotherLengthIsNotPublished() throws IOException {
        area.prepare(false);
        PartSummary part = write(area, 0, 1, "hello\n");
        Files.writeString(staging().resolve("attempts/part-r-00000.1"), "hell");

        assertThatThrownBy(() -> area.publish(manifest(part)))
                .hasMessageContaining("has 4 bytes where 6 were written by attempt 1");
        assertThat(output).doesNotExist();
    }

    @Test
    @Tag("scenario:input-path-traversal")
    void namesThatCouldLeaveTheDirectoryAreRejected() {
        assertThatThrownBy(() -> area.createPart("../x", 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> area(output, "a/b")).isInstanceOf(IllegalArgumentException.class);
        PartSummary part = new PartSummary("part-r-00000", 1, 0, 0, 0);
        assertThatThrownBy(() -> manifest(part, part)).hasMessageContaining("twice");
    }

    private Path staging() {
        return output.resolveSibling(".out.jangada-life-of-job-1-job-1");
    }

    private static OutputArea area(Path output, String job) throws StorageException {
        return Storages.forPath(output.toString()).output(output.toString(), identity(job));
    }

    private static JobIdentity identity(String job) {
        return new JobIdentity("c1", "life-of-" + job, job);
    }

    private static PartSummary write(OutputArea area, int part, int attempt, String text) throws StorageException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try (PartWriter writer = area.createPart("part-r-%05d".formatted(part), attempt)) {
            writer.write(bytes, 0, bytes.length);
            return writer.commit(text.lines().count());
        }
    }

    private static Manifest manifest(PartSummary... parts) {
        return new Manifest(identity("job-1"), "word count", List.of(parts));
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.map(child -> child.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }
}
