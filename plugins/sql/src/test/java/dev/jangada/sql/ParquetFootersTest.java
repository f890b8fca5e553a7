package dev.jangada.sql;

import static dev.jangada.sql.duck.SqlText.literal;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.testsupport.Slow;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.BiConsumer;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.Statistics;
import org.apache.parquet.format.Util;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DuckDB trusts more of a footer than the format allows, and queries do not. */
@Slow
class ParquetFootersTest {

    @TempDir
    private Path directory;

    private Oracle oracle;

    @BeforeEach
    void start() throws SQLException {
        oracle = new Oracle(directory);
    }

    @AfterEach
    void stop() throws SQLException {
        oracle.close();
    }

    /** Creates the table {@code t} with the column {@code x}, and changes its footer and the statistics in that. */
    private void table(String values, BiConsumer<FileMetaData, Statistics> change) throws Exception {
        Path place = Files.createTempDirectory(directory, "t");
        Path path = place.resolve("1.parquet");
        oracle.execute("COPY (SELECT unnest(" + values + ") AS x) TO " + literal(path));
        oracle.table("t", place, "parquet", "");
        byte[] file = Files.readAllBytes(path);
        int length = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getInt(file.length - 8);
        int start = file.length - 8 - length;
        FileMetaData footer = Util.readFileMetaData(new ByteArrayInputStream(file, start, length));
        Statistics statistics = new Statistics().setNull_count(0);
        footer.getRow_groups().get(0).getColumns().get(0).getMeta_data().setStatistics(statistics);
        change.accept(footer, statistics);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(file, 0, start);
        Util.writeFileMetaData(footer, out);
        out.write(bytes(out.size() - start, 4));
        out.write(file, file.length - 4, 4);
        Files.write(path, out.toByteArray());
    }

    private static byte[] bytes(long number, int length) {
        byte[] bytes = new byte[length];
        ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putLong(number).get(0, bytes);
        return bytes;
    }

    private String answer(String query) throws Exception {
        return QueryRun.DEFAULTS.run(query, oracle).rows().toString();
    }

    @Test
    void boundsWithoutAnOrderAreIgnored() throws Exception {
        table("[1, -1, 5]", (footer, statistics) -> {
            footer.unsetColumn_orders();
            statistics.setMin_value(bytes(1, 4)).setMax_value(bytes(5, 4));
        });

        assertThat(answer("FROM t WHERE x < 0")).isEqualTo("[[-1]]");
    }

    @Test
    void oldBoundsHoldOnlyForSignedNumbers() throws Exception {
        table(
                "['a', 'é', 'z']",
                (footer, statistics) -> statistics.setMin("é".getBytes(UTF_8)).setMax("z".getBytes(UTF_8)));
        assertThat(answer("FROM t WHERE x = 'a'")).isEqualTo("[[a]]");

        table(
                "[1, 4000000000]::UINTEGER[]",
                (footer, statistics) ->
                        statistics.setMin(bytes(4_000_000_000L, 4)).setMax(bytes(1, 4)));
        assertThat(answer("FROM t WHERE x = 1")).isEqualTo("[[1]]");
    }

    @Test
    void boundsLeaveOutNotANumber() throws Exception {
        table(
                "['1', 'nan', '2']::DOUBLE[]",
                (footer, statistics) -> statistics
                        .setMin_value(bytes(Double.doubleToLongBits(1), 8))
                        .setMax_value(bytes(Double.doubleToLongBits(2), 8)));

        assertThat(answer("FROM t WHERE x > 3")).isEqualTo("[[nan]]");
    }

    @Test
    void inexactBoundsAreNoValues() throws Exception {
        table(
                "[3, 5]",
                (footer, statistics) -> statistics
                        .setMin_value(bytes(0, 4))
                        .setMax_value(bytes(9, 4))
                        .setIs_min_value_exact(false)
                        .setIs_max_value_exact(false));

        assertThat(answer("SELECT min(x), max(x) FROM t")).isEqualTo("[[3, 5]]");
    }

    @Test
    void julianDateIsNeitherReadNorSkipped() throws Exception {
        int firstJulianDay = -719_164;
        table("[DATE '1970-01-01' + " + firstJulianDay + "]", (footer, statistics) -> {
            footer.addToKey_value_metadata(new KeyValue("org.apache.spark.version").setValue("2.4.8"));
            statistics.setMin_value(bytes(firstJulianDay, 4)).setMax_value(bytes(firstJulianDay, 4));
        });

        oracle.assertRefused(QueryRun.DEFAULTS, "FROM t WHERE x = DATE '0001-01-01'", "Julian calendar", "1.parquet");
    }
}
