package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.inspect.JsonView;
import dev.jangada.testsupport.Tier;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Reads files that other systems wrote: parquet-testing, the Avro test data, JSONTestSuite and csv-spectrum. They are
 * not ours to commit, so the property {@code jangada.corpora} names their directory.
 */
class CorpusIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The files outside {@code bad_data} that are refused, and a word of the reason. */
    private static final Map<String, String> REFUSED = Map.of(
            "uniform_encryption.parquet.encrypted", "encryption",
            "large_string_map.brotli.parquet", "BROTLI",
            "datapage_v1-corrupt-checksum.parquet", "checksum",
            "rle-dict-uncompressed-corrupt-checksum.parquet", "checksum",
            "nation.dict-malformed.parquet", "beyond its column");

    /** DuckDB lacks Hadoop's LZ4 frames, so these are compared with files of the same content. */
    private static final Map<String, String> TWINS = Map.of(
            "hadoop_lz4_compressed.parquet", "lz4_raw_compressed.parquet",
            "hadoop_lz4_compressed_larger.parquet", "lz4_raw_compressed_larger.parquet");

    private static Path corpora;

    @BeforeAll
    static void findCorpora() {
        corpora = Path.of(System.getProperty("jangada.corpora", ""));
        if (!Files.isDirectory(corpora.resolve("parquet/data"))) {
            abort("-Djangada.corpora does not name the directory with the files of other systems");
        }
    }

    private static List<Path> files(String directory, String pattern) throws IOException {
        try (Stream<Path> all = Files.walk(corpora.resolve(directory))) {
            List<Path> found = all.filter(file -> file.getFileName().toString().matches(pattern))
                    .sorted()
                    .toList();
            assertThat(found).isNotEmpty();
            return found;
        }
    }

    private static void assertRefused(Path file, String reason) {
        assertThatThrownBy(() -> Canonical.ours(file))
                .as("%s", file)
                .isInstanceOf(FormatException.class)
                .hasMessageContainingAll(file.toString(), reason)
                .satisfies(refusal -> System.out.println("refused: " + refusal.getMessage()));
    }

    /** DuckDB misreads the last row of this file. The notes of parquet-testing give its values in microseconds. */
    private static List<Object> documentedTimestamps() throws SQLException {
        List<Object> rows = new ArrayList<>();
        for (Long micros : Arrays.asList(
                1704141296123456L,
                1704070800000000L,
                253402225200000000L,
                1735599600000000L,
                null,
                9089380393200000000L)) {
            rows.add(Canonical.of(
                    List.of(Optional.ofNullable(micros).map(since -> Instant.EPOCH.plus(since, ChronoUnit.MICROS)))));
        }
        return rows;
    }

    @Test
    void parquetFilesHaveTheValuesThatDuckDbReads() throws Exception {
        List<String> different = new ArrayList<>();
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:")) {
            for (Path file : Stream.concat(
                            files("parquet/data", ".*\\.parquet.*").stream(), files("writers", ".*\\.parquet").stream())
                    .toList()) {
                String name = file.getFileName().toString();
                if (REFUSED.containsKey(name)) {
                    assertRefused(file, Objects.requireNonNull(REFUSED.get(name)));
                    continue;
                }
                List<Object> ours = Canonical.ours(file);
                List<Object> theirs = name.equals("int96_from_spark.parquet")
                        ? documentedTimestamps()
                        : Canonical.query(
                                duck,
                                "SELECT * FROM read_parquet('" + file.resolveSibling(TWINS.getOrDefault(name, name))
                                        + "')");
                int first = Arrays.mismatch(ours.toArray(), theirs.toArray());
                if (first >= 0) {
                    different.add(name + " row " + first + ": "
                            + ours.stream().skip(first).findFirst() + ", "
                            + theirs.stream().skip(first).findFirst());
                }
            }
        }
        assertThat(different).isEmpty();
    }

    @Test
    void badParquetFilesAreRefused() throws IOException {
        files("parquet/bad_data", ".*\\.parquet").forEach(file -> assertRefused(file, "not valid Parquet"));
    }

    @Test
    void avroFilesHaveTheValuesThatTheLibraryReads() throws Exception {
        GenericData model = new GenericData();
        List.of(
                        new org.apache.avro.Conversions.DecimalConversion(),
                        new org.apache.avro.Conversions.UUIDConversion(),
                        new TimeConversions.DateConversion(),
                        new TimeConversions.TimestampMicrosConversion(),
                        new TimeConversions.TimestampMillisConversion())
                .forEach(model::addLogicalTypeConversion);
        for (Path file : files("avro", ".*\\.avro")) {
            List<Object> theirs = new ArrayList<>();
            try (DataFileReader<Object> reader =
                    new DataFileReader<>(file.toFile(), new GenericDatumReader<>(null, null, model))) {
                reader.forEach(theirs::add);
            }
            assertThat(Canonical.ours(file)).as("%s", file).isEqualTo(Canonical.of(theirs));
        }
        for (Path file : files("avro/avro", "weather.*\\.avro")) {
            assertThat(cat(file)).isEqualTo(cat(file.resolveSibling("weather.json")));
        }
    }

    @Test
    void markerInsideTheAvroHeaderIsNotABlock() throws IOException {
        record Person(int id) {}
        byte[] file = Files.readAllBytes(corpora.resolve("avro/avro/syncInMeta.avro"));
        List<Person> whole = TableFiles.read(Avro.of(Person.class), "in", file);

        for (int size : new int[] {17, 100, 1_000}) {
            assertThat(TableFiles.read(Avro.of(Person.class), "in", file, size))
                    .isNotEmpty()
                    .isEqualTo(whole);
        }
    }

    private static List<String> cat(Path file) throws IOException {
        return TableFiles.cat(file.toString(), Files.readAllBytes(file));
    }

    /** The corpora of text test the parsers, so they expect the values as they are written. */
    private static List<String> untyped(String name, byte[] content) throws IOException {
        JsonView view = new JsonView(TableOptions.parse(Map.of("detect_types", "false")), false);
        return TableFiles.read(view, name, content).stream()
                .map(Object::toString)
                .toList();
    }

    @Test
    void csvFilesHoldTheirJson() throws IOException {
        for (Path file : files("csv", ".*\\.csv")) {
            String rows = untyped(file.toString(), Files.readAllBytes(file)).toString();
            assertThat(JSON.readTree(rows.replace("\":null", "\":\"\"")))
                    .isEqualTo(JSON.readTree(Path.of(file.toString().replaceFirst("csv$", "json"))
                            .toFile()));
        }
    }

    /**
     * Each text becomes the value of a member, on one line. We accept the bare infinities and NaN of DuckDB on purpose.
     */
    @Test
    void validJsonIsReadAndInvalidJsonIsRefused() throws IOException {
        Set<String> accepted = new TreeSet<>();
        for (Path file : files("json", ".*\\.json")) {
            String name = file.getFileName().toString();
            String text = Files.readString(file, ISO_8859_1);
            byte[] line =
                    ("{\"v\":" + (name.startsWith("y_") ? text.replace('\n', ' ') : text) + "}").getBytes(ISO_8859_1);
            try {
                List<String> read = untyped("f.jsonl", line);
                accepted.add(name);
                if (name.startsWith("y_")) {
                    assertThat(JSON.readTree(read.get(0))).as(name).isEqualTo(JSON.readTree(line));
                }
            } catch (FormatException | BadRecordException e) {
                assertThat(name).as(e.getMessage()).doesNotStartWith("y_");
            }
        }
        assertThat(accepted)
                .filteredOn(name -> name.startsWith("n_"))
                .allMatch(name -> name.matches("(?i)n_number_.*(inf|nan).*"));
    }

    record Place(long id, Optional<String> place) {}

    @Test
    void hiveDirectoriesOfSparkAndDuckDbAgree() throws IOException {
        List<Map<Long, Optional<String>>> both = new ArrayList<>();
        for (Path archive : files("writers", "hive.tar")) {
            Map<Long, Optional<String>> places = new TreeMap<>();
            try (TarArchiveInputStream tar = new TarArchiveInputStream(Files.newInputStream(archive), "UTF-8")) {
                for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                    if (entry.isFile() && !entry.getName().matches("(.*/)?[._][^/]*")) {
                        // Spark writes the empty text as null.
                        TableFiles.read(AnyTable.of(Place.class), entry.getName(), tar.readAllBytes())
                                .forEach(row -> places.put(row.id(), row.place().filter(text -> !text.isEmpty())));
                    }
                }
            }
            both.add(places);
        }
        assertThat(both.get(0)).hasSize(6).isEqualTo(both.get(1));
    }

    record Value(
            long id,
            Optional<String> text,
            Optional<Double> real,
            Optional<BigDecimal> amount,
            Optional<LocalDate> day,
            Optional<Instant> time,
            Optional<String> place) {

        /** DuckDB drops trailing zeros from decimals in JSON. */
        Value {
            amount = amount.map(each -> each.setScale(2));
        }

        /** Returns the value as Spark's text has it: without microseconds and, in CSV, without surrounding spaces. */
        Value bySpark(boolean isCsv) {
            return new Value(
                    id,
                    isCsv ? text.map(String::strip) : text,
                    real,
                    amount,
                    day,
                    time.map(each -> each.truncatedTo(ChronoUnit.MILLIS)),
                    place);
        }
    }

    private static List<Value> values(ReadFormat<Value> format, String name) throws IOException {
        return TableFiles.read(format, name, Files.readAllBytes(corpora.resolve("writers/" + name)));
    }

    @Test
    void textOfSparkAndDuckDbHasTheValuesOfTheirParquet() throws IOException {
        AnyTable<Value> any = AnyTable.of(Value.class);
        List<Value> values = values(any, "duckdb/values.parquet");

        assertThat(values)
                .hasSize(6)
                .isEqualTo(values(any, "spark/values.parquet"))
                .isEqualTo(values(any, "duckdb/values.csv"))
                .isEqualTo(values(any, "duckdb/values.jsonl"));
        assertThat(values(any, "spark/values.jsonl"))
                .isEqualTo(values.stream().map(each -> each.bySpark(false)).toList());
        assertThat(values(Csv.of(Value.class).backslashEscapes(), "spark/values.csv"))
                .isEqualTo(values.stream().map(each -> each.bySpark(true)).toList());
    }

    @Test
    void mutationsOfForeignFilesAreReadOrRefused() throws IOException {
        for (Path file : files(".", ".*\\.(parquet|avro)")) {
            if (Files.size(file) < 30_000) {
                ReaderFuzzTest.mutate(
                        file.getFileName().toString(), Files.readAllBytes(file), Tier.isLongForm() ? 300 : 10);
            }
        }
    }
}
