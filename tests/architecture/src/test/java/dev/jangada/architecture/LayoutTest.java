package dev.jangada.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the repository easy to browse: few top-level folders, each with a short README whose links work. */
class LayoutTest {
    /**
     * All top-level folders. The code of each may use only those before it. A new module belongs in {@code lib}, {@code
     * plugins} or {@code tests}.
     */
    static final List<String> FOLDERS =
            List.of(("bin api lib coordinator client raft-master console worker examples plugins cli simulator chaos"
                            + " docker release tests docs")
                    .split(" "));

    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?(dev\\.jangada[a-z0-9.]*)\\.[A-Z]");
    private static final int MAX_README_LINES = 20;
    private static final Pattern LOCAL_LINK = Pattern.compile("]\\((?!https?:)([^)#]+)[^)]*\\)");

    static Stream<String> codeFolders() {
        return FOLDERS.stream().filter(folder -> !folder.equals("docs"));
    }

    @Test
    void everyModuleIsInAKnownFolder() throws IOException {
        assertThat(SourceFile.ofAllModules().stream()
                        .map(file -> file.path().split("/")[0])
                        .distinct())
                .isSubsetOf(FOLDERS);
    }

    @Test
    void noImportGoesUpward() throws IOException {
        List<SourceFile> sources = SourceFile.ofAllModules().stream()
                .filter(file -> file.path().contains("/src/main/java/"))
                .toList();
        Map<String, Integer> levels = new HashMap<>();
        sources.forEach(file -> levels.put(file.path().replaceAll(".*/src/main/java/|/[^/]*$", ""), level(file)));

        assertThat(levels).containsKey("dev/jangada/core");
        assertThat(sources)
                .filteredOn(file -> IMPORT.matcher(file.text())
                        .results()
                        .anyMatch(used -> levels.getOrDefault(used.group(1).replace('.', '/'), 0) > level(file)))
                .map(SourceFile::path)
                .isEmpty();
    }

    private static int level(SourceFile file) {
        return FOLDERS.indexOf(file.path().split("/", 2)[0]);
    }

    @ParameterizedTest
    @MethodSource("codeFolders")
    void folderHasAShortReadme(String folder) throws IOException {
        Path readme = SourceFile.project().resolve(folder).resolve("README.md");

        assertThat(Files.readAllLines(readme)).hasSizeBetween(1, MAX_README_LINES);
        assertLinksWork(readme);
    }

    @Test
    void linksOfTheTopLevelPagesWork() throws IOException {
        assertLinksWork(SourceFile.project().resolve("README.md"));
        assertLinksWork(SourceFile.project().resolve("CONTRIBUTING.md"));
    }

    private static void assertLinksWork(Path page) throws IOException {
        assertThat(LOCAL_LINK.matcher(Files.readString(page)).results().map(link -> page.resolveSibling(link.group(1))))
                .as("the links of %s", page)
                .isNotEmpty()
                .allSatisfy(target -> assertThat(target).exists());
    }
}
