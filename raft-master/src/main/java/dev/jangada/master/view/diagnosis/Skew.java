package dev.jangada.master.view.diagnosis;

import dev.jangada.core.TaskKind;
import dev.jangada.core.command.AttemptStatistics;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.view.AttemptsView;
import dev.jangada.master.view.JobWithSteps;
import dev.jangada.master.view.Phrases;
import dev.jangada.master.view.Problems;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.StageSpread;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Detects data skew and stragglers by comparing the finished tasks of a stage. */
public final class Skew {
    /** A task is an outlier if its value is at least this multiple of the median. */
    private static final int FACTOR = 3;

    private static final long MIN_RECORDS = 1_000;
    private static final long MIN_MILLIS = 1_000;

    /**
     * The minimum excess run time of a straggler. The first tasks of a JVM can lose about this much time to JIT
     * warm-up.
     */
    private static final long MIN_SLOW_MILLIS = 5_000;

    private static final String REMEDY =
            "More workers will not help, because one task gets all values of a key. Filter the key out,"
                    + " salt it with a second component, or use an operator that combines values in the map tasks,"
                    + " such as sum or reduce. For details:";

    private Skew() {}

    /**
     * Returns the distribution of each map and reduce stage that has at least two finished tasks, or whose only task
     * was delayed by a hot key.
     */
    public static List<StageSpread> of(JobWithSteps job) {
        return job.known().stream()
                .flatMap(step -> Stream.of(TaskKind.MAP, TaskKind.REDUCE).flatMap(kind -> of(step, kind).stream()))
                .toList();
    }

    /** Returns a problem if a hot key is delaying the job or has delayed it. */
    static Optional<Problem> problem(Job job, ClusterState state, SoftState soft) {
        JobWithSteps steps = JobWithSteps.of(job, state);
        List<Stage> running = steps.step().stage(TaskKind.REDUCE).stream().toList();
        Optional<String> finding = steps.known().stream()
                .flatMap(step -> delayByHotKey(step).stream())
                .max(Comparator.comparingLong(StageSpread::getLongestMillis))
                .map(StageSpread::getSentence)
                .or(() -> hasReportedHotKey(steps.step()) || isSplit(steps.step())
                        ? Optional.empty()
                        : EngineNotices.of(running, soft).stream()
                                .filter(notice -> notice.contains(EngineNotices.OF_KEY))
                                .findFirst());
        return finding.map(message -> Problems.of(
                EventKind.JOB_SKEWED,
                "job/" + job,
                Phrases.job(job) + (job.isEnded() ? " had" : " has") + " a hot key. " + message,
                REMEDY,
                "jangada jobs explain " + job));
    }

    private static Optional<StageSpread> delayByHotKey(Job step) {
        return of(step, TaskKind.REDUCE)
                .filter(spread -> hasReportedHotKey(step) && !isSplit(step))
                .filter(spread -> spread.getTasks() == 1
                        || standsOut(spread.getMostRecords(), spread.getMedianRecords(), MIN_RECORDS));
    }

    /** The remedy does not apply to a join whose hot keys several tasks share. */
    private static boolean isSplit(Job step) {
        return step.shuffle()
                .layout()
                .filter(layout -> !layout.splits().isEmpty())
                .isPresent();
    }

    private static boolean hasReportedHotKey(Job step) {
        return step.stage(TaskKind.REDUCE).stream()
                .flatMap(AttemptsView::attempts)
                .map(Attempt::statistics)
                .anyMatch(ran -> !ran.hotKey().isEmpty() && ran.runMillis() >= MIN_MILLIS);
    }

    /** A single reduce task has no others to be compared with. It is reported if one key has half of its values. */
    private static boolean isDominatedByOneKey(Job step, Attempt only) {
        AttemptStatistics ran = only.statistics();
        return step.stage(TaskKind.REDUCE).filter(stage -> stage.size() == 1).isPresent()
                && !ran.hotKey().isEmpty()
                && ran.runMillis() >= MIN_SLOW_MILLIS
                && ran.hotKeyValues() >= AttemptsView.records(step, only) / 2;
    }

