package dev.jangada.worker.code;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.Arguments;
import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.function.MapFunction;
import dev.jangada.planner.JobGraph;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each test compares two definitions, which stand for two versions of one job. */
class OperatorCodeTest {
    private static final Pattern COMMA = Pattern.compile(",");

    private static List<String> changed(JobDefinition before, JobDefinition after) {
        JobGraph graph = JobGraph.of(after, Arguments.none());
        return OperatorCode.changed(
                        OperatorCode.hashes(JobGraph.of(before, Arguments.none())), OperatorCode.hashes(graph))
                .stream()
                .mapToObj(operator -> OperatorCode.callSite(graph, operator).method())
                .toList();
    }

    @Test
    void equalCodeOnOtherLinesIsUnchanged() {
        assertThat(changed(
                        job -> job.generate(1)
                                .map(n -> "n" + n)
                                .filter(s -> COMMA.matcher(s).find())
                                .writeText(),
                        job -> job.generate(1)
                                .map(n -> "n" + n)
                                .filter(s -> COMMA.matcher(s).find())
                                .writeText()))
                .isEmpty();
    }

    @Test
    void onlyTheChangedOperatorOfALineDiffers() {
        assertThat(changed(
                        job -> job.generate(1)
                                .map(n -> n + 2)
                                .keyBy(n -> n % 2)
                                .count()
                                .writeText(),
                        job -> job.generate(1)
                                .map(n -> n + 2)
                                .keyBy(n -> n % 3)
                                .count()
                                .writeText()))
                .containsExactly("keyBy");
    }

    @Test
    void textOfAConcatenationIsCompared() {
        assertThat(changed(
                        job -> job.generate(1).map(n -> "a" + n).writeText(),
                        job -> job.generate(1).map(n -> "b" + n).writeText()))
                .containsExactly("map");
    }

    private static long twice(long number) {
        return 2 * number;
    }

    private static long thrice(long number) {
        return 3 * number;
    }

    @Test
    void calledMethodsAreCompared() {
        assertThat(changed(
                        job -> job.generate(1).map(n -> twice(n)).writeText(),
                        job -> job.generate(1).map(n -> thrice(n)).writeText()))
                .containsExactly("map");
        assertThat(changed(
                        job -> job.generate(1).map(OperatorCodeTest::twice).writeText(),
                        job -> job.generate(1).map(OperatorCodeTest::thrice).writeText()))
                .containsExactly("map");
    }

    private static void moduloTen(JobBuilder job) {
        long modulus = Long.parseLong("10");
        MapFunction<Long, Long> key = n -> n % modulus;
        job.generate(1).filter(n -> n > 0).keyBy(key).count().writeText();
    }

    private static void moduloTwenty(JobBuilder job) {
        long modulus = Long.parseLong("20");
        MapFunction<Long, Long> key = n -> n % modulus;
        job.generate(1).filter(n -> n > 0).keyBy(key).count().writeText();
    }

    @Test
    void functionsAndCapturedValuesAreFollowedThroughVariables() {
        assertThat(changed(OperatorCodeTest::moduloTen, OperatorCodeTest::moduloTwenty))
                .containsExactly("keyBy");
    }

    @Test
    void changeInALoopAffectsOnlyItsOperator() {
        assertThat(changed(
                        job -> job.generate(1)
                                .iterate(2, (all, round) -> all.map(n -> n + 2))
                                .writeText(),
                        job -> job.generate(1)
                                .iterate(2, (all, round) -> all.map(n -> n + 3))
                                .writeText()))
                .containsExactly("map");
    }

    @Test
    void partitionerBelongsToItsGrouping() {
        assertThat(changed(
                        job -> job.generate(1)
                                .keyBy(n -> n)
                                .partitionBy((key, parts) -> 0)
                                .count()
                                .writeText(),
                        job -> job.generate(1)
                                .keyBy(n -> n)
                                .partitionBy((key, parts) -> parts - 1)
                                .count()
                                .writeText()))
                .containsExactly("count");
    }
}
