package dev.jangada.storage.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.common.OutputNames;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartFiles;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.PartWriter;
import dev.jangada.storage.Storage;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.routing.Storages;
import dev.jangada.storage.support.ManifestJson;
import dev.jangada.storage.table.Tables;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests parts with named outputs. {@link LocalPublicationTest} covers crashes of their publishers. */
class LocalPartFilesTest {

    @TempDir
    private Path directory;

    private Path output;
    private OutputArea area;

    @BeforeEach
    void prepare() throws IOException {
        output = directory.resolve("out");
        area = area("job-1");
        area.prepare(false);
    }

    @Test
    void eachOutputHasTheFilesOfTheWinnersAlone() throws IOException {
        write(0, 1, Map.of("BR", "loser\n", "PT", "loser\n"));
        PartSummary first = write(0, 2, Map.of("DE", "bob\n", "BR", "ana\neve\n"));
        PartSummary empty = write(1, 1, Map.of());
        PartSummary second = write(2, 1, Map.of("BR", "tom\n"));

        publish("job-1", first, empty, second);

        assertThat(files())
                .containsExactly(
                        Map.entry("BR/part-r-00000", "ana\neve\n"),
                        Map.entry("BR/part-r-00002", "tom\n"),
                        Map.entry("DE/part-r-00000", "bob\n"),
                        Map.entry("_SUCCESS", ""));
        assertThat(ManifestJson.read(output.resolve("_manifest")).parts())
                .extracting(part -> part.name() + " " + part.records() + " " + part.bytes())
                .containsExactly("BR/part-r-00000 2 8", "BR/part-r-00002 1 4", "DE/part-r-00000 1 4");
        assertThat(first.name()).isEqualTo("part-r-00000.files");
        assertThat(List.of(first.records(), first.bytes())).containsExactly(3L, 12L);
        assertThat(new Tables(Storages.forPath("/")).verify(output.toString()).damages())
                .isEmpty();
    }

    @Test
    void outputWithoutAnyNameIsEmpty() throws IOException {
        publish("job-1", write(0, 1, Map.of()));

        assertThat(files()).containsOnlyKeys("_SUCCESS");
        assertThat(Storages.forPath("/").list(output.toString())).isEmpty();
    }

    @Test
    void outputsAreReadTogetherOrAlone() throws IOException {
        publish("job-1", write(0, 1, Map.of("DE", "bob\n", "BR", "ana\n")));

        Storage storage = Storages.forPath("/");
        assertThat(storage.list(output.toString(), "out"))
                .extracting(InputFile::displayName)
                .containsExactly("out/BR/part-r-00000", "out/DE/part-r-00000");
        assertThat(storage.list(output + "/BR", "out/BR"))
                .extracting(InputFile::displayName)
                .containsExactly("out/BR/part-r-00000");
    }

    @Test
    void fewFilesAreOpenHoweverManyThereAre() throws IOException {
        int names = 10 * LocalPartFiles.MAX_OPEN;
        Random random = new Random(17);
        Map<String, String> expected = new TreeMap<>();
        PartSummary part;
        try (PartFiles files = area.createFiles("part-m-00000", 1)) {
            for (int i = 0; i < 10 * names; i++) {
                String name = "n" + random.nextInt(names);
                append(files, name, i + "\n");
                expected.merge(name + "/part-m-00000", i + "\n", String::concat);
            }
            assertThat(openFiles()).isLessThanOrEqualTo(LocalPartFiles.MAX_OPEN);
            part = files.commit();
        }
        assertThat(openFiles()).isZero();
        publish("job-1", part);

        expected.put("_SUCCESS", "");
        assertThat(files()).isEqualTo(expected);
    }

