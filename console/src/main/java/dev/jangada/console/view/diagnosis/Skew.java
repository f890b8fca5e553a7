package dev.jangada.console.view.diagnosis;

import dev.jangada.console.view.Finding;
import dev.jangada.console.view.Problems;
import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.journal.EventKind;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.StepSampler;
import dev.jangada.core.state.StepSummarizer;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.Quantiles;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.StageDistribution;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Detects data skew and stragglers by comparing the finished tasks of a stage. */
public final class Skew {
    private static final long MIN_RECORDS = 1_000;
    private static final long MIN_MILLIS = 1_000;

    /**
     * The minimum excess run time of a straggler. The first tasks of a JVM can lose about this much time to JIT
     * warm-up.
     */
    private static final long MIN_SLOW_MILLIS = 5_000;

    private static final String REPARTITION =
            " If its functions are slow, spread the records with repartition(n), --split-size or --reduce-tasks.";

    /** A loop can be skewed in the same way in each of its iterations. */
    private static final int MAX_EARLIER_STAGES = 3;

    private static final String REMEDY =
            "More workers will not help, because one task gets all values of a key. Filter the key out,"
                    + " salt it with a second component, or use an operator that combines values in the map tasks,"
                    + " such as sum or reduce. For details:";

    private Skew() {}

    /** A stage of a step, with the summary of its finished tasks. */
    private record Finished(StepId step, boolean splitsHotKeys, StageSummary stage) {
        Quantiles records() {
            return stage.of(StageSummary.Measure.INPUT_RECORDS);
        }

        Quantiles millis() {
            return stage.of(StageSummary.Measure.RUN_MILLIS);
        }

        boolean hasReportedHotKey() {
            return Stream.concat(Stream.of(stage.largest()), stage.slowest().stream())
                    .anyMatch(task -> !task.statistics().hotKey().isEmpty() && task.runMillis() >= MIN_MILLIS);
        }

        /** The remedy does not apply to a join whose hot keys several tasks share. */
        boolean isDelayedByHotKey() {
            return hasReportedHotKey()
                    && !splitsHotKeys
                    && (isDominatedByOneKey(stage) || records().hasOutlier(MIN_RECORDS));
        }

        TaskId id(AttemptSpan task) {
            return new TaskId(step, task.kind(), task.task());
        }

        String name(AttemptSpan task) {
            return "Task " + Phrases.task(id(task)) + " on " + task.worker();
        }
    }

    /**
     * Returns the distributions of the map and reduce stages of the steps that are still in the state, and of the
     * slowest skewed stages of the other steps.
     */
    public static List<StageDistribution> of(Job job) {
        Set<String> known = job.steps().stream().map(step -> step.id().value()).collect(Collectors.toSet());
        List<StageDistribution> all = stages(job, List.of(TaskKind.MAP, TaskKind.REDUCE))
                .flatMap(stage -> spread(stage).stream())
                .toList();
        List<StageDistribution> earlier = all.stream()
                .filter(spread -> spread.getSkewed() && !known.contains(spread.getStep()))
                .sorted(Comparator.comparingLong(spread -> -spread.getLongestMillis()))
                .limit(MAX_EARLIER_STAGES)
                .toList();
        return all.stream()
                .filter(spread -> known.contains(spread.getStep()) || earlier.contains(spread))
                .toList();
    }

    /** Returns a sentence for each stage of one step that has a hot key or a straggler. */
    public static List<String> findings(JobId job, StepDetails step) {
        return stages(job, step)
                .flatMap(stage -> spread(stage).stream())
                .filter(StageDistribution::getSkewed)
                .map(StageDistribution::getMessage)
                .toList();
    }

    /**
     * A skewed stage costs the time by which its longest task exceeds the median. A second slot would halve a single
     * task.
     */
    public static Finding finding(StageDistribution stage) {
        long expected = stage.getTasks() == 1 ? stage.getLongestMillis() / 2 : stage.getMedianMillis();
        return new Finding(stage.getLongestMillis() - expected, stage.getMessage());
    }

    private static Stream<Finished> stages(JobId job, StepDetails step) {
        return step.stages().stream()
                .map(stage -> new Finished(new StepId(job, step.number()), step.splitsHotKeys(), stage));
    }

    /** Takes the stages from the stored summaries, and summarizes those of the other steps in the state. */
    private static Stream<Finished> stages(Job job, List<TaskKind> kinds) {
        List<StepDetails> stored = job.summaries().details();
        Set<Integer> numbers = stored.stream().map(StepDetails::number).collect(Collectors.toSet());
        Stream<Finished> others = job.steps().stream()
                .filter(step -> !numbers.contains(step.id().number()))
                .flatMap(step -> kinds.stream()
                        .flatMap(kind -> StepSampler.stage(step, kind).stream())
                        .map(stage -> new Finished(step.id(), StepSummarizer.splitsHotKeys(step), stage)));
        return Stream.concat(stored.stream().flatMap(step -> stages(job.id(), step)), others)
                .filter(finished -> kinds.contains(finished.stage().kind()));
    }

