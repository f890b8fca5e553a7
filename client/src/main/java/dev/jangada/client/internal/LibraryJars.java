package dev.jangada.client.internal;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the jars that a value of {@code --library} names. Thread-safe. */
public final class LibraryJars {
    private LibraryJars() {}

    /**
     * Returns a file itself, the jars directly in a directory, or the jars that match a glob. They are sorted by path.
     *
     * @throws IllegalArgumentException if a directory or a glob yields no jar, or a directory cannot be listed
     */
    public static List<Path> of(String value) {
        File path = new File(value); // On Windows, a Path cannot hold a wildcard.
        boolean isDirectory = path.isDirectory();
        if (!isDirectory && (path.exists() || !isGlob(value))) {
            return List.of(Path.of(value));
        }
        List<Path> jars = matches(isDirectory ? new File(path, "*") : path).stream()
                .filter(file -> file.toString().endsWith(".jar") && Files.isRegularFile(file))
                .sorted()
                .toList();
        if (jars.isEmpty()) {
            throw new IllegalArgumentException("--library " + value
                    + " names no jar: give a jar, a directory of jars, or a glob such as 'lib/*.jar'");
        }
        return jars;
    }

    private static boolean isGlob(String text) {
        return text.chars().anyMatch(character -> "*?[{".indexOf(character) >= 0);
    }

    private static List<Path> matches(File pattern) {
        if (pattern.exists() || !isGlob(pattern.toString())) {
            return List.of(pattern.toPath());
        }
        File parent = pattern.getParentFile();
        List<Path> found = new ArrayList<>();
        for (Path directory : parent == null ? List.of(Path.of("")) : matches(parent)) {
            if (Files.isDirectory(directory)) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, pattern.getName())) {
                    files.forEach(found::add);
                } catch (IOException e) {
                    throw new IllegalArgumentException("cannot list the libraries in " + directory + ": " + e, e);
                }
            }
        }
        return found;
    }
}
