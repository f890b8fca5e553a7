package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.type.JsonValue;
import dev.jangada.common.InputNote;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.tables.describe.Caller;
import dev.jangada.tables.describe.TableDescription;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.describe.TableSurvey;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NonNull;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A column with one plausible reading gives the same values to records, rows and {@code cat}. One with several is text,
 * and fails a job that asks for its values. In the cases, a bar separates the fields of the column {@code n}.
 */
class ReadingsTest {
    record Amount(Optional<BigDecimal> n) {}

    record Count(int n) {}

    record Day(Optional<LocalDate> n) {}

    record Moment(Optional<LocalDateTime> n) {}

    record Clock(Optional<LocalTime> n) {}

    record Stamp(Optional<Instant> n) {}

    record Flag(Optional<Boolean> n) {}

    private static String file(char separator, String fields) {
        return Stream.of(fields.split("\\|", -1))
                .map(field -> "k" + separator + (field.indexOf(separator) < 0 ? field : '"' + field + '"') + "\n")
                .collect(Collectors.joining("", "city" + separator + "n\n", ""));
    }

    private static String joined(Stream<Optional<?>> values) {
        return values.map(value -> value.map(each -> each instanceof BigDecimal number
                                ? number.stripTrailingZeros().toPlainString()
                                : each.toString())
                        .orElse(""))
                .collect(Collectors.joining("|"));
    }

    private static String rows(Csv<Row> format, String file, Class<?> type) throws IOException {
        return joined(
                TableFiles.read(format.option("header", "true"), file).stream().map(row -> row.find("n", type)));
    }

    private static String cat(String file) throws IOException {
        return joined(TableFiles.cat("f.csv", file.getBytes(UTF_8)).stream()
                .map(line -> JsonValue.parse(line).members().get("n"))
                .map(value -> Optional.of(value)
                        .filter(json -> json.kind() != JsonValue.Kind.NULL)
                        .map(json ->
                                json.kind() == JsonValue.Kind.NUMBER ? new BigDecimal(json.text()) : json.text())));
    }

    private static TableDescription.Column column(Caller caller, String file) throws IOException {
        return TableSurvey.descriptionOf(TableOptions.DEFAULT.from(caller), range("f.csv", file))
                .columns()
                .get(1);
    }

    private static ByteArrayRange range(String name, String content) {
        byte[] bytes = content.getBytes(UTF_8);
        return new ByteArrayRange(name, bytes, 0, bytes.length, false);
    }

