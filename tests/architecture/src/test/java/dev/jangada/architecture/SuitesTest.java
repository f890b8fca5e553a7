package dev.jangada.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.Suite;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the list of suites agrees with the tests, the script that installs tools, and the documentation. */
class SuitesTest {
    private static final Pattern REQUIRED_TOOL = Pattern.compile("\\bTool\\.([A-Z_0-9]+)(?:\\.require\\(|::missing)");

    private static String read(String path) throws IOException {
        return Files.readString(SourceFile.project().resolve(path));
    }

    private static List<SourceFile> testClasses() throws IOException {
        return SourceFile.ofAllModules().stream()
                .filter(file -> file.isTest() && file.path().matches(".*(Test|IT)\\.java"))
                .toList();
    }

    private static String className(SourceFile file) {
        return file.path().replaceAll(".*/src/test/java/|\\.java$", "").replace('/', '.');
    }

    @Test
    void everyTestBelongsToOneSuite() throws IOException {
        assertThat(Suite.all().stream().flatMap(suite -> suite.packages().stream()))
                .doesNotHaveDuplicates();
        assertThat(testClasses().stream().map(SuitesTest::className))
                .isNotEmpty()
                .filteredOn(name -> Suite.of(name).isEmpty())
                .as("tests whose package is missing in suites.txt")
                .isEmpty();
    }

    @Test
    void suiteListsTheToolsThatItsTestsRequire() throws IOException {
        for (SourceFile file : testClasses()) {
            List<String> required = REQUIRED_TOOL
                    .matcher(file.text())
                    .results()
                    .map(match -> Tool.valueOf(match.group(1)).option())
                    .toList();

            assertThat(required)
                    .as("the tools of %s, which suites.txt must list", file.path())
                    .isSubsetOf(Suite.of(className(file)).orElseThrow().tools());
        }
    }

    @Test
    void scriptCanInstallEveryTool() throws IOException {
        List<String> tools = Stream.of(Tool.values()).map(Tool::option).toList();
        String script = read("tests/install-tools");

        assertThat(Suite.all().stream().flatMap(suite -> suite.tools().stream()))
                .hasSameElementsAs(tools);
        assertThat(tools).allSatisfy(tool -> assertThat(script).containsPattern(" " + tool + "(\\)| \\|)"));
    }

    @Test
    void contributorsGuideHasARowForEachSuite() throws IOException {
        String guide = read("CONTRIBUTING.md");

        assertThat(Suite.all()).allSatisfy(suite -> assertThat(guide).contains("\n| `" + suite.name() + "` |"));
    }
}
