package dev.jangada.console.view.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.jangada.master.view.JobView;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.testsupport.Slow;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the sentences and estimates for simulated jobs with what the simulation did. */
@Slow
class SentencesSimTest {
    private static final int RUNS = Integer.getInteger("sim.runs", 120);
    private static final String TIME = "(\\d+ min \\d+ s|[\\d.]+ s|\\d+ ms)";
    private static final String NOUN =
            "(?:[a-z]+ ){0,2}?(?:task output|task|attempt|failover|election|iteration|step|slot|time)";

    /** How often each kind of sentence or estimate was checked. */
    private final Map<String, Integer> checked = new TreeMap<>();

    private record Estimate(String part, String stage, long atMillis, long millis) {}

    @Test
    void sentencesAndEstimatesAgreeWithWhatHappened() {
        long first = Long.getLong("sim.seed", 1L);
        System.out.println("SentencesSimTest: -Dsim.seed=" + first + " -Dsim.runs=" + RUNS);
        for (long seed = first; seed < first + RUNS; seed++) {
            try {
                play(new TimedRun(seed));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("-Dsim.seed=" + seed + " -Dsim.runs=1", e);
            }
        }
        System.out.println(checked);
        if (RUNS > 1) {
            assertThat(checked)
                    .containsKeys(
                            "map stage", "reduce stage", "loop", "open loop", "wait", "slowest", "loss", "ranking");
        }
    }

    private void play(TimedRun run) {
        List<Estimate> estimates = new ArrayList<>();
        double progress = 0;
        for (int ends = 0; !run.job.isEnded(); ) {
            if (!run.tick()) {
                continue;
            }
            JobInfo info = JobView.summary(run.job, run.cluster.state(), run.cluster.soft());
            if (info.hasRemainingMillis()) {
                estimates.add(new Estimate(
                        info.getRemainingIn(),
                        run.stage(info.getRemainingIn()),
                        run.cluster.now(),
                        info.getRemainingMillis()));
            }
            if (run.current().node().getLoop().getMayConverge()) {
                count("open loop");
                assertThat(info.getMayEndEarly()).isTrue();
                assertThat(info.getRemainingIn()).isNotEqualTo("loop");
            }
            assertThat(info.getProgress()).isBetween(run.lossMillis == 0 ? progress - 1e-9 : 0, 1.0);
            progress = info.getProgress();
            if (++ends % 20 == 0 || run.job.isEnded()) {
                checkSentences(run);
            }
        }
        estimates.forEach(estimate -> check(run, estimate));
    }

    /** An estimate is within a factor of 2 and the time of one task, unless a worker is lost after it was made. */
    private void check(TimedRun run, Estimate estimate) {
        if (estimate.atMillis >= run.lossMillis) {
            long actual = (estimate.part.equals("loop")
                            ? run.loopEnd
                            : Objects.requireNonNull(run.stageEnds.get(estimate.stage)))
                    - estimate.atMillis;
            long task = run.shapes.stream()
                    .mapToLong(step -> Math.max(step.mapMillis(), step.reduceMillis()))
                    .max()
                    .orElseThrow();
            assertThat(estimate.millis).as("%s", estimate).isBetween(actual / 2 - task, 2 * actual + task);
            count(estimate.part);
        }
    }

