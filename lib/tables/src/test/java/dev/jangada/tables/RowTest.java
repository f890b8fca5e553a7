package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.internal.Encoding;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Type;
import dev.jangada.testing.LocalRun;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileStream;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.junit.jupiter.api.Test;

/** Tables without a record class, in whole jobs. */
class RowTest {

    private static final String SALES = "order_id,Unit Price,n,note\n007,19.90,2,\n8,1e3,1,\"\"\n9,NA,3,\"a,b\"\n";

    private static LocalRun csv(UnaryOperator<DataSet<Row>> change) {
        return LocalRun.of(job -> change.apply(job.read(Csv.rows())).write(Csv.output()));
    }

    /** Describes the columns of a Parquet file. */
    private static String types(byte[] parquet) throws IOException {
        return TableFiles.read(Parquet.rows().headers(), "a.parquet", parquet).get(0).columns.shape.fields().stream()
                .map(field -> field.column() + " " + field.shape().content().typeName())
                .collect(Collectors.joining(", "));
    }

    @Test
    void wideTableIsFilteredAndReadBackAsItWas() throws IOException {
        String more = IntStream.range(0, 130).mapToObj(i -> ",0" + i).collect(Collectors.joining());
        String table = SALES.lines().map(line -> line + more).collect(Collectors.joining("\n"));
        List<String> rows = TableFiles.cat("a.csv", table.getBytes(UTF_8));

        byte[] copy = csv(all -> all.filter(row -> row.getLong("n") > 1))
                .input(table)
                .run()
                .bytes();

        assertThat(TableFiles.cat("a.csv", copy)).containsExactly(rows.get(0), rows.get(2));
        assertThat(rows.get(0)).startsWith("{\"order_id\":\"007\",\"Unit Price\":19.9,\"n\":2,");
    }

    @Test
    void csvColumnsHaveDeclaredOrDetectedTypes() throws IOException {
        record Known(
                long orderId,
                @Decimal(precision = 6, scale = 2) Optional<BigDecimal> unitPrice) {}

        byte[] file = LocalRun.of(job ->
                        job.read(Csv.rows().nulls("NA").types(Known.class)).write(Parquet.output()))
                .input(SALES)
                .run()
                .bytes();

        assertThat(TableFiles.cat("a.parquet", file))
                .containsExactly(
                        "{\"order_id\":7,\"Unit Price\":19.90,\"n\":2,\"note\":null}",
                        "{\"order_id\":8,\"Unit Price\":1000.00,\"n\":1,\"note\":\"\"}",
                        "{\"order_id\":9,\"Unit Price\":null,\"n\":3,\"note\":\"a,b\"}");
    }

    @Test
    void jsonKeepsAllMembersAndTheirValues() throws IOException {
        List<String> lines = List.of(
                "{\"id\":1,\"price\":1.50,\"tags\":\"a\",\"ok\":true,\"gap\":null}",
                "{\"id\":2,\"price\":1e2,\"tags\":[\"a\",{\"b\":null}],\"ok\":null,\"gap\":null,\"name\":\"x\"}");
        List<String> typed = List.of(
                lines.get(0).replace("1.50", "1.5").replace("}", ",\"name\":null}"),
                lines.get(1).replace("1e2", "100.0"));
        String input = String.join("\n", lines);
        assertThat(LocalRun.of(job -> job.read(Json.rows()).write(Json.output()))
                        .input("[" + String.join(",", lines) + "]")
                        .run()
                        .output())
                .isEqualTo(typed);
        assertThat(LocalRun.of(job -> job.read(Json.rows().option("detect_types", "false"))
                                .write(Json.output()))
                        .input(input)
                        .run()
                        .output())
                .isEqualTo(lines);
        assertThat(LocalRun.of(job -> job.read(Json.rows()).write(Csv.output()))
                        .input(input)
                        .run()
                        .output())
                .startsWith("id,price,tags,ok,gap,name", "1,1.5,a,true,,");

        byte[] file = LocalRun.of(job -> job.read(Json.rows()).write(Parquet.output()))
                .input(input)
                .run()
                .bytes();

        assertThat(types(file)).contains("id long, price double, tags JsonValue, ok boolean", "name String");
        assertThat(TableFiles.cat("a.parquet", file)).isEqualTo(typed);
    }

