package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CsvTest {

    record Row(long id, String name, Optional<String> note) {}

    record Two(String a, String b) {}

    private static final Csv<Row> ROWS = Csv.of(Row.class);

    @Test
    void readsQuotesNullsAndBothLineEnds() throws IOException {
        assertThat(TableFiles.read(ROWS, "\ufeffNote,ID,name\r\n\"\",1,\"a,\r\n\"\"b\"\"\"\r\n\n,2.0,\n5\" disk,3,x"))
                .containsExactly(
                        new Row(1, "a,\r\n\"b\"", Optional.of("")),
                        new Row(2, "", Optional.empty()),
                        new Row(3, "x", Optional.of("5\" disk")));
    }

    @Test
    void fieldsMayEndAtAnyPositionOfALongRow() throws IOException {
        List<Two> rows = new ArrayList<>();
        for (int first = 0; first <= 130; first++) {
            for (int second = 0; second <= 130; second++) {
                rows.add(new Two("a".repeat(first), "b".repeat(second)));
            }
        }
        String file = rows.stream().map(row -> row.a() + "," + row.b()).collect(Collectors.joining("\n"));

        assertThat(TableFiles.read(Csv.of(Two.class).columns(), file)).isEqualTo(rows);
    }

    @Test
    void optionsDescribeOtherDialects() throws IOException {
        assertThat(TableFiles.read(
                        ROWS.separator(';').columns("x", "name", "id", "note").nulls("NA"), "?;\"NA\";1;NA\n"))
                .containsExactly(new Row(1, "NA", Optional.empty()));
        assertThat(TableFiles.read(ROWS.columns().backslashEscapes(), "1,\"a \\\"b\\\" \\\\\",c:\\d\n"))
                .containsExactly(new Row(1, "a \"b\" \\", Optional.of("c:\\d")));
        assertThat(TableFiles.read(ROWS.columns().charset(ISO_8859_1), "in", "1,\u00e9,\n".getBytes(ISO_8859_1)))
                .containsExactly(new Row(1, "\u00e9", Optional.empty()));
        assertThat(TableFiles.read(ROWS, "in", "id,name,note\n1,\u4e00\u4e00,\n".getBytes(StandardCharsets.UTF_16)))
                .containsExactly(new Row(1, "\u4e00\u4e00", Optional.empty()));
    }

    @Test
    void emptyLineIsARowOnlyInAFileWithOneColumn() throws IOException {
        record One(Optional<String> a) {}
        List<One> rows = List.of(new One(Optional.empty()), new One(Optional.of("")), new One(Optional.empty()));

        assertThat(TableFiles.read(Csv.of(One.class), "in", TableFiles.write(Csv.output(), One.class, rows)))
                .isEqualTo(rows);
    }

    @Test
    void timeWithoutAZoneNeedsOne() throws IOException {
        record At(Instant at) {}
        String file = "at\n2026-01-31 10:00:00\n2026-01-31T10:00:00.5+0100\n";

        assertThatThrownBy(() -> TableFiles.read(Csv.of(At.class), file)).hasMessageContaining("zone(...)");
        assertThat(TableFiles.read(Csv.of(At.class).zone(ZoneId.of("America/Sao_Paulo")), file))
                .containsExactly(
                        new At(Instant.parse("2026-01-31T13:00:00Z")), new At(Instant.parse("2026-01-31T09:00:00.5Z")));
    }

    @Test
    void badRowsSayWhatIsWrong() {
        Map.of(
                        "x,a,b", "column 'id' is not a whole number: 'x'",
                        ",a,b", "column 'id' is null",
                        "1,a", "2 fields instead of 3",
                        "1,a,b,c", "4 fields instead of 3",
                        "1,\"a\\\"b\",c", "backslashEscapes",
                        "1,a\rb,c", "carriage return")
                .forEach(
                        (row, message) -> assertThatThrownBy(() -> TableFiles.read(ROWS, "id,name,note\n" + row + "\n"))
                                .isInstanceOf(BadRecordException.class)
                                .hasMessageContaining(message));
    }

    @Test
    void damagedFilesFailEvenWithRejects() {
        Csv<Row> tolerant = ROWS.rejects("bad").maxRecordBytes(50);
        Map.of(
                        "id,name,note\n1,\"a",
                        "truncated",
                        "id,name,note\n1,\"a\n" + "2,b,c\n".repeat(20),
                        "more than 50 bytes",
                        "id;name;note\n",
                        "separator(...)",
                        "id,Name,NAME,note\n",
                        "several columns")
                .forEach((file, message) -> assertThatThrownBy(() -> TableFiles.read(tolerant, file))
                        .isInstanceOf(FormatException.class)
                        .hasMessageContainingAll("file in", message));
    }

    /** The texts make quoted fields look like rows, so that a reader cannot tell from nearby bytes where it is. */
    @Test
    void everySplitSizeGivesTheWrittenRecords() throws IOException {
        List<List<String>> alphabets = List.of(
                List.of("\n"),
                List.of(""),
                List.of("x"),
                List.of("a,b\n", "\"", "\r\n", ",", "x", ""),
                List.of("1,2\n3,4\n", "\"a\",\"b\"\n"));
        Random random = new Random(1);
        for (List<String> alphabet : alphabets) {
            for (int count : new int[] {12, 12_000}) {
                List<Two> rows = Stream.generate(() -> new Two(text(alphabet, random), text(alphabet, random)))
                        .limit(count)
                        .toList();
                byte[] file = TableFiles.write(Csv.output(), Two.class, rows);
                Csv<Two> format = Csv.of(Two.class).maxRecordBytes(random.nextBoolean() ? 200 : 1 << 20);
                for (int size = count < 100 ? 1 : 9_001; size <= file.length; size += count < 100 ? 1 : 1 + size / 2) {
                    assertThat(TableFiles.read(format, "in", file, size))
                            .as("%s in ranges of %d", alphabet, size)
                            .isEqualTo(rows);
                }
            }
        }
    }

    private static String text(List<String> alphabet, Random random) {
        return Stream.generate(() -> alphabet.get(random.nextInt(alphabet.size())))
                .limit(1 + random.nextInt(3))
                .collect(Collectors.joining());
    }

    /** Random bytes have every kind of syntax error. Ranges must still agree with one reader, on good and on bad rows. */
    @Test
    void everySplitSizeAgreesOnMalformedFiles() throws IOException {
        Random random = new Random(2);
        for (int round = 0; round < 60; round++) {
            byte[] file = new byte[round < 40 ? 80 : 60_000];
            String alphabet = round % 3 == 0 ? "\",\nxxxxxxxx\r\\" : "\",\nx\\";
            for (int i = 0; i < file.length; i++) {
                file[i] = (byte) alphabet.charAt(random.nextInt(alphabet.length()));
            }
            Csv<Two> plain = Csv.of(Two.class).columns().rejects("bad");
            Csv<Two> format = round % 2 == 0 ? plain : plain.backslashEscapes();
            Object whole = outcome(format, file, file.length);
            for (int size = file.length < 100 ? 1 : 4_999; size < file.length; size += file.length < 100 ? 1 : size) {
                assertThat(outcome(format, file, size))
                        .as("round %d in ranges of %d", round, size)
                        .isEqualTo(whole);
            }
        }
    }

    private static Object outcome(Csv<Two> format, byte[] file, int size) throws IOException {
        try {
            return List.of(
                    TableFiles.read(format, "in", file, size),
                    TableFiles.read(format.rejectOutput().orElseThrow().source(), "in", file, size));
        } catch (FormatException e) {
            return "the file is refused";
        }
    }
}
