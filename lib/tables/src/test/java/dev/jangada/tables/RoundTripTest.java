package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.Codec;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.WriteFormat;
import dev.jangada.api.text.Utf8;
import dev.jangada.tables.Samples.Clock;
import dev.jangada.tables.Samples.Flat;
import dev.jangada.tables.Samples.Nested;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every format reads back what it writes, and refuses what it cannot store. */
class RoundTripTest {

    private static <R extends Record> void assertRoundTrip(
            String extension, WriteFormat<Object> output, Class<R> type, List<R> records) throws IOException {
        assertThat(TableFiles.read(AnyTable.of(type), "f." + extension, TableFiles.write(output, type, records)))
                .isEqualTo(records);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "jsonl", "parquet", "avro"})
    void singleValuesSurvive(String extension) throws IOException {
        TableOutput output = Samples.output(extension);
        assertRoundTrip(extension, output, Flat.class, Samples.FLAT);
        assertRoundTrip(extension, output, Clock.class, Samples.CLOCKS);
        assertRoundTrip(extension, output, Flat.class, List.of());
        for (Codec codec : Codec.values()) {
            assertRoundTrip(extension, output.withCodec(codec).orElse(output), Flat.class, Samples.FLAT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jsonl", "parquet", "avro"})
    void nestedValuesSurvive(String extension) throws IOException {
        record Keys(Map<LocalDate, Map<Integer, Utf8>> byDay) {}

        assertRoundTrip(extension, Samples.output(extension), Nested.class, Samples.NESTED);
        assertRoundTrip(
                extension,
                Samples.output(extension),
                Keys.class,
                List.of(new Keys(Map.of(LocalDate.EPOCH, Map.of(2, Utf8.of("b"), -1, Utf8.of("a"))))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "jsonl", "parquet", "avro"})
    void columnsAreMatchedByNameAndConvertedWithoutLoss(String extension) throws IOException {
        record Stored(String USER_NAME, int visits, long large, double ratio, String extra) {}
        record Wider(
                BigDecimal visits,
                String userName,
                @Column("large") double asDouble) {}
        record Narrower(int large) {}
        record Rounded(long ratio) {}
        String name = "f." + extension;
        byte[] file = TableFiles.write(
                Samples.output(extension), Stored.class, List.of(new Stored("ana", 3, 1L << 40, 1.5, "")));

        assertThat(TableFiles.read(AnyTable.of(Wider.class), name, file))
                .containsExactly(new Wider(BigDecimal.valueOf(3), "ana", 0x1p40));
        assertThatThrownBy(() -> TableFiles.read(AnyTable.of(Narrower.class), name, file))
                .isInstanceOf(BadRecordException.class)
                .hasMessageContainingAll("large", "range", "1099511627776");
        assertThatThrownBy(() -> TableFiles.read(AnyTable.of(Rounded.class), name, file))
                .isInstanceOf(BadRecordException.class)
                .hasMessageContainingAll("ratio", "not a whole number", "1.5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "parquet", "avro"})
    void missingColumnIsAnErrorUnlessItIsAllowed(String extension) throws IOException {
        record Later(long id, Optional<String> added) {}
        String name = "f." + extension;
        byte[] file = TableFiles.write(Samples.output(extension), Clock.class, Samples.CLOCKS.subList(0, 1));

        assertThatThrownBy(() -> TableFiles.read(AnyTable.of(Later.class), name, file))
                .isInstanceOf(FormatException.class)
                .hasMessageContainingAll(name, "added", "time", "allowMissingColumns");
        assertThat(TableFiles.read(AnyTable.of(Later.class).allowMissingColumns(), name, file))
                .containsExactly(new Later(1, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "avro"})
    void valuesAreNeverRoundedOnWriting(String extension) {
        record Price(@Decimal(precision = 4, scale = 2) BigDecimal price) {}
        TableOutput output = Samples.output(extension);

        for (String price : List.of("1.005", "100")) {
            assertThatThrownBy(() -> TableFiles.write(output, Price.class, List.of(new Price(new BigDecimal(price)))))
                    .isInstanceOf(FormatException.class)
                    .hasMessageContainingAll("price", price, "@Decimal");
        }
        assertThatThrownBy(() -> TableFiles.write(output, Instant.class, List.of(Instant.ofEpochSecond(0, 1))))
                .hasMessageContaining("microseconds");
        assertThatThrownBy(() -> TableFiles.write(output, Utf8.class, List.of(Utf8.wrap(new byte[] {-1}))))
                .hasMessageContaining("not UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "jsonl", "parquet", "avro"})
    void unpairedSurrogatesAreRefused(String extension) {
        for (String text : List.of("a\ud83d", "\ud83db", "\ude00\ud83d", "\ud83d\ude00\ude00")) {
            assertThatThrownBy(() -> TableFiles.write(Samples.output(extension), String.class, List.of(text)))
                    .isInstanceOf(FormatException.class)
                    .hasMessageContaining("column 'value' has an unpaired surrogate");
        }
    }

    /** The hashes must be the same on every JDK, because attempts of one task may run on different ones. */
    @Test
    void filesHaveFixedBytes() throws IOException {
        List<String> hashes = new ArrayList<>();
        for (String extension : List.of("csv", "jsonl", "parquet", "avro")) {
            CRC32 crc = new CRC32();
            crc.update(TableFiles.write(Samples.output(extension), Flat.class, Samples.FLAT));
            if (!extension.equals("csv")) {
                crc.update(TableFiles.write(Samples.output(extension), Nested.class, Samples.NESTED));
            }
            hashes.add(Long.toHexString(crc.getValue()));
        }
        assertThat(hashes).containsExactly("f1e7fcbf", "2b4103c9", "5214b99c", "a8e685b4");
    }
}
