package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.tables.Samples.Nested;
import dev.jangada.tables.describe.TableOption;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.inspect.RecordSuggester;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A suggestion compiles and copies its file to Parquet without loss, or says what it leaves out. */
class SuggestionTest {

    @TempDir
    Path directory;

    /** Checks the rows of the copy, in which {@code '} stands for a quote, and returns the suggested code. */
    private String copy(String name, byte[] content, String... rows) throws Exception {
        RecordSuggester.Suggestion suggestion = TableFiles.schema(name, content);
        assertThat(suggestion.source()).contains("job.read(" + suggestion.format() + ")");
        assertThat(TableFiles.cat("copy.parquet", SuggestedCopy.of(suggestion, name, content, directory)))
                .as(suggestion.source())
                .map(row -> row.replace('"', '\''))
                .containsExactly(rows);
        return suggestion.source();
    }

    private String csv(String content, String... rows) throws Exception {
        return copy("f.csv", content.getBytes(UTF_8), rows);
    }

    private String json(String content, String... rows) throws Exception {
        return copy("f.json", content.replace('\'', '"').getBytes(UTF_8), rows);
    }

    @Test
    void findsSeparatorsAndQuotes() throws Exception {
        assertThat(csv("city;n\nRio;1\n", "{'city':'Rio','n':1}"))
                .contains("job.read(Csv.of(Item.class))", "the separator is ';'");
        csv("a;b\n1,5;2,5\n", "{'a':1.5,'b':2.5}");
        csv("a|b\r1|x,y\r", "{'a':1,'b':'x,y'}");
        csv("name\nRio\nPorto\n", "{'name':'Rio'}", "{'name':'Porto'}");
        csv("a,b\n1,\"x\\\"y\"\n", "{'a':1,'b':'x\\'y'}");
        copy("f.txt", "a\tb\n1\t\"x\" y\n2\t\"z\n".getBytes(UTF_8), "{'a':1,'b':'\\'x\\' y'}", "{'a':2,'b':'\\'z'}");
    }

    @Test
    @Slow
    void findsHeadersAndPreambles() throws Exception {
        assertThat(csv(
                        "1,2.5,Rio\n2,3.5,Porto\n",
                        "{'column0':1,'column1':2.5,'column2':'Rio'}",
                        "{'column0':2,'column1':3.5,'column2':'Porto'}"))
                .contains("no header");
        assertThat(csv("# made by X\n# on Y\na,b\n1,2\n", "{'a':1,'b':2}")).contains("titles or comments");
        csv(
                "Report\n\nFrom,2026\na,b,c,d\n1,2,3,4\n# note\n5,6,7,8\n",
                "{'a':1,'b':2,'c':3,'d':4}",
                "{'a':5,'b':6,'c':7,'d':8}");
        csv("a,b\n1,2,\n3,4\n", "{'a':1,'b':2}", "{'a':3,'b':4}");
        csv("#id,b\n1,2\n", "{'#id':1,'b':2}");
        csv("land,2019,2020\nBR,1,2\n", "{'land':'BR','2019':1,'2020':2}");
        csv("a\tb\nr1\t1\t2\nr2\t3\t4\n", "{'column0':'r1','a':1,'b':2}", "{'column0':'r2','a':3,'b':4}");
        csv("a,,\n1,,\n", "{'a':1}");
        csv("a,a\n1,2\n", "{'a_1':1,'a_2':2}");
        assertThat(csv("a,b\nv,x\na,b\nw,y\n", "{'a':'v','b':'x'}", "{'a':'w','b':'y'}"))
                .contains("repeat the header");
    }

    @Test
    void numbersKeepTheirDigits() throws Exception {
        assertThat(csv(
                        "wei,id,price,zip,x\n1234567.123456789012345678,12345678901234567890123,10.50,"
                                + "007,1.25e-7\n",
                        "{'wei':1234567.123456789012345678,'id':12345678901234567890123,'price':10.50,"
                                + "'zip':'007','x':1.25E-7}"))
                .contains("BigDecimal wei", "String zip", "double x");
    }

