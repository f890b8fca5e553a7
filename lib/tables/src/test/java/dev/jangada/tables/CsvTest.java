package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.testing.LocalResult;
import dev.jangada.testing.LocalRun;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NonNull;
import org.junit.jupiter.api.Test;

class CsvTest {

    record Row(long id, String name, Optional<String> note) {}

    record Two(@NonNull String a, @NonNull String b) {}

    private static final Csv<Row> ROWS = Csv.of(Row.class);

    @Test
    @SuppressWarnings("NullAway") // A component without an annotation can be null.
    void readsQuotesNullsAndBothLineEnds() throws IOException {
        assertThat(TableFiles.read(ROWS, "\ufeffNote,ID,name\r\n\"\",1,\"a,\r\n\"\"b\"\"\"\r\n\n,2.0,\n5\" disk,3,x"))
                .containsExactly(
                        new Row(1, "a,\r\n\"b\"", Optional.of("")),
                        new Row(2, null, Optional.empty()),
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

        assertThat(TableFiles.read(Csv.of(Two.class).columns().keepEmptyRows(), file))
                .isEqualTo(rows);
    }

    @Test
    void optionsDescribeOtherDialects() throws IOException {
        assertThat(TableFiles.read(
                        ROWS.separator(';').columns("x", "name", "id", "note").nulls("NA"), "?;\"NA\";1;NA\n"))
                .containsExactly(new Row(1, "NA", Optional.empty()));
        assertThat(TableFiles.read(ROWS.columns().backslashEscapes(), "1,\"a \\\"b\\\" \\\\\",c:\\d\n"))
                .containsExactly(new Row(1, "a \"b\" \\", Optional.of("c:\\d")));
        assertThat(TableFiles.read(ROWS.columns().encoding(ISO_8859_1), "in", "1,\u00e9,\n".getBytes(ISO_8859_1)))
                .containsExactly(new Row(1, "\u00e9", Optional.empty()));
        assertThat(TableFiles.read(ROWS, "in", "id,name,note\n1,\u4e00\u4e00,\n".getBytes(StandardCharsets.UTF_16)))
                .containsExactly(new Row(1, "\u4e00\u4e00", Optional.empty()));
    }

    private static <R> void assertAtEverySplitSize(ReadFormat<R> format, String file, List<R> rows) throws IOException {
        byte[] bytes = file.getBytes(StandardCharsets.UTF_8);
        for (int size = bytes.length < 999 ? 1 : 20_011;
                size < 2 * bytes.length;
                size += bytes.length < 999 ? 1 : size) {
            assertThat(TableFiles.read(format, "in", bytes, size))
                    .as("ranges of %d", size)
                    .isEqualTo(rows);
        }
    }

    @Test
    void preamblesCommentsAndLineEndsGiveTheSameRows() throws IOException {
        Csv<Two> format = Csv.of(Two.class).skipLines(2).comments('#').skipRepeatedHeaders();
        for (String end : List.of("\n", "\r\n", "\r", "\r\r\n")) {
            for (int count : new int[] {2, 4_000}) {
                String file = "made by \"X~~#,\"~a,b~" + "1,\"x\r\n#y\"~#a,\"b~#c,d~2,#~\ufeff\"a\",b~".repeat(count);
                List<Two> rows =
                        Collections.nCopies(count, List.of(new Two("1", "x\r\n#y"), new Two("2", "#"))).stream()
                                .flatMap(List::stream)
                                .toList();
                assertAtEverySplitSize(format, file.replace("~", end), rows);
            }
        }
    }

    @Test
    @SuppressWarnings("NullAway") // A component without an annotation can be null.
    void raggedRowsLoseNoValue() throws IOException {
        assertThat(TableFiles.read(ROWS.allowRaggedRows(), "id,name,note\n1,a,b,,\n2\n"))
                .containsExactly(new Row(1, "a", Optional.of("b")), new Row(2, null, Optional.empty()));
        assertThatThrownBy(() -> TableFiles.read(ROWS.allowRaggedRows(), "id,name,note\n1,a,b,,c\n"))
                .hasMessageContaining("5 fields instead of 3");
    }

    @Test
    void quotesMayBeOrdinaryCharacters() throws IOException {
        assertAtEverySplitSize(
                Csv.of(Two.class).noQuotes(),
                "a,b\n" + "\"x\" y,\"\n\"z\",\n".repeat(4_000),
                Collections.nCopies(4_000, List.of(new Two("\"x\" y", "\""), new Two("\"z\"", ""))).stream()
                        .flatMap(List::stream)
                        .toList());
    }

    @Test
    void repeatedHeaderIsNeverARowByAccident() throws IOException {
        Csv<Two> format = Csv.of(Two.class);
        for (String second : List.of("a,b", "\"a\",\"b\"\r", "\ufeffa,b", "\ufeff\"a\",b")) {
            String file = "a,b\nx,y\n" + second + "\na,z";
            assertThatThrownBy(() -> TableFiles.read(format, file)).hasMessageContaining("repeats the header");
            assertAtEverySplitSize(format.skipRepeatedHeaders(), file, List.of(new Two("x", "y"), new Two("a", "z")));
            assertThat(TableFiles.read(format.keepRepeatedHeaders(), file)).hasSize(3);
        }
        assertThatThrownBy(() -> TableFiles.read(format.skipRepeatedHeaders().rejects("bad"), "a,b\n1,2\nb,a\n3,4\n"))
                .hasMessageContaining("another order");
        List<Two> rows = List.of(new Two("a", "b"));
        assertThat(TableFiles.read(format, "out/part-r-00000.csv", TableFiles.write(Csv.output(), Two.class, rows)))
                .isEqualTo(rows);
    }

    @Test
    void emptyAndEqualNamesAreNumbered() throws IOException {
        assertThat(TableFiles.cat("f.csv", "a,,a,,a_1\n1,2,3,4,5\n".getBytes(ISO_8859_1)))
                .containsExactly("{\"a_2\":1,\"column1\":2,\"a_3\":3,\"column3\":4,\"a_1\":5}");
        assertThatThrownBy(() -> TableFiles.read(Csv.of(Two.class), "a,a,b\n1,2,3\n"))
                .hasMessageContaining("'a_1', 'a_2'");
    }

    @Test
    void nullMarkersAndPatternsApplyToSingleColumns() throws IOException {
        record Sale(String country, Optional<Long> n, LocalDate soldOn) {}
        Csv<Sale> plain = Csv.of(Sale.class).pattern("soldOn", "M/d/yyyy[ H:mm]");
        String file = "country,n,sold_on\nNA,1,1/31/2026\nBR,NA,2/1/2026 0:00\n";

        for (Csv<Sale> format :
                List.of(plain.nullsIn("n", "NA"), plain.nulls("NA").nullsIn("country"))) {
            assertThat(TableFiles.read(format, file))
                    .containsExactly(
                            new Sale("NA", Optional.of(1L), LocalDate.of(2026, 1, 31)),
                            new Sale("BR", Optional.empty(), LocalDate.of(2026, 2, 1)));
        }
        assertThatThrownBy(() -> TableFiles.read(plain.nullsIn("m", "NA"), file))
                .hasMessageContaining("no column 'm'");
        assertThatThrownBy(() -> TableFiles.read(plain.pattern("n", "M/d"), file))
                .hasMessageContaining("has a pattern");
        for (String day : List.of("2/30/2026", "2/1/2026 9:30", "31/1/2026")) {
            assertThatThrownBy(() -> TableFiles.read(plain, "country,n,sold_on\nBR,1," + day))
                    .isInstanceOf(BadRecordException.class);
        }
    }

    @Test
    void readsEncodingsWithTwoBytesForACharacter() throws IOException {
        Charset japanese = Charset.forName("Shift_JIS");

        assertThat(TableFiles.read(
                        Csv.of(Two.class).encoding(japanese), "in", "a,b\n\u8868,\u30dd\n".getBytes(japanese)))
                .containsExactly(new Two("\u8868", "\u30dd"));
        assertThatThrownBy(() -> Csv.of(Two.class).encoding(japanese).separator('|'))
                .hasMessageContaining("iconv");
    }

    @Test
    void emptyLineIsARowInAPartWithOneColumn() throws IOException {
        record One(Optional<String> a) {}
        List<One> rows = List.of(new One(Optional.empty()), new One(Optional.of("")), new One(Optional.empty()));

        assertThat(TableFiles.read(
                        Csv.of(One.class), "part-r-00000.csv", TableFiles.write(Csv.output(), One.class, rows)))
                .isEqualTo(rows);
    }

    @Test
    void timeThatTheZoneSkipsOrRepeatsIsRefused() {
        record At(Instant at) {}
        var lisbon = Csv.of(At.class).zone(ZoneId.of("Europe/Lisbon"));

        assertThatThrownBy(() -> TableFiles.read(lisbon, "at\n2025-03-30 01:30:00\n"))
                .hasMessageContaining("does not exist");
        assertThatThrownBy(() -> TableFiles.read(lisbon, "at\n2025-10-26 01:30:00\n"))
                .hasMessageContaining("occurs twice");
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
                .forEach((row, message) -> assertThatThrownBy(
                                () -> TableFiles.read(ROWS.doubledQuotes(), "id,name,note\n" + row + "\n"))
                        .isInstanceOf(BadRecordException.class)
                        .hasMessageContaining(message));
    }

    record Amount(long n) {}

    @Test
    void rejectsMayStandBesideAnUnnamedOutput() {
        LocalResult result = LocalRun.of(job ->
                        job.read(Csv.of(Amount.class).rejects("_rejects")).writeText())
                .file("in.csv", "n\n1\noops\n2\n")
                .run();

        assertThat(result.output()).containsExactly("1", "2");
        assertThat(result.outputs().get("_rejects")).singleElement().asString().contains("oops");
        assertThat(result.counters()).containsEntry("rejected._rejects", 1L);
    }

    @Test
    void damagedFilesFailEvenWithRejects() {
        Csv<Row> tolerant = ROWS.rejects("bad").maxRecordBytes(50);
        Map.of(
                        "id,name,note\n1,\"a",
                        "truncated",
                        "id,name,note\n1,\"a\n" + "2,b,c\n".repeat(20),
                        "more than 50 bytes",
                        "id:name:note\n",
                        "separator(...)",
                        "id,Name,NAME,note\n",
                        "several columns")
                .forEach((file, message) -> assertThatThrownBy(() -> TableFiles.read(tolerant, file))
                        .isInstanceOf(FormatException.class)
                        .hasMessageContainingAll("file in", message));
    }

    /** The texts make quoted fields look like rows, so that a reader cannot tell from nearby bytes where it is. */
    @Test
    @Slow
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

    /**
     * Random bytes have every kind of syntax error. Ranges must still agree with one reader, on good and on bad rows.
     */
    @Test
    @Slow
    void everySplitSizeAgreesOnMalformedFiles() throws IOException {
        Random random = new Random(2);
        for (int round = 0; round < 60; round++) {
            byte[] file = new byte[round < 40 ? 80 : 60_000];
            String alphabet = round % 3 == 0 ? "\",\nxxxxxxxx\r\\" : "\",\nx\\";
            for (int i = 0; i < file.length; i++) {
                file[i] = (byte) alphabet.charAt(random.nextInt(alphabet.length()));
            }
            // A file without any good row is refused.
            System.arraycopy("x,x\n".getBytes(StandardCharsets.UTF_8), 0, file, 0, 4);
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