    private static <R> List<R> table(ReadFormat<R> format, Map<String, String> files) throws IOException {
        Map<String, byte[]> bytes = new LinkedHashMap<>();
        files.forEach((name, content) -> bytes.put(name, content.getBytes(UTF_8)));
        return TableFiles.read(format, bytes);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            , => 9|100|NA => 9|100|
            , => 9|N/A|n/a|NULL|None|\\N|#N/A|-|?|.|NaN|100 => 9|||||||||||100
            ; => 9,50|100,25|- => 9.5|100.25|
            , => 9,50|100,25 => 9.5|100.25
            , => $9.39|$44.25|-$1,200.00|($3.50)|$-2 => 9.39|44.25|-1200|-3.5|-2
            ; => 9,39 \u20ac|1.044,25 \u20ac => 9.39|1044.25
            ; => R$ 1.200|R$ 950 => 1200|950
            ; => 950|12.000 => 950|12000
            ; => 1.200|1.234.567 => 1200|1234567
            , => 950|1,200|12,500 => 950|1200|12500
            , => 12,34,567|1,000.5 => 1234567|1000.5
            ; => 1 200,5|12\u00a0500|7 => 1200.5|12500|7
            ; => 1'200.50|12'500 => 1200.5|12500
            , => 1.234|2.500 => 1.234|2.5
            , => 0.0|0.00|0.26 => 0|0|0.26
            ; => 1.234|0.500 => 1.234|0.5
            , => ` $1,234.50 | $-   | $(15.25)` => 1234.5|0|-15.25
            ; => ` 1.234,50 \u20ac | -   \u20ac |-` => 1234.5|0|
            , => (1,200)|300 => -1200|300
            ; => 1.200,-|3,50 => 1200|3.5
            ; => 12,50-|3,00 => -12.5|3
            , => +1.5|\u22122|+3 => 1.5|-2|3
            ; => 1,5E-3|2 => 0.0015|2
            , => `  9|100  |   ` => 9|100|
            """)
    void numbersWithOneReadingNeedNoOption(char separator, String fields, String values) throws IOException {
        String file = file(separator, fields);

        assertThat(cat(file)).isEqualTo(values);
        assertThat(rows(Csv.rows(), file, BigDecimal.class)).isEqualTo(values);
        assertThat(joined(TableFiles.read(Csv.of(Amount.class), file).stream().map(Amount::n)))
                .isEqualTo(values);
        assertThat(column(Caller.SQL, file).shape().content().typeName()).isIn("long", "double");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            31/01/2026|1/2/2026|NA => 2026-01-31|2026-02-01|
            1/31/2026|1/2/2026 => 2026-01-31|2026-01-02
            01.02.2026|03.04.2026 => 2026-02-01|2026-04-03
            31.1.26|1.2.26 => 2026-01-31|2026-02-01
            13-02-2026|01-03-2026 => 2026-02-13|2026-03-01
            2026/1/5|2026-01-06|2026.01.07|0000-00-00 => 2026-01-05|2026-01-06|2026-01-07|
            12/31/99|1/2/00 => 1999-12-31|2000-01-02
            05-JAN-26|05JAN2026|5 Sept. 2026 => 2026-01-05|2026-01-05|2026-09-05
            January 5th, 2026|Mon, Feb 2 2026 => 2026-01-05|2026-02-02
            5. M\u00e4rz 2026|1 de agosto de 2026|2 d\u00e9c. 2026 => 2026-03-05|2026-08-01|2026-12-02
            2026\u5e741\u67085\u65e5|2026\u5e7412\u670831\u65e5 => 2026-01-05|2026-12-31
            """)
    void datesThatShowTheirOrderNeedNoOption(String fields, String values) throws IOException {
        String file = file(',', fields);

        assertThat(cat(file)).isEqualTo(values);
        assertThat(rows(Csv.rows(), file, LocalDate.class)).isEqualTo(values);
        assertThat(joined(TableFiles.read(Csv.of(Day.class), file).stream().map(Day::n)))
                .isEqualTo(values);
    }

    @Test
    void timesAndTruthValuesHaveTheirCommonSpellings() throws IOException {
        String moments = file(',', "1/31/2026 9:05 PM|2/1/2026 12:00:01 am|2/2/2026");
        assertThat(joined(
                        TableFiles.read(Csv.of(Moment.class), moments).stream().map(Moment::n)))
                .isEqualTo(rows(Csv.rows(), moments, LocalDateTime.class))
                .isEqualTo("2026-01-31T21:05|2026-02-01T00:00:01|2026-02-02T00:00");
        String stamps =
                file(',', "Sat, 31 Jan 2026 22:30:00 GMT|Sun Feb  1 01:00:00 +0100 2026|1/Feb/2026:03:00:00 +0000");
        assertThat(joined(TableFiles.read(Csv.of(Stamp.class), stamps).stream().map(Stamp::n)))
                .isEqualTo(rows(Csv.rows(), stamps, Instant.class))
                .isEqualTo("2026-01-31T22:30:00Z|2026-02-01T00:00:00Z|2026-02-01T03:00:00Z");
        assertThat(TableFiles.read(Csv.of(Clock.class), file(',', "9:30 pm|9:30")))
                .extracting(each -> each.n().orElseThrow().getHour())
                .containsExactly(21, 9);
        assertThat(cat(file(',', "TRUE|False|None"))).isEqualTo("true|false|");
        assertThat(joined(TableFiles.read(Csv.of(Flag.class), file(',', "Yes|n|NA| TRUE")).stream()
                        .map(Flag::n)))
                .isEqualTo("true|false||true");
        assertThat(TableFiles.read(Csv.of(Day.class), file(',', "20260131")))
                .containsExactly(new Day(Optional.of(LocalDate.of(2026, 1, 31))));
    }