    @Test
    void findsDecimalCommas() throws Exception {
        assertThat(csv(
                        "a;b;c\n-63,89;1,234;1.234\n7;2;5\n",
                        "{'a':-63.89,'b':1.234,'c':1234}",
                        "{'a':7.00,'b':2.000,'c':5}"))
                .contains("BigDecimal a", "long c", "the numbers in 'c' are written like '1.234,5'");
        csv("a;b;c\n1,5;2.5;1,2,3\n", "{'a':1.5,'b':2.5,'c':'1,2,3'}");
        assertThat(survey(Map.of("f.csv", "a;b\n1,234;1\n"))).contains("String a", ".decimalComma(\"a\")");
        assertThat(survey(Map.of("f.csv", "a;b\n1,5;1\n2.5;1\n"))).contains("String a");
    }

    @Test
    void decimalPointBesideDecimalCommasIsBad() {
        record Count(double n) {}

        assertThatThrownBy(() -> TableFiles.read(Csv.of(Count.class).decimalComma(), "n\n1.5\n"))
                .hasMessageContaining("is not a number with a decimal comma");
        assertThatThrownBy(() -> TableFiles.read(Csv.of(Count.class).decimalComma("m"), "n\n1\n"))
                .hasMessageContaining("has no column");
    }

    @Test
    void codesThatLookLikeExponentsStayText() throws Exception {
        assertThat(csv("code,x\n12E3,1e-5\n7E21,2e3\n", "{'code':'12E3','x':1.0E-5}", "{'code':'7E21','x':2000.0}"))
                .contains("String code", "would not keep", "double x");
        assertThat(survey(Map.of("k=12E3/f.json", "{\"x\":12E3}"))).contains("String k", "double x");
    }

    @Test
    void mapHasTheTypeOfItsValues() throws Exception {
        String texts = "{'m':{" + wide(900, "'k#':'v#'").replaceFirst(".*?(?='k770')", "") + "}}";
        assertThat(json(texts, texts)).contains("Map<String, String> m");
        String nested = texts.replaceAll("'v(\\d+)'", "{'n':[$1]}").replace("{'n':[770]}", "null");
        assertThat(json(nested, nested)).contains("Map<String, Optional<M>> m", "List<Long> n");
        String mixed = texts.replace("'v770'", "1");
        assertThat(json(mixed, mixed)).contains("Map<String, JsonValue> m");
    }

    private static List<String> cat(String name, String content) throws IOException {
        return TableFiles.cat(name, content.getBytes(UTF_8)).stream()
                .map(row -> row.replace('"', '\''))
                .toList();
    }

    @Test
    void separatorAndHeaderAreGuessedUnlessWeWroteTheFile() throws IOException {
        assertThat(cat("f.csv", "a,b\nx,y\n")).containsExactly("{'a':'x','b':'y'}");
        assertThat(cat("part-m-00000.csv", "a\nx;y\nx;z\n")).containsExactly("{'a':'x;y'}", "{'a':'x;z'}");
        assertThat(cat("part-m-00000.csv", "\"1\",\"2\"\n3,4\n")).containsExactly("{'1':3,'2':4}");
        for (String name : List.of("f.csv", "part-m-00000.csv")) {
            assertThat(cat(name, "a;b\n1;2,5\n")).containsExactly("{'a':1,'b':2.5}");
        }
    }

    @Test
    void findsNullMarkersAndPatterns() throws Exception {
        assertThat(csv(
                        "land,x,us,iso,unclear\nNA,2.5,1/31/2026,2026-1-5,1/2/55\nBR,NA,2/1/2026,"
                                + "2026-01-06,3/4/2026\n",
                        "{'land':'NA','x':2.5,'us':'2026-01-31','iso':'2026-01-05','unclear':'1/2/55'}",
                        "{'land':'BR','x':null,'us':'2026-02-01','iso':'2026-01-06','unclear':'3/4/2026'}"))
                .contains("Optional<BigDecimal> x", "'NA' is a missing value in 'x'", "LocalDate us");
    }

    @Test
    void findsEncodingsOrRefuses() throws Exception {
        String file = "cidade;n\nS\u00e3o Paulo \u20ac;1\n";
        for (Charset charset : List.of(Charset.forName("windows-1252"), UTF_16)) {
            copy("f.csv", file.getBytes(charset), "{'cidade':'S\u00e3o Paulo \u20ac','n':1}");
        }
        String taiwanese = "\u65b0\u805e\u5f71\u97ff\u4e2d\u570b\u548c\u53f0\u7063\u7684\u81ea\u7531";
        copy("f.csv", ("a\n" + taiwanese).getBytes(Charset.forName("Big5")), "{'a':'" + taiwanese + "'}");
        assertThatThrownBy(() ->
                        TableFiles.schema("f.csv", "a\n\u5317\u4eac\u4e0a\u6d77\n".getBytes(Charset.forName("GBK"))))
                .hasMessageContaining("GB18030");
    }