    private void checkSentences(TimedRun run) {
        ExplainJobResponse response = JobExplanation.of(
                        run.job, run.cluster.state(), run.cluster.soft(), ZoneOffset.UTC, run.cluster.now())
                .build();
        List<String> findings = Stream.concat(
                        response.getFindingsList().stream(), response.getMinorFindingsList().stream())
                .toList();
        String summary = response.getSummary().getMessage();
        assertThat(response.getFindingsCount()).isEqualTo(Math.min(3, findings.size()));
        Stream.concat(findings.stream(), Stream.of(summary)).forEach(SentencesSimTest::checkForm);

        assertThat(number(summary, "failover")).isEqualTo(run.failovers);
        assertThat(number(summary, "failed attempt")).isEqualTo(run.failedAttempts);
        assertThat(number(summary, "lost attempt")).isEqualTo(run.lostAttempts);
        assertThat(number(summary, "lost task output")).isEqualTo(run.lostOutputs);
        assertThat(response.getWaitingMillis()).isEqualTo(run.waitedMillis);
        long elapsed = run.cluster.now() - run.job.submittedMillis();
        find(List.of(summary), "succeeded in " + TIME).ifPresent(found -> assertTime(found.group(1), elapsed));

        Optional<MatchResult> loss = find(findings, "Worker w1 was lost.*");
        assertThat(loss.isPresent()).isEqualTo(run.lostAttempts + run.lostOutputs > 0);
        loss.ifPresent(found -> {
            count("loss");
            assertThat(number(found.group(), "finished task")).isEqualTo(run.lostOutputs);
            assertThat(number(found.group(), "running attempt")).isEqualTo(run.lostAttempts);
        });
        assertThat(find(findings, "^Leader ").isPresent()).isEqualTo(run.failovers > 0);
        checkTimes(run, findings, elapsed);
    }

    private void checkTimes(TimedRun run, List<String> findings, long elapsed) {
        Optional<MatchResult> wait = find(findings, "No task ran for " + TIME + " of the job's " + TIME + ".*");
        assertThat(wait.isPresent()).isEqualTo(run.waitedMillis >= 2_000 && 5 * run.waitedMillis >= elapsed);
        wait.ifPresent(found -> {
            count("wait");
            assertTime(found.group(1), run.waitedMillis);
            assertTime(found.group(2), elapsed);
            find(findings, "^Leader .*").filter(any -> run.failovers < 5).ifPresent(failover -> {
                count("ranking"); // Each election takes 0.4 s.
                assertThat(findings).containsSubsequence(found.group(), failover.group());
            });
        });
        find(findings, "The slowest step.* is (step\\d): its tasks ran for " + TIME + ".* is (\\d+) %")
                .ifPresent(found -> {
                    count("slowest");
                    long millis = Objects.requireNonNull(run.stepMillis.get(found.group(1)));
                    assertThat(millis).isEqualTo(Collections.max(run.stepMillis.values(), Comparator.naturalOrder()));
                    assertTime(found.group(2), millis);
                    assertThat(Double.parseDouble(found.group(3))).isCloseTo(100.0 * millis / elapsed, within(1.0));
                });
    }

    private static void checkForm(String sentence) {
        assertThat(sentence)
                .hasSizeLessThanOrEqualTo(260)
                .endsWith(".")
                .doesNotContainPattern("@\\d|\\d{4}-\\d\\d-\\d\\d|\\.\\.| [.,;]|  |\\d{4} bytes")
                .doesNotContainPattern("(?<![\\w.,:-])(0 " + NOUN + "|1 " + NOUN + "s\\b)")
                .doesNotContainPattern(
                        "(?<![\\w.,:-]|map |reduce |attempt )([2-9]|\\d\\d+) " + NOUN + "\\b(?! outputs)");
    }

    private static void assertTime(String text, long millis) {
        String[] words = text.split(" ");
        double shown = words.length == 4
                ? 60_000.0 * Long.parseLong(words[0]) + 1_000.0 * Long.parseLong(words[2])
                : Double.parseDouble(words[0]) * (words[1].equals("s") ? 1_000 : 1);
        assertThat(shown).as(text).isCloseTo(millis, within(words.length == 4 ? 500.0 : 50.0));
    }

    private static int number(String sentence, String noun) {
        return find(List.of(sentence), "(\\d+) " + noun)
                .map(found -> Integer.parseInt(found.group(1)))
                .orElse(0);
    }

    private static Optional<MatchResult> find(List<String> sentences, String regex) {
        return sentences.stream()
                .flatMap(each -> Pattern.compile(regex).matcher(each).results())
                .findFirst();
    }

    private void count(String kind) {
        checked.merge(kind, 1, Integer::sum);
    }
}
