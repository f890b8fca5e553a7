package dev.jangada.core.state;

import dev.jangada.core.Blob;
import dev.jangada.core.CounterSet;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.plan.PlanOutline;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.StepLabel;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.Quantiles;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StageSummary.Measure;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.core.summary.StepSummary.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Summarizes a step from its attempts. The core stores the summary when the step ends. The time is O(n log n) in the
 * number of attempts, so views and very large steps use {@link StepSampler}.
 */
public final class StepSummarizer {
    /** The number of slowest tasks that are kept for each stage. */
    static final int SLOWEST_TASKS = 3;

    /** The maximum number of spans in the timeline of a step. */
    static final int MAX_SPANS = 128;

    /** An exact summary takes about 5 microseconds for each task, during which no master applies another entry. */
    private static final int MAX_EXACT_TASKS = 50_000;

    private static final List<String> BUILT_IN_PREFIXES =
            List.of("map.", "combine.", "spilled.", "shuffle.", "reduce.", "output.");

    private StepSummarizer() {}

    /** Stores the summary of a step that has just ended, and enforces the size limits. */
    static void record(ClusterState cluster, Step step, long nowMillis) {
        Outcome outcome = switch (step.state()) {
            case PLANNING, RUNNING -> Outcome.RUNNING;
            case FINISHED -> Outcome.FINISHED;
            case FAILED -> Outcome.FAILED;
            case CANCELLED, DISCARDED -> Outcome.STOPPED;
        };
        Job job = step.job();
        StepSummary summary = summary(step, outcome, nowMillis);
        StepDetails details = isVeryLarge(step)
                ? StepSampler.storedDetails(step, summary.activeMillis())
                : details(step, summary.activeMillis(), nowMillis);
        Blob upcoming = step.plan()
                .map(plan -> plan.outline().upcoming())
                .orElse(job.summaries().upcoming());
        job.setSummaries(job.summaries().plus(summary, details, upcoming).within(Limits.SUMMARY_BYTES_PER_JOB));
        while (totalBytes(cluster) > Limits.SUMMARY_BYTES) {
            Job largest = Collections.max(cluster.jobs(), Comparator.comparingLong(Job::summaryBytes));
            largest.setSummaries(largest.summaries().within(largest.summaryBytes() / 2));
        }
    }

    private static boolean isVeryLarge(Step step) {
        return StepSampler.assignedTasks(step) > MAX_EXACT_TASKS;
    }

    /** Returns the size of the summaries of all jobs. */
    static long totalBytes(ClusterState cluster) {
        return cluster.jobs().stream().mapToLong(Job::summaryBytes).sum();
    }

    /** Returns the totals of a step that is still in the state, up to {@code untilMillis}. */
    static StepSummary summary(Step step, Outcome outcome, long untilMillis) {
        PlanOutline outline = step.plan().map(PlanSummary::outline).orElse(PlanOutline.NONE);
        long records = 0;
        long bytes = 0;
        List<Attempt> maps = step.committed(TaskKind.MAP);
        TaskKind producer = StepResult.producerKind(step);
        for (Attempt part : producer == TaskKind.MAP ? maps : step.committed(producer)) {
            records += part.part()
                    .map(PartMetadata::records)
                    .orElse(part.statistics().usage().resultRecords());
            bytes += part.part().map(PartMetadata::bytes).orElse(part.outputBytes());
        }
        long active =
                isVeryLarge(step) ? Math.max(0, untilMillis - step.startedMillis()) : activeMillis(step, untilMillis);
        Sums sums = new Sums(active, branchRecords(step, maps, outline), records, bytes);
        return summary(step, outcome, untilMillis, sums);
    }

    /** The fields of a {@link StepSummary} that come from the attempts. */
    record Sums(long activeMillis, List<Long> branchRecords, long resultRecords, long resultBytes) {}

