package dev.jangada.tables.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.text.Utf8;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Schema;
import dev.jangada.api.type.Type;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.model.ColumnFilter;
import dev.jangada.tables.model.RowReader;
import dev.jangada.tables.model.Scan;
import dev.jangada.tables.model.Shape;
import dev.jangada.tables.model.TableReader;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares reading in place with {@link JacksonRowReader}. */
class JsonRowReaderTest {
    private static final List<List<String>> MEMBERS = List.of(
            List.of("\"id\"", "1", "-7", "0", "-0", "2.0", "1e2", "\"3\"", "9223372036854775807", "123456789012"),
            List.of(
                    "\"name\"",
                    "\"x\"",
                    "\"\"",
                    "null",
                    "\"null\"",
                    "true",
                    "-0",
                    "1.50",
                    "\"a\\n\\u00e9\\\"\"",
                    "\"é€😀\""),
            List.of(
                    "\"score\"",
                    "1.5",
                    "-0.0",
                    "1E-3",
                    "29.074962",
                    "0.12345678901234567",
                    "null",
                    "\"NaN\"",
                    "-Infinity"),
            List.of("\"pr\\u0069ce\"", "1.50", "-0", "12e+2", "null"),
            List.of("\"day\"", "\"2026-01-31\"", "null"),
            List.of(
                    "\"points\"",
                    "[]",
                    "[ {\"x\":1} , {\"y\":true,\"x\":2,\"z\":[]} ]",
                    "[{\"x\":3,\"y\":null}]",
                    "null"),
            List.of(
                    "\"counts\"",
                    "{}",
                    "{\"a\":1,\"b\":2}",
                    "{ \"\\u00e9\" : 1 , \"\":2 }",
                    "{\"a\":1,\"a\":1}",
                    "null"),
            List.of("\"any\"", "null", "12", "\"a\"", "{\"a\":[1.0,false]}"),
            List.of(
                    "\"a member that is skipped\"",
                    "[[],{},[1,\"]\"]]",
                    "{\"a\":{\"b\":[-1.5e3,null]}}",
                    "\"\\ud800\\/\""),
            List.of("\"ü\"", "false", "\"a text of more than sixteen bytes\""));

    private static final List<String> NOISE = List.of(
            "\"",
            "\\",
            ",",
            ":",
            "{",
            "}",
            "[",
            "]",
            " ",
            "\t",
            "\r",
            "\0",
            "\037",
            "\177",
            "0",
            "9",
            "-",
            "+",
            ".",
            "e",
            "x",
            "/",
            "\u00ff",
            "\u00c0\u0080",
            "\\u",
            "\\ud800",
            "null",
            "NaN",
            "+INF",
            "\"id\":2,",
            "\"x\":1,",
            "1".repeat(1_001));

    /** Another spelling of a member fails the whole file, and not one row. */
    private static final Pattern RESPELLED_MEMBER = Pattern.compile("\"[a-z0-9\\\\]*[- ]+[a-z0-9\\\\]*\" *:");

    record Point(int x, Optional<Boolean> y) {}

    record Event(
            long id,
            Optional<String> name,
            Optional<Double> score,
            Optional<BigDecimal> price,
            Optional<LocalDate> day,
            Optional<List<Point>> points,
            Optional<Map<String, Long>> counts,
            Optional<JsonValue> any) {}

    private static final Shape.Struct SHAPE = (Shape.Struct) Shape.of(Schema.of(Type.record(Event.class)));

    private static final ColumnFilter POSITIVE_ID = new ColumnFilter(0, ColumnFilter.Relation.AT_LEAST, List.of(1L));

