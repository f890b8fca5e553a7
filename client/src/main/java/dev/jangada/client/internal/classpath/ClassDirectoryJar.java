package dev.jangada.client.internal.classpath;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Packs a directory of classes into a reproducible jar. Entries are sorted and have a fixed timestamp, so unchanged
 * classes keep their digest and are not uploaded again.
 */
public final class ClassDirectoryJar {
    /** A fixed time near the ZIP epoch. It is a local time because {@code setTime} depends on the time zone. */
    private static final java.time.LocalDateTime FIXED_TIME = java.time.LocalDateTime.of(1980, 2, 1, 0, 0);

    private ClassDirectoryJar() {}

    /** Returns a jar of all files under {@code directory}. */
    public static byte[] of(Path directory) throws IOException {
        return of(directory, file -> true);
    }

    /** Returns a jar of the files under {@code directory} that {@code wanted} accepts. */
    static byte[] of(Path directory, Predicate<Path> wanted) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Path file : filesSortedByName(directory, wanted)) {
                ZipEntry entry = new ZipEntry(nameOf(directory, file));
                entry.setTimeLocal(FIXED_TIME);
                zip.putNextEntry(entry);
                Files.copy(file, zip);
                zip.closeEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static List<Path> filesSortedByName(Path directory, Predicate<Path> wanted) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(wanted)
                    .filter(Files::isRegularFile)
                    .sorted((a, b) -> nameOf(directory, a).compareTo(nameOf(directory, b)))
                    .toList();
        }
    }

    private static String nameOf(Path directory, Path file) {
        return directory.relativize(file).toString().replace('\\', '/');
    }
}
