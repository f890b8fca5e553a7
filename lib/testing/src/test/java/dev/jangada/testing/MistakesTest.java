package dev.jangada.testing;

import static dev.jangada.api.type.Type.DOUBLE;
import static dev.jangada.api.type.Type.STRING;
import static dev.jangada.api.type.Type.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.jangada.api.DataSet;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Text;
import dev.jangada.api.annotation.Check;
import dev.jangada.api.annotation.SuppressCheck;
import dev.jangada.api.text.Utf8;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/** Checks that {@link LocalRun} detects jobs that work in a single task but would be wrong on a cluster. */
class MistakesTest {

    private static void assertFails(JobDefinition program, String input, String... words) {
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(program).input(input).run())
                .satisfies(thrown -> assertThat(thrown.getMessage()).contains(words));
    }

    private static String joined(Iterable<?> values) {
        return StreamSupport.stream(values.spliterator(), false).toList().toString();
    }

    /**
     * Halves the distance to each further value. The engine's own check passes a function that depends on the order.
     */
    private static double mean(Iterable<? extends Number> values) {
        return StreamSupport.stream(values.spliterator(), false)
                .mapToDouble(Number::doubleValue)
                .reduce((a, b) -> (a + b) / 2)
                .orElseThrow();
    }

    @Test
    void aReduceThatDependsOnOrderFailsAfterAnEarlierGrouping() {
        assertFails(
                job -> job.read(Text.utf8())
                        .countByValue()
                        .map((word, n) -> word.toString())
                        .keyBy(String::length)
                        .mapGroups((length, words) -> joined(words))
                        .writeText(),
                "aa\nbb\nc",
                "'2\\t[aa, bb]' in one run is '2\\t[bb, aa]' in another",
                "values came in another order");
        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(job -> job.read(Text.utf8(), "a")
                                .union(job.read(Text.utf8(), "b"))
                                .keyBy(Utf8::length)
                                .first()
                                .writeText())
                        .input("a", "x")
                        .input("b", "y")
                        .run())
                .withMessageContaining("'1\\tx' in one run is '1\\ty' in another")
                .withMessageContaining("sortValuesBy(...)");
    }

    @Test
    void ordersThatArePromisedMayBeUsed() {
        assertThat(LocalRun.of(job -> job.read(Text.utf8())
                                .keyBy(Utf8::length)
                                .mapValues(Utf8::toString)
                                .reduce((a, b) -> a + b)
                                .writeText())
                        .input("b\na\ncc\nd\nee\nc")
                        .run()
                        .output())
                .containsExactly("1\tbadc", "2\tccee");
    }

    @Test
    void aCombinerThatIsNotAssociativeFails() {
        assertFails(
                job -> job.read(Text.utf8())
                        .keyBy(line -> "all")
                        .mapValues(Utf8::parseLong)
                        .combine((key, values, out) -> out.emit((long) mean(values)))
                        .mapGroups((key, values) -> (long) mean(values))
                        .writeText(),
                "100\n20\n8",
                "'all\\t34' in one run is 'all\\t57' in another",
                "combined in different groups");
    }

    @Test
    void aCombinerThatIsNotAssociativeFailsAtAnyScale() {
        for (String input : List.of("1e-10\n2e-10\n8e-10", "1000000000001\n1000000000002\n1000000000008")) {
            assertFails(
                    job -> job.read(Text.utf8())
                            .map(line -> Double.valueOf(line.toString()))
                            .keyBy(x -> "p")
                            .combine((key, values, out) -> out.emit(mean(values)))
                            .mapGroups((key, values) -> mean(values))
                            .writeText(),
                    input,
                    "combined in different groups");
        }
    }

    @Test
    void aCounterThatDependsOnTheTasksFails() {
        assertFails(
                job -> {
                    Set<String> seen = new HashSet<>();
                    job.read(Text.utf8())
                            .flatMap(
                                    STRING,
                                    (line, out) -> out.context().count("new", seen.add(line.toString()) ? 1 : 0))
                            .writeText();
                },
                "a\nb\na",
                "counter 'new' is 2 in one run and 3 in another",
                "a function keeps state between calls");
    }

    @Test
    void stateThatIsKeptBetweenRecordsFails() {
        assertFails(
                job -> {
                    BitSet seen = new BitSet(); // The engine's check does not copy it.
                    job.readText()
                            .filter(line -> {
                                seen.flip(line.charAt(0));
                                return seen.get(line.charAt(0));
                            })
                            .writeText();
                },
                "a\nb\na",
                "'a' is written more often in one run than in another",
                "a function keeps state between calls");
        Iterator<Integer> runs = IntStream.range(0, 100).iterator();
        assertFails(job -> job.readText().map(line -> runs.next()).writeText(), "a", "the execution was identical");
    }

    @Test
    void aKeptViewFailsWithTheLineThatUsesIt() {
        assertFails(
                job -> {
                    List<Utf8> kept = new ArrayList<>();
                    job.read(Text.utf8())
                            .filter(line -> {
                                kept.add(line);
                                return kept.get(0).equals(line);
                            })
                            .writeText();
                },
                "a\nb",
                "the map function failed at file input-1, byte offset 2",
                "a Utf8 view was used after its record had expired",
                "MistakesTest.java:");
        assertFails(
                job -> {
                    TreeMap<Utf8, Long> counts = new TreeMap<>();
                    job.read(Text.utf8())
                            .map(line -> {
                                try {
                                    return counts.merge(line.words().iterator().next(), 1L, Long::sum);
                                } catch (IllegalStateException e) {
                                    return 0L;
                                }
                            })
                            .writeText();
                },
                "a\nb",
                "caught and ignored a fatal exception");
    }

    @Test
    void aKeptArrayOfAViewGivesOtherResults() {
        assertFails(
                job -> {
                    List<byte[]> kept = new ArrayList<>();
                    job.read(Text.utf8())
                            .map(line -> {
                                kept.add(line.bytes());
                                return new String(kept.get(0), 3, 1, UTF_8);
                            })
                            .writeText();
                },
                "a\nb",
                "reads the array of an expired view");
    }

    @Test
    void emittingFromAnotherThreadFails() {
        assertFails(
                job -> job.read(Text.utf8())
                        .flatMap(STRING, (line, out) -> {
                            Thread other = new Thread(() -> out.emit("x"));
                            other.setUncaughtExceptionHandler((thread, thrown) -> {});
                            other.start();
                            other.join();
                        })
                        .writeText(),
                "a",
                "from another thread");
    }

    @Test
    void sumsMayBeRoundedInAnotherWayOnlyIfTheTestAllowsIt() {
        JobDefinition sum = job -> job.read(Text.utf8())
                .flatMapToPairs(TEXT, DOUBLE, (line, out) -> out.emit(Utf8.of("sum"), Double.valueOf(line.toString())))
                .reduce(Double::sum)
                .writeText();
        assertFails(sum, "0.1\n0.2\n0.3", "allowRounding()");
        assertThat(LocalRun.of(sum).allowRounding().input("0.1\n0.2\n0.3").run().output())
                .containsExactly("sum\t0.6000000000000001");
    }

    @Test
    void allowedRoundingIsRelativeToTheNumbers() {
        JobDefinition mean = job -> job.generate(4)
                .flatMap(n -> List.of(n * 2e-10, n * 2e-10 + 1e-10))
                .keyBy(x -> "p")
                .combine((key, values, out) -> out.emit(mean(values)))
                .mapGroups((key, values) -> mean(values))
                .writeText();

        assertThatExceptionOfType(LocalRunException.class)
                .isThrownBy(() -> LocalRun.of(mean).allowRounding().run())
                .withMessageContaining("combined in different groups");
    }

    @Test
    @SuppressCheck(Check.STATE)
    void nonDeterministicJobMayDiffer() {
        AtomicLong runs = new AtomicLong();
        JobDefinition program = job -> {
            job.nonDeterministic();
            DataSet<Utf8> lines = job.read(Text.utf8());
            lines.map(line -> runs.incrementAndGet()).writeText();
        };
        assertThat(LocalRun.of(program).input("a\nb").run().output()).isEqualTo(Arrays.asList("1", "2"));
        assertThat(runs).hasValue(4);
    }
}
