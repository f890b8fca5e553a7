package dev.jangada.formats;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.ReadFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinesTest {
    private static final ReadFormat<String> LINES = new StandardFormats().lines(false);

    record Visit(String user, String place) {}

    private static final ReadFormat<Visit> VISITS = new StandardFormats().tsv(Visit.class);

    /** Reads a file as tasks with ranges of a size would. */
    private static <T> List<T> read(ReadFormat<T> format, String name, byte[] file, int size) throws IOException {
        int step = format.canSplit(new ByteArrayRange(name, file, 0, file.length, false)) ? size : file.length;
        List<T> records = new ArrayList<>();
        for (int start = 0; start < file.length; start += step) {
            try (ReadFormat.Reader<T> reader =
                    format.open(new ByteArrayRange(name, file, start, Math.min(file.length, start + step), false))) {
                while (reader.next()) {
                    records.add(reader.record());
                }
            }
        }
        return records;
    }

    private static <T> List<T> read(ReadFormat<T> format, String file) throws IOException {
        return read(format, "in", file.getBytes(UTF_8), file.length());
    }

    @Test
    void linesEndWithAnyLineBreakAtEverySplitSize() throws IOException {
        for (String file : List.of("a\rb\rc\r", "a\rb\rc", "\ufeffa\rb\rc\n", "a\rb\rc\r\n", "a\r\nb\nc\r\n")) {
            for (int size = 1; size <= file.length(); size++) {
                assertThat(read(LINES, "in", file.getBytes(UTF_8), size)).containsExactly("a", "b", "c");
            }
        }
        assertThat(read(LINES, "in", "a\r\rc".getBytes(UTF_16), 1)).containsExactly("a", "", "c");
    }

    @Test
    void lineBreakMayBeDividedBetweenTwoReads() throws IOException {
        for (int shift = 1; shift < 8; shift++) {
            String file = "a".repeat(shift) + "\r" + "b\rb\rb\r\n".repeat(60_000);
            assertThat(read(LINES, "in", file.getBytes(UTF_8), 1_000).subList(1, 180_001))
                    .isEqualTo(Collections.nCopies(180_000, "b"));
        }
    }

    @Test
    void returnWithinALineStays() throws IOException {
        assertThat(read(LINES, "start\n1%\r2%\r3%\r4%\n")).containsExactly("start", "1%\r2%\r3%\r4%");
        assertThat(read(LINES, "a\rb\nc\n")).containsExactly("a\rb", "c");
        assertThat(read(LINES, "part-m-00000", "a\rb\rc\n".getBytes(UTF_8), 2)).containsExactly("a\rb\rc");
    }

    @Test
    void headerOfTsvIsNamedWhateverItsNamesAre() {
        for (String file : List.of(
                "User\tPLACE\nana\tRecife\n",
                "name\tcity\nana\tRecife\n",
                "who\tplz\nana\t10115\nbo\t20095\n",
                "quem\tonde\nana\thttps://a.example\nbo\thttps://b.example\n")) {
            assertThatThrownBy(() -> read(VISITS, file))
                    .isInstanceOf(BadRecordException.class)
                    .hasMessageContainingAll("is a header", file.substring(0, 3), "Csv.of");
        }
    }

    @Test
    void tsvKeepsARowOfWordsAndSkipsBlankLines() throws IOException {
        assertThat(read(VISITS, "user\tRecife\n\n \r\nbo\tPorto\n\t\n\n"))
                .containsExactly(new Visit("user", "Recife"), new Visit("bo", "Porto"), new Visit("", ""));
        assertThat(read(VISITS, "ana\tNA\nbo\t1\neva\t2\n")).hasSize(3);
    }
}
