package dev.jangada.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.UserShell;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each guide begins with a complete example and its output. This test runs what stands before the first section. */
@LongForm
class GuidesIT {
    private static final Path GUIDES = CodeBlock.PROJECT.resolve("docs/guides");

    /** Their examples need a cluster or a database. {@link SchedulersGuideIT} and the suite jdbc run them. */
    private static final List<String> WITH_SERVER = List.of("schedulers.md", "databases.md");

    @TempDir
    private Path directory;

    static List<String> guides() throws IOException {
        try (Stream<Path> pages = Files.list(GUIDES)) {
            return pages.map(page -> page.getFileName().toString())
                    .filter(name -> !WITH_SERVER.contains(name))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("guides")
    void firstExamplePrintsTheOutputThatItShows(String guide) throws Exception {
        Tool.PYTHON_NEWEST.require();
        Tool.NODE.require();
        String opening = Files.readString(GUIDES.resolve(guide)).split("\n## ", 2)[0] + "\n";
        assertThat(opening).contains("```text");
        Path modules = Files.createDirectory(directory.resolve("modules"));
        Files.createSymbolicLink(modules.resolve("jangada-mr"), UserShell.PACKAGES.resolve("node"));

        new PageScript()
                .follow(Files.writeString(directory.resolve(guide), opening).toString())
                .run(
                        directory,
                        Map.of(
                                "PYTHONDONTWRITEBYTECODE",
                                "1",
                                "PYTHONPATH",
                                UserShell.PACKAGES.resolve("python").toString(),
                                "NODE_PATH",
                                modules.toString(),
                                "JANGADA_WAREHOUSE",
                                directory.resolve("warehouse").toString()));
    }
}