    /** Returns a problem if a hot key is delaying the job or has delayed it. */
    static Optional<Problem> problem(Job job, ClusterState state, SoftState soft) {
        List<Stage> running = job.currentStep().stage(TaskKind.REDUCE).stream().toList();
        List<Finished> reduces = stages(job, List.of(TaskKind.REDUCE)).toList();
        boolean isReported = reduces.stream()
                .anyMatch(stage -> stage.step().equals(job.currentStep().id()) && stage.hasReportedHotKey());
        Optional<String> finding = reduces.stream()
                .filter(Finished::isDelayedByHotKey)
                .flatMap(stage -> spread(stage).stream())
                .max(Comparator.comparingLong(StageDistribution::getLongestMillis))
                .map(StageDistribution::getMessage)
                .or(() -> isReported || StepSummarizer.splitsHotKeys(job.currentStep())
                        ? Optional.empty()
                        : EngineNotices.of(running, state, soft).stream()
                                .filter(notice -> notice.contains(EngineNotices.OF_KEY))
                                .findFirst());
        return finding.map(message -> Problems.of(
                EventKind.JOB_SKEWED,
                "job/" + job,
                Phrases.job(job) + (job.isEnded() ? " had" : " has") + " a hot key. " + message,
                REMEDY,
                "jangada jobs explain " + job));
    }

    /** A single reduce task has no others to be compared with. It is reported if one key has half of its values. */
    private static boolean isDominatedByOneKey(StageSummary stage) {
        AttemptStatistics ran = stage.largest().statistics();
        return stage.tasks() == 1
                && !ran.hotKey().isEmpty()
                && ran.runMillis() >= MIN_SLOW_MILLIS
                && ran.hotKeyValues() >= stage.largest().records() / 2;
    }

    /** Describes a stage that has at least two finished tasks, or whose only task took long. */
    private static Optional<StageDistribution> spread(Finished of) {
        StageSummary stage = of.stage();
        if (stage.finished() == 1 && (stage.tasks() > 1 || of.millis().max() < MIN_SLOW_MILLIS)) {
            return Optional.empty();
        }
        Quantiles records = of.records();
        Quantiles millis = of.millis();
        AttemptStatistics hot = stage.largest().statistics();
        boolean isSlow = millis.hasOutlier(MIN_SLOW_MILLIS);
        boolean isLarge = records.hasOutlier(MIN_RECORDS) && (stage.kind() == TaskKind.REDUCE || isSlow);
        AttemptSpan outlier = isLarge ? stage.largest() : stage.slowest().get(0);
        String kind = stage.kind().name().toLowerCase(Locale.ROOT);
        String tasks = Phrases.number(stage.finished()) + " finished " + kind + " tasks";
        String sentence;
        if (stage.finished() == 1) {
            sentence = of.name(outlier) + " was the only " + kind + " task of its step and took "
                    + Phrases.duration(millis.max())
                    + (isDominatedByOneKey(stage)
                            ? "; the key " + hot.hotKey() + " has " + Phrases.number(hot.hotKeyValues()) + " of its "
                                    + Phrases.number(records.max()) + " values."
                            : ", so that stage used only one slot." + REPARTITION);
        } else if (isLarge) {
            sentence = of.name(outlier) + " read " + Phrases.percent(records.max(), records.sum())
                    + " of the records of " + tasks
                    + (hot.hotKey().isEmpty()
                            ? ""
                            : "; the key " + hot.hotKey() + " alone has " + Phrases.number(hot.hotKeyValues())
                                    + " values")
                    + ".";
        } else if (isSlow) {
            sentence = of.name(outlier) + " took " + Phrases.duration(millis.max()) + ", while the median of " + tasks
                    + " is "
                    + Phrases.duration(millis.median())
                    + ", although it did not read many more records. "
                    + (outlier.hasWaitedForInput()
                            ? "It was mostly idle, so it has probably waited for the network, other workers or storage."
                            : "Its worker may be slow, it may have waited for storage or other workers, or some"
                                    + " records may be expensive.");
        } else {
            sentence = "None of " + tasks + (of.step().number() > 1 ? " of " + of.step() : "")
                    + " stands out: the longest took " + Phrases.duration(millis.max()) + ".";
        }
        return Optional.of(StageDistribution.newBuilder()
                .setStep(of.step().value())
                .setStage(IdCodec.encode(stage.kind()))
                .setTasks(stage.finished())
                .setMedianMillis(millis.median())
                .setLongestMillis(millis.max())
                .setMedianRecords(records.median())
                .setMaxRecords(records.max())
                .setAttempt(new AttemptId(of.id(outlier), outlier.attempt()).toString())
                .setSkewed(stage.finished() == 1 || isLarge || isSlow)
                .setMessage(sentence)
                .build());
    }
}