    private static Optional<StageSpread> of(Job step, TaskKind kind) {
        List<Attempt> done = step.stage(kind).stream()
                .flatMap(AttemptsView::attempts)
                .filter(attempt -> attempt.state() == AttemptState.COMMITTED)
                .toList();
        if (done.isEmpty() || (done.size() == 1 && !isDominatedByOneKey(step, done.get(0)))) {
            return Optional.empty();
        }
        Spread records = Spread.of(done, attempt -> AttemptsView.records(step, attempt));
        Spread millis = Spread.of(done, attempt -> attempt.endedMillis() - attempt.slotSinceMillis());
        StageSpread.Builder spread = StageSpread.newBuilder()
                .setStep(step.id().value())
                .setStage(IdCodec.encode(kind))
                .setTasks(done.size())
                .setMedianMillis(millis.median)
                .setLongestMillis(millis.most)
                .setMedianRecords(records.median)
                .setMostRecords(records.most)
                .setAttempt(millis.top.toString());
        String tasks = Phrases.number(done.size()) + " finished " + kind.name().toLowerCase(Locale.ROOT) + " tasks";
        boolean isSlow = millis.standsOut(MIN_SLOW_MILLIS);
        if (done.size() == 1) {
            AttemptStatistics hot = records.top.statistics();
            spread.setSkewed(true)
                    .setSentence(name(records.top) + " was the only reduce task of its step and took "
                            + Phrases.duration(millis.most) + "; the key " + hot.hotKey() + " has "
                            + Phrases.number(hot.hotKeyValues()) + " of its " + Phrases.number(records.most)
                            + " values.");
        } else if (records.standsOut(MIN_RECORDS) && (kind == TaskKind.REDUCE || isSlow)) {
            AttemptStatistics hot = records.top.statistics();
            spread.setSkewed(true)
                    .setAttempt(records.top.toString())
                    .setSentence(name(records.top) + " read " + Phrases.percent(records.most, records.sum)
                            + " of the records of " + tasks
                            + (hot.hotKey().isEmpty()
                                    ? ""
                                    : "; the key " + hot.hotKey() + " alone has " + Phrases.number(hot.hotKeyValues())
                                            + " values")
                            + ".");
        } else if (isSlow) {
            spread.setSkewed(true)
                    .setSentence(name(millis.top) + " took " + Phrases.duration(millis.most) + ", while the median of "
                            + tasks + " is " + Phrases.duration(millis.median)
                            + ", although it did not read many more records. Its worker may be slow, it may have "
                            + "waited for storage or other workers, or some records may be expensive.");
        } else {
            spread.setSentence("None of " + tasks + (step.steps().isLaterStep() ? " of " + step : "")
                    + " stands out: the longest took " + Phrases.duration(millis.most) + ".");
        }
        return Optional.of(spread.build());
    }

    private static boolean standsOut(long limit, long median, long minimum) {
        return limit - median >= minimum && limit / FACTOR >= median;
    }

    private static String name(Attempt attempt) {
        return "Task " + Phrases.task(attempt.task().id()) + " on "
                + attempt.worker().worker();
    }

    /** The distribution of one measure over attempts. For an even count, the median is the lower middle value. */
    private record Spread(Attempt top, long most, long median, long sum) {
        static Spread of(List<Attempt> attempts, ToLongFunction<Attempt> measure) {
            long[] values = attempts.stream().mapToLong(measure).sorted().toArray();
            return new Spread(
                    Collections.max(attempts, Comparator.comparingLong(measure)),
                    values[values.length - 1],
                    values[(values.length - 1) / 2],
                    Arrays.stream(values).sum());
        }

        boolean standsOut(long minimum) {
            return Skew.standsOut(most, median, minimum);
        }
    }
}