    @Test
    void otherColumnsShowTheNotation() throws IOException {
        String german = "city;n;price\na;950;1,50\nb;1.234;2,75\nc;12.501;3,00\n";
        assertThat(cat(german)).isEqualTo("950|1234|12501");
        assertThat(TableFiles.read(Csv.of(Count.class), german))
                .extracting(Count::n)
                .containsExactly(950, 1234, 12501);
        assertThat(TableFiles.read(Csv.of(Count.class), file(';', "1.234"))).containsExactly(new Count(1234));
        assertThat(cat("city;n;price\na;1.234;1.50\n")).isEqualTo("1.234");
        assertThat(cat("city,n,end\na,01/02/2026,01/31/2026\n")).isEqualTo("2026-01-02");
    }

    @Test
    void laterFileShowsTheOrderOfDates() throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        IntStream.range(10, 40).forEach(i -> files.put(i + ".csv", file(',', i == 11 ? "13/02/2026" : "01/02/2026")));

        assertThat(table(Csv.of(Day.class), files).getFirst().n()).contains(LocalDate.of(2026, 2, 1));
        assertThat(table(Csv.rows(), files).getFirst().getString("n")).isEqualTo("2026-02-01");
    }

    private static List<Map<String, String>> inBothOrders(String one, String other) {
        return List.of(
                new TreeMap<>(Map.of("a.csv", one, "b.csv", other)),
                new TreeMap<>(Map.of("a.csv", other, "b.csv", one)));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            ; => 1.200|950 => 1.25|2.5 => the same decimal separator
            ; => 1.234|2.345 => 1.25 => the same decimal separator
            ; => 9,50|1,25 => 1.234|2.500 => may not have the same decimal separator
            ; => 02/03/2026|05/03/2026 => 01/31/2026 => the same order of dates
            ; => 02.03.2026 => 01/31/2026 => the same order of dates
            , => 02/03/2026|05/03/2026 => 1/31/2026|2/3/2026 => spells dates otherwise
            , => 2/3/2026 => 31/01/2026 => spells dates otherwise
            """)
    void fileInAnotherDialectDoesNotSettleTheNotation(char separator, String fields, String others, String message) {
        ReadFormat<?> records = fields.contains("2026") ? Csv.of(Day.class) : Csv.of(Amount.class);
        for (Map<String, String> files : inBothOrders(numbered(separator, fields), numbered(',', others))) {
            assertThatThrownBy(() -> table(Csv.rows(), files).getFirst().find("n", Double.class))
                    .hasMessageContainingAll("the column 'n' is ambiguous", message);
            assertThatThrownBy(() -> table(records, files)).hasMessageContaining(message);
        }
    }

    @Test
    void fileInAnotherDialectOutsideTheSampleMustBeClear() throws IOException {
        Map<String, String> files = new TreeMap<>();
        IntStream.range(10, 40).forEach(i -> files.put(i + ".csv", numbered(',', "1.25")));

        files.put("11.csv", numbered(';', "950"));
        assertThat(table(Csv.of(Amount.class), files)).hasSize(30);
        files.put("11.csv", numbered(';', "950|1.200"));
        assertThatThrownBy(() -> table(Csv.of(Amount.class), files)).hasMessageContaining("may separate thousands");
    }

    private static String numbered(char separator, String fields) {
        return file(separator, fields).replace("k" + separator, "1" + separator);
    }

    @Test
    void filesInDifferentDialectsMayAgree() throws IOException {
        for (Map<String, String> files : inBothOrders(numbered(';', "7|1.5"), numbered(',', "1.25"))) {
            assertThat(table(Csv.rows(), files))
                    .extracting(row -> row.get("n", Double.class))
                    .containsExactlyInAnyOrder(7.0, 1.5, 1.25);
        }
        for (Map<String, String> files : inBothOrders(numbered(';', "7"), numbered(',', "1.25"))) {
            assertThat(table(Csv.of(Amount.class), files)).hasSize(2);
        }
        for (Map<String, String> files : inBothOrders(numbered(',', "05/03/2026"), numbered(',', "1/31/2026"))) {
            assertThat(table(Csv.rows().option("patterns", "M/d/yyyy"), files))
                    .extracting(row -> row.getString("n"))
                    .containsExactlyInAnyOrder("2026-05-03", "2026-01-31");
        }
    }

    @Test
    void optionNullsIgnoresPaddingAmongNumbers() throws IOException {
        assertThat(rows(Csv.rows().option("nulls", "tbd"), file(',', "9|100| tbd  "), Long.class))
                .isEqualTo("9|100|");
        assertThat(rows(Csv.rows().option("nulls", "$-"), file(',', " $9 | $-   "), Long.class))
                .isEqualTo("9|");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BR|NA|None|-",
                "NA|NA",
                "007|012|123",
                "+5511987654321|+4930123456",
                "192.168.100.200|192.168.100.201",
                "1.2.10|1.10.3",
                "A1|B2|3|C4",
                "12 rooms|5 rooms",
                "yes|no"
            })
    void textStaysText(String fields) throws IOException {
        String file = "k,n\n" + file(',', fields).substring("city,n\n".length()).replace("k,", "1,");

        assertThat(cat(file)).isEqualTo(fields);
        assertThat(column(Caller.SQL, file).reading().doubt()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            , => 01/12/2025|01/01/2026|01/02/2026 => 2025-12-01 with .option("patterns", "d/M/yyyy"); 2025-01-12 with
            , => 26-01-31|26-02-15 => the year first with .option("patterns", "yy-M-d")
            , => 1/31/55|2/1/70 => does not show its century
            , => 13/01/2026|01/13/2026|14/01/2026 => has the day first
            , => 2026-01-31|2026-02-01|soon => missing values with .option("nulls", "soon")
            , => 2026-01-31T10:00:00Z|2026-01-31T10:00:00 => have different parts
            , => 1/31/2026 10:00 EST|2/1/2026 9:00 EST => in an unknown notation
            , => 01|02|12|SEASON => but also 'SEASON'
            , => 3:45|4:10 => a duration
            ; => 1.234|2.345 => 1.234 with .option("decimal_comma", "false"); 1234 with
            ; => 950|1,200 => may separate thousands
            , => 950|1.200|12.500 => may separate thousands
            ; => 1,5|2.5|3,5 => '2.5' has another decimal separator
            , => 276.5|276.50|276.51 => '276.5' and '276.50' are one number
            , => 9|100|<5 => missing values with .option("nulls", "<5")
            , => 12%|9.5% => before the percent sign with .option("types", "n:double")
            , => 9 kg|100 kg|12.5 kg => '9 kg' is a number with a unit
            , => 950|$1.2M|3K => '$1.2M' is a number with a unit
            , => '9'|'100' => in apostrophes
            , => Dec 2025|Jan 2026 => each month with .option("patterns", "MMM yyyy")
            , => Dec-25|Jan-26 => each month with .option("patterns", "MMM-yy")
            , => 12/2025|01/2026 => each month with .option("patterns", "M/yyyy")
            , => 5-Jan|16-Jan|3-Feb => a date without a year
            ; => 100,00 H|9,00 S => a number with a unit
            , => 900|1200|pending|85|on request => but also 'pending'
            , => Q4 2025|Q1 2026 => is a quarter
            , => $5|- \u20ac => have different units
            , => $5|\u20ac12 => have different units
            , => 9|100|12|13|14|007 => '007' may be a code
            , => 123 456 789|234 567 890 => may be a code
            """)
    void columnWithSeveralReadingsIsCopiedAndFailsItsUse(char separator, String fields, String message)
            throws IOException {
        String file = numbered(separator, fields);

        assertThat(cat(file)).isEqualTo(fields);
        assertThat(rows(Csv.rows(), file, String.class)).isEqualTo(fields);
        assertThatThrownBy(() -> rows(Csv.rows(), file, Double.class))
                .hasMessageContainingAll("the column 'n' is ambiguous", message, ".option(\"types\", \"n:string\")");
        assertThat(rows(Csv.rows().option("types", "n:string"), file, String.class))
                .isEqualTo(fields);
    }

    @Test
    void monthsAreDatesWithAPatternAndClassesStayText() throws IOException {
        assertThat(rows(Csv.rows().option("patterns", "MMM yyyy"), file(',', "Dec 2025|Jan 2026"), LocalDate.class))
                .isEqualTo("2025-12-01|2026-01-01");
        assertThat(column(Caller.JAVA, file(',', "9 kg|100 kg|12 kg|".repeat(300)))
                        .reading()
                        .doubt())
                .contains("with a unit");
        for (String fields : List.of("36 months|60 months", "1B|2B|SS|C|LF|RF", "Route 66|Area 51", "5 kg|5 kg")) {
            assertThat(column(Caller.JAVA, file(',', fields)).reading().doubt()).isEmpty();
        }
    }

    @Test
    void eachLanguageGetsItsOwnOption() throws IOException {
        String monthly = file(',', "01/12/2025|01/01/2026");

        assertThat(column(Caller.PYTHON, monthly).reading().doubt())
                .contains("patterns=\"d/M/yyyy\"", "types={\"n\": \"string\"}");
        assertThat(column(Caller.SQL, monthly).reading().doubt())
                .contains("patterns = 'M/d/yyyy'", "types = {'n': 'VARCHAR'}");
        assertThat(column(Caller.COMMAND, monthly).reading().doubt()).contains("--read patterns=d/M/yyyy");
        assertThatThrownBy(() -> TableFiles.read(Csv.of(Day.class), monthly))
                .hasMessageContaining(".pattern(\"n\", \"d/M/yyyy\")");
        assertThatThrownBy(() -> TableFiles.read(Csv.of(Count.class), file(';', "5.000|12.000")))
                .hasMessageContainingAll("5.000 with .decimalPoint(\"n\")", "5000 with .decimalComma(\"n\")");
    }

    @Test
    void optionsChoose() throws IOException {
        String monthly = file(',', "01/12/2025|01/02/2026");
        String points = file(';', "5.000|12.000");

        assertThat(rows(Csv.rows().option("patterns", "M/d/yyyy"), monthly, String.class))
                .isEqualTo("2025-01-12|2026-01-02");
        assertThat(rows(Csv.rows().option("decimal_comma", "true"), points, Long.class))
                .isEqualTo("5000|12000");
        assertThat(rows(Csv.rows().option("decimal_comma", "false"), points, Long.class))
                .isEqualTo("5|12");
        assertThat(TableFiles.read(Csv.of(Count.class).decimalComma("n"), points))
                .extracting(Count::n)
                .containsExactly(5000, 12000);
        assertThat(TableFiles.read(Csv.of(Count.class).decimalPoint(), points))
                .extracting(Count::n)
                .containsExactly(5, 12);
        assertThat(rows(Csv.rows().option("types", "n:double"), file(',', "12%|9.5%"), Double.class))
                .isEqualTo("12.0|9.5");
        assertThat(rows(Csv.rows().option("nulls", "<5"), file(',', "9|100|<5"), Long.class))
                .isEqualTo("9|100|");
        assertThatThrownBy(() -> TableFiles.read(Csv.of(Amount.class).nullsIn("n"), file(',', "9|NA")))
                .hasMessageContaining("'NA'");
    }

    @Test
    void summaryNamesWhatWasUnusual() throws IOException {
        assertThat(Stream.of("9|NA", "9,50|1,5", "$9.39", "31/01/2026", "1|2.5").map(fields -> file(';', fields)))
                .flatMap(file -> column(Caller.JAVA, file).reading().notes())
                .extracting(InputNote::sentence)
                .containsExactly(
                        "'NA' is a missing value in 'n'",
                        "the numbers in 'n' are written like '1.234,5'",
                        "the numbers in 'n' are written like '1,234.5 $'",
                        "the dates or times in 'n' have the pattern 'd/M/yyyy'");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
            9 => 1.200
            9 => 007
            9 => (12)
            9,5 => 2.5
            $5 => \u20ac5
            31/01/2026 => 01/31/2026
            NA => $9.50
            """)
    void valueAfterTheSampleThatContradictsItFails(String sampled, String later) {
        String file = file(';', (sampled + "|").repeat(40) + later);

        assertThatThrownBy(() -> rows(Csv.rows().option("sample", "100"), file, String.class))
                .hasMessageContainingAll("column 'n'", "sample=all");
    }

    @Test
    void markerAfterTheSampleIsMissingAndThousandsAreNotRounded() throws IOException {
        assertThat(rows(Csv.rows().option("sample", "100"), file(',', "9|".repeat(40) + "NA"), Long.class))
                .endsWith("9|9|");
        assertThatThrownBy(() -> TableFiles.read(Csv.of(Count.class), file(';', "950|".repeat(20_000) + "12.000")))
                .hasMessageContaining("may separate thousands");
    }

    @Test
    void copyKeepsStringsAndOffsets() throws IOException {
        String json = "{\"length\":\"03:45\",\"at\":\"2026-01-31T22:30:00-03:00\",\"days\":[\"2026-01-31 10:00\"]}";
        Row row = TableFiles.read(Json.rows(), json).getFirst();

        assertThat(row).hasToString(json);
        assertThat(row.get("at", Instant.class)).isEqualTo("2026-02-01T01:30:00Z");
        assertThat(TableFiles.cat("f.jsonl", json.getBytes(UTF_8))).containsExactly(json);
        assertThat(cat(file(',', "2026-01-31T22:30:00-03:00|NA"))).isEqualTo("2026-01-31T22:30:00-03:00|");
    }

    @ParameterizedTest
    @CsvSource({"09, 10, long", "9, 09, string", "007, 123, string", "1.1, 1.10, string"})
    void paddedDirectoriesAreNumbersIfTheyStayApart(String one, String other, String type) throws IOException {
        String content = "id,k\n1,1\n";
        List<Row> rows =
                table(Csv.rows(), Map.of("t/m=" + one + "/a.csv", content, "t/m=" + other + "/a.csv", content));

        assertThat(rows)
                .extracting(row -> row.get("m", JsonValue.class).toString())
                .containsExactlyInAnyOrderElementsOf(Stream.of(one, other)
                        .map(name -> type.equals("long") ? "" + Long.parseLong(name) : '"' + name + '"')
                        .toList());
    }

    @Test
    @SuppressWarnings("NullAway") // A component without an annotation can be null.
    void emptyFieldIsNullUnlessTheComponentCannotBe() throws IOException {
        record Names(String plain, @NonNull String required) {}

        assertThat(TableFiles.read(Csv.of(Names.class), "plain,required,k\n,,1\n\"\",x,2\n"))
                .containsExactly(new Names(null, ""), new Names("", "x"));
    }

    @Test
    void doubleRefusesAWholeNumberThatItWouldRound() throws IOException {
        record Id(double n) {}

        assertThatThrownBy(() -> TableFiles.read(Csv.of(Id.class), "n\n1234567890123456789\n1234567890123456788\n"))
                .hasMessageContaining("would be rounded in a double");
        assertThatThrownBy(() -> TableFiles.read(Json.of(Id.class), "{\"n\":1234567890123456789}"))
                .hasMessageContaining("would be rounded in a double");
        assertThat(TableFiles.read(Csv.of(Id.class), "n\n100000000000000000000000\n0.1234567890123456789\nNaN\n"))
                .extracting(Id::n)
                .containsExactly(1e23, 0.12345678901234568, Double.NaN);
    }
}