    @Test
    void declaredMemberOfJsonKeepsItsPlace() {
        record Known(Optional<LocalDate> day) {}

        assertThat(LocalRun.of(job -> job.read(Json.rows().types(Known.class)).write(Parquet.output()))
                        .file("k=1/a.json", "{\"day\":\"2026-01-31\",\"a\":1}\n{\"a\":2}")
                        .run()
                        .records(Row.class))
                .map(Row::toString)
                .containsExactly("{\"day\":\"2026-01-31\",\"a\":1,\"k\":1}", "{\"day\":null,\"a\":2,\"k\":1}");
    }

    @Test
    void rowsSurviveShuffles() {
        assertThat(csv(rows -> rows.distinct().orderBy(by -> by.desc(row -> row.getLong("n"))))
                        .file("a.csv", "n,x\n2,b\n10,\n2,b\n")
                        .file("b.csv", "x,n\nb,2\n")
                        .run()
                        .output())
                .containsExactly("n,x", "10,", "2,b");

        assertThat(LocalRun.of(job -> job.read(Csv.rows())
                                .leftJoin(job.read(Json.rows(), "names"), a -> a.getLong("n"), b -> b.getLong("id"))
                                .map((a, b) -> a.select("n").concat(b.map(row -> row.drop("id"))))
                                .write(Csv.output()))
                        .input(SALES)
                        .input("names", "{\"id\":2,\"name\":\"two\"}")
                        .run()
                        .output())
                .containsExactlyInAnyOrder("n,name", "1,", "2,two", "3,");
    }

    @Test
    void missingValuesOfRowsGroupAndMatchNothing() {
        assertThat(LocalRun.of(job -> {
                            DataSet<Row> rows = job.read(Csv.rows());
                            rows.join(rows, a -> a.find("k", String.class), b -> b.find("k", String.class))
                                    .map((a, b) -> a.concat(b.select("n").rename("n", "m")))
                                    .write(Csv.output(), "joined");
                            rows.keyBy(row -> row.find("k", String.class))
                                    .first()
                                    .values()
                                    .write(Csv.output(), "first");
                        })
                        .input("k,n\na,1\n,2\n,3\n")
                        .run()
                        .outputs())
                .containsEntry("joined", List.of("k,n,m", "a,1,1"))
                .containsEntry("first", List.of("k,n", ",2", "a,1"));
    }

    @Test
    void avroKeepsItsTypes() throws IOException {
        Schema schema = new Schema.Parser().parse("""
                {"type":"record","name":"R","fields":[
                 {"name":"e","type":{"type":"enum","name":"E","symbols":["A","symbols"]}},
                 {"name":"f","type":{"type":"fixed","name":"F","size":2}},
                 {"name":"t","type":{"type":"int","logicalType":"time-millis"}},
                 {"name":"i","type":{"type":"long","logicalType":"timestamp-nanos"}},
                 {"name":"l","type":{"type":"array","items":["null","long"]}}]}""");
        GenericData.Record record = new GenericData.Record(schema);
        record.put("e", new GenericData.EnumSymbol(schema.getField("e").schema(), "symbols"));
        record.put("f", new GenericData.Fixed(schema.getField("f").schema(), new byte[] {1, 2}));
        record.put("t", 1001);
        record.put("i", Long.MIN_VALUE);
        record.put("l", List.of(1L));
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (var out = new DataFileWriter<>(new GenericDatumWriter<>(schema)).create(schema, file)) {
            out.append(record);
        }

        byte[] copy = LocalRun.of(job -> job.read(Avro.rows()).distinct().write(Avro.output()))
                .input(file.toByteArray())
                .run()
                .bytes();

        try (var in = new DataFileStream<>(new ByteArrayInputStream(copy), new GenericDatumReader<>())) {
            assertThat(in.next()).hasToString(record.toString());
            assertThat(in.getSchema().toString()).contains("enum", "fixed", "time-millis", "timestamp-nanos");
        }
    }

    @Test
    void durationNeverLosesItsUnit() throws IOException {
        byte[] file = Files.readAllBytes(Path.of("src/test/resources/arrow/polars-us.parquet"));

        assertThatThrownBy(LocalRun.of(job -> job.read(Parquet.rows())
                                .map(row -> row.with("x", 1))
                                .write(Parquet.output()))
                        .input(file)::run)
                .hasMessageContainingAll("duration", "@Nanoseconds");
    }

    @Test
    void encodingKeepsEveryValue() throws IOException {
        Row row = TableFiles.read(Csv.rows(), "a\nx\n")
                .get(0)
                .with("zero", -0.0)
                .with("price", new BigDecimal("1.50"))
                .with("gap", Long.class, Optional.empty())
                .with("a", JsonValue.parse("[1]"))
                .rename("zero", "z");

        Row decoded = Encoding.decoder(Type.of(Row.class)).apply(Encoding.encode(Type.of(Row.class), row));

        assertThat(decoded).isEqualTo(row).hasToString("{\"a\":[1],\"z\":-0.0,\"price\":1.50,\"gap\":null}");
        assertThat(decoded.find("gap", Long.class)).isEmpty();
    }

