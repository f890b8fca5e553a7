package dev.jangada.tables.csv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.formats.ByteArrayRange;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeaderTest {
    /** A row that may repeat the header is split a second time, which is slow. */
    @Test
    void valueThatResemblesANameDoesNotStartAHeader() throws IOException {
        byte[] file = "shop,score\n".getBytes(UTF_8);
        CsvDialect dialect = CsvDialect.DEFAULT;
        RecordScanner scanner = new RecordScanner(dialect, new ByteArrayRange("in", file, 0, file.length, false));
        Header header = Header.read(dialect, scanner, new FieldSplitter(dialect));

        assertThat(Stream.of("shop1", "ship", "shop", "\"score\"", "")
                        .filter(field -> header.mayStartWith(field.getBytes(UTF_8), 0, field.length())))
                .containsExactly("shop", "\"score\"");
    }
}
