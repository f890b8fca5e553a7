package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Access to binary golden files, each stored next to a text form of its content. A committed binary file never changes.
 * The text changes when a field is added: {@code -Dgolden.update=true} rewrites it, and the only difference must be the
 * new field at its default value.
 */
public final class GoldenFiles {
    private static final Path ROOT = Path.of("src", "test", "resources", "golden");

    private GoldenFiles() {}

    /** Returns all versions of a kind of file, oldest first. */
    public static List<Path> versions(String kind) throws IOException {
        Path directory = ROOT.resolve(kind);
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> versions = Files.list(directory)) {
            return versions.sorted().toList();
        }
    }

    /** Returns the directory for one version of a kind of file. */
    public static Path version(String kind, String name) {
        return ROOT.resolve(kind).resolve(name);
    }

    /** Writes a missing binary file if {@code -Dgolden.update=true} is set. */
    public static void createIfAsked(Path file, byte[] content) throws IOException {
        if (isUpdating() && !Files.exists(file)) {
            Files.createDirectories(file.getParent());
            Files.write(file, content);
        }
    }

    /** Compares the decoded content of a binary file with its text form. */
    public static void check(Path text, String meaning) throws IOException {
        String lines = meaning.replace(", ", ",\n") + "\n";
        if (isUpdating()) {
            Files.writeString(text, lines);
        }
        assertThat(lines)
                .as("%s; if a field was added, run this with -Dgolden.update=true and read the difference", text)
                .isEqualTo(Files.readString(text));
    }

    private static boolean isUpdating() {
        return Boolean.getBoolean("golden.update");
    }
}
