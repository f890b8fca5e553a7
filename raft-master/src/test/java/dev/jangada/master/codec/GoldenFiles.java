package dev.jangada.master.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Access to binary golden files, each stored next to a text form of its content. A committed binary file never changes.
 * The text changes when a field is added: {@code -Dgolden.update=true} rewrites it, and the only difference must be the
 * new field at its default value.
 */
public final class GoldenFiles {
    private static final Path ROOT = Path.of("src", "test", "resources", "golden");

    /**
     * The records and components that were renamed after the texts were written, with their current names. Java names
     * are not stored, so a rename leaves the golden files unchanged.
     */
    private static final Map<String, String> RENAMED = Map.ofEntries(
            Map.entry("BackupStarted[", "SpeculationStarted["),
            Map.entry("JobMoved[", "JobStateChanged["),
            Map.entry("TaskAgain[", "TaskRequeued["),
            Map.entry("backups=", "speculation="),
            Map.entry("because=", "reason="),
            Map.entry("caution=", "restrictions="),
            Map.entry("failuresThere=", "consecutiveFailures="),
            Map.entry("isBackup=", "isSpeculative="),
            Map.entry("mostRounds=", "maxRounds="),
            Map.entry("place=", "step="),
            Map.entry("trouble=", "errorKind="),
            Map.entry("unreached=", "fetchFailures="),
            Map.entry("verdict=", "failureCause="),
            Map.entry("what=", "event="),
            Map.entry("why=", "reason="));

    private static final Pattern NAME = Pattern.compile("[A-Za-z]+[=\\[]");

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
                .isEqualTo(withCurrentNames(Files.readString(text)));
    }

    private static String withCurrentNames(String text) {
        return NAME.matcher(text).replaceAll(name -> RENAMED.getOrDefault(name.group(), name.group()));
    }

    private static boolean isUpdating() {
        return Boolean.getBoolean("golden.update");
    }
}