    @Test
    void anyNameCompilesAndIsKept() throws Exception {
        copy(
                "c:\\users/day=2026-01-31/f.csv",
                "order_id,Unit Price,class,hashCode,orderId,\u57ce,\\u000a,1st\n1,2,3,4,5,6,7,8\n".getBytes(UTF_8),
                "{'order_id':1,'Unit"
                        + " Price':2,'class':3,'hashCode':4,'orderId':5,'\u57ce':6,'\\\\u000a':7,'1st':8,'day':'2026-01-31'}");
        String row = "{'string':{'list':[{'item':{'a':1}}]},'big decimal':{'a':1.5},'json':{'':true},'_id':'k','id':7}";
        json(row, row);
    }

    @Test
    void jsonKeepsEveryMember() throws Exception {
        assertThat(json(
                        "[{'id':1,'tags':'a','n':'1','e':{},'l':[]},\n{'id':'2','tags':['a','b'],'n':'2','e':{},"
                                + "'l':[],'p':[1.50]}]",
                        "{'id':1,'tags':'a','n':'1','e':{},'l':[],'p':null}",
                        "{'id':'2','tags':['a','b'],'n':'2','e':{},'l':[],'p':[1.50]}"))
                .contains("JsonValue tags", "JsonValue id", "String n");
    }

    private static String wide(int columns, String format) {
        return IntStream.range(0, columns)
                .mapToObj(i -> format.replace("#", "" + i))
                .collect(Collectors.joining(","));
    }

    @Test
    @Slow
    void wideTablesCompile() throws Exception {
        for (int columns : new int[] {125, 130, 250}) {
            csv(wide(columns, "c#") + "\n" + wide(columns, "#"), "{" + wide(columns, "'c#':#") + "}");
        }
        assertThat(csv(
                        wide(300, "c#") + "\n" + wide(250, "#") + ",x".repeat(50),
                        "{" + wide(300, "'c#':#").replaceAll(":2[5-9][0-9]", ":'x'") + "}"))
                .contains("Left out the last 50 columns", "job.read(Csv.rows().types(Item.class))");
        json("{" + wide(300, "'c#':#") + "}", "{" + wide(300, "'c#':#") + "}");
    }

    @Test
    void storedSchemasAreCopied() throws Exception {
        for (String extension : List.of("parquet", "avro")) {
            byte[] file = TableFiles.write(Samples.output(extension), Nested.class, Samples.NESTED);
            byte[] copy =
                    SuggestedCopy.of(TableFiles.schema("f." + extension, file), "f." + extension, file, directory);

            assertThat(TableFiles.cat("f.parquet", copy)).isEqualTo(TableFiles.cat("f." + extension, file));
        }
    }

    @Test
    void footersSayWhichColumnsAreOptional() throws IOException {
        record Trip(Optional<Long> id, Optional<Double> tip) {}
        List<Trip> trips = IntStream.range(0, 20_000)
                .mapToObj(i -> new Trip(Optional.of(1L), Optional.of(2.0).filter(tip -> i < 19_999)))
                .toList();

        assertThat(TableFiles.schema("f.parquet", TableFiles.write(Parquet.output(), Trip.class, trips))
                        .source())
                .contains("long id", "Optional<Double> tip");
    }

    private static String survey(Map<String, String> files) throws IOException {
        return survey(TableOptions.DEFAULT, files);
    }

    private static String survey(TableOptions options, Map<String, String> files) throws IOException {
        Map<String, byte[]> bytes = new TreeMap<>();
        files.forEach((name, content) -> bytes.put(name, content.getBytes(UTF_8)));
        return TableFiles.schema(options, bytes).source();
    }

    @Test
    void saysWhatItDidNotRead() throws IOException {
        assertThat(survey(TableOptions.DEFAULT.with(TableOption.SAMPLE, "12"), Map.of("f.csv", "a,b\n1,2\n3,4\nx,5\n")))
                .contains("only the first 2 rows", "--sample");
        assertThat(survey(Map.of("f.csv", "a,b\n1,2\n3,4\n5,6\n7\n"))).contains("1 rows are bad", "rejects");
        assertThat(survey(Map.of("1.csv", "a,b\n1,2\n", "2.csv", "a\n1.5\n")))
                .contains("BigDecimal a", "Optional<Long> b", "allowMissingColumns()");
    }
}
