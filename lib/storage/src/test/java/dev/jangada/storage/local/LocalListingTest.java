package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.jangada.common.InputNote;
import dev.jangada.storage.FileVersion;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.ReadableFile;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.ManifestJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class LocalListingTest {

    @TempDir
    private Path directory;

    private Storage storage;

    @BeforeEach
    void chooseStorage() throws StorageException {
        storage = Storages.forPath(directory.toString());
    }

    @Test
    void outputThatHasLostAPartIsRefused() throws IOException {
        List<PartSummary> parts =
                List.of(new PartSummary("part-r-00000", 0, 0, 0, 0), new PartSummary("part-r-00001", 0, 0, 0, 0));
        Files.write(
                file("in/out/_manifest", ""),
                ManifestJson.encode(new Manifest(new JobIdentity("c", "life", "job-1"), "test", parts)));
        file("in/out/part-r-00000", "");

        assertThatThrownBy(() -> names("in", "in")).hasMessageContaining("lacks in/out/part-r-00001");
        assertThatThrownBy(() -> names("in/out/part-*", "in/out/part-*"))
                .hasMessageContaining("lacks in/out/part-r-00001");
        assertThat(names("in/out/*0", "in/out/*0")).hasSize(1);
        file("in/out/part-r-00001", "other");
        assertThatThrownBy(() -> names("in", "in")).hasMessageContaining("has 5 bytes, and a job wrote 0 there");
        file("in/out/part-r-00001", "");
        assertThat(names("in", "in")).hasSize(2);
    }

    @Test
    void fileIsListedByItself() throws IOException {
        Path file = file("a.txt", "abc");

        assertThat(storage.list(file.toString(), "a.txt")).singleElement().satisfies(listed -> {
            assertThat(listed.path()).isEqualTo(file.toString());
            assertThat(listed.displayName()).isEqualTo("a.txt");
            assertThat(listed.length()).isEqualTo(3);
        });
        assertThat(storage.list("file://" + file)).extracting(InputFile::path).containsExactly(file.toString());
    }

    @Test
    void directoryIsReadRecursivelyInByteOrder() throws IOException {
        file("in/b.txt", "");
        file("in/a/z.txt", "1");
        file("in/a.txt", "22");
        file("in/B.txt", "");

        assertThat(names("in", "in")).containsExactly("in/B.txt", "in/a.txt", "in/a/z.txt", "in/b.txt");
        assertThat(names("in", "../in/")).contains("../in/a/z.txt");
    }

    @Test
    void namesBeyondAsciiSortByBytesNotByChars() throws IOException {
        boolean nameable = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
        assumeTrue(nameable, "the locale has no UTF-8");
        file("in/\uFF5E", "");
        file("in/\uD83D\uDE00", "");
        file("in/z\u00F6.txt", "");

        assertThat(names("in", "in")).containsExactly("in/z\u00F6.txt", "in/\uFF5E", "in/\uD83D\uDE00");
        assertThat(names("in/z\u00F6*", "in/z\u00F6*")).containsExactly("in/z\u00F6.txt");
    }

    @Test
    void hiddenNamesAreLeftOutBelowTheGivenDirectory() throws IOException {
        file("_in/.secret", "");
        file("_in/_SUCCESS", "");
        file("_in/.git/config", "");
        file("_in/part-r-00000", "");

        assertThat(names("_in", "_in")).containsExactly("_in/part-r-00000");
        assertThat(names("_in/_SUCCESS", "_in/_SUCCESS")).containsExactly("_in/_SUCCESS");
    }

    @Test
    void listingNamesTheSkippedFilesThatLookLikeItsOwn() throws IOException {
        for (String name : List.of("a.csv", "_b.csv", "_SUCCESS", "_notes.txt", ".a.csv.crc", "._a.csv")) {
            file("in/" + name, "x");
        }

        for (String input : List.of("in", "in/*.csv")) {
            assertThat(InputFile.notes(LocalStorage.INSTANCE.list(directory + "/" + input)))
                    .extracting(InputNote::sentence)
                    .containsExactly("the file '_b.csv' is not read, because its name starts with an underscore");
        }
        assertThat(InputFile.notes(LocalStorage.INSTANCE.list(directory + "/in/a*")))
                .isEmpty();
    }

    @Test
    void globMatchesWithinOneSegment() throws IOException {
        file("logs/a.txt", "");
        file("logs/b.txt", "");
        file("logs/c.log", "");
        file("logs/.d.txt", "");
        file("logs/deep/e.txt", "");

        assertThat(names("logs/*.txt", "logs/*.txt")).containsExactly("logs/a.txt", "logs/b.txt");
        assertThat(names("logs/[ab].{txt,log}", "logs/[ab].{txt,log}")).containsExactly("logs/a.txt", "logs/b.txt");
        assertThat(names("l*s/.d*", "l*s/.d*")).containsExactly("logs/.d.txt");
    }

    @Test
    void globThatMatchesADirectoryReadsIt() throws IOException {
        file("logs/deep/e.txt", "");
        file("logs/a.txt", "");

        assertThat(names("logs/*", "*")).containsExactly("a.txt", "deep/e.txt");
    }

    @Test
    void doubleStarReachesEveryDepthOnce() throws IOException {
        file("logs/a.txt", "");
        file("logs/x/b.txt", "");
        file("logs/x/y/c.txt", "");
        file("logs/x/y/c.log", "");
        file("logs/.x/d.txt", "");

        assertThat(names("logs/**/*.txt", "logs/**/*.txt"))
                .containsExactly("logs/a.txt", "logs/x/b.txt", "logs/x/y/c.txt");
        assertThat(names("logs/**", "logs/**"))
                .containsExactly("logs/a.txt", "logs/x/b.txt", "logs/x/y/c.log", "logs/x/y/c.txt");
        assertThat(names("**/y/**", "**/y/**")).containsExactly("logs/x/y/c.log", "logs/x/y/c.txt");
    }

    @Test
    void directoryNamedLikePartOfAGlobIsNotPassedOver() throws IOException {
        file("g[1]/a.txt", "");
        file("g1/b.txt", "");
        file("g[1]/in/x{/c.txt", "");

        assertThat(names("g[1]/*.txt", "g[1]/*.txt")).containsExactly("g[1]/a.txt");
        assertThat(names("g[1]/in/x{/*", "*")).as("in such a working directory").containsExactly("c.txt");
        assertThatThrownBy(() -> names("**/g[1]/*", "**/g[1]/*")).hasMessageContaining("write g\\[1\\].");
        assertThat(names("g\\[1\\]/*.txt", "g\\[1\\]/*.txt")).containsExactly("g[1]/a.txt");
        assertThat(names("g[0-9]/*", "g[0-9]/*")).containsExactly("g1/b.txt");
    }

    @Test
    void fileNamedLikeAGlobIsThatFile() throws IOException {
        file("a[1].txt", "");
        file("a1.txt", "");

        assertThat(names("a[1].txt", "a[1].txt")).containsExactly("a[1].txt");
    }

    @Test
    @Tag("scenario:input-symlinks")
    void symbolicLinksAreFollowedButNotInCircles() throws IOException {
        file("in/a.txt", "");
        file("elsewhere/b.txt", "");
        Files.createSymbolicLink(directory.resolve("in/loop"), directory.resolve("in"));
        Files.createSymbolicLink(directory.resolve("in/more"), directory.resolve("elsewhere"));
        Files.createSymbolicLink(directory.resolve("self"), directory.resolve("self"));

        assertThat(names("in", "in")).containsExactly("in/a.txt", "in/more/b.txt");
        assertThat(names("in/**/*.txt", "in/**/*.txt")).containsExactly("in/a.txt", "in/more/b.txt");
        assertRefused("self", "self");
    }

    @Test
    @Tag("scenario:input-symlinks")
    void brokenLinkIsAnErrorAndNotIgnored() throws IOException {
        file("in/a.txt", "");
        Files.createSymbolicLink(directory.resolve("in/lost"), directory.resolve("nowhere"));

        assertRefused("in", "in/lost is a broken symbolic link");
        assertRefused("in/*", "in/lost is a broken symbolic link");
        assertRefused("in/lost", "in/lost is a broken symbolic link");
    }

    @Test
    void nameThatIsNoTextIsAnErrorAndNotMangled() throws IOException, InterruptedException {
        Files.createDirectory(directory.resolve("in"));
        Process shell = new ProcessBuilder("sh", "-c", "touch \"$(printf 'in/a\\377')\"")
                .directory(directory.toFile())
                .start();
        assertThat(shell.waitFor()).isZero();

        assertRefused("in", "its name is not text");
    }

    @Test
    @Tag("scenario:input-no-files")
    void missingInputIsAnError() {
        assertRefused("nothing.txt", "The input nothing.txt does not exist");
    }

    @Test
    @Tag("scenario:input-symlinks")
    void aFileThatLinksLeadToIsListedOnce() throws IOException {
        file("in/1.log", "x");
        file("in/old/2.log", "y");
        Files.createSymbolicLink(directory.resolve("in/latest.log"), Path.of("1.log"));
        Files.createSymbolicLink(directory.resolve("in/older"), Path.of("old"));
        Files.createLink(directory.resolve("in/copy.log"), directory.resolve("in/1.log"));

        assertThat(names("in", "in")).containsExactly("in/1.log", "in/copy.log", "in/old/2.log");
        assertThat(names("in/l*", "in/l*")).containsExactly("in/latest.log");
        assertThat(storage.list(at("in/latest.log")).get(0).identity())
                .isEqualTo(storage.list(at("in/1.log")).get(0).identity());
    }

    @Test
    void aDirectoryWithoutRecordsIsAnEmptyInput() throws IOException {
        file("result/_SUCCESS", "");
        file("result/_manifest", "{}");
        Files.createDirectories(directory.resolve("empty/deep"));

        assertThat(names("result", "result")).isEmpty();
        assertThat(names("empty", "empty")).isEmpty();
        assertThat(names("e*", "e*")).isEmpty();
        assertRefused("empty/*.txt", "No file matches the input empty/*.txt");
    }

    @Test
    void specialFileIsRefusedAsAnInput() throws IOException, InterruptedException {
        Files.createDirectory(directory.resolve("in"));
        assertThat(new ProcessBuilder("mkfifo", at("in/pipe")).start().waitFor())
                .isZero();

        assertRefused("in/pipe", "The input in/pipe is neither a file nor a directory");
        assertRefused("in/*", "The input in/pipe is neither a file nor a directory");
        assertThat(names("in", "in")).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void filesWithoutALengthAreNotTakenForEmpty() {
        assertThatThrownBy(() -> storage.list("/proc/self/status"))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("The input /proc/self/status is not empty, but reports a length of 0");
    }

    @Test
    void changeAfterListingIsDetected() throws IOException {
        Path file = file("a.txt", "abc");
        long version = storage.list(file.toString()).get(0).version();
        try (ReadableFile readable = storage.open(file.toString())) {
            assertThat(readable.isVersion(version)).isTrue();
            FileTime changed = Files.getLastModifiedTime(file);
            Path other = file("other.txt", "xyz");
            Files.setLastModifiedTime(other, changed);
            Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);
            assertThat(readable.isVersion(version)).as("replaced by its like").isFalse();
        }
        try (ReadableFile readable = storage.open(file.toString())) {
            Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(1, 1)));
            assertThat(readable.isVersion(version)).as("touched").isFalse();
            Files.delete(file);
            assertThat(readable.isVersion(version)).as("deleted").isFalse();
        }
    }

    /** Extracted and copied files can have the same length and modification time as the files that they replace. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void replacedFileIsDetectedDespiteAnEqualModificationTime() throws IOException {
        Path file = file("a.txt", "abc");
        FileTime time = Files.getLastModifiedTime(file);
        long version = storage.list(file.toString()).get(0).version();
        Path other = file("other.txt", "xyz");
        Files.setLastModifiedTime(other, time);
        Files.move(other, file, StandardCopyOption.REPLACE_EXISTING);
        try (ReadableFile readable = storage.open(file.toString())) {
            assertThat(readable.isVersion(version)).as("replaced").isFalse();
        }
        long next = storage.list(file.toString()).get(0).version();
        Files.writeString(file, "123");
        Files.setLastModifiedTime(file, time);
        try (ReadableFile readable = storage.open(file.toString())) {
            assertThat(readable.isVersion(next)).as("written to").isFalse();
        }
    }

    /** Other hosts and containers may see different inode numbers and change times for the same file. */
    @Test
    void versionsOfOtherMachinesAreComparedByLengthAndTime() {
        long here = 0x1234_5678_0001_1111L;
        assertThat(FileVersion.isSame(here, here)).isTrue();
        assertThat(FileVersion.isSame(here, 0x1234_5678_0001_2222L)).isFalse();
        assertThat(FileVersion.isSame(here, 0x1234_5678_0002_2222L)).isTrue();
        assertThat(FileVersion.isSame(here, 0x1234_5678_0000_0000L)).isTrue();
        assertThat(FileVersion.isSame(here, 0x1234_5679_0002_2222L)).isFalse();
    }

    @Test
    @Tag("scenario:input-no-files")
    void inputWithoutAFileIsAnError() throws IOException {
        file("in/.secret", "");

        assertRefused("in", "No file matches the input in");
        assertRefused("in/*.txt", "No file matches the input in/*.txt");
        assertRefused("gone/*.txt", "No file matches the input gone/*.txt");
        assertRefused("in/[a", "Cannot read the pattern in/[a");
    }

    @Test
    void unreadableInputIsAnError() throws IOException {
        file("in/a.txt", "");
        Path secret = Files.createDirectory(directory.resolve("in/secret"));
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("---------"));
        boolean allPowerful = Files.isReadable(secret);
        assumeFalse(allPowerful, "this user may read everything (root)");

        assertRefused("in", "in/secret: permission denied");
        assertRefused("in/secret", "permission denied");
    }

    @Test
    void readsAtAnyPosition() throws IOException {
        Path file = file("a.txt", "0123456789");
        byte[] buffer = new byte[4];
        try (ReadableFile readable = storage.open(file.toString())) {
            assertThat(readable.length()).isEqualTo(10);
            assertThat(readable.read(7, buffer, 1, 3)).isEqualTo(3);
            assertThat(buffer).isEqualTo("\000789".getBytes(StandardCharsets.US_ASCII));
            assertThat(readable.read(10, buffer, 0, 4)).isEqualTo(-1);
            assertThat(readable.read(10, buffer, 0, 0)).isZero();
        }
        assertThatThrownBy(() -> storage.open(directory.resolve("gone").toString()))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("it does not exist");
    }

    @Test
    void outputMustNotOverlapTheInputs() throws IOException {
        file("in/a.txt", "");
        file("other/a.txt", "");
        Files.createSymbolicLink(directory.resolve("alias"), directory.resolve("in"));

        for (String clash : List.of("in", "in/out", "in/a.txt", "alias/out", "alias")) {
            assertOverlap("in", clash);
        }
        assertOverlap("in/a.txt", "in");
        assertOverlap("in/*.txt", "in");
        assertOverlap("in/*", "in/out");
        assertOverlap("in/*/*.txt", "in/out");
        assertOverlap("**", "out");
        storage.checkDisjoint(List.of(at("in"), at("other/*.txt")), List.of(), at("out"));
        storage.checkDisjoint(List.of(at("in/a.txt"), at("other/*.txt")), List.of(), at("other/out"));
        storage.checkDisjoint(List.of(at("in")), List.of(), at("in2"));
    }

    @Test
    void schemesAreChosenOrRefused() throws StorageException {
        assertThat(Storages.forPath("file:/tmp/x")).isSameAs(storage);
        assertThat(Storages.forPath("notes:2024.txt")).isSameAs(storage);
        for (String path : List.of("s3://bucket/key", "hdfs://host/path", "gs://bucket/key")) {
            assertThatThrownBy(() -> Storages.forPath(path))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining(path);
        }
        assertThatThrownBy(() -> storage.list("file://host/x")).hasMessageContaining("must not name a host");
    }

    @Test
    void directoryWhoseVisibleFilesAreNotItsContentIsRefused() throws IOException {
        MarkerContract.check(new MarkerContract.Tree() {
            @Override
            public void create(String path) throws IOException {
                file(path, "x");
            }

            @Override
            public List<?> list(String path) throws StorageException {
                return names(path, path);
            }
        });
        Files.createSymbolicLink(directory.resolve("link"), directory.resolve("refused0/t/k=1"));
        assertRefused("link", "Delta Lake");
        Path links = Files.createDirectory(directory.resolve("links"));
        Files.createSymbolicLink(links.resolve("k=1"), directory.resolve("refused0/t/k=1"));
        assertRefused("links", "Delta Lake");
        assertRefused("links/k=1/j=2/b.txt", "Delta Lake");
    }

    @Test
    void tableIsFoundAmongManyOtherEntries() throws IOException {
        for (int i = 0; i < 300; i++) {
            file("t/metadata/" + i + ".stats", "");
        }
        file("t/data/a.parquet", "x");
        for (int version = 1; version < 8; version++) { // The order of the entries depends on their names.
            String marker = "t/metadata/v" + version + ".metadata.json";
            file(marker, "x");
            assertRefused("t/data", "Iceberg");
            Files.delete(directory.resolve(marker));
        }
    }

    private void assertOverlap(String input, String output) {
        assertThatThrownBy(() -> storage.checkDisjoint(List.of(at(input)), List.of(), at(output)))
                .as("%s and %s", input, output)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("overlap");
    }

    private void assertRefused(String pattern, String message) {
        assertThatThrownBy(() -> storage.list(at(pattern), pattern))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(message);
    }

    private List<String> names(String pattern, String displayAs) throws StorageException {
        return storage.list(at(pattern), displayAs).stream()
                .map(InputFile::displayName)
                .toList();
    }

    private String at(String relative) {
        return directory + "/" + relative;
    }

    private Path file(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
