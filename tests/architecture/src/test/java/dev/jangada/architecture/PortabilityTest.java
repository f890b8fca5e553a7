package dev.jangada.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Confines the facilities that macOS or Windows lacks to a few classes. Each of them has a fallback, or is reached only
 * by a feature that is refused there; see {@code docs/reference/platforms.md}.
 */
class PortabilityTest {
    /** Code that runs only on Linux, or only in the executors and local clusters that Windows refuses. */
    private static final Pattern NOT_ON_EVERY_LAPTOP =
            Pattern.compile("(chaos|simulator|tests|plugins/hadoop)/.*|.*/(worker/executor/process|cli/cluster)/.*");

    private static final Pattern COMMENT = Pattern.compile("(?ms)^\\s*/\\*.*?\\*/|^\\s*//.*?$");

    private static List<SourceFile> files = List.of();

    @SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
    enum Facility {
        LINUX_FILE_SYSTEMS(
                "\"/(proc|sys|dev)[/\"]",
                "Path.of(\"/proc/uptime\")",
                "Confinement ContainerMemory FileVersion HostId HostMemory HostName HostUsage LibraryReads"
                        + " MemoryWatch Mount MountNamespace Mounts StartedProcesses Terminal Worker"),
        POSIX_ATTRIBUTES(
                "PosixFile|\"(unix|posix):",
                "Files.getPosixFilePermissions(file)",
                "Assembly DirectoryFingerprint FileStamp FileVersion HadoopFileSystemProvider HostId InputFingerprint"
                        + " LocalCacheFiles LocalOutputArea PemFiles Platform ShippedFiles"),
        // A channel that cannot write is synced only for a directory.
        SYNC_OF_A_DIRECTORY(
                "(?s)\\.open\\(\\s*\\w+(,\\s*(StandardOpenOption\\.)?READ)?\\)\\) \\{\\s*\\w+\\.force\\(",
                "try (var names = FileChannel.open(directory)) { names.force(true); }",
                "PemFiles Platform"),
        LINKS(
                "Files\\.create(Symbolic)?Link",
                "Files.createLink(file, draft)",
                "DurableFiles JobDirectory KeptOutputs SandboxDirectory WorkingDirectory"),
        MAPPED_FILES("MapMode\\.", "channel.map(MapMode.READ_ONLY, 0, 1)", "CurrentRecordFile"),
        SHELL_AND_SIGNALS(
                "\"/bin/\\w*sh\"|\"setsid\"|\"sun\\.misc\\.Signal\"|UnixDomain",
                "new ProcessBuilder(\"/bin/sh\")",
                "BrowserLaunch PackedEnvironments SecondSignalHandler Shell"),
        SYSTEM_LINE_ENDINGS_IN_FILES(
                "\\.newLine\\(\\)|useDefaultPrettyPrinter|new File(Reader|Writer)\\(", "writer.newLine()", "");

        private final Pattern use;
        private final String example;
        private final List<String> classes;

        Facility(String use, String example, String classes) {
            this.use = Pattern.compile(use);
            this.example = example;
            this.classes = classes.isEmpty() ? List.of() : List.of(classes.split(" ", -1));
        }

        boolean isUsedIn(String code) {
            return use.matcher(COMMENT.matcher(code).replaceAll("")).find();
        }
    }

    @BeforeAll
    static void readSources() throws IOException {
        files = SourceFile.ofAllModules().stream()
                .filter(file -> file.isMain()
                        && !NOT_ON_EVERY_LAPTOP.matcher(file.path()).matches())
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void facilityIsUsedOnlyByKnownClasses(Facility facility) {
        assertThat(files.stream()
                        .filter(file -> facility.isUsedIn(file.text()))
                        .map(file -> file.path().replaceAll(".*/|\\.java$", "")))
                .as("the users of %s: call Platform instead, or add a fallback and list the class here", facility)
                .containsExactlyInAnyOrderElementsOf(facility.classes);
    }

    @ParameterizedTest
    @EnumSource
    void useIsFoundInCodeButNotInAComment(Facility facility) {
        assertThat(facility.isUsedIn(facility.example)).isTrue();
        assertThat(facility.isUsedIn("// " + facility.example)).isFalse();
    }
}
