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

/** Builds a jar from test classes and their nested classes. */
public final class JobJar {
    private JobJar() {}

    public static Path of(Path jar, Class<?>... types) throws IOException {
        return write(jar, List.of(types), Map.of());
    }

    /** Also adds text files, keyed by their names in the jar. */
    public static Path of(Path jar, Class<?> type, Map<String, String> files) throws IOException {
        return write(jar, List.of(type), files);
    }

    private static Path write(Path jar, List<Class<?>> types, Map<String, String> files) throws IOException {
        try (OutputStream file = Files.newOutputStream(jar);
                ZipOutputStream zip = new ZipOutputStream(file)) {
            for (Class<?> type : types) {
                for (Path path : classFiles(type)) {
                    put(zip, root(type).relativize(path).toString(), Files.readAllBytes(path));
                }
            }
            for (Map.Entry<String, String> more : files.entrySet()) {
                put(zip, more.getKey(), more.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }

    private static List<Path> classFiles(Class<?> type) throws IOException {
        Path own = root(type).resolve(type.getName().replace('.', '/') + ".class");
        String nested = type.getName().substring(type.getName().lastIndexOf('.') + 1) + "$";
        try (Stream<Path> siblings = Files.list(own.resolveSibling("."))) {
            return siblings.map(Path::normalize)
                    .filter(path ->
                            path.equals(own) || path.getFileName().toString().startsWith(nested))
                    .sorted()
                    .toList();
        }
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