    @Test
    @Slow
    void randomLinesGiveTheSameRowsAndProblemsAsWithJackson() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < Integer.getInteger("rounds", 20); round++) {
            List<ColumnFilter> filters = round % 2 == 0 ? List.of() : List.of(POSITIVE_ID);
            String space = round % 3 == 0 ? " " : "";
            List<String> lines = IntStream.range(0, 1_000)
                    .mapToObj(i -> randomLine(random, space))
                    .filter(RESPELLED_MEMBER.asPredicate().negate())
                    .toList();
            Scan scan = scan(String.join("\n", lines), filters);

            assertThat(rows(scan, new JsonRowReader(scan)))
                    .containsExactlyElementsOf(rows(scan, new JacksonRowReader(scan)));
        }
    }

    @Test
    void ordinaryLinesAreReadInPlace() throws IOException {
        String lines = """
                {"id":1,"name":"a","score":-1.5e3,"points":[{"x":1,"y":true}],"other":{"a":[1,"\\n",null]}}
                { "other": false, "id": 2, "name": null, "points": [ ] }\r
                {"id":3,"name":"\u00c3\u00a9"}
                """;

        Result result = read(lines.repeat(100), List.of());

        assertThat(result.rows()).hasSize(300).noneMatch(row -> row.startsWith("bad"));
        assertThat(result.unusualRows()).isZero();
    }

    @Test
    void valuesOfExcludedRowsAreNotConverted() throws IOException {
        Result result = read("{\"id\":0,\"day\":\"never\",\"counts\":{}}\n".repeat(100), List.of(POSITIVE_ID));

        assertThat(result).isEqualTo(new Result(List.of(), 0));
    }

    @Test
    void limitsOfJacksonApplyToSkippedMembers() throws IOException {
        for (String value : List.of("[".repeat(1_001) + "]".repeat(1_001), "{\"" + "n".repeat(50_001) + "\":1}")) {
            assertThat(read("{\"id\":1,\"a\":1}\n{\"id\":1,\"a\":" + value + "}", List.of())
                            .rows()
                            .get(1))
                    .contains("exceeds the maximum");
        }
    }

    @Test
    void unusualLinesAreRead() throws IOException {
        String deep = "[".repeat(999) + "]".repeat(999);
        String many =
                IntStream.range(0, 10_000).mapToObj(i -> "\"n" + i + "\":1,").collect(Collectors.joining());
        String lines = "{\"a\":" + deep + ",\"id\":1}\n{" + many + "\"id\":1}\n{\"a\":[NaN],\"id\":1}\n";

        Result result = read(lines.repeat(2), List.of());

        assertThat(result)
                .isEqualTo(new Result(
                        Collections.nCopies(
                                6, read("{\"id\":1}", List.of()).rows().get(0)),
                        6));
    }

    @Test
    void parserConvertsSingleObjects() throws Exception {
        JsonRowParser parser = new JsonRowParser((Shape.Struct) Shape.of(Schema.of(Type.record(Point.class))));

        assertThatThrownBy(() -> parser.parse(Utf8.of(" "))).hasMessage("the row is empty");
        assertThatThrownBy(() -> parser.parse(Utf8.of("{\"y\":true}")))
                .isInstanceOfSatisfying(JsonRowParser.MismatchException.class, e -> {
                    assertThat(e.problem().description()).isEqualTo("column 'x' is null or missing");
                    assertThat(e.problem().remedy()).isEqualTo("make the component an Optional");
                });
        assertThat((Object[]) parser.parse(Utf8.of("{\"x\":1}"))).containsExactly(1, Optional.empty());
    }

    /** Returns a line with one character for each byte. */
    private static String randomLine(Random random, String space) {
        List<String> members = MEMBERS.stream()
                .filter(member -> random.nextInt(10) > 0)
                .map(member -> member.get(0) + ":" + space + member.get(1 + random.nextInt(member.size() - 1)))
                .collect(Collectors.toCollection(ArrayList::new));
        if (random.nextInt(10) == 0) {
            Collections.shuffle(members, random);
        }
        String valid = "{" + String.join("," + space, members) + "}";
        StringBuilder line = new StringBuilder(new String(valid.getBytes(UTF_8), ISO_8859_1));
        for (int changes = random.nextInt(3); changes > 0; changes--) {
            int at = random.nextInt(line.length() + 1);
            line.replace(
                    at, at + random.nextInt(3), random.nextInt(5) == 0 ? "" : NOISE.get(random.nextInt(NOISE.size())));
        }
        return line.toString();
    }

    private record Result(List<String> rows, long unusualRows) {}

    private static Result read(String lines, List<ColumnFilter> filters) throws IOException {
        Scan scan = scan(lines, filters);
        JsonRowReader source = new JsonRowReader(scan);
        return new Result(rows(scan, source), source.unusualRows);
    }

    private static Scan scan(String lines, List<ColumnFilter> filters) {
        byte[] bytes = ("\n" + lines).getBytes(ISO_8859_1); // A range that starts later is always read as lines.
        return new Scan(
                new ByteArrayRange("in", bytes, 1, bytes.length, false),
                SHAPE,
                Map.of(),
                Scan.Options.DEFAULT.withFilters(filters));
    }

    private static List<String> rows(Scan scan, RowReader source) throws IOException {
        List<String> rows = new ArrayList<>();
        try (TableReader<Object> reader =
                new TableReader<>(scan, source, TableReader.Mode.ALL, TableReader::goodRecord)) {
            while (reader.next()) {
                try {
                    rows.add(describe(reader.record()));
                } catch (BadRecordException e) {
                    rows.add("bad: " + e.getMessage());
                }
            }
        }
        return rows;
    }

    private static String describe(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(JsonRowReaderTest::describe).toString();
        } else if (value instanceof List<?> list) {
            return list.stream().map(JsonRowReaderTest::describe).toList().toString();
        }
        return value instanceof Object[] array ? describe(Arrays.asList(array)) : value.toString();
    }
}
