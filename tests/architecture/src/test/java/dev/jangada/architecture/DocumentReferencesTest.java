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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the decision records and the internals pages match the repository. */
class DocumentReferencesTest {
    private static final String RECORDS = "docs/decisions/";
    private static final String SELF = "DocumentReferencesTest.java";

    private static final Pattern TEXT_FILE = Pattern.compile(
            ".*\\.(java|proto|md|js|py|xml|ya?ml|sh|service)|(bin|docker|\\.ci)/[^.]+|tests/benchmarks/[^./]+");

    private static final Pattern RECORD_FILE = Pattern.compile("\\b0\\d{3}-[a-z0-9-]+\\.md");

    /** Matches "decision 4" and "decision records 4 and 5", also if a comment wraps the line. */
    private static final Pattern RECORD_NUMBERS =
            Pattern.compile("\\b[Dd]ecisions?(?: records?)?\\s[\\s*/#]*(\\d+(?:(?:, | and )\\d+)*)\\b");

    private static final Pattern DEPENDENCY =
            Pattern.compile("<dependency>\\s*<groupId>[^<]+</groupId>\\s*<artifactId>([^<]+)<");

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** Matches `Name` and `Name.member`. Constants, which have no lower-case letter, are not class names. */
    private static final Pattern CLASS_NAME =
            Pattern.compile("`([A-Z][A-Za-z0-9]*[a-z][A-Za-z0-9]*)(?:[.#][\\w.()]+)?`");

    private static final Pattern DECLARATION =
            Pattern.compile("(?:class|interface|enum|record|message|service|rpc) ([A-Z]\\w*)");

    /** The names in the internals pages and the records that belong to the JDK, Hadoop or S3. */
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
    void everyReferencedRecordExists() {
        List<String> records = records();
        Stream<SourceFile> candidates = FILES.stream()
                .filter(file -> file.text().contains("ecision") || file.text().contains(".md"));
        assertThat(report(candidates, text -> missingRecords(text, records)))
                .as("references to records that are not in " + RECORDS)
                .isEmpty();
    }

    @Test
    void indexListsEveryRecord() {
        assertThat(RECORD_FILE.matcher(textOf(RECORDS + "README.md")).results().map(MatchResult::group))
                .containsExactlyInAnyOrderElementsOf(records());
    }

    @Test
    void everyDependencyHasAReason() {
        String reasons = textOf(RECORDS + "0001-dependencies.md");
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
                .as("libraries that decision 1 does not list")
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
                FILES.stream().filter(file -> file.path().matches("docs/(architecture\\.md|(decisions|internals)/.*)"));
        assertThat(report(documents, text -> missingClasses(text, names)))
                .as("unknown classes; correct the page, or add a name of another project to FOREIGN_NAMES")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "See decision 5.",
                "Decision records 4 and 5 give the reasons.",
                "// See decision\n    // 5.",
                "[Decision 4](../decisions/0004-old-name.md)"
            })
    void missingRecordIsReported(String text) {
        assertThat(missingRecords(text, List.of("0004-name.md"))).hasSize(1);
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

    private static List<String> records() {
        return FILES.stream()
                .map(SourceFile::path)
                .filter(path -> path.startsWith(RECORDS + "0"))
                .map(path -> path.substring(RECORDS.length()))
                .toList();
    }

    private static List<String> report(Stream<SourceFile> files, Function<String, Stream<String>> check) {
        return files.flatMap(file -> check.apply(file.text()).map(name -> file.path() + ": " + name))
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<String> missingRecords(String text, List<String> records) {
        Stream<String> files =
                RECORD_FILE.matcher(text).results().map(MatchResult::group).filter(name -> !records.contains(name));
        Stream<String> numbers = RECORD_NUMBERS
                .matcher(text)
                .results()
                .flatMap(match -> NUMBER.matcher(match.group(1)).results())
                .map(MatchResult::group)
                .filter(number -> records.stream().noneMatch(name -> name.matches("0*" + number + "-.*")))
                .map(number -> "decision " + number);
        return Stream.concat(files, numbers);
    }

    private static Stream<String> missingClasses(String text, Set<String> names) {
        return CLASS_NAME.matcher(text).results().map(match -> match.group(1)).filter(name -> !names.contains(name));
    }
}
