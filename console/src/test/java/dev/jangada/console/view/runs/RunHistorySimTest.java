package dev.jangada.console.view.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.jangada.console.view.explain.JobExplanation;
import dev.jangada.core.policy.Retention;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.leader.SampleCluster;
import dev.jangada.protocol.v1.RunCause;
import dev.jangada.protocol.v1.RunComparison;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RunHistorySimTest {
    private static final int SEEDS = 10;
    private static final Consumer<Night> USUAL = night -> {};

    private SampleCluster cluster = Night.cluster();
    private Random random = new Random(1);

    private Job run(Consumer<Night> change) {
        Night night = new Night(cluster, random);
        change.accept(night);
        return night.run();
    }

    private RunComparison compare(Job job) {
        return RunHistory.of(job, cluster.state()).orElseThrow();
    }

    private Job sixth(long seed, Consumer<Night> usual, Consumer<Night> planted) {
        cluster = Night.cluster();
        random = new Random(seed);
        for (int i = 0; i < 5; i++) {
            run(usual);
        }
        return run(usual.andThen(planted));
    }

    private static Arguments plant(String kind, String text, Consumer<Night> usual, Consumer<Night> planted) {
        return arguments(kind, text, usual, planted);
    }

    static Stream<Arguments> causes() {
        return Stream.of(
                plant("INPUT", "2.4 GB instead of 160 MB", USUAL, night -> night.maps = 240),
                plant("INPUT", "480 MB instead of 160 MB", USUAL, night -> night.size = 3),
                plant("INPUT", "480 MB", night -> night.hotFactor = 20, night -> night.size = 3),
                plant("SLOTS", "no task ran for 30", USUAL, night -> night.startMillis = 30_000),
                plant("SLOTS", "tasks ran at once instead of 3.", USUAL, night -> night.slots = 2),
                plant("REPEATED_WORK", "14 attempts failed", USUAL, night -> night.failingMaps = 14),
                plant("HOT_KEY", "\"guest\" has", USUAL, night -> night.hotFactor = 12),
                plant("SLOW_WORKER", "w1 took", USUAL, night -> night.firstWorkerFactor = 7),
                plant("CACHE", "16 instead of 2", night -> night.cachedMaps = 14, night -> night.cachedMaps = 0),
                plant("CODE", "in Visits.java:17 instead of", USUAL, night -> night.codeFactor = 2.5),
                plant("CODE", "in Visits.java:17", USUAL, night -> night.blockedMillis = 40_000),
                plant("CODE", "in Visits.java:17", USUAL, night -> {
                    night.size = 1.3;
                    night.codeFactor = 4;
                }),
                plant("CODE", "in Visits.java:30", night -> night.codeFactor = 0.75, night -> {
                    night.size = 5;
                    night.codeFactor = 0.2;
                    night.newLineMillis = 16_000;
                }),
                plant("PUBLISHING", "Publishing took", USUAL, night -> night.publishMillis = 30_000));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("causes")
    void plantedCauseIsNamedFirst(String kind, String text, Consumer<Night> usual, Consumer<Night> planted) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Job job = sixth(seed, usual, planted);
            RunComparison found = compare(job);
            assertThat(found.getCausesList()).as("seed %d: %s", seed, found).isNotEmpty();
            assertThat(found.getCauses(0).getKind())
                    .as("seed %d: %s", seed, found)
                    .isEqualTo(kind);
            assertThat(found.getCauses(0).getText()).contains(text);
            long excess = found.getRuns(5).getElapsedMillis()
                    - found.getRunsList().stream()
                            .filter(run -> run.getJob().equals(found.getUsual()))
                            .findFirst()
                            .orElseThrow()
                            .getElapsedMillis();
            assertThat(found.getCausesList().stream()
                            .mapToLong(RunCause::getMillis)
                            .sum())
                    .as("seed %d: %s", seed, found)
                    .isBetween(excess * 4 / 5, excess);
        }
    }

    @Test
    void equalRunsBlameNothing() {
        for (int i = 0; i < 60; i++) {
            RunComparison found = compare(run(USUAL));
            assertThat(found.getCausesList()).isEmpty();
            assertThat(found.getWarningsList()).isEmpty();
            assertThat(found.getSummary()).contains(i < 3 ? "needs 3 earlier runs" : "within the spread");
            assertThat(found.getRunsCount()).isEqualTo(Math.min(i + 1, 21));
        }
    }

    @Test
    void secondSlowNightIsStillNoticed() {
        sixth(1, USUAL, night -> night.codeFactor = 3);
        assertThat(compare(run(night -> night.codeFactor = 3)).getCausesList()).isNotEmpty();
    }

    @Test
    void saysWhetherTheCodeHasChanged() {
        assertThat(compare(sixth(1, USUAL, night -> night.codeFactor = 3)).getCode())
                .contains("is the same");
        assertThat(compare(run(night -> {
                            night.codeFactor = 3;
                            night.jar = "b".repeat(64);
                        }))
                        .getCode())
                .contains("differs from the usual run");
    }

    @Test
    void namesChangedArguments() {
        assertThat(compare(sixth(1, USUAL, night -> night.newLineMillis = 9_000))
                        .getCode())
                .matches("The code is the same as in the usual run, job-\\d\\. Changed arguments: wait\\.");
    }

    @Test
    void smallInputAndOutputArePointedOut() {
        assertThat(compare(sixth(1, USUAL, night -> night.maps = 2)).getWarningsList())
                .containsExactly("The input has only 20 MB, against the usual 160 MB. Data may be missing.");
        assertThat(compare(run(night -> night.output = 0)).getWarningsList())
                .containsExactly("The output has no records, against the usual 4,000. Data may be missing.");
    }

    @Test
    void runsOfOtherSubmittersDoNotCount() {
        assertThat(compare(sixth(1, USUAL, night -> night.submitter = "bo")).getRunsCount())
                .isEqualTo(1);
    }

    @Test
    void findingNamesTheSlowLine() {
        Job job = run(night -> night.codeFactor = 5);
        assertThat(JobExplanation.of(job, cluster.state(), cluster.soft(), ZoneOffset.UTC, cluster.now())
                        .getFindings(0))
                .startsWith("The slowest line is Visits.java:17");
    }

    @Test
    void comparisonSurvivesSummariesAndASnapshot() throws Exception {
        Job job = sixth(1, USUAL, night -> night.codeFactor = 3);
        RunComparison detailed = compare(job);
        new Retention(new Retention.Details(0, 0, 0, 0), Long.MAX_VALUE, 100, Long.MAX_VALUE, 1)
                .expired(cluster.state(), cluster.now() + 1)
                .forEach(cluster::apply);

        ClusterState restored = ClusterState.of(
                Codecs.STATE.decode(Codecs.STATE.encode(cluster.state().image())));

        assertThat(restored.jobs()).hasSize(6).allMatch(Job::isSummarized);
        assertThat(RunHistory.of(restored.job(job.id()).orElseThrow(), restored))
                .contains(detailed);
    }
}
