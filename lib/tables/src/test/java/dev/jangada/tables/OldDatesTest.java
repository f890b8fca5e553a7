package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetExcerpt;
import dev.jangada.tables.parquet.ParquetPieces;
import dev.jangada.tables.parquet.ParquetRowWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spark and Hive say in the metadata of a file which of its old dates and times are in the Julian calendar. */
class OldDatesTest {

    private static final String REFUSAL = "Julian calendar";

    @TempDir
    private Path directory;

    private static String keys(String abbreviated) {
        return abbreviated.replace("@", "org.apache.spark.");
    }

    /** Returns a file whose column {@code at} has a recent day and then the given one. */
    private static byte[] parquet(String type, LocalDate day) throws IOException {
        Primitive kind = type.equals("INT96") ? Primitive.INSTANT : Primitive.valueOf(type);
        Shape.Scalar column = Shape.Scalar.of(kind).withForm(type.equals("INT96") ? "int96" : "");
        Shape.Struct shape = Shape.Struct.ofArrays(List.of(Shape.Field.of("at", column)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ParquetRowWriter writer = new ParquetRowWriter(out, shape, BlockCodec.NONE, Map.of())) {
            for (LocalDate each : List.of(LocalDate.of(2020, 1, 1), day)) {
                Object time =
                        kind == Primitive.INSTANT ? each.atStartOfDay().toInstant(ZoneOffset.UTC) : each.atStartOfDay();
                writer.write(new Object[] {kind == Primitive.DATE ? each : time});
            }
        }
        return out.toByteArray();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            writer.date.proleptic=false                          | DATE      | 0001-01-01 | true
            writer.date.proleptic=false                          | DATE      | 1582-10-15 | false
            writer.date.proleptic=true                           | DATE      | 0001-01-01 | false
            @version=2.4.8                                       | DATE      | 1582-10-14 | true
            @version=2.4.8                                       | INSTANT   | 1899-12-31 | true
            @version=2.4.8                                       | INT96     | 1900-01-01 | false
            @version=3.0.3                                       | INT96     | 0001-01-01 | true
            @version=3.0.3                                       | INSTANT   | 0001-01-01 | false
            @version=3.0.3                                       | DATE      | 0001-01-01 | false
            @version=3.1.0                                       | INT96     | 0001-01-01 | false
            @version=3.5.1 @legacyINT96=                         | INT96     | 1899-12-31 | true
            @version=3.5.1 @legacyINT96=                         | DATE      | 0001-01-01 | false
            @version=3.5.1 @legacyDateTime=                      | INT96     | 0001-01-01 | false
            @version=3.5.1 @legacyDateTime=                      | INSTANT   | 0001-01-01 | true
            @version=3.5.1 @legacyDateTime=                      | DATE_TIME | 0001-01-01 | false
            @version=3.5.1 @legacyINT96= @timeZone=UTC           | INT96     | 1582-10-15 | false
            @version=3.5.1 @legacyINT96= @timeZone=UTC           | INT96     | 1582-10-14 | true
            @version=3.5.1 @legacyINT96= @timeZone=Europe/Lisbon | INT96     | 1800-01-01 | true
            """)
    void everyReaderOfParquetRefusesWhatItWouldMisread(String metadata, String type, LocalDate day, boolean isRefused)
            throws Throwable {
        byte[] file = Footers.with(parquet(type, day), keys(metadata));
        ParquetExcerpt ofSql = new ParquetExcerpt(new ByteArrayRange("f.parquet", file, 0, file.length, false));
        Path copy = directory.resolve("copy");

        for (ThrowingCallable reader : List.<ThrowingCallable>of(
                () -> assertThat(TableFiles.cat("f.parquet", file).get(1)).contains(day.toString()),
                () -> TableFiles.read(new ParquetPieces(Optional.empty(), false), "f.parquet", file),
                () -> ofSql.write(copy, column -> true))) {
            if (isRefused) {
                assertThatThrownBy(reader).hasMessageContaining(REFUSAL);
            } else {
                reader.call();
            }
        }
        ofSql.write(copy, column -> false);
        TableFiles.read(new ParquetPieces(Optional.of(List.of("other")), false), "f.parquet", file);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @version         | 2.4.8 | timestamp-micros       | true
            @version         | 3.0.3 | timestamp-micros       | false
            @legacyDateTime  | ''    | timestamp-millis       | true
            @legacyDateTime  | ''    | local-timestamp-millis | false
            writer.proleptic | false | timestamp-millis       | true
            """)
    void avroHasTheSameKeys(String key, String value, String type, boolean isRefused) throws IOException {
        Schema schema = new Schema.Parser().parse("""
                {"type": "record", "name": "r", "fields": [{"name": "at", "type": {"type": "long", "logicalType": "%s"}}]}
                """.formatted(type));
        GenericData.Record row = new GenericData.Record(schema);
        row.put("at", -60_000_000_000L * (type.endsWith("micros") ? 1_000_000 : 1_000));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (DataFileWriter<Object> writer = new DataFileWriter<>(new GenericDatumWriter<>(schema))) {
            writer.setMeta(keys(key), value).create(schema, out).append(row);
        }

        if (isRefused) {
            assertThatThrownBy(() -> TableFiles.cat("f.avro", out.toByteArray()))
                    .hasMessageContaining(REFUSAL);
        } else {
            assertThat(TableFiles.cat("f.avro", out.toByteArray())).hasSize(1);
        }
    }
}