    static StepSummary summary(Step step, Outcome outcome, long untilMillis, Sums sums) {
        Optional<StepLabel> label = step.label();
        PlanOutline outline = step.plan().map(PlanSummary::outline).orElse(PlanOutline.NONE);
        int number = step.id().number();
        return new StepSummary(
                number,
                number,
                step.job().position(),
                outline.entry(),
                label.map(StepLabel::call).orElse(""),
                outline.step(),
                label.map(StepLabel::iteration).orElse(0),
                1,
                outcome,
                step.beganMillis(),
                outcome == Outcome.RUNNING ? 0 : untilMillis,
                sums.activeMillis(),
                step.counts().started(),
                counters(step),
                sums.branchRecords(),
                sums.resultRecords(),
                sums.resultBytes());
    }

    /** Keeps the engine's counters first, and then the others by name. */
    private static CounterSet counters(Step step) {
        TreeMap<String, Long> kept = new TreeMap<>();
        SortedMap<String, Long> all = step.counters().values();
        for (boolean builtIn : List.of(true, false)) {
            all.forEach((name, value) -> {
                boolean isBuiltIn = BUILT_IN_PREFIXES.stream().anyMatch(name::startsWith);
                if (value != 0 && isBuiltIn == builtIn && kept.size() < StepSummary.MAX_COUNTERS) {
                    kept.put(name, value);
                }
            });
        }
        return new CounterSet(kept);
    }

    private static List<Long> branchRecords(Step step, List<Attempt> maps, PlanOutline outline) {
        if (outline.branchMaps().size() == 1 && isVeryLarge(step)) {
            return List.of(step.counters().values().getOrDefault("map.input.records", 0L));
        }
        List<Long> records = new ArrayList<>();
        long end = 0;
        int next = 0;
        for (int tasks : outline.branchMaps()) {
            end += tasks;
            long sum = 0;
            for (; next < maps.size() && maps.get(next).task().index() < end; next++) {
                sum += inputRecords(step, maps.get(next));
            }
            records.add(sum);
        }
        return records;
    }

    /**
     * Returns the time in which at least one attempt ran. An attempt that waits for a slot or for its JVM does not run.
     */
    private static long activeMillis(Step step, long untilMillis) {
        List<Attempt> attempts = step.attempts();
        attempts.removeIf(attempt -> attempt.slotSinceMillis() == 0);
        attempts.sort(Comparator.comparingLong(Attempt::slotSinceMillis));
        long covered = 0;
        long active = 0;
        for (Attempt attempt : attempts) {
            long end = attempt.isLive() ? untilMillis : Math.min(untilMillis, attempt.endedMillis());
            active += Math.max(0, end - Math.max(covered, attempt.slotSinceMillis()));
            covered = Math.max(covered, end);
        }
        return active;
    }

    /** Returns the details of a step that is still in the state. Its live attempts end at {@code untilMillis}. */
    static StepDetails details(Step step, long activeMillis, long untilMillis) {
        List<StageSummary> stages = new ArrayList<>();
        stage(step, TaskKind.MAP).ifPresent(stages::add);
        stage(step, TaskKind.REDUCE).ifPresent(stages::add);
        List<AttemptSpan> spans = new ArrayList<>();
        for (Attempt attempt : step.attempts()) {
            if (attempt.slotSinceMillis() > 0
                    || attempt.state() == AttemptState.FAILED
                    || attempt.state() == AttemptState.LOST) {
                spans.add(span(step, attempt, attempt.state(), untilMillis));
            }
        }
        return new StepDetails(step.id().number(), activeMillis, splitsHotKeys(step), stages, timeline(spans));
    }

    /** Returns whether several reduce tasks of a step share the hot keys of a join. */
    public static boolean splitsHotKeys(Step step) {
        return step.shuffle()
                .layout()
                .filter(layout -> !layout.splits().isEmpty())
                .isPresent();
    }

    /** Summarizes the finished tasks of a stage. Returns empty if there are none. */
    static Optional<StageSummary> stage(Step step, TaskKind kind) {
        return stage(step, kind, step.committed(kind));
    }

