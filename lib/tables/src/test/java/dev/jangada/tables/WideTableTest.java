package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.tables.model.ColumnNames;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** With quadratic time, the widest table would take minutes. */
class WideTableTest {

    private static byte[] csv(int columns) {
        return (line("c", columns) + line("", columns)).getBytes(UTF_8);
    }

    private static String line(String prefix, int columns) {
        return IntStream.rangeClosed(1, columns).mapToObj(i -> prefix + i).collect(Collectors.joining(",", "", "\n"));
    }

    @Test
    void widestTableIsRead() throws IOException {
        assertThat(TableFiles.cat("t.csv", csv(ColumnNames.MAX_COLUMNS)))
                .singleElement()
                .asString()
                .endsWith("\"c20000\":20000}");
    }

    @Test
    void widerTableNeedsARecordClass() throws IOException {
        record Last(int c20001) {}
        byte[] file = csv(ColumnNames.MAX_COLUMNS + 1);

        assertThatThrownBy(() -> TableFiles.cat("t.csv", file))
                .hasMessageContaining("20001 columns, and the limit is 20000");
        assertThat(TableFiles.read(Csv.of(Last.class), "t.csv", file)).containsExactly(new Last(20_001));
    }
}
