package dev.jangada.engine;

import dev.jangada.api.DataSet;
import dev.jangada.api.type.JsonValue;
import dev.jangada.api.type.Type;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record whose own methods disagree with its encoding is not compared. The input is the lines b, a, c, a. */
class RecordKeysTest {
    private EngineAndLocalRun both;

    @BeforeEach
    void createRunner(@TempDir Path work) {
        both = new EngineAndLocalRun(work);
    }

    record Name(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && name.text.equalsIgnoreCase(text);
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record ById(Optional<String> note, long id, JsonValue more) {
        ById {
            if (id < 2) {
                throw new IllegalArgumentException("too small");
            }
        }

        @Override
        public final boolean equals(Object other) {
            return other instanceof ById that && that.id == id;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record Edge<T>(T from, T to) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Edge<?> that
                    && ((from.equals(that.from) && to.equals(that.to))
                            || (from.equals(that.to) && to.equals(that.from)));
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record Box<T extends Number>(T content, List<T> more) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Box<?> that
                    && content.doubleValue() == that.content.doubleValue()
                    && more.equals(that.more);
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record Outer(int number, List<Name> names) {}

    @SuppressWarnings("ArrayRecordComponent")
    record Blob(byte[] bytes, BigDecimal size) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Blob that && Arrays.equals(that.bytes, bytes) && that.size.compareTo(size) == 0;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    record Score(String name, int points) implements Comparable<Score> {
        @Override
        public int compareTo(Score other) {
            return Comparator.comparing(Score::points)
                    .thenComparing(Score::name)
                    .compare(this, other);
        }
    }

    record Best(Score score) {}

    record Natural(String name, int points) implements Comparable<Natural> {
        @Override
        public int compareTo(Natural other) {
            return name.compareTo(other.name);
        }
    }

    @Test
    void aKeyWithAnotherEqualsIsRefused() {
        both.assertFails(job -> job.readText().map(Name::new).distinct().writeText(), "Name has its own equals");
        both.assertFails(job -> job.readText().map(Name::new).countByValue().writeText(), "Name has its own equals");
        both.assertFails(
                job -> job.readText()
                        .semiJoin(job.readText(), Name::new, Name::new)
                        .writeText(),
                "Name has its own equals");
        both.assertFails(
                job -> job.readText()
                        .keyBy(line -> new ById(Optional.of(line), 5, JsonValue.NULL))
                        .count()
                        .writeText(),
                "ById has its own equals");
        both.assertFails(
                job -> job.readText()
                        .keyBy(line -> new Outer(1, List.of()))
                        .count()
                        .discard(),
                "Name has its own equals");
    }

    @Test
    void aKeyOfAnErasedClassWithAnotherEqualsIsRefused() {
        both.assertFails(
                job -> job.readText()
                        .flatMap(line -> List.of(new Name(line)))
                        .distinct()
                        .writeText(),
                "Name has its own equals");
        both.assertFails(
                job -> job.readText()
                        .keyBy(line -> List.of(new Name(line)).get(0))
                        .returns(Type.of(Name.class), Type.STRING)
                        .count()
                        .writeText(),
                "Name has its own equals");
    }

    @Test
    void aGenericKeyIsRefusedOnlyIfItsEqualsDisagrees() throws Exception {
        both.assertFails(
                job -> job.readText()
                        .map(line -> new Edge<>(line, "a"))
                        .distinct()
                        .writeText(),
                "Edge has its own equals");
        both.assertOutput(
                job -> job.readText()
                        .map(line -> new Box<>(line.length(), List.of(1)))
                        .distinct()
                        .count()
                        .writeText(),
                "1");
    }

    @Test
    void anEqualsThatAgreesOrIsNotNeededIsAccepted() throws Exception {
        both.assertOutput(
                job -> job.readText()
                        .map(line -> new Blob(new byte[] {(byte) line.charAt(0)}, BigDecimal.ONE))
                        .distinct()
                        .count()
                        .writeText(),
                "3");
        both.assertOutput(
                job -> job.readText()
                        .map(Name::new)
                        .orderBy(by -> by.desc(name -> name))
                        .limit(1)
                        .writeText(),
                "c");
    }

    @Test
    void anotherOrderIsRefused() {
        String message = "Score has its own compareTo";
        both.assertFails(
                job -> job.readText()
                        .aggregate(Best.class, all -> all.max(line -> new Score(line, 1)))
                        .writeText(),
                message);
        both.assertFails(
                job -> job.readText()
                        .orderBy(by -> by.asc(line -> new Score(line, 1)))
                        .writeText(),
                message);
        both.assertFails(
                job -> job.readText()
                        .keyBy(line -> new Score(line, 1))
                        .sortByKey()
                        .writeText(),
                message);
        both.assertFails(
                job -> job.readText()
                        .keyBy(line -> 1)
                        .top(1, line -> new Score(line, 1))
                        .writeText(),
                message);
        both.assertFails(
                job -> job.readText()
                        .map(line -> new Score(line, 1))
                        .keyBy(Score::points)
                        .max()
                        .writeText(),
                message);
        both.assertFails(
                job -> job.readText()
                        .map(line -> new Score(line, 1))
                        .keyBy(Score::points)
                        .top(1)
                        .writeText(),
                message);
    }

    private static <T> DataSet<T> sortedByItself(DataSet<T> records) {
        return records.orderBy(by -> by.asc(record -> Optional.of(record)));
    }

    record Tagged<T>(Set<T> tags, T id) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Tagged<?> tagged && tagged.id.equals(id);
        }

        @Override
        public int hashCode() {
            return id.hashCode();
        }
    }

    @Test
    void erasedAndGenericRecordsAreCheckedToo() {
        both.assertFails(
                job -> sortedByItself(job.readText().map(line -> new Score(line, 1)))
                        .writeText(),
                "Score has its own compareTo");
        both.assertFails(
                job -> job.readText()
                        .map(line -> new Tagged<>(Set.of(line), line))
                        .distinct()
                        .writeText(),
                "Tagged has its own equals");
        both.assertFails(
                job -> job.readText()
                        .keyBy(line -> line)
                        .mapValues(line -> new Tagged<>(Set.of(line), line))
                        .save("tags"),
                "without type parameters");
    }

    @Test
    void negativeZeroKeepsItsSignAsAValueButNotAsAKey() throws Exception {
        record Point(double x, float y) {}
        both.assertOutput(
                job -> job.of(List.of(new Point(-0.0, -0f), new Point(0.0, 0f)))
                        .keyBy(point -> point)
                        .first()
                        .writeText(),
                "0.0\t0.0\t-0.0\t-0.0");
        both.assertOutput(
                job -> job.of(List.of(-0.0, 0.0))
                        .keyBy(x -> List.of(x))
                        .count()
                        .values()
                        .writeText(),
                "2");
        both.assertOutput(job -> job.of(List.of(-0.0, 0.0)).countByValue().writeText(), "0.0\t2");
    }

    @Test
    void anOrderThatAgreesOrIsNotNeededIsAccepted() throws Exception {
        both.assertOutput(
                job -> job.readText()
                        .orderBy(by -> by.desc(line -> new Natural(line, 1)))
                        .limit(1)
                        .writeText(),
                "c");
        both.assertOutput(
                job -> job.readText()
                        .map(line -> new Score(line, 1))
                        .distinct()
                        .count()
                        .writeText(),
                "3");
    }

    @Test
    void changingAStoredListSaysToCopyIt() {
        both.assertFails(
                job -> job.readText()
                        .keyBy(line -> line)
                        .mapValues(line -> new Outer(1, List.of()))
                        .first()
                        .map((line, outer) -> outer.names().add(new Name(line)))
                        .writeText(),
                "new ArrayList<>(");
    }
}
