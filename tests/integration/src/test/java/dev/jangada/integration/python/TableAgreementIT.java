package dev.jangada.integration.python;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.integration.support.UserShell;
import dev.jangada.tables.AnyTable;
import dev.jangada.tables.Row;
import dev.jangada.testing.LocalRun;
import dev.jangada.testing.LocalRunException;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Java's {@code Row}, Python, {@code run_local} and SQL read the same rows and types from a table, or all refuse it.
 */
@Tag("processes")
class TableAgreementIT {
    private static final String SCRIPT = "python3 " + UserShell.PACKAGES.resolve("python/tests/agreement.py");

    @TempDir
    private Path directory;

    @BeforeEach
    void requirePython() {
        Tool.PYTHON_NEWEST.require();
    }

    @Test
    @LongForm
    void awkwardTables() throws IOException {
        Path root = directory.resolve("tables");
        new UserShell(directory).succeed(SCRIPT + " write " + root);
        Map<String, @Nullable List<String>> rows;
        try (Stream<Path> tables = Files.list(root)) {
            rows = readInJava(tables.sorted().toList());
        }
        rows.forEach((table, lines) -> assertThat(lines == null).as(table).isEqualTo(table.contains("/refused-")));
        compare(rows);
    }

    @LongForm
    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "avro", "parquet", "writers"})
    void filesOfOtherWriters(String corpus) throws IOException {
        Path root = Path.of(System.getProperty("jangada.corpora", ""), corpus).toAbsolutePath();
        Assumptions.assumeTrue(System.getProperty("jangada.corpora") != null, "skipped: set -Djangada.corpora");
        try (Stream<Path> files = Files.walk(root)) {
            compare(readInJava(files.filter(file -> file.toString().matches(".*\\.(csv|json|avro|parquet)"))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList()));
        }
    }

    /** Returns the rows of each table as JSON, or null if Java refuses it. */
    private static Map<String, @Nullable List<String>> readInJava(List<Path> tables) throws IOException {
        Map<String, @Nullable List<String>> rows = new LinkedHashMap<>();
        for (Path table : tables) {
            LocalRun run = LocalRun.of(
                    job -> job.read(AnyTable.rows()).map(Row::toString).writeText());
            try (Stream<Path> files = Files.walk(table)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    // LocalRun does not decompress.
                    String name = Objects.requireNonNull(table.getParent())
                            .relativize(file)
                            .toString();
                    try (InputStream stored = Files.newInputStream(file);
                            InputStream content = name.endsWith(".gz") ? new GZIPInputStream(stored) : stored) {
                        run.file(name.replace(".gz", ""), content.readAllBytes());
                    }
                }
            }
            try {
                rows.put(table.toString(), run.run().output());
            } catch (LocalRunException refused) {
                rows.put(table.toString(), null);
            }
        }
        return rows;
    }

    private void compare(Map<String, @Nullable List<String>> rows) throws IOException {
        new ObjectMapper().writeValue(directory.resolve("java.json").toFile(), rows);
        assertThat(new UserShell(directory).succeed(SCRIPT + " compare java.json"))
                .contains(rows.size() + " tables agree");
    }
}
