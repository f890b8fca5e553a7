package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.type.Schema.Primitive;
import dev.jangada.tables.model.BlockCodec;
import dev.jangada.tables.model.RowWriter;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.parquet.ParquetRowWriter;
import dev.jangada.testing.LocalRun;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Times, durations and decimals keep their values. The files in {@code arrow} have a duration of one second, from the
 * program and in the unit that their names show. {@code plain-times} has integers that only its Arrow schema calls
 * times.
 */
class UnitsTest {

    private static final LocalDate DAY = LocalDate.of(2026, 1, 31);

    private static byte[] file(String name) throws IOException {
        return Files.readAllBytes(Path.of("src/test/resources/arrow", name + ".parquet"));
    }

    private static <R extends Record> List<R> copy(String format, Record row, AnyTable<R> reader) throws IOException {
        byte[] bytes = TableFiles.write(Samples.output(format), row.getClass(), List.of(row));
        return TableFiles.read(reader, "t." + format, bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "avro"})
    void timestampAtMidnightIsADate(String format) throws IOException {
        record Local(LocalDateTime at) {}
        record Zoned(Instant at) {}
        record Day(LocalDate at) {}
        AnyTable<Day> days = AnyTable.of(Day.class);
        ZoneId zone = ZoneId.of("America/Sao_Paulo");
        Zoned midnight = new Zoned(DAY.atStartOfDay(zone).toInstant());

        assertThat(copy(format, new Local(DAY.atStartOfDay()), days)).containsExactly(new Day(DAY));
        assertThat(copy(format, midnight, days.zone(zone))).containsExactly(new Day(DAY));
        assertThatThrownBy(() -> copy(format, midnight, days)).hasMessageContaining("zone(...)");
        assertThatThrownBy(() -> copy(format, new Local(DAY.atTime(0, 1)), days))
                .hasMessageContaining("midnight");
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "avro"})
    void declaredNanosecondsAreKept(String format) throws IOException {
        record Fine(
                @Nanoseconds Instant at,
                @Nanoseconds List<Optional<LocalDateTime>> all,
                @Nanoseconds long took) {}
        record Coarse(Instant at) {}
        Fine fine = new Fine(Instant.ofEpochSecond(-5, 1), List.of(Optional.of(DAY.atTime(1, 2, 3, 4))), 5);

        assertThat(copy(format, fine, AnyTable.of(Fine.class))).containsExactly(fine);
        assertThatThrownBy(() -> copy(format, new Coarse(fine.at()), AnyTable.of(Coarse.class)))
                .hasMessageContaining("@Nanoseconds");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pyarrow-ns", "pyarrow-s", "polars-us"})
    void durationsAreEqualOrRefused(String name) throws IOException {
        record Entry(long n, @Nanoseconds long d) {}
        record Declared(List<Entry> all, @Nanoseconds long d) {}
        record Plain(long d) {}
        byte[] file = file(name);

        if (name.endsWith("-ns")) {
            assertThat(TableFiles.read(Parquet.of(Plain.class), name, file)).containsExactly(new Plain(1_000_000_000));
        } else {
            assertThatThrownBy(() -> TableFiles.read(Parquet.of(Plain.class), name, file))
                    .hasMessageContainingAll("duration", "@Nanoseconds");
        }
        assertThat(TableFiles.read(Parquet.of(Declared.class), name, file))
                .containsExactly(new Declared(List.of(new Entry(7, 1_000_000_000)), 1_000_000_000));
    }

    @Test
    void copyOfRowsKeepsADuration() throws IOException {
        record Declared(@Nanoseconds long d) {}
        byte[] copy = LocalRun.of(job -> job.read(Parquet.rows()).write(Parquet.output()))
                .file("t.parquet", file("polars-us"))
                .run()
                .bytes();

        assertThat(TableFiles.read(Parquet.of(Declared.class), "t", copy)).containsExactly(new Declared(1_000_000_000));
    }

    @Test
    void integersThatTheArrowSchemaCallsTimesAreTimes() throws IOException {
        record Times(Instant at, LocalDateTime local, LocalTime time, LocalDate day) {}
        LocalDate epoch = LocalDate.EPOCH;

        assertThat(TableFiles.read(Parquet.of(Times.class), "t", file("plain-times")))
                .containsExactly(new Times(
                        Instant.ofEpochSecond(1), epoch.atTime(0, 0, 1), LocalTime.of(0, 0, 1), epoch.plusDays(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "avro"})
    void decimalNeedsASizeAndKeepsIt(String format) throws IOException {
        record Prices(List<Optional<BigDecimal>> all) {}
        record Wide(@Decimal(precision = 38, scale = 18) BigDecimal price) {}
        Wide wide = new Wide(new BigDecimal("19.9").setScale(18));

        assertThat(copy(format, wide, AnyTable.of(Wide.class))).containsExactly(wide);
        assertThatThrownBy(LocalRun.of(job -> job.read(Json.of(Prices.class)).write(Samples.output(format)))
                        .input("")::run)
                .hasMessageContainingAll("'all'", "@Decimal(precision = ", "decimal(\"all\", ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"parquet", "avro"})
    void outputGivesASizeToDecimalsOfPairsAndRows(String format) throws IOException {
        record Sale(String shop, BigDecimal price) {}
        record Total(BigDecimal value) {}
        BigDecimal price = new BigDecimal("19.90");
        List<BiConsumer<JobBuilder, TableOutput>> jobs = List.of(
                (job, output) -> job.read(Csv.of(Sale.class))
                        .keyBy(Sale::shop)
                        .mapValues(Sale::price)
                        .sum()
                        .write(output),
                (job, output) -> job.read(Csv.of(Sale.class)).map(Sale::price).write(output),
                (job, output) -> job.read(Csv.rows())
                        .map(row -> row.with("value", price))
                        .write(output));
        TableOutput plain = Samples.output(format);

        for (BiConsumer<JobBuilder, TableOutput> each : jobs) {
            assertThatThrownBy(LocalRun.of(job -> each.accept(job, plain)).input("shop,price\na,19.90\n")::run)
                    .hasMessageContaining("decimal(\"value\", ");
            byte[] file = LocalRun.of(job -> each.accept(job, plain.decimal("value", 9, 2)))
                    .input("shop,price\na,19.90\n")
                    .run()
                    .bytes();
            assertThat(TableFiles.read(AnyTable.of(Total.class), "t." + format, file))
                    .containsExactly(new Total(price));
        }
    }

    private static LocalRun rows(String name, UnaryOperator<DataSet<Row>> change, TableOutput output)
            throws IOException {
        return LocalRun.of(job -> change.apply(job.read(Parquet.rows())).write(output))
                .input(file(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "avro", "parquet"})
    void durationOfARowBecomesANumberOnlyIfThatIsDeclared(String format) throws IOException {
        record Declared(@Nanoseconds long d) {}
        TableOutput output = format.equals("json") ? Json.output() : Samples.output(format);

        assertThatThrownBy(rows("pyarrow-ns", all -> all.map(row -> row.drop("all")), output)::run)
                .hasMessageContainingAll("'d'", "duration", "@Nanoseconds");
        byte[] copy = LocalRun.of(job -> job.read(Parquet.rows().types(Declared.class))
                        .map(row -> row.drop("all"))
                        .write(output))
                .input(file("polars-us"))
                .run()
                .bytes();
        assertThat(TableFiles.read(AnyTable.of(Declared.class), "t." + format, copy))
                .containsExactly(new Declared(1_000_000_000));
    }

    /** The file has the columns {@code zoned}, {@code utc}, {@code ordered} and {@code category}. */
    @Test
    void timeZoneAndOrderOfCategoriesAreKeptOrRefused() throws IOException {
        record Declared(@Nanoseconds Instant zoned, String ordered) {}

        rows("zones", all -> all, Parquet.output()).run();
        rows("zones", all -> all.map(row -> row.drop("zoned", "ordered")), Parquet.output())
                .run();
        LocalRun.of(job -> job.read(Parquet.rows().types(Declared.class)).write(Parquet.output()))
                .input(file("zones"))
                .run();
        assertThatThrownBy(rows("zones", all -> all.map(row -> row.drop("ordered")), Parquet.output())::run)
                .hasMessageContainingAll("'zoned'", "time zone", "types(");
        assertThatThrownBy(rows("zones", all -> all.map(row -> row.drop("zoned")), Parquet.output())::run)
                .hasMessageContainingAll("'ordered'", "types(");
    }

    @Test
    void copyOfRowsKeepsAParquetEnum() throws IOException {
        Shape.Field column =
                Shape.Field.of("suit", Shape.Scalar.of(Primitive.STRING).withForm("enum"));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (RowWriter out =
                new ParquetRowWriter(file, Shape.Struct.ofArrays(List.of(column)), BlockCodec.ZSTD, Map.of())) {
            out.write(new Object[] {"CLUBS"});
        }
        byte[] copy = LocalRun.of(job -> job.read(Parquet.rows()).distinct().write(Parquet.output()))
                .input(file.toByteArray())
                .run()
                .bytes();

        Row row = TableFiles.read(Parquet.rows(), "t", copy).get(0);
        assertThat(row.getString("suit")).isEqualTo("CLUBS");
        assertThat(row.columns.field(0)).isEqualTo(column);
    }

    @Test
    void copyOfAnAvroUnionToAvroIsRefused() throws IOException {
        org.apache.avro.Schema schema = SchemaBuilder.record("R")
                .fields()
                .name("u")
                .type()
                .unionOf()
                .longType()
                .and()
                .stringType()
                .endUnion()
                .noDefault()
                .endRecord();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (DataFileWriter<Object> out = new DataFileWriter<>(new GenericDatumWriter<>())) {
            out.create(schema, file)
                    .append(new GenericRecordBuilder(schema).set("u", 5L).build());
        }

        assertThatThrownBy(LocalRun.of(job -> job.read(Avro.rows()).write(Avro.output()))
                        .input(file.toByteArray())::run)
                .hasMessageContainingAll("'u'", "union");
    }
}
