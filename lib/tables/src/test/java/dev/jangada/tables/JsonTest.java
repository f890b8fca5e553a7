package dev.jangada.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.format.BadRecordException;
import dev.jangada.api.format.FormatException;
import dev.jangada.api.type.JsonValue;
import dev.jangada.formats.ByteArrayRange;
import dev.jangada.testing.LocalRun;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class JsonTest {

    record Row(long id, Optional<String> userName, Optional<BigDecimal> price) {}

    private static final Json<Row> ROWS = Json.of(Row.class);

    @Test
    void absentMembersAreMissingAndOthersAreSkipped() throws IOException {
        assertThat(TableFiles.read(
                        ROWS,
                        "{\"id\":1,\"x\":[{\"id\":2}],\"price\":0.10}\r\n\n"
                                + " {\"user_name\":\"ana\",\"id\":2e1,\"price\":null}"))
                .containsExactly(
                        new Row(1, Optional.empty(), Optional.of(new BigDecimal("0.10"))),
                        new Row(20, Optional.of("ana"), Optional.empty()));
    }

    @Test
    void badLinesSayWhatIsWrong() {
        Map.of(
                        "{\"id\":1.9}", "column 'id' is not a whole number: '1.9'",
                        "{\"id\":1,\"id\":2}", "occurs twice",
                        "{\"id\":[1]}", "is not a single value",
                        "{}", "column 'id' is null or missing",
                        "{\"id\":1} x", "not one valid JSON object",
                        "{\"id\":1", "not one valid JSON object",
                        "[{\"id\":1},2]", "not a JSON object",
                        "{\"id\":1,\"userName\":\"\\ud800\"}", "surrogate",
                        "{\"id\":1,\"price\":1e999999999}", "1000 digits")
                .forEach((line, message) -> assertThatThrownBy(() -> TableFiles.read(ROWS, line))
                        .isInstanceOf(BadRecordException.class)
                        .hasMessageContaining(message));
    }

    @Test
    void anyValueSurvivesAShuffleAndEveryFormat() throws IOException {
        record Post(long id, JsonValue tags, Optional<JsonValue> more) {}
        List<Post> posts = TableFiles.read(Json.of(Post.class), """
                {"id":1,"tags":"\\u0061\\ud83d\\ude00\\n","more":null}
                {"id":2,"tags":[ "a", {"b": 1.50} ],"more":1e400}
                {"id":3,"tags":null,"more":""}
                """);

        assertThat(posts.stream().map(post -> post.tags().toString()))
                .containsExactly("\"a\ud83d\ude00\\n\"", "[\"a\",{\"b\":1.50}]", "null");
        for (TableOutput output : List.of(Csv.output(), Json.output(), Parquet.output(), Avro.output())) {
            byte[] file = TableFiles.write(output, Post.class, posts);
            assertThat(TableFiles.read(AnyTable.of(Post.class), "f" + output.extension(), file))
                    .isEqualTo(posts);
        }
        assertThat(LocalRun.of(job -> job.of(posts).distinct().write(Parquet.output()))
                        .run()
                        .records(Post.class))
                .containsExactlyInAnyOrderElementsOf(posts);
    }

    @Test
    void everyLayoutGivesTheSameRowsAtEverySplitSize() throws IOException {
        for (int count : new int[] {1, 3, 4_000}) {
            List<Row> rows = LongStream.range(0, count)
                    .mapToObj(id -> new Row(id, Optional.of("}]\",\\"), Optional.empty()))
                    .toList();
            for (String gap : List.of("", "\n", "\r\n  ")) {
                List<String> objects = rows.stream()
                        .map(row -> "{\"x\":[~{\"id\":7}~],~\"id\":ID,\"userName\":\"}]\\\",\\\\\"~}"
                                .replace("~", gap)
                                .replace("ID", "" + row.id()))
                        .toList();
                for (String file : List.of(
                        String.join("\n", objects),
                        String.join("", objects),
                        "\ufeff [" + String.join(",", objects) + "]",
                        "[\n" + String.join(",\n", objects) + "\n]\n",
                        "[][" + String.join("]\n[", objects) + "][ ]")) {
                    byte[] bytes = file.getBytes(UTF_8);
                    for (int size = count < 10 ? 1 : 70_001; size < 2 * bytes.length; size += count < 10 ? 1 : size) {
                        assertThat(TableFiles.read(ROWS.allowMissingColumns(), "in", bytes, size))
                                .isEqualTo(rows);
                    }
                }
            }
        }
    }

    @Test
    void onlyLinesAreSplitAndABadFirstLineSpoilsNoOther() throws IOException {
        for (String first : List.of("", "{\"id\":\n", "{\"id\":1\n", "[INFO] start\n", "oops\n")) {
            byte[] file = (first + "{\"id\":1}\n".repeat(20_000)).getBytes(UTF_8);

            assertThat(ROWS.canSplit(new ByteArrayRange("in", file, 0, file.length, false)))
                    .isTrue();
            assertThat(TableFiles.read(ROWS.rejects("bad"), "in", file)).hasSize(20_000);
        }
    }

    @Test
    void damagedDocumentsFailEvenWithRejects() {
        for (String file : List.of(
                "[{\"id\":1}",
                "[{\"id\":1},",
                "[{\"id\":1},]",
                "[{\"id\":1}{\"id\":2}]",
                "[{\"id\":1}]x",
                "{\n\"id\":1",
                "[[1]]\n[[2]]")) {
            assertThatThrownBy(() -> TableFiles.read(ROWS.rejects("bad"), file))
                    .as(file)
                    .isInstanceOf(FormatException.class);
        }
    }

    @Test
    void arrayOfOtherValuesHasOneColumn() throws IOException {
        assertThat(TableFiles.cat("f.json", "[1, \"a,\", [2], {}]".getBytes(UTF_8)))
                .containsExactly("{\"value\":1}", "{\"value\":\"a,\"}", "{\"value\":[2]}", "{\"value\":{}}");
    }

    @Test
    void catKeepsEveryDigit() throws IOException {
        assertThat(TableFiles.cat(
                        "k=a%2Fb/f.jsonl", "{\"n\": 0.10000000000000000001, \"m\": [NaN, {}]}".getBytes(UTF_8)))
                .containsExactly("{\"n\":0.10000000000000000001,\"m\":[\"NaN\",{}],\"k\":\"a/b\"}");
    }
}