    /** Summarizes some finished tasks of a stage, and reorders the list. */
    static Optional<StageSummary> stage(Step step, TaskKind kind, List<Attempt> done) {
        if (done.isEmpty()) {
            return Optional.empty();
        }
        TreeMap<Measure, Quantiles> measures = new TreeMap<>();
        for (Measure measure : Measure.values()) {
            long[] values = new long[done.size()];
            Arrays.setAll(values, i -> Math.max(0, measure(step, done.get(i), measure)));
            Quantiles quantiles = Quantiles.of(values);
            if (quantiles.max() > 0) {
                measures.put(measure, quantiles);
            }
        }
        Attempt largest = Collections.max(done, Comparator.comparingLong(attempt -> inputRecords(step, attempt)));
        int finished = done.size();
        done.sort(Comparator.comparingLong(attempt -> -runMillis(attempt)));
        List<AttemptSpan> slowest = done.stream()
                .limit(SLOWEST_TASKS)
                .map(attempt -> span(step, attempt, AttemptState.COMMITTED, 0))
                .toList();
        return Optional.of(new StageSummary(
                kind,
                step.stage(kind).orElseThrow().size(),
                finished,
                measures,
                slowest,
                span(step, largest, AttemptState.COMMITTED, 0)));
    }

    static long measure(Step step, Attempt attempt, Measure measure) {
        TaskUsage usage = attempt.statistics().usage();
        return switch (measure) {
            case RUN_MILLIS -> runMillis(attempt);
            case CPU_MILLIS -> usage.cpuMillis();
            case GC_MILLIS -> usage.gcMillis();
            case DISK_MILLIS -> usage.diskMillis();
            case INPUT_RECORDS -> inputRecords(step, attempt);
            case INPUT_BYTES -> step.counter(attempt, "map.input.bytes");
            case SHUFFLE_BYTES ->
                attempt.task().isMap() ? attempt.outputBytes() : step.counter(attempt, "shuffle.bytes");
            case SPILLED_BYTES -> step.counter(attempt, "spilled.bytes") - attempt.outputBytes();
        };
    }

    /** Returns the records that a committed attempt has read. */
    public static long inputRecords(Step step, Attempt attempt) {
        return step.counter(
                attempt, attempt.task().kind() == TaskKind.REDUCE ? "reduce.input.records" : "map.input.records");
    }

    static long runMillis(Attempt ended) {
        return ended.slotSinceMillis() == 0 ? 0 : ended.endedMillis() - ended.slotSinceMillis();
    }

    private static AttemptSpan span(Step step, Attempt attempt, AttemptState state, long untilMillis) {
        long began = attempt.slotSinceMillis() > 0 ? attempt.slotSinceMillis() : attempt.assignedMillis();
        long ended = attempt.isLive() ? Math.max(began, untilMillis) : attempt.endedMillis();
        AttemptStatistics ran = attempt.statistics();
        return new AttemptSpan(
                attempt.task().kind(),
                attempt.task().index(),
                attempt.number(),
                1,
                state,
                attempt.worker().worker().value(),
                began,
                ended,
                Math.max(0, inputRecords(step, attempt)),
                new AttemptStatistics(ended - began, ran.hotKey(), ran.hotKeyValues(), ran.usage()));
    }

    /**
     * Reduces spans to {@link #MAX_SPANS}. The committed attempts of each stage are merged by worker first, then the
     * other attempts are, and finally all workers are merged.
     */
    private static List<AttemptSpan> timeline(List<AttemptSpan> spans) {
        List<AttemptSpan> kept = merge(
                spans,
                span -> span.state() == AttemptState.COMMITTED ? span.worker() : span.task() + " " + span.attempt());
        return merge(merge(kept, AttemptSpan::worker), span -> "");
    }

    /** Merges the spans that have the same stage, state and group, unless there are few enough already. */
    private static List<AttemptSpan> merge(List<AttemptSpan> spans, Function<AttemptSpan, String> group) {
        if (spans.size() <= MAX_SPANS) {
            return spans;
        }
        Map<String, AttemptSpan> merged = new LinkedHashMap<>();
        spans.forEach(span ->
                merged.merge(span.kind() + " " + span.state() + " " + group.apply(span), span, AttemptSpan::plus));
        return new ArrayList<>(merged.values());
    }
}
