package dev.jangada.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.api.text.Utf8;
import dev.jangada.testsupport.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class WhereTest {

    record Item(int id, Optional<String> text, Optional<Utf8> bytes) {}

    private static String text(Random random, int length) {
        List<String> letters = List.of("a", "b", "\uff21", "\ud83d\ude00");
        StringBuilder text = new StringBuilder();
        random.ints(length, 0, letters.size()).forEach(index -> text.append(letters.get(index)));
        return text.toString();
    }

    /** The files are small, so that the statistics of Parquet often decide. */
    @Test
    @Slow
    void textConditionsSelectWhatTheMethodsOfStringSelect() throws IOException {
        Random random = new Random(1);
        Map<String, TableOutput> outputs = Map.of(
                "f.csv",
                Csv.output(),
                "f.jsonl",
                Json.output(),
                "f.avro",
                Avro.output(),
                "f.parquet",
                Parquet.output());
        for (int round = 0; round < 100; round++) {
            List<Item> items = new ArrayList<>();
            for (int id = random.nextInt(4); id >= 0; id--) {
                Optional<String> text =
                        Optional.of(text(random, random.nextInt(4))).filter(each -> random.nextInt(8) > 0);
                items.add(new Item(id, text, text.map(Utf8::of)));
            }
            String part = text(random, random.nextInt(3));
            Map<Where, Predicate<String>> conditions = Map.of(
                    Where.startsWith(part), text -> text.startsWith(part),
                    Where.endsWith(part), text -> text.endsWith(part),
                    Where.contains(part), text -> text.contains(part),
                    Where.notEqualTo(part), text -> !text.equals(part));
            for (var output : outputs.entrySet()) {
                byte[] file = TableFiles.write(output.getValue(), Item.class, items);
                for (var condition : conditions.entrySet()) {
                    List<Item> expected = items.stream()
                            .filter(item ->
                                    item.text().filter(condition.getValue()).isPresent())
                            .toList();
                    for (String column : List.of("text", "bytes")) {
                        assertThat(TableFiles.read(
                                        AnyTable.of(Item.class).where(column, condition.getKey()),
                                        output.getKey(),
                                        file))
                                .isEqualTo(expected);
                    }
                    assertThat(TableFiles.read(
                                    AnyTable.rows().where("text", condition.getKey()), output.getKey(), file))
                            .hasSameSizeAs(expected);
                }
            }
        }
    }

    @Test
    void notANumberIsNeitherGreaterNorLess() throws IOException {
        record Point(double x, float y) {}
        List<Point> points = List.of(new Point(1, 1), new Point(Double.NaN, Float.NaN), new Point(4, 4));
        Map<Where, Predicate<Point>> conditions = Map.of(
                Where.greaterThan(3), point -> point.x() > 3,
                Where.atLeast(4.0), point -> point.x() >= 4,
                Where.lessThan(3), point -> point.x() < 3,
                Where.atMost(Double.NaN), point -> false,
                Where.notEqualTo(1), point -> point.x() != 1,
                Where.equalTo(Double.NaN), point -> Double.isNaN(point.x()));
        for (String extension : List.of("csv", "jsonl", "avro", "parquet")) {
            byte[] file = TableFiles.write(Samples.output(extension), Point.class, points);
            for (var condition : conditions.entrySet()) {
                List<Point> expected =
                        points.stream().filter(condition.getValue()).toList();
                for (String column : List.of("x", "y")) {
                    assertThat(TableFiles.read(
                                    AnyTable.of(Point.class).where(column, condition.getKey()), "f." + extension, file))
                            .isEqualTo(expected);
                }
            }
            assertThat(TableFiles.read(AnyTable.rows().where("x", Where.greaterThan(3.0)), "f." + extension, file))
                    .hasSize(1);
        }
    }

    @Test
    void textConditionOnANumberIsRefused() {
        assertThatThrownBy(() -> Csv.of(Item.class).where("id", Where.startsWith("1")))
                .isInstanceOf(JobDefinitionException.class)
                .hasMessageContaining("is a String, and the component is a int");
    }
}
