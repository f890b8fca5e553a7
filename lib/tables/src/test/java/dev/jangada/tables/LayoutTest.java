package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.tables.describe.Caller;
import dev.jangada.tables.describe.TableOptions;
import dev.jangada.tables.inspect.FileView;
import dev.jangada.tables.inspect.JsonView;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file as people and programs save it has the rows of the clean file, or is refused with its readings. */
class LayoutTest {

    record Sale(String city, int n) {}

    private static final List<Sale> SALES = List.of(new Sale("Recife", 9), new Sale("Porto", 100));

    /** Returns the rows as {@code cat} prints them, without quotes and with all fields as text. */
    private static String rows(String name, String content, String... options) throws IOException {
        Map<String, String> given = new HashMap<>(Map.of("detect_types", "false"));
        for (int i = 0; i < options.length; i += 2) {
            given.put(options[i], options[i + 1]);
        }
        return TableFiles.read(new JsonView(TableOptions.parse(given), false), name, content.getBytes(UTF_8)).stream()
                .map(row -> row.toString().replace("\\\"", "'").replace("\"", ""))
                .collect(Collectors.joining());
    }

    private static String rows(String content) throws IOException {
        return rows("f.csv", content);
    }

    private static void assertRefused(String name, String content, String... parts) {
        assertThatThrownBy(() -> rows(name, content)).hasMessageContainingAll(parts);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "city;n\nRecife;9\nPorto;100\n",
                "city\tn\rRecife\t9\rPorto\t100\r",
                "city|n\r\r\nRecife|9\r\r\nPorto|100\r\r\n",
                "city\u0001n\nRecife\u00019\nPorto\u0001100",
                "city~n\nRecife~9\nPorto~100\n",
                "\"city\" \"n\"\n\"Recife\" 9\n\"Porto\" 100\n",
                "\ufeffsep=;\r\ncity;n\r\nRecife;9\r\nPorto;100\r\n",
                "\"sep=:\"\ncity:n\nRecife:9\nPorto:100\n",
                "Sales report\ncity;n\nRecife;9\nPorto;100\n",
                "Sales, 2026\ncity;n\nRecife;9\nPorto;100\n",
                "Sales;\n;\ncity;n\nRecife;9\nPorto;100\n;\n;\n",
                "Sales,\ncity,n\nRecife,9\nPorto,100\n",
                "\"Best\" sales\n\ncity,n\nRecife,9\nPorto,100\n",
                "\"Sales\nof 2026\",\ncity,n\nRecife,9\nPorto,100\n",
                "Report,Sales\nDate,2026-01-31\n\ncity,n\nRecife,9\nPorto,100\n",
                "\r\r\nSales\r\r\n\r\r\ncity,n\r\r\nRecife,9\r\r\nPorto,100\r\r\n",
                "# Exported: 2026-01-31, 10:00\n#by X\ncity,n\nRecife,9\n# more\nPorto,100\n",
                "\n \n,\ncity,n\n\nRecife,9\n   \n,\n , \n,,,\nPorto,100\n\n\u001a",
                "city,n\nRecife,9,\nPorto,100,\n",
                "city,n\nRecife,9,,\nPorto,100\n",
                "city,n,\nRecife,9,\nPorto,100,\n",
                "city,n,,\nRecife,9\nPorto,100\n",
                "city ,n \nRecife,9\nPorto,100\n",
                "city, n\n\"Recife\" , 9\n \"Porto\", 100\n",
                "city,n\nRecife,9\ncity,n\nPorto,100\n",
                "city,n\n,kg\nRecife,9\nPorto,100\n",
                "```csv\ncity,n\nRecife,9\nPorto,100\n```\n",
                "city|n\nRecife|9\nPorto|100\n(2 rows)\n",
                "city;n\nRecife;9\nPorto;100\n;\nStand: 08.01.2026;\n\nVertraulich\n",
                "  city  |  n  \n--------+-----\n Recife |   9\n Porto  | 100\n(2 rows)\n\n",
                "city,n\n----,--\nRecife,9\nPorto,100\n\n(2 rows affected)\n",
                "city,n\nRecife,9\nPorto,100\n,\nSource: the office,\n\"Note: a, b\",\n"
            })
    void savedFileHasTheRowsOfTheCleanOne(String file) throws IOException {
        assertThat(rows(file)).isEqualTo("{city:Recife,n:9}{city:Porto,n:100}");
        byte[] bytes = file.getBytes(UTF_8);
        for (int size = 1; size <= bytes.length; size += 7) {
            assertThat(TableFiles.read(Csv.of(Sale.class), "f.csv", bytes, size))
                    .as("ranges of %d", size)
                    .isEqualTo(SALES);
        }
        assertThat(TableFiles.read(AnyTable.of(Sale.class), "f.csv", file.getBytes(UTF_16)))
                .isEqualTo(SALES);
    }

    @Test
    void componentsMatchNamesInAnyCaseOrElsePositions() throws IOException {
        for (String file : List.of(" N ;CITY\n9;Recife\n100;Porto\n", "Recife;9\nPorto;100\n")) {
            assertThat(TableFiles.read(Csv.of(Sale.class), file)).isEqualTo(SALES);
        }
    }

    @Test
    void firstRowThatIsLikeTheOthersIsARow() throws IOException {
        assertThat(rows("0,1\n0,2\n1,2\n2,3\n").split("}", 0)).hasSize(4);
        assertThat(rows("  0.5  10 \n 12.0   2 \n")).isEqualTo("{column0:0.5,column1:10}{column0:12.0,column1:2}");
        assertThat(rows("0 1\n0 2\n1 2\n")).startsWith("{column0:0,column1:1}");
        assertThat(rows("# Nodes: 3\n# From\tTo\n0\t1\n0\t2\n")).endsWith("2}").contains(":0,", ":1}");
        assertThat(rows("ana,\nbo,31\neva,45\nivo,27\n")).startsWith("{column0:ana,column1:null}");
        assertThat(rows("out/part-r-00000.tsv", "ana\t3\nbo\t5\neva\t7\n")).startsWith("{column0:ana,column1:3}");
        for (String file : List.of(
                "ana,NA\nbo,31\n",
                "ana,true\nbo,false\n",
                "ana,1990,2005\nbo,1985,2001\n",
                "ana,$1.50\nbo,$2\n",
                "ana,31 Jan 2026\nbo,1 Feb 2026\n",
                "ana,user17\nbo,user2\n",
                "ana,3\n")) {
            assertThat(rows(file)).startsWith("{column0:ana,");
        }
    }

    @Test
    void firstRowThatDiffersIsAHeader() throws IOException {
        assertThat(rows("land,2019,2020\nBR,1,2\n")).isEqualTo("{land:BR,2019:1,2020:2}");
        assertThat(rows("land,1/22/20\nBR,1\n")).isEqualTo("{land:BR,1/22/20:1}");
        assertThat(rows(",name\n0,ana\n1,bo\n")).startsWith("{column0:0,name:ana}");
        assertThat(rows("0,1\nana,5\nbo,6\n")).startsWith("{0:ana,1:5}");
        assertThat(rows("name,city\nana,Recife\n")).isEqualTo("{name:ana,city:Recife}");
        assertThat(rows("\"a\",\"b\"\n\"r1\",1,2\n\"r2\",3,4\n")).startsWith("{column0:r1,a:1,b:2}");
        assertThat(rows("#id,b\n1,2\n")).isEqualTo("{#id:1,b:2}");
        assertThat(rows("id,n\n")).isEmpty();
    }

    @Test
    void titlesAboveTextOrAboveNoHeaderAreFound() throws IOException {
        for (String title : List.of("Our people\n", "People\n\n", "People,\n,\n", "# people, all\n")) {
            assertThat(rows(title + "name,city\nana,Recife\n")).isEqualTo("{name:ana,city:Recife}");
        }
        assertThat(rows("Scores\nana,3\nbo,4\n")).isEqualTo("{column0:ana,column1:3}{column0:bo,column1:4}");
        assertThat(rows("Details,,Values\nid,city,n\n1,Recife,9\n")).isEqualTo("{id:1,city:Recife,n:9}");
        assertThat(rows("Sales report\n\nn\n1\n2\n")).isEqualTo("{n:1}{n:2}");
    }

    @Test
    void rowsAreNeverTakenForTitles() throws IOException {
        assertThat(rows("#f00,red\n#0f0,green\n#00f,blue\n")).contains("green", "blue");
        assertThat(rows("a,,\n1,,\n2,x,y\n")).startsWith("{a:1,column1:null,column2:null}");
        assertRefused("f.csv", "a,b\n1,2\n3,4\n5,6,7\n", "3 fields instead of 2");
        assertRefused("f.csv", "name\nana\nbo\neva\nx,y\nz,w\n", "2 fields instead of 1");
        assertRefused("f.csv", "city,n\na,9,50\nb,100,25\n", "3 fields instead of 2");
        assertRefused("f.csv", "a;b\nx;1;2\ny;3;4\n", "3 fields instead of 2");
        assertRefused("f.csv", "id,city,note\n1,a,x\n2,Porto, Norte,\n3,b,y\n", "4 fields instead of 3");
    }

    @Test
    void commasOfNumbersAndPhrasesSeparateNothing() throws IOException {
        assertThat(rows("ana;1,5\nbo;2,25\neva;10,75\n")).startsWith("{column0:ana,column1:1,5}");
        assertThat(rows("1,5;2,5\n3,5;4,5\n")).startsWith("{column0:1,5,column1:2,5}");
        assertThat(rows("name;price, EUR\na;1,5\n")).isEqualTo("{name:a,price, EUR:1,5}");
        assertThat(rows("price\n1,5\n2,25\n")).isEqualTo("{price:1,5}{price:2,25}");
        assertThat(rows("Full name\nSilva, Ana\nCosta, Bo\n")).isEqualTo("{Full name:Silva, Ana}{Full name:Costa, Bo}");
        assertThat(rows("Product name\nWidget 1\nWidget 2\n")).startsWith("{Product name:Widget 1}");
    }

    @Test
    void emptyRowsAreRowsOnlyInPartsOrOnRequest() throws IOException {
        assertThat(rows("id\n1\n2\n\n")).isEqualTo("{id:1}{id:2}");
        assertThat(rows("id,v\n1,x\n,\n,\n")).isEqualTo("{id:1,v:x}");
        assertThat(rows("part-m-00000.csv", "id,v\n1,x\n,\n")).isEqualTo("{id:1,v:x}{id:null,v:null}");
        assertThat(rows("f.csv", "id\n1\n\n", "empty_rows", "keep")).isEqualTo("{id:1}{id:null}");
    }

    @Test
    void quotesHaveTheMeaningThatFits() throws IOException {
        String spark = "id,text\n1,\"say \\\"hi\\\", ok\"\n2,plain\n";
        assertThat(rows(spark)).isEqualTo("{id:1,text:say 'hi', ok}{id:2,text:plain}");
        assertThat(rows("id,text\n" + ("2," + "x".repeat(999) + "\n").repeat(400) + spark.substring(8)))
                .contains("say 'hi', ok");
        assertThat(rows("path,id\n\"C:\\\",1\n\"a \"\"b\"\"\",2\n")).endsWith(",id:1}{path:a 'b',id:2}");
        assertThat(rows("part-00000-1f-c000.csv", "id,text\n1,\"a,\\\\b\"\n")).isEqualTo("{id:1,text:a,\\\\b}");
        assertThat(rows("f.tsv", "id\ttext\n1\t\"Best\" raft\n2\t\"ok\n"))
                .isEqualTo("{id:1,text:'Best' raft}{id:2,text:'ok}");
        assertThat(rows("f.tsv", "id\ttext\n1\t\"two\nlines\"\n")).isEqualTo("{id:1,text:two\\nlines}");
    }

    @Test
    void eachReadingOfAnAmbiguousFileHasItsOption() throws IOException {
        String quote = "id\ttext\n1\t\"Best raft ever\n2\tfine\n3\tthe sail is 12\"\n4\tok\n";
        assertRefused("f.tsv", quote, "spans 3 lines", "no_quotes=true", "no_quotes=false");
        assertThat(rows("f.tsv", quote, "no_quotes", "true").split("}", 0)).hasSize(4);
        assertThat(rows("f.tsv", quote, "no_quotes", "false").split("}", 0)).hasSize(2);
        assertRefused("f.csv", "a,b;c\nd,e;f\n", "--read separator=,", "--read 'separator=;'");
        assertRefused("f.csv", "tags\na;b\nc;d\n", "title or a header", "skip_lines=1", "separator=");
        assertRefused("f.csv", "k,v\na,1\nb,2\n\nx,y,z\n1,2,3\n4,5,6\n7,8,9\n", "skip_lines=4", "skip_lines=0");
        assertRefused("f.csv", "land,2024\nBR,5\n", "header=true", "header=false");
        assertRefused("f.csv", "ana,ana@example.com\nbo,bo@example.com\n", "header=true", "header=false");
        assertThat(rows("f.csv", "land,2024\nBR,5\n", "header", "true")).isEqualTo("{land:BR,2024:5}");
    }

    @Test
    void optionIsSpelledInTheLanguageOfTheCaller() {
        String file = "city,n\nRecife,9\nPorto,100\nTotal,109\n";
        Map.of(
                        Csv.of(Sale.class),
                        ".skipTotalRow()",
                        Csv.rows(),
                        ".option(\"total_row\", \"skip\")",
                        new JsonView(TableOptions.DEFAULT.from(Caller.PYTHON), false),
                        "total_row=\"skip\"",
                        new JsonView(TableOptions.DEFAULT.from(Caller.SQL), false),
                        "total_row = 'skip'; or it is a row with total_row = 'keep'. These are arguments of read_csv")
                .forEach((format, option) -> assertThatThrownBy(
                                () -> TableFiles.read(format, "f.csv", file.getBytes(UTF_8)))
                        .hasMessageContaining(option));
    }

    @Test
    void lastRowWithTheSumsOfTheOthersNeedsADecision() throws IOException {
        String sales = "city,n\nRecife,9\nPorto,100\n";
        for (String last : List.of("Total,109\n", ",109", "Gesamt,109\n,\n\nSource: X,\n", "Natal,1\nAll,110\n")) {
            assertRefused("f.csv", sales + last, "totals", "total_row=skip", "total_row=keep");
            assertThat(rows("f.csv", sales + last, "total_row", "skip"))
                    .contains("Porto")
                    .doesNotContain(":109", "All");
            assertThat(rows("f.csv", sales + last, "total_row", "keep")).containsAnyOf(":109", "All");
        }
        assertRefused("f.csv", "city;n\na;1.200,5\nb;0,25\nSumme;1.200,75\n", "totals");
        assertRefused("f.csv", "city,n\n" + ("x".repeat(999) + ",1\n").repeat(5_000) + "Total,5000\n", "totals");
        assertThat(TableFiles.read(Csv.of(Sale.class).skipTotalRow(), sales + "Total,109\n"))
                .isEqualTo(SALES);
        assertThat(rows(sales + "Total,50\n")).endsWith("{city:Total,n:50}");
        assertThat(rows("k,n\na,100\nb,200\nc,300\n")).endsWith("{k:c,n:300}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",\r\nExported 1/8/2026,\r\n",
                "\nStand: 08.01.2026",
                "Confidential,\n\"Ana, Bo, Eva\",\nSource: X\n",
                "# 1,2,3\nConfidential\n",
                "Rows,2\n",
                "Average,54.5\nTotal rows,2\n\nSaved by,Ana\nSource: X\n"
            })
    void totalsAboveAFooterAreFoundWhereverTheFileIsSplit(String footer) throws IOException {
        String file = "city,n\nRecife,9\nPorto,100\nTotal,109\n" + footer;
        assertRefused("f.csv", file, "Total,109", "totals");
        byte[] bytes = file.getBytes(UTF_8);
        for (int size = 1; size <= bytes.length; size += 3) {
            assertThat(TableFiles.read(Csv.of(Sale.class).skipTotalRow(), "f.csv", bytes, size))
                    .isEqualTo(SALES);
        }
    }

    @Test
    void totalsAreFoundAboveLongAndWideFooters() throws IOException {
        String wide = "city,shop,kind,n\nRecife,a,x,9\nPorto,b,y,100\nTotal,,,109\n";
        for (String footer : List.of("Saved by,Ana,Finance,\n", "See the appendix,,,\n".repeat(100))) {
            assertRefused("f.csv", wide + footer, "Total,,,109", "total_row=skip");
            assertThat(rows("f.csv", wide + footer, "total_row", "skip")).endsWith("n:100}");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n,Closing balance,1080\n", "\nBalance,,1080\n", "Records,2,\n", "Total,x,150\n"})
    void lastRowThatIsUnlikeTheOthersIsRefused(String last) throws IOException {
        String file = "day,text,n\n2026-01-03,Pay,100\n2026-01-15,Fee,-20\n" + last;
        assertRefused("f.csv", file, "total_row=skip");
        assertThat(rows("f.csv", file, "total_row", "skip")).endsWith("n:-20}");
    }

    @Test
    void totalThatDoesNotAddUpIsRefusedIfItIsTheLargest() throws IOException {
        String sales = "k,n\nN,10.3\nS,20.3\n";
        assertRefused("f.csv", sales + "Total,91.0\n", "totals");
        assertThat(rows("f.csv", sales + "Total,5\n", "total_row", "skip")).endsWith("n:20.3}");
        assertThat(rows(sales + "\nE,30\n")).endsWith("n:30}");
    }

    @Test
    void skippingTheTotalDoesNotLeaveSubtotalsBehind() throws IOException {
        String file = "k,n\nA,100\nB,50\nN Total,150\nC,20\nS Total,20\nGrand Total,170\n";
        assertThatThrownBy(() -> rows("f.csv", file, "total_row", "skip"))
                .hasMessageContainingAll("subtotals", "total_row=keep");
        assertThat(rows("f.csv", file, "total_row", "keep")).endsWith("n:170}");
    }

    @Test
    void successiveYearsAboveSimilarNumbersAreAHeader() throws IOException {
        assertThat(rows("land,2024,2025\nBR,1500,1900\nPT,2000,2200\n")).startsWith("{land:BR,2024:1500");
        assertThat(rows("Ana,2024,2025\nBo,1999,2004\n")).startsWith("{column0:Ana");
    }

    @Test
    void totalsOfAPartOfTheTableAreRows() throws IOException {
        String first = "k,n\nMale,10\nFemale,12\n";
        assertThat(rows(first + "Total,22\nMale,1\nFemale,2\nTotal,3\n")).contains("n:22}", "n:3}");
        assertThat(rows(first + "North total,22\nMale,1\n")).contains("n:22}", "n:1}");
        assertThat(rows(first + "Total,50\nShell,1\n")).contains("n:50}", "n:1}");
    }

    @Test
    void lastLineThatMayBeARowIsNotDropped() throws IOException {
        String sales = "city,n\nRecife,9\nPorto,100\n";
        assertThat(rows(sales + "Natal,\n")).endsWith("{city:Natal,n:null}");
        assertRefused("f.csv", sales + "\nNatal,\n", "may be a note", "total_row=keep");
        assertThat(rows("f.csv", sales + "\nNatal,\n", "total_row", "keep")).endsWith("{city:Natal,n:null}");
        assertRefused("f.csv", sales + "Total,109\nSaved by,Ana\n", "totals");
        assertThat(rows("a,b\nx,y\n\nz,\n")).endsWith("{a:z,b:null}");
    }

    @Test
    void commaInATitleDoesNotChooseTheSeparator() throws IOException {
        for (String end : List.of("\n", ";;\n", ";;\n;;\n")) {
            assertThat(rows("Umsatz Nord, Januar 2026" + end + "Kunde;Menge;Betrag\n1;3;12,50\n2;4;1.000,00\n"))
                    .isEqualTo("{Kunde:1,Menge:3,Betrag:12,50}{Kunde:2,Menge:4,Betrag:1.000,00}");
        }
        assertThat(rows("Nord, Januar\nk;n\n" + "1;3,50\n".repeat(30))).startsWith("{k:1,n:3,50}");
        assertThat(rows("id,tags\n1,a;b\n2,c;d\n")).startsWith("{id:1,tags:a;b}");
    }

    @Test
    void commentAboveNumbersIsNoRow() throws IOException {
        record Edge(int from, int to) {}
        for (String top : List.of("# Graph\n# From\tTo\n", "# From\tTo\n", "# Graph\n#From\tTo\n")) {
            String file = top + "1\t2\n1\t3\n";
            assertThat(rows(file)).isEqualTo("{From:1,To:2}{From:1,To:3}");
            assertThat(rows("f.csv", file, "header", "false")).startsWith("{column0:1,column1:2}");
            assertThat(rows("f.csv", file, "columns", "a,b")).isEqualTo("{a:1,b:2}{a:1,b:3}");
            assertThat(TableFiles.read(Csv.of(Edge.class).columns("from", "to"), file))
                    .containsExactly(new Edge(1, 2), new Edge(1, 3));
        }
        for (String top : List.of("# exported by Bob, 2026\n", "# a, b\n# saved by Ana, Recife\n")) {
            assertThat(rows(top + "1,2\n1,3\n")).isEqualTo("{column0:1,column1:2}{column0:1,column1:3}");
        }
        assertThat(rows("# of items,n\n1,2\n")).isEqualTo("{# of items:1,n:2}");
    }

    @Test
    void bytesOfAnotherEncodingAreRefusedInTheHeaderAsInARow() throws IOException {
        TableOptions sql = TableOptions.DEFAULT.from(Caller.SQL);
        for (String file : List.of("k;Gr\u00f6\u00dfe\n1;3\n", "k;v\n1;Gr\u00f6\u00dfe\n")) {
            byte[] bytes = file.getBytes(ISO_8859_1);
            assertThatThrownBy(() -> TableFiles.read(new JsonView(sql, false), "f.csv", bytes))
                    .hasMessageContainingAll("is not UTF-8", "--read TABLE.encoding=");
            TableOptions named = TableOptions.parse(Map.of("encoding", "windows-1252"));
            assertThat(TableFiles.read(new JsonView(named, false), "f.csv", bytes)
                            .toString())
                    .contains("Gr\u00f6\u00dfe");
        }
    }

    @Test
    void catPrintsLinesOfTextWithoutTheirLineBreaks() throws IOException {
        assertThat(TableFiles.read(new FileView(TableFiles.VIEW), "f.txt", "a\r\nb\n".getBytes(UTF_8)))
                .map(Object::toString)
                .containsExactly("{\"line\":\"a\"}", "{\"line\":\"b\"}");
    }

    @Test
    void jsonLinesMayEndWithAnyLineBreak() throws IOException {
        for (String end : List.of("\r", "\r\n", "\r\r\n", "\r\r")) {
            byte[] file =
                    ("{\"city\":\"Recife\",\"n\":9}" + end + "{\"city\":\"Porto\",\"n\":100}" + end).getBytes(UTF_8);
            for (int size = 1; size <= file.length; size += 5) {
                assertThat(TableFiles.read(Json.of(Sale.class), "f.jsonl", file, size))
                        .isEqualTo(SALES);
            }
        }
    }

    @Test
    void eachFileOfATableHasItsOwnDialect() throws IOException {
        List<String> files = List.of(
                "city,n\n\"a \"\"b\"\"\",1\n",
                "city;n\n\"a \"\"b\"\"\";1\n",
                "Sales\n\ncity,n\n\"a \"\"b\"\"\",1\n",
                "city,n\n\"a \\\"b\\\"\",1\n",
                "city,n\n\"a \"\"b\"\"\",1,\n",
                "n\tcity\n1\ta \"b\"\n");
        for (int first = 0; first < files.size(); first++) {
            int shift = first;
            Map<String, byte[]> all = IntStream.range(10, 40)
                    .boxed()
                    .collect(Collectors.toMap(
                            i -> i + ".csv",
                            i -> files.get((i + shift) % files.size()).getBytes(UTF_8)));
            assertThat(TableFiles.read(Csv.of(Sale.class), all)).hasSize(30).containsOnly(new Sale("a \"b\"", 1));
            assertThat(TableFiles.read(Csv.rows(), all))
                    .hasSize(30)
                    .map(row -> new Sale(row.getString("city"), (int) row.getLong("n")))
                    .containsOnly(new Sale("a \"b\"", 1));
        }
    }
}