    private long openFiles() throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.filter(file -> {
                        try {
                            return Files.readSymbolicLink(file).startsWith(directory);
                        } catch (IOException e) {
                            return false; // Already closed, like the descriptor of this listing.
                        }
                    })
                    .count();
        }
    }

    @Test
    void closingWithoutCommitDiscardsAllFiles() throws IOException {
        try (PartFiles files = area.createFiles("part-r-00000", 1)) {
            append(files, "BR", "ana\n");
        }
        assertThat(staged("")).isEmptyDirectory();
        write(0, 2, Map.of("BR", "ana\n"));
        assertThatThrownBy(() -> area.createFiles("part-r-00000", 2)).hasMessageContaining("was started before");
    }

    @Test
    void attemptThatOutlivesItsJobFails() throws IOException {
        try (PartFiles files = area.createFiles("part-r-00000", 1)) {
            append(files, "BR", "ana\n");
            area.abort();
            assertThatThrownBy(files::commit).hasMessageContaining("the job has ended");
        }
        assertThatThrownBy(() -> area.createFiles("part-r-00000", 2)).hasMessageContaining("the job has ended");
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "part-r-00000.files.1, is damaged",
        "part-r-00000.files.1.d/BR, part-r-00000 is damaged",
    })
    @Tag("scenario:storage-bit-flip-part")
    void nothingDamagedIsPublished(String file, String message) throws IOException {
        PartSummary part = write(0, 1, Map.of("BR", "ana\n"));
        byte[] bytes = Files.readAllBytes(staged(file));
        bytes[bytes.length / 2] ^= 1;
        Files.write(staged(file), bytes);
        // The file system's clock may not have advanced since the commit.
        Files.setLastModifiedTime(staged(file), FileTime.from(Instant.now().plusSeconds(1)));

        assertRefused(part, message);
    }

    @Test
    @Tag("scenario:storage-bit-flip-part")
    void attemptDoesNotCommitADamagedFile() throws IOException {
        byte[] bytes = {'a', 'b'};
        try (PartWriter single = area.createPart("part-r-00000", 1);
                PartFiles several = area.createFiles("part-r-00001", 1)) {
            single.write(bytes, 0, bytes.length);
            several.append("BR", "", 1, bytes, bytes.length);
            Files.writeString(staged("part-r-00000.1"), "ac");
            Files.writeString(staged("part-r-00001.files.1.d/BR"), "ac");

            assertThatThrownBy(() -> single.commit(1))
                    .hasMessageContaining("part-r-00000.1 is damaged")
                    .matches(e -> ((StorageException) e).retryable());
            assertThatThrownBy(several::commit)
                    .hasMessageContaining("BR is damaged")
                    .matches(e -> ((StorageException) e).retryable());
        }
    }

    @Test
    void publisherReadsAFileThatItsAttemptHasNotVerified() throws IOException {
        PartSummary part = write(0, 1, Map.of("BR", "ana\n"));
        Files.delete(staged("part-r-00000.files.1.verified"));
        Path file = Files.writeString(staged("part-r-00000.files.1.d/BR"), "eve\n");
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));

        assertRefused(part, "part-r-00000 is damaged");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void publisherReadsLessThanOnePercentOfTheOutput() throws IOException {
        publish("job-1", write(0, 1, Map.of("BR", "loads the publisher's classes\n")));
        output = directory.resolve("large");
        area = area("job-2");
        area.prepare(false);
        byte[] bytes = new byte[16 << 20];
        try (PartWriter single = area.createPart("part-r-00000", 1);
                PartFiles several = area.createFiles("part-r-00001", 1)) {
            single.write(bytes, 0, bytes.length);
            several.append("BR", "", 1, bytes, bytes.length);
            PartSummary[] parts = {single.commit(1), several.commit()};

            long before = bytesReadByThisProcess();
            publish("job-2", parts);
            long read = bytesReadByThisProcess() - before;

            System.out.println("Publishing " + 2 * bytes.length + " bytes read " + read + " bytes.");
            assertThat(read).isLessThan(2L * bytes.length / 100);
        }
    }

    private static long bytesReadByThisProcess() throws IOException {
        return Long.parseLong(
                Files.readAllLines(Path.of("/proc/self/io")).get(0).replace("rchar: ", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"part-r-00000.files.1", "part-r-00000.files.1.d/BR"})
    void errorNamesTheLostFile(String file) throws IOException {
        PartSummary part = write(0, 1, Map.of("BR", "ana\n"));
        Files.delete(staged(file));

        assertRefused(part, "part-r-00000");
        assertRefused(part, "attempt 1, is lost");
    }

    @Test
    @Slow
    void moreFilesThanAPublisherCanHoldAreRefused() throws IOException {
        List<PartSummary> many = new ArrayList<>();
        for (int i = 0; i <= PartFiles.MOST; i++) {
            many.add(new PartSummary(i + "/part-r-00000", 1, 0, 0, 0));
        }
        byte[] list = ManifestJson.encode(new Manifest(new JobIdentity("c1", "life", "job-1"), "part-r-00000", many));
        Files.write(staged("part-r-00000.files.1"), list);
        CRC32C crc = new CRC32C();
        crc.update(list);

        assertRefused(new PartSummary("part-r-00000.files", 1, 0, 0, (int) crc.getValue()), "more than 200000 files");
    }

    private void assertRefused(PartSummary part, String message) {
        assertThatThrownBy(() -> publish("job-1", part))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining(message)
                .matches(e -> !((StorageException) e).retryable());
        assertThat(output).doesNotExist();
    }

    @Test
    void olderOutputWithOtherNamesIsReplacedUnlessSomebodyAddedToIt() throws IOException {
        publish("job-1", write(0, 1, Map.of("BR", "ana\n", "DE", "bob\n")));
        Files.writeString(output.resolve("DE/notes.txt"), "precious");
        assertThatThrownBy(() -> area("job-2").prepare(true))
                .hasMessageContaining("holds DE/notes.txt, which its manifest does not name");
        Files.delete(output.resolve("DE/notes.txt"));

        area = area("job-2");
        area.prepare(true);
        publish("job-2", write(0, 1, Map.of("BR", "eve\n", "PT", "tom\n")));

        assertThat(files()).containsOnlyKeys("BR/part-r-00000", "PT/part-r-00000", "_SUCCESS");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | is empty",
                ". | begins with '.'",
                ".. | begins with '.'",
                "_SUCCESS | begins with '_'",
                "a/../b | slash",
                "a//b | slash",
                "a\\b | slash",
                "part-r-00007 | name of a part file",
                "part-m-00007.gz | name of a part file",
            })
    @Tag("scenario:input-path-traversal")
    void invalidNamesAreRefused(String name, String why) {
        assertThat(OutputNames.problem(name)).get().asString().contains(why);
        assertThatThrownBy(() -> PartNames.checkFile(name + "/part-r-00000"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "/a", "a/", "a//b", ".", "../a", "a/../b", "a\\b", "a\0", "\ud800", "_claim", "_SUCCESS/a"})
    @Tag("scenario:input-path-traversal")
    void manifestCannotListAnUnsafePath(String path) {
        assertThatThrownBy(() -> new PartSummary(path, 1, 0, 0, 0)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void namesAreMeasuredInBytes() throws IOException {
        assertThat(OutputNames.problem("\0")).get().asString().contains("control character");
        assertThat(OutputNames.problem("\ud800")).get().asString().contains("unpaired surrogate");
        assertThat(OutputNames.problem("é".repeat(128))).get().asString().contains("256 bytes");
        String longest = "é".repeat(127) + "x";
        publish("job-1", write(0, 1, Map.of(longest, "a\n", " =*?[:'\"$~part-time", "b\n")));
        assertThat(files()).hasSize(3).containsKey(longest + "/part-r-00000");
    }

    private Path staged(String file) {
        return directory.resolve(".out.jangada-life-job-1/attempts").resolve(file);
    }

    private OutputArea area(String job) throws StorageException {
        return Storages.forPath("/").output(output.toString(), new JobIdentity("c1", "life", job));
    }

    private PartSummary write(int part, int attempt, Map<String, String> texts) throws IOException {
        try (PartFiles files = area.createFiles("part-r-%05d".formatted(part), attempt)) {
            for (Map.Entry<String, String> text : texts.entrySet()) {
                append(files, text.getKey(), text.getValue());
            }
            return files.commit();
        }
    }

    private static void append(PartFiles files, String name, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        files.append(name, "", text.lines().count(), bytes, bytes.length);
    }

    private void publish(String job, PartSummary... parts) throws IOException {
        area.publish(new Manifest(new JobIdentity("c1", "life", job), "by country", List.of(parts)));
    }

    /** Returns all files of the output by name, except the manifest. */
    private Map<String, String> files() throws IOException {
        List<Path> all = new ArrayList<>();
        try (Stream<Path> tree = Files.walk(output)) {
            tree.filter(Files::isRegularFile).forEach(all::add);
        }
        Map<String, String> texts = new TreeMap<>();
        for (Path file : all) {
            texts.put(output.relativize(file).toString(), Files.readString(file));
        }
        texts.remove("_manifest");
        return texts;
    }
}
