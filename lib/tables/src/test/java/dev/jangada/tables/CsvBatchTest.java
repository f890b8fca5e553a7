package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import de.siegmar.fastcsv.writer.CsvWriter;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.formats.ByteArrayRange;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NonNull;
import org.junit.jupiter.api.Test;

/**
 * Compares batches of rows with reading one row at a time, which is how files in other encodings than UTF-8 are read.
 */
class CsvBatchTest {
    private static final List<List<String>> USUAL = List.of(
            List.of("1", "9999", "007", "123456789012", "\"5\"", "2.0", "-3"),
            List.of("", "NA", "x", "\"a,b\"", "\"a\r\nb\"", "\"NA\"", "\"\"", "a text of more than 15 bytes", "a\tb"),
            List.of("skipped", "\"1,2\"", ""),
            List.of("", "1.50", "1.5", "9999", "104949.50", ".5", "1e3", "\"2\""),
            List.of("", "NA", "2026-01-31", "\"2026-02-28\""));

    private static final List<String> NOISE = List.of("\"", "\"\"", ",", "\r", "\n", "\r\n", "\\", "\\\"", "x", " ");

    record Row(long id, String name, Optional<BigDecimal> price, Optional<LocalDate> day) {}

    @Test
    void batchesGiveTheSameRowsOffsetsAndProblems() throws IOException {
        Csv<Row> plain = Csv.of(Row.class).columns("id", "name", "other", "price", "day");
        List<Csv<Row>> dialects = List.of(
                plain,
                plain.nulls("NA", "9999"),
                plain.backslashEscapes(),
                plain.maxRecordBytes(60),
                plain.where("price", Where.atLeast(2)).where("id", Where.atLeast(2)));
        Random random = new Random(1);
        for (int round = 0; round < 400; round++) {
            Csv<Row> format = dialects.get(round % dialects.size());
            byte[] file = randomFile(random);
            int end = 1 + random.nextInt(2 * file.length);

            assertThat(events(format, file, end))
                    .as("%s", new String(file, UTF_8))
                    .isEqualTo(events(format.encoding(ISO_8859_1), file, end));
        }
    }

    private static byte[] randomFile(Random random) {
        StringBuilder text = new StringBuilder();
        for (int rows = 1 + random.nextInt(300); rows > 0; rows--) {
            int start = text.length();
            text.append(USUAL.stream()
                    .map(fields -> fields.get(random.nextInt(fields.size())))
                    .collect(Collectors.joining(",", "", random.nextInt(4) == 0 ? "\r\n" : "\n")));
            if (random.nextInt(10) == 0) {
                text.insert(start + random.nextInt(text.length() - start), NOISE.get(random.nextInt(NOISE.size())));
            }
        }
        return text.toString().getBytes(UTF_8);
    }

    private static List<String> events(Csv<Row> format, byte[] file, int end) throws IOException {
        List<String> events = new ArrayList<>();
        try (ReadFormat.Reader<Row> reader =
                format.open(new ByteArrayRange("in", file, 0, Math.min(end, file.length), false))) {
            while (reader.next()) {
                events.add(reader.offset() + " " + reader.bytesRead() + " " + describe(reader));
            }
        } catch (FormatException e) {
            events.add(String.valueOf(e.getMessage()));
        }
        return events;
    }

    private static String describe(ReadFormat.Reader<Row> reader) {
        try {
            return reader.record().toString();
        } catch (BadRecordException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void columnsMayHaveMoreValuesThanTheCacheHolds() throws IOException {
        record Entry(long often, String rarely) {}
        List<Entry> entries = IntStream.range(0, 50_000)
                .mapToObj(i -> new Entry(i % 5_000, "twelve bytes" + Integer.toString(i, 36)))
                .toList();

        assertThat(TableFiles.read(Csv.of(Entry.class), "in", TableFiles.write(Csv.output(), Entry.class, entries)))
                .isEqualTo(entries);
    }

    @Test
    void unescapesWhatAnotherLibraryWrites() throws IOException {
        record Pair(@NonNull String first, @NonNull String second) {}
        Random random = new Random(1);
        List<Pair> pairs = IntStream.range(0, 5_000)
                .mapToObj(i -> new Pair(randomText(random), randomText(random)))
                .toList();
        StringWriter file = new StringWriter();
        try (CsvWriter out = CsvWriter.builder().build(file)) {
            pairs.forEach(pair -> out.writeRecord(pair.first(), pair.second()));
        }
        String escaped = pairs.stream()
                .map(pair -> backslashed(pair.first()) + "," + backslashed(pair.second()) + "\n")
                .collect(Collectors.joining());
        Csv<Pair> format = Csv.of(Pair.class).columns("first", "second").keepEmptyRows();

        assertThat(TableFiles.read(format, file.toString())).isEqualTo(pairs);
        assertThat(TableFiles.read(format.backslashEscapes(), escaped)).isEqualTo(pairs);
    }

    private static String randomText(Random random) {
        return random.ints(random.nextInt(12), 0, NOISE.size())
                .mapToObj(NOISE::get)
                .collect(Collectors.joining());
    }

    private static String backslashed(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Test
    void onlyWellFormedRowsAreExcludedDespiteBadValues() throws IOException {
        record Sale(LocalDate day, long id) {}
        Csv<Sale> format = Csv.of(Sale.class).doubledQuotes().where("id", Where.atLeast(2));

        assertThat(TableFiles.read(format, "day,id\nnever,1\n\"a\"\"b\",1\n2026-01-31,2\n"))
                .containsExactly(new Sale(LocalDate.of(2026, 1, 31), 2));
        for (String row : List.of("never,2", "2026-01-31,x", "2026-01-31,1,1", "\"a\"b,1")) {
            assertThatThrownBy(() -> TableFiles.read(format, "day,id\n2026-01-31,1\n" + row + "\n"), row)
                    .isInstanceOf(BadRecordException.class);
        }
    }

    @Test
    void signedNumberMayStandForNull() throws IOException {
        record Reading(Optional<Double> degrees) {}

        assertThat(TableFiles.read(Csv.of(Reading.class).nulls("-999"), "degrees\n-1.5\n-999\n"))
                .containsExactly(new Reading(Optional.of(-1.5)), new Reading(Optional.empty()));
    }

    @Test
    void recordsShareNoArray() throws IOException {
        @SuppressWarnings("ArrayRecordComponent")
        record Blob(byte[] bytes) {}
        List<Blob> blobs = TableFiles.read(Csv.of(Blob.class).base64().columns(), "AA==\nAA==\nAA==\n");

        assertThat(blobs.get(1).bytes()).isNotSameAs(blobs.get(2).bytes());
    }
}
