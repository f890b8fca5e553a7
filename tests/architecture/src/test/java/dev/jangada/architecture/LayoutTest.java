package dev.jangada.architecture;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Keeps the repository easy to browse: few top-level folders, and small packages. */
class LayoutTest {
    /** All top-level folders. A new module belongs in {@code lib}, {@code plugins} or {@code tests}. */
    static final List<String> FOLDERS = List.of(
            "api bin chaos cli client console docker docs examples lib plugins raft-master release simulator tests worker"
                    .split(" "));

    private static final int MAX_FILES_PER_PACKAGE = 25;

    @Test
    void everyModuleIsInAKnownFolder() throws IOException {
        assertThat(SourceFile.ofAllModules().stream()
                        .map(file -> file.path().split("/")[0])
                        .distinct())
                .isSubsetOf(FOLDERS);
    }

    @Test
    void packagesAreSmall() throws IOException {
        Map<String, Long> sizes = SourceFile.ofAllModules().stream()
                .filter(file -> file.isMain() && !file.isPackageInfo())
                .collect(groupingBy(SourceFile::folder, TreeMap::new, counting()));
        assertThat(sizes).isNotEmpty();

        sizes.values().removeIf(size -> size <= MAX_FILES_PER_PACKAGE);
        assertThat(sizes)
                .as("packages with more than %d files; split them by role", MAX_FILES_PER_PACKAGE)
                .isEmpty();
    }
}
