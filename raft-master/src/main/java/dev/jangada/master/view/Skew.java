package dev.jangada.master.view;

import dev.jangada.core.AttemptStatistics;
import dev.jangada.core.EventKind;
import dev.jangada.core.TaskKind;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.AttemptState;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.leader.SoftState;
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

/** Compares the finished tasks of a stage, and names the task and the key that stand out. */
final class Skew {
    /** How many times the median of the others makes a task stand out. */
    private static final int FACTOR = 3;

    private static final long LEAST_RECORDS = 1_000;
    private static final long LEAST_MILLIS = 1_000;

    /** First tasks wait for the compiler for about as long. */
    private static final long LEAST_SLOW_MILLIS = 5_000;

    private static final String REMEDY =
            "More workers do not help: one task gets all values of a key. Add a combiner, filter"
                    + " the key out, or spread it by a second component. The whole story:";

    private Skew() {}

    /** Those of the stages of a job that have two finished tasks or more. */
    static List<StageSpread> of(JobWithSteps job) {
        return job.known().stream()
                .flatMap(step -> Stream.of(TaskKind.MAP, TaskKind.REDUCE).flatMap(kind -> of(step, kind).stream()))
                .toList();
    }

    /** That a hot key holds the job up, or did. */
    static Optional<Problem> problem(Job job, ClusterState state, SoftState soft) {
        Job step = JobWithSteps.of(job, state).step();
        List<Stage> reduces = step.stage(TaskKind.REDUCE).stream().toList();
        boolean wasHeldUp = reduces.stream()
                .flatMap(AttemptsView::attempts)
                .map(Attempt::statistics)
                .anyMatch(ran -> !ran.hotKey().isEmpty() && ran.runMillis() >= LEAST_MILLIS);
        Optional<String> finding = wasHeldUp
                ? of(step, TaskKind.REDUCE)
                        .filter(spread -> standsOut(spread.getMostRecords(), spread.getMedianRecords(), LEAST_RECORDS))
                        .map(StageSpread::getSentence)
                : Notices.of(reduces, soft).stream()
                        .filter(notice -> notice.contains(Notices.OF_KEY))
                        .findFirst();
        return finding.map(sentence -> Problems.of(
                EventKind.JOB_SKEWED,
                "job/" + job,
                Sentences.job(job) + (job.isEnded() ? " had" : " has") + " a hot key. " + sentence,
                REMEDY,
                "jangada jobs explain " + job));
    }

    private static Optional<StageSpread> of(Job step, TaskKind kind) {
        List<Attempt> done = step.stage(kind).stream()
                .flatMap(AttemptsView::attempts)
                .filter(attempt -> attempt.state() == AttemptState.COMMITTED)
                .toList();
        if (done.size() < 2) {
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
        String tasks =
                Sentences.number(done.size()) + " finished " + kind.name().toLowerCase(Locale.ROOT) + " tasks";
        boolean isSlow = millis.standsOut(LEAST_SLOW_MILLIS);
        if (records.standsOut(LEAST_RECORDS) && (kind == TaskKind.REDUCE || isSlow)) {
            AttemptStatistics hot = records.top.statistics();
            spread.setSkewed(true)
                    .setAttempt(records.top.toString())
                    .setSentence(name(records.top) + " read " + Sentences.percent(records.most, records.sum)
                            + " of the records of " + tasks
                            + (hot.hotKey().isEmpty()
                                    ? ""
                                    : "; the key " + hot.hotKey() + " alone has " + Sentences.number(hot.hotKeyValues())
                                            + " values")
                            + ".");
        } else if (isSlow) {
            spread.setSkewed(true)
                    .setSentence(name(millis.top) + " took " + Sentences.duration(millis.most) + " where the median of "
                            + tasks + " is " + Sentences.duration(millis.median)
                            + ", without reading many more records. Perhaps its worker is slow, it waited for storage"
                            + " or for other workers, or some records cost more.");
        } else {
            spread.setSentence("None of " + tasks + (step.steps().isLater() ? " of " + step : "")
                    + " stands out: the longest took " + Sentences.duration(millis.most) + ".");
        }
        return Optional.of(spread.build());
    }

    private static boolean standsOut(long most, long median, long least) {
        return most - median >= least && most / FACTOR >= median;
    }

    private static String name(Attempt attempt) {
        return "Task " + Sentences.task(attempt.task().id()) + " on "
                + attempt.worker().worker();
    }

    /** Holds the distribution of a measure; of two in the middle, the median is the lesser one. */
    private record Spread(Attempt top, long most, long median, long sum) {
        static Spread of(List<Attempt> attempts, ToLongFunction<Attempt> measure) {
            long[] values = attempts.stream().mapToLong(measure).sorted().toArray();
            return new Spread(
                    Collections.max(attempts, Comparator.comparingLong(measure)),
                    values[values.length - 1],
                    values[(values.length - 1) / 2],
                    Arrays.stream(values).sum());
        }

        boolean standsOut(long least) {
            return Skew.standsOut(most, median, least);
        }
    }
}
