package dev.jangada.core.state;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.summary.Quantiles;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StageSummary.Measure;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.core.summary.StepSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Summarizes a step that is still in the state, for views. A page of the console asks every second and holds the state
 * lock meanwhile, so a large step is summarized from a sample and from its slowest tasks. Such a summary may differ
 * between masters, and no decision may read it. Only {@link #storedDetails} is the same on all masters.
 */
public final class StepSampler {
    /** A step is summarized exactly until it has started this many tasks. */
    private static final int MAX_EXACT_TASKS = 10_000;

    private static final int SAMPLE_TASKS = 2_000;

    private StepSampler() {}

    /** Returns whether the summary of a step is an estimate. */
    public static boolean isSampled(Step step) {
        return assignedTasks(step) > MAX_EXACT_TASKS;
    }

    static long assignedTasks(Step step) {
        return step.stages().stream().mapToLong(Stage::assignedUntil).sum();
    }

    /** Returns the details of a very large step that has ended. It visits each task once, and sorts only a sample. */
    static StepDetails storedDetails(Step step, long activeMillis) {
        List<StageSummary> stages = Stream.of(TaskKind.MAP, TaskKind.REDUCE)
                .flatMap(kind -> step.stage(kind).stream())
                .flatMap(stage -> stage(step, stage, slowest(stage)).stream())
                .toList();
        return new StepDetails(step.id().number(), activeMillis, StepSummarizer.splitsHotKeys(step), stages, List.of());
    }

    /** {@link StageTotals#slowest} is faster, but depends on whether the master has restored a snapshot. */
    private static Set<Attempt> slowest(Stage stage) {
        List<Attempt> slowest = new ArrayList<>();
        long toBeat = -1;
        for (int i = 0; i < stage.assignedUntil(); i++) {
            Attempt done = stage.task(i).flatMap(Task::committed).orElse(null);
            if (done != null && StepSummarizer.runMillis(done) > toBeat) {
                slowest.add(done);
                slowest.sort(Comparator.comparingLong(StepSummarizer::runMillis).reversed());
                if (slowest.size() > StepSummarizer.SLOWEST_TASKS) {
                    toBeat = StepSummarizer.runMillis(slowest.remove(StepSummarizer.SLOWEST_TASKS));
                }
            }
        }
        return new LinkedHashSet<>(slowest);
    }

    /**
     * Returns the totals of a step up to {@code untilMillis}. A sampled step counts as active since its first
     * assignment. The size of its result is not known, and its input records are known only if it has one branch.
     */
    public static StepSummary summary(Step step, StepSummary.Outcome outcome, long untilMillis) {
        if (!isSampled(step)) {
            return StepSummarizer.summary(step, outcome, untilMillis);
        }
        List<Long> records = step.plan().orElseThrow().outline().branchMaps().size() == 1
                ? List.of(step.counters().values().getOrDefault("map.input.records", 0L))
                : List.of();
        long activeMillis = Math.max(0, untilMillis - step.startedMillis());
        return StepSummarizer.summary(step, outcome, untilMillis, new StepSummarizer.Sums(activeMillis, records, 0, 0));
    }

    /** Returns the details of a step. Those of a sampled step have no timeline. */
    public static StepDetails details(Step step, long activeMillis, long untilMillis) {
        if (!isSampled(step)) {
            return StepSummarizer.details(step, activeMillis, untilMillis);
        }
        List<StageSummary> stages = Stream.of(TaskKind.MAP, TaskKind.REDUCE)
                .flatMap(kind -> stage(step, kind).stream())
                .toList();
        return new StepDetails(step.id().number(), activeMillis, StepSummarizer.splitsHotKeys(step), stages, List.of());
    }

    /** Summarizes the finished tasks of a stage. Returns empty if there are none. */
    public static Optional<StageSummary> stage(Step step, TaskKind kind) {
        Stage stage = step.stageOrNull(kind);
        if (stage == null || !isSampled(step)) {
            return StepSummarizer.stage(step, kind);
        }
        return stage(step, stage, stage.totals().slowest());
    }

    private static Optional<StageSummary> stage(Step step, Stage stage, Set<Attempt> slowest) {
        List<Attempt> done = new ArrayList<>(slowest);
        stage.sample(SAMPLE_TASKS).stream()
                .flatMap(task -> task.committed().stream())
                .filter(attempt -> !slowest.contains(attempt))
                .forEach(done::add);
        return StepSummarizer.stage(step, stage.kind(), done).map(sample -> scaled(step, stage, slowest, sample));
    }

    /** The slowest tasks stand only for themselves, and the rest of the sample stands for all other tasks. */
    private static StageSummary scaled(Step step, Stage stage, Set<Attempt> slowest, StageSummary sample) {
        int finished = stage.count(TaskState.COMMITTED);
        double factor = (double) (finished - slowest.size()) / Math.max(1, sample.finished() - slowest.size());
        TreeMap<Measure, Quantiles> measures = new TreeMap<>();
        sample.measures().forEach((measure, of) -> {
            long exact = slowest.stream()
                    .mapToLong(attempt -> Math.max(0, StepSummarizer.measure(step, attempt, measure)))
                    .sum();
            long sum = exact + Math.round(factor * (of.sum() - exact));
            measures.put(measure, new Quantiles(of.min(), of.p25(), of.median(), of.p75(), of.p95(), of.max(), sum));
        });
        return new StageSummary(stage.kind(), stage.size(), finished, measures, sample.slowest(), sample.largest());
    }
}
