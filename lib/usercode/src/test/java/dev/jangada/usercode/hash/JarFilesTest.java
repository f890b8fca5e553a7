package dev.jangada.usercode.hash;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarFilesTest {
    @TempDir
    private Path directory;

    private long time = 1_000_000_000_000L;

    private URL jar(Map<String, String> files) throws IOException {
        Path jar = Files.createTempFile(directory, "job", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                time += 60_000;
                entry.setTime(time);
                out.putNextEntry(entry);
                out.write(file.getValue().getBytes(UTF_8));
            }
        }
        return jar.toUri().toURL();
    }

    private static Map<String, String> hashes(URL... jars) throws IOException {
        try (JarFiles files = new JarFiles(jars)) {
            return files.hashes(Set.of(), type -> false);
        }
    }

    @Test
    void timesDoNotMatter() throws IOException {
        assertThat(hashes(jar(Map.of("rates", "1", "a/B.class", "2"))))
                .containsOnlyKeys("the resource rates", "the class a.B")
                .isEqualTo(hashes(jar(Map.of("a/B.class", "2", "rates", "1"))));
    }

    @Test
    void orderOfJarsMatters() throws IOException {
        URL first = jar(Map.of("a/B.class", "1"));
        URL second = jar(Map.of("a/B.class", "2"));

        assertThat(hashes(first, second)).isNotEqualTo(hashes(second, first));
    }

    /** The two words have the same length and the same CRC-32. */
    @Test
    void smallFilesAreComparedByTheirContent() throws IOException {
        assertThat(hashes(jar(Map.of("word", "plumless")))).isNotEqualTo(hashes(jar(Map.of("word", "buckeroo"))));
    }

    @Test
    void filesBeyondTheLimitAreCompared() throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        for (int i = 100; i < 400; i++) {
            files.put("rates" + i, "1");
        }
        Map<String, String> before = hashes(jar(files));
        files.put("rates399", "2");

        assertThat(hashes(jar(files))).isNotEqualTo(before);
    }

    @Test
    void classWithSeveralCopiesStaysShared() throws IOException {
        URL job = jar(Map.of("A.class", "", "B.class", "", "C.class", "", "META-INF/versions/17/B.class", ""));
        try (JarFiles files = new JarFiles(new URL[] {job, jar(Map.of("C.class", ""))})) {
            assertThat(Set.of("A", "B", "C")).filteredOn(files::hasOneFile).containsExactly("A");
        }
    }
}
