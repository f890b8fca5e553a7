package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.formats.ByteArrayRange;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.NonNull;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads files that DuckDB writes. Each value is a function of the row's number, which the tests compute again. */
class ParquetReaderIT {

    private static final int ROWS = 12_345;

    private static final String QUERY = """
            SELECT i AS id, 's' || (r % 50 + i // 5000) AS shop, CASE WHEN r % 7 > 0 THEN 'é/' || r END AS url,
                CASE WHEN i // 3000 <> 1 THEN (r % 9 - 4)::INT END AS small, r - 500000 AS large, r / 8 AS score,
                (r % 100 / 4)::FLOAT AS ratio, r % 3 = 0 AS flag, CASE WHEN r % 5 > 0 THEN r % 2 = 0 END AS maybe,
                DATE '1970-01-01' + (r % 300)::INT AS day, TIMESTAMP '1970-01-01' + to_seconds(r) AS time,
                (r * 0.01)::DECIMAL(12, 2) AS price, (-r * 0.01)::DECIMAL(30, 2) AS debt,
                range(r % 4) AS list, CASE WHEN r % 11 > 0 THEN {'id': r} END AS part
            FROM (SELECT range AS i, range * range * 7919 % 1000003 AS r FROM range(ROWS))""";

    record Flat(
            long id,
            String shop,
            Optional<String> url,
            Optional<Short> small,
            int large,
            double score,
            float ratio,
            boolean flag,
            Optional<Boolean> maybe,
            LocalDate day,
            LocalDateTime time,
            BigDecimal price,
            BigDecimal debt) {}

    record Part(long id) {}

    record Nested(long id, String shop, List<Long> list, Optional<Part> part) {}

    @TempDir
    Path directory;

    private static long random(long i) {
        return i * i * 7919 % 1_000_003;
    }

    private static Flat flat(long i) {
        long r = random(i);
        return new Flat(
                i,
                "s" + (r % 50 + i / 5_000),
                Optional.of("é/" + r).filter(each -> r % 7 > 0),
                Optional.of((short) (r % 9 - 4)).filter(each -> i / 3_000 != 1),
                (int) r - 500_000,
                r / 8.0,
                r % 100 / 4f,
                r % 3 == 0,
                Optional.of(r % 2 == 0).filter(each -> r % 5 > 0),
                LocalDate.ofEpochDay(r % 300),
                LocalDate.EPOCH.atStartOfDay().plusSeconds(r),
                BigDecimal.valueOf(r, 2),
                BigDecimal.valueOf(-r, 2));
    }

    private static List<Flat> flat(Predicate<Flat> condition) {
        return LongStream.range(0, ROWS)
                .mapToObj(ParquetReaderIT::flat)
                .filter(condition)
                .toList();
    }

    private static Nested nested(Flat row) {
        long r = random(row.id());
        return new Nested(
                row.id(),
                row.shop(),
                LongStream.range(0, r % 4).boxed().toList(),
                Optional.of(new Part(r)).filter(each -> r % 11 > 0));
    }

