package dev.jangada.integration.support;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A jar with one class, and those that are nested in it. */
public final class JobJar {
    private JobJar() {}

    public static Path of(Path jar, Class<?> type) throws IOException {
        return of(jar, type, Map.of());
    }

    /** With more files, by their names in the jar. */
    public static Path of(Path jar, Class<?> type, Map<String, String> files) throws IOException {
        Path root = root(type);
        Path own = root.resolve(type.getName().replace('.', '/') + ".class");
        String nested = type.getName().substring(type.getName().lastIndexOf('.') + 1) + "$";
        try (OutputStream file = Files.newOutputStream(jar);
                ZipOutputStream zip = new ZipOutputStream(file);
                Stream<Path> neighbours = Files.list(own.resolveSibling("."))) {
            List<Path> classes = neighbours
                    .map(Path::normalize)
                    .filter(path ->
                            path.equals(own) || path.getFileName().toString().startsWith(nested))
                    .sorted()
                    .toList();
            for (Path path : classes) {
                put(zip, root.relativize(path).toString(), Files.readAllBytes(path));
            }
            for (Map.Entry<String, String> more : files.entrySet()) {
                put(zip, more.getKey(), more.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    private static Path root(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void put(ZipOutputStream zip, String name, byte[] bytes) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(bytes);
        zip.closeEntry();
    }
}
