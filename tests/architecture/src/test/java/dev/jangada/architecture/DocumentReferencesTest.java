package dev.jangada.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Checks that the internals pages match the repository, and that the pages which the code names exist. */
class DocumentReferencesTest {
    private static final String DEPENDENCIES = "docs/internals/dependencies.md";
    private static final String SELF = "DocumentReferencesTest.java";

    private static final Pattern TEXT_FILE = Pattern.compile(
            ".*\\.(java|proto|md|js|py|xml|ya?ml|sh|service)|(bin|docker|\\.ci)/[^.]+|tests/benchmarks/[^./]+");

    private static final Pattern PAGE = Pattern.compile("\\bdocs/[a-z-]+/[A-Za-z0-9/-]+\\.md");

    private static final Pattern DEPENDENCY =
            Pattern.compile("<dependency>\\s*<groupId>[^<]+</groupId>\\s*<artifactId>([^<]+)<");

    /** Matches `Name` and `Name.member`. Constants, which have no lower-case letter, are not class names. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("`([A-Z][A-Za-z0-9]*[a-z][A-Za-z0-9]*)(?:[.#][\\w.()]+)?`");

    private static final Pattern DECLARATION =
            Pattern.compile("(?:class|interface|enum|record|message|service|rpc) ([A-Z]\\w*)");

    /** The names in the internals pages that belong to the JDK, Hadoop or S3. */
    private static final Set<String> FOREIGN_NAMES = Set.of(
            "AbortIncompleteMultipartUpload",
            "AtomicReference",
            "DataOutput",
            "DivisionInfo",
            "DivisionPropertiesImpl",
            "ExitUtils",
            "FileOutputCommitter",
            "FileSystem",
            "GrpcServices",
            "Iterable",
            "JvmPauseMonitor",
            "LinkedHashMap",
            "Long",
            "NonNull",
            "RaftServer",
            "RaftServerImpl",
            "SegmentedRaftLog",
            "Serializable",
            "ServerState",
            "ServiceLoader",
            "SimpleStateMachineStorage",
            "SslHandler",
            "String",
            "System",
            "Writable");

    private static final List<SourceFile> FILES = new ArrayList<>();

    @BeforeAll
    static void readRepository() throws IOException {
        Path project = SourceFile.project();
        List<String> roots = new ArrayList<>(LayoutTest.FOLDERS);
        roots.addAll(List.of(".ci", "pom.xml", "mkdocs.yml", "README.md", "CONTRIBUTING.md", "SECURITY.md"));
        for (String root : roots) {
            Files.walkFileTree(project.resolve(root), new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                    return directory.endsWith("target") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    String path = project.relativize(file).toString().replace('\\', '/');
                    if (TEXT_FILE.matcher(path).matches() && !file.endsWith(SELF)) {
                        FILES.add(SourceFile.read(project, file));
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        }
        assertThat(FILES).hasSizeGreaterThan(1_000);
    }

    @Test
    void everyPageThatAFileNamesExists() {
        assertThat(report(FILES.stream().filter(file -> file.text().contains("docs/")), this::missingPages))
                .as("references to pages that do not exist")
                .isEmpty();
    }

    @Test
    void everyDependencyHasAReason() {
        String reasons = textOf(DEPENDENCIES);
        // Spark, the test applications and the systems that the benchmarks compare with are not part of the build.
        Stream<SourceFile> poms = FILES.stream()
                .filter(file -> file.path().endsWith("pom.xml"))
                .filter(file -> !file.path().matches("tests/(spark|applications/projects)/.*"));
        assertThat(report(
                        poms,
                        pom -> DEPENDENCY
                                .matcher(pom)
                                .results()
                                .map(match -> match.group(1))
                                .filter(id -> !id.startsWith("jangada-") && !id.endsWith("-bom"))
                                .filter(id -> !reasons.contains("`" + id + "`"))))
                .as("libraries that " + DEPENDENCIES + " does not list")
                .isEmpty();
    }

    @Test
    void everyClassInTheDesignDocumentsExists() {
        Set<String> names = new HashSet<>(FOREIGN_NAMES);
        for (SourceFile file : FILES) {
            if (file.path().endsWith(".java") || file.path().endsWith(".proto")) {
                DECLARATION.matcher(file.text()).results().forEach(match -> names.add(match.group(1)));
            }
        }
        Stream<SourceFile> documents =
                FILES.stream().filter(file -> file.path().matches("docs/(architecture\\.md|internals/.*)"));
        assertThat(report(documents, text -> missingClasses(text, names)))
                .as("unknown classes; correct the page, or add a name of another project to FOREIGN_NAMES")
                .isEmpty();
    }

    @Test
    void missingPageIsReported() {
        assertThat(missingPages("See " + DEPENDENCIES + " and docs/internals/gone.md."))
                .containsExactly("docs/internals/gone.md");
    }

    @Test
    void missingClassIsReported() {
        assertThat(missingClasses("`Kept`, `Kept.method()`, `STATE`, `Gone`, `Lost.field`", Set.of("Kept")))
                .containsExactly("Gone", "Lost");
    }

    private static String textOf(String path) {
        return FILES.stream()
                .filter(file -> file.path().equals(path))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private static List<String> report(Stream<SourceFile> files, Function<String, Stream<String>> check) {
        return files.flatMap(file -> check.apply(file.text()).map(name -> file.path() + ": " + name))
                .distinct()
                .sorted()
                .toList();
    }

    private Stream<String> missingPages(String text) {
        return PAGE.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(page -> FILES.stream().noneMatch(file -> file.path().equals(page)));
    }

    private static Stream<String> missingClasses(String text, Set<String> names) {
        return CLASS_NAME.matcher(text).results().map(match -> match.group(1)).filter(name -> !names.contains(name));
    }
}