    @Test
    void emptyOutputKeepsTheColumnsOfItsInput() throws IOException {
        assertThat(csv(rows -> rows.filter(row -> false).distinct().limit(5))
                        .input(SALES)
                        .run()
                        .output())
                .containsExactly("order_id,Unit Price,n,note");
        assertThat(types(LocalRun.of(job -> job.read(Csv.rows()).write(Parquet.output()))
                        .input("a,b\n")
                        .run()
                        .bytes()))
                .isEqualTo("a String, b String");
    }

    @Test
    void emptyOutputOfChangedRowsCanBeReadAgain() throws IOException {
        for (TableOutput output : List.of(Csv.output(), Parquet.output(), Avro.output())) {
            byte[] file = LocalRun.of(job -> job.read(Csv.rows())
                            .filter(row -> false)
                            .map(row -> row.drop("n"))
                            .write(output))
                    .input(SALES)
                    .run()
                    .bytes();
            assertThat(TableFiles.read(AnyTable.rows(), "a" + output.extension(), file))
                    .isEmpty();
        }
    }

    @Test
    void filesWithDifferentColumnsNeedAnOption() {
        UnaryOperator<LocalRun> files = run -> run.file("a.csv", "a,c\n1,4\n").file("b.csv", "a,b\n2,3\n");
        assertThatThrownBy(files.apply(csv(rows -> rows))::run)
                .hasMessageContainingAll("a.csv", "b.csv", "allow_missing_columns");
        assertThat(files.apply(LocalRun.of(job ->
                                job.read(Csv.rows().allowMissingColumns()).write(Csv.output())))
                        .run()
                        .output())
                .containsExactly("a,c,b", "1,4,", "2,,3");
    }

    @Test
    void directoriesAreColumnsAndConditionsCompareNumbers() {
        assertThat(LocalRun.of(job -> job.read(Csv.rows()
                                        .where("year", Where.atLeast(2000))
                                        .where("n", Where.greaterThan(9)))
                                .write(Csv.output().partitionedBy("x")))
                        .file("year=999/a.csv", "\"not even CSV")
                        .file("year=2026/a.csv", "n,x\n9,a\n10,b\n,c\n11,\n")
                        .run()
                        .outputs())
                .containsOnly(
                        Map.entry("x=b", List.of("n,year", "10,2026")),
                        Map.entry("x=__HIVE_DEFAULT_PARTITION__", List.of("n,year", "11,2026")));
    }

    @Test
    void badRowsGoToTheirOwnOutput() {
        assertThat(LocalRun.of(job -> job.read(Json.rows().rejects("bad")).write(Csv.output(), "good"))
                        .input("{\"a\":1}\n{\"b\":1,\"b\":2}\n{\"c\n")
                        .run()
                        .outputs())
                .containsEntry("good", List.of("a,b", "1,"))
                .hasEntrySatisfying("bad", lines -> assertThat(lines).hasSize(2));
    }

    @Test
    void mistakesAreRefused() {
        Map<String, UnaryOperator<DataSet<Row>>> changes = Map.of(
                "nearest names are 'Unit Price'",
                        rows -> rows.filter(
                                row -> row.find("unit_price", Long.class).isEmpty()),
                "nearest names are 'note'", rows -> rows.map(row -> row.drop("nope")),
                "has a missing value",
                        rows -> rows.filter(row -> row.getString("note").isEmpty()),
                "column 'note' is not a",
                        rows -> rows.filter(
                                row -> row.find("note", Double.class).isEmpty()),
                "two columns named 'n'", rows -> rows.map(row -> row.rename("note", "n")),
                "column 'x' of an output", rows -> rows.map(row -> row.getLong("n") > 1 ? row : row.with("x", 1)),
                "cannot be a key",
                        rows -> rows.keyBy(row -> row.select("n")).first().values());
        changes.forEach((message, change) ->
                assertThatThrownBy(() -> csv(change).input(SALES).run()).hasMessageContaining(message));

        JobDefinition twoTypes = job -> job.read(Csv.rows())
                .map(row -> row.getLong("n") > 1 ? row : row.with("n", "1"))
                .write(Parquet.output());
        assertThatThrownBy(LocalRun.of(twoTypes).input(SALES)::run).hasMessageContainingAll("'n'", "String", "long");
    }
}