    private InputRange write(String name, String query, String options) throws IOException, SQLException {
        Path file = directory.resolve("f.parquet");
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            statement.execute("COPY (" + query.replace("ROWS", "" + ROWS) + ") TO '" + file + "' (" + options + ")");
        }
        byte[] bytes = Files.readAllBytes(file);
        return new ByteArrayRange(name, bytes, 0, bytes.length, false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "COMPRESSION snappy, ROW_GROUP_SIZE 4096",
                "COMPRESSION zstd, PARQUET_VERSION v2",
                "COMPRESSION uncompressed, DICTIONARY_SIZE_LIMIT 100000",
                "COMPRESSION gzip, DICTIONARY_SIZE_LIMIT 1"
            })
    void conditionsSelectWhatAFilterSelects(String options) throws Exception {
        InputRange file = write("in", QUERY, options);
        Parquet<Flat> all = Parquet.of(Flat.class);

        assertThat(TableFiles.read(all, file)).isEqualTo(flat(row -> true));
        assertThat(TableFiles.read(all.where("shop", Where.equalTo("s7")), file))
                .isEqualTo(flat(row -> row.shop().equals("s7")));
        assertThat(TableFiles.read(all.where("url", Where.contains("/5")).where("small", Where.notEqualTo(0)), file))
                .isEqualTo(flat(row ->
                        row.url().orElse("").contains("/5") && row.small().orElse((short) 0) != 0));
        assertThat(TableFiles.read(
                        all.where("id", Where.oneOf(0, 1_023, 1_024, 9_000)).where("id", Where.atLeast(1)), file))
                .containsExactly(flat(1_023), flat(1_024), flat(9_000));
        assertThat(TableFiles.read(Parquet.of(Nested.class).where("shop", Where.endsWith("7")), file))
                .isEqualTo(flat(row -> row.shop().endsWith("7")).stream()
                        .map(ParquetReaderIT::nested)
                        .toList());
        assertThat(TableFiles.read(Parquet.of(Nested.class).where("id", Where.equalTo(9_000)), file))
                .containsExactly(nested(flat(9_000)));
    }

    record Strict(long id, String shop, @NonNull String url, int large, int year, Optional<String> absent) {
        Strict {
            if (id % 100 == 99) {
                throw new IllegalStateException("refused");
            }
        }
    }

    @Test
    void badRowsAreReportedAtTheirPositionsUnlessAConditionExcludesThem() throws Exception {
        InputRange file = write(
                "year=2026/in",
                QUERY.replace("r - 500000", "r - 500000 + (i % 13 = 5)::INT * 5000000000"),
                "ROW_GROUP_SIZE 4096");
        Parquet<Strict> all = Parquet.of(Strict.class).allowMissingColumns();
        Parquet<Strict> some = all.where("shop", Where.startsWith("s1"))
                .where("url", Where.endsWith("1"))
                .rejects("bad");
        Predicate<Flat> passes =
                row -> row.shop().startsWith("s1") && row.url().orElse("1").endsWith("1");
        Predicate<Flat> isBad = row -> row.url().isEmpty() || row.id() % 13 == 5 || row.id() % 100 == 99;

        assertThat(TableFiles.read(some, file))
                .isEqualTo(flat(passes.and(isBad.negate())).stream()
                        .map(row -> new Strict(
                                row.id(), row.shop(), row.url().orElseThrow(), row.large(), 2026, Optional.empty()))
                        .toList());
        List<Long> offsets = new ArrayList<>();
        TableFiles.read(some.rejectOutput().orElseThrow().source(), file)
                .forEach(row -> offsets.add(((RejectedRow) row).offset()));
        assertThat(offsets)
                .isEqualTo(flat(passes.and(isBad)).stream().map(Flat::id).toList());
        assertThat(TableFiles.read(all.where("year", Where.equalTo(2025)).rejects("bad"), file))
                .isEmpty();
        assertThatThrownBy(() -> TableFiles.read(all.where("id", Where.equalTo(5)), file))
                .hasMessageContaining("column 'large' is beyond the range of the type int");
    }

    /** A box or a string for each row would take at least 16 bytes. */
    @Test
    void rowsAllocateOnlyTheirRecords() throws Exception {
        record Sale(long id, double score, String shop, LocalDate day) {}
        record Visit(String shop, String url) {}
        int rows = 1_000_000;
        InputRange file = write(
                "in",
                "SELECT i AS id, i / 8 AS score, 's' || i % 100 AS shop, DATE '2026-01-01' + (i % 9)::INT AS day,"
                        + " 'u' || i AS url FROM range(" + rows + ") t(i)",
                "COMPRESSION zstd");

        assertThat(allocated(Parquet.of(Sale.class), file, rows) / rows).isLessThan(40 + 12);
        assertThat(allocated(Parquet.of(Visit.class).where("shop", Where.equalTo("s7")), file, rows) / rows)
                .isLessThan(12);
    }

    private static long allocated(ReadFormat<?> format, InputRange file, long rows) throws IOException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (ReadFormat.Reader<?> reader = format.open(file)) {
            long before = threads.getCurrentThreadAllocatedBytes();
            long count = 0;
            while (reader.next()) {
                count++;
            }
            long bytes = threads.getCurrentThreadAllocatedBytes() - before;
            assertThat(count + reader.filteredRecords()).isEqualTo(rows);
            return bytes;
        }
    }
}
