package dev.jangada.console.view.runs;

import dev.jangada.common.CacheReport;
import dev.jangada.common.LineTimes;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.state.TimeMeter;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.core.summary.TimeUse;
import dev.jangada.core.summary.WorkerSpeeds;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.RunCause;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Divides the time that a run took beyond the usual run among its causes. Each cause that the timeline shows gets its
 * own growth. What the useful work has grown by goes to the cache, to the input as far as that has grown, and last to
 * the code.
 */
record Slowdown(Run run, Run usual, TimeUse now, TimeUse then) {

    private static final double MIN_SHARE = 0.1;

    /** Sorting and spilling let the time grow a little faster than the input. */
    private static final double GROWTH = 1.5;

    private static final String RECORDS = "map.input.records";

    /** The names are part of the API. */
    private enum Kind {
        INPUT,
        SLOTS,
        REPEATED_WORK,
        HOT_KEY,
        SLOW_WORKER,
        CACHE,
        CODE,
        PUBLISHING
    }

    /** Returns the causes, the largest first. There are none if a run was summarized without its times. */
    static List<RunCause> causes(Run run, Run usual) {
        return TimeMeter.of(run.job())
                .flatMap(now -> TimeMeter.of(usual.job()).map(then -> new Slowdown(run, usual, now, then).causes()))
                .orElse(List.of());
    }

    private List<RunCause> causes() {
        Map<Kind, Double> parts = parts();
        long excess = run.elapsedMillis() - usual.elapsedMillis();
        // What the run has saved elsewhere comes off all causes alike.
        double scale = Math.min(
                1,
                excess
                        / parts.values().stream()
                                .mapToDouble(part -> Math.max(0, part))
                                .sum());
        return parts.entrySet().stream()
                .filter(part -> scale * part.getValue() >= MIN_SHARE * excess)
                .sorted(Map.Entry.<Kind, Double>comparingByValue().reversed())
                .map(part -> RunCause.newBuilder()
                        .setKind(part.getKey().name())
                        .setMillis((long) (scale * part.getValue()))
                        .setText(text(part.getKey()))
                        .build())
                .toList();
    }

    private Map<Kind, Double> parts() {
        double growth = Math.max(1, Math.max(bytesRatio(), recordsRatio()));
        double hotKey = Math.max(0, now.hotKeyMillis() - growth * then.hotKeyMillis());
        double publishing = Math.max(0, now.publishingMillis() - growth * then.publishingMillis());
        // A task that blocks also lowers the parallelism, but it lets no other task wait for longer.
        double slots = Math.clamp(
                now.usefulMillis() - now.workMillis() / then.parallelism(),
                0,
                Math.max(0, now.queuedMillis() - growth * then.queuedMillis()));
        long usualWork = then.usefulMillis() + then.hotKeyMillis() + then.publishingMillis();
        double work = Math.max(
                0,
                now.usefulMillis()
                        + now.hotKeyMillis()
                        + now.publishingMillis()
                        - usualWork
                        - hotKey
                        - publishing
                        - slots);
        double unsaved =
                (usual.counter(CacheReport.SAVED_MILLIS) - run.counter(CacheReport.SAVED_MILLIS)) / now.parallelism();
        double cache = run.counter(CacheReport.MISSES) > usual.counter(CacheReport.MISSES)
                ? Math.clamp(GROWTH * unsaved, 0, work)
                : 0;
        double ofLines = lineMillisBeyond(GROWTH * growth) / now.parallelism();
        double input = Math.clamp(work - cache - ofLines, 0, GROWTH * (growth - 1) * usualWork);
        Map<Kind, Double> parts = new EnumMap<>(Kind.class);
        parts.put(Kind.INPUT, input);
        parts.put(Kind.SLOTS, slots + now.waitingMillis() - then.waitingMillis());
        parts.put(Kind.REPEATED_WORK, (double) now.repeatedMillis() - then.repeatedMillis());
        parts.put(Kind.HOT_KEY, hotKey);
        parts.put(Kind.SLOW_WORKER, (double) now.slowWorkerMillis() - then.slowWorkerMillis());
        parts.put(Kind.CACHE, cache);
        parts.put(Kind.CODE, work - cache - input);
        parts.put(Kind.PUBLISHING, publishing);
        return parts;
    }

    /** Returns the task time by which lines have grown beyond a factor. New code may have renumbered them. */
    private double lineMillisBeyond(double factor) {
        Map<String, Long> before = lineMillis(usual);
        long unreported = Math.max(
                LineTimes.MIN_MILLIS * usual.job().taken().work().tasks(),
                run.code().equals(usual.code()) ? 0 : before.values().stream().reduce(0L, Math::max));
        return run.job().slowLines().stream()
                .mapToDouble(line ->
                        line.millis() - factor * Math.max(unreported, before.getOrDefault(line.line(), 0L)))
                .filter(millis -> millis > 0)
                .sum();
    }

    private static Map<String, Long> lineMillis(Run of) {
        return of.job().slowLines().stream().collect(Collectors.toMap(SlowLine::line, SlowLine::millis));
    }

    private double bytesRatio() {
        return usual.inputBytes() == 0 ? 1 : (double) run.inputBytes() / usual.inputBytes();
    }

    /** The records of all steps also grow with a join or a loop. A cache hit reads none, so they then say nothing. */
    private double recordsRatio() {
        return usual.counter(RECORDS) == 0 || usual.counter(CacheReport.HITS) > 0
                ? 1
                : (double) run.counter(RECORDS) / usual.counter(RECORDS);
    }

    private String text(Kind kind) {
        return switch (kind) {
            case INPUT ->
                GROWTH * (bytesRatio() - 1) >= recordsRatio() - 1
                        ? "More input: " + Phrases.bytes(run.inputBytes()) + " instead of "
                                + Phrases.bytes(usual.inputBytes()) + "."
                        : "More input: its steps read " + Phrases.number(run.counter(RECORDS)) + " records instead of "
                                + Phrases.number(usual.counter(RECORDS)) + ".";
            case SLOTS -> waiting();
            case REPEATED_WORK ->
                "Repeated work: " + Phrases.count(run.job().counts().failed(), "attempt") + " failed, "
                        + run.job().counts().lost() + (run.job().counts().lost() == 1 ? " was" : " were")
                        + " lost, and "
                        + Phrases.count(run.job().counts().started(), "attempt") + " ran instead of "
                        + usual.job().counts().started() + ".";
            case HOT_KEY -> "A hot key" + hotKey().orElse("") + ".";
            case SLOW_WORKER -> "A slow worker" + slowWorker().orElse("") + ".";
            case CACHE ->
                "Cache misses: " + Phrases.number(run.counter(CacheReport.MISSES)) + " instead of "
                        + Phrases.number(usual.counter(CacheReport.MISSES)) + ".";
            case CODE -> "Slower code" + slowerLine().or(this::slowerStep).orElse(": the same work took longer") + ".";
            case PUBLISHING ->
                "Publishing took " + Phrases.duration(now.publishingMillis()) + " instead of "
                        + Phrases.duration(then.publishingMillis()) + ".";
        };
    }

    private String waiting() {
        if (now.waitingMillis() - then.waitingMillis() < now.usefulMillis() - now.workMillis() / then.parallelism()) {
            return String.format(
                    Locale.ROOT,
                    "Waiting for slots: %.1f tasks ran at once instead of %.1f.",
                    now.parallelism(),
                    then.parallelism());
        }
        boolean isCalm =
                run.job().resume().equals(ResumeState.NONE) && run.job().failovers() == 0;
        return (isCalm ? "Waiting for slots" : "Waiting for slots, for a leader or in a pause") + ": no task ran for "
                + Phrases.duration(now.waitingMillis()) + " instead of " + Phrases.duration(then.waitingMillis()) + ".";
    }

    private Optional<String> hotKey() {
        return run.job().summaries().details().stream()
                .flatMap(step -> step.stages().stream())
                .flatMap(stage -> TimeMeter.hotTask(stage).stream())
                .max(Comparator.comparingLong(task -> task.runMillis()))
                .map(task -> ": " + task.statistics().hotKey() + " has "
                        + Phrases.count(task.statistics().hotKeyValues(), "value"));
    }

    private Optional<String> slowWorker() {
        return new WorkerSpeeds(run.job().summaries().details())
                .shares().entrySet().stream()
                        .filter(worker -> worker.getValue().isSlow())
                        .max(Comparator.comparingLong(
                                worker -> worker.getValue().excessMillis()))
                        .map(worker -> String.format(
                                Locale.ROOT,
                                ": %s took %.1f times as long as the others",
                                worker.getKey(),
                                worker.getValue().slowdown()));
    }

    /** Returns the line that accounts for much of the added task time. It may have had another number before. */
    private Optional<String> slowerLine() {
        Map<String, Long> before = lineMillis(usual);
        return run.job().slowLines().stream()
                .map(line -> Map.entry(line, line.millis() - before.getOrDefault(line.line(), 0L)))
                .max(Map.Entry.comparingByValue())
                .filter(line -> 3 * line.getValue() >= now.workMillis() - then.workMillis())
                .map(Map.Entry::getKey)
                .map(line -> ": the tasks together ran or waited for " + Phrases.duration(line.millis()) + " in "
                        + line.line()
                        + (before.containsKey(line.line())
                                ? " instead of " + Phrases.duration(before.get(line.line()))
                                : ""));
    }

    private Optional<String> slowerStep() {
        Map<Integer, Long> before = stepMillis(usual);
        Map<Integer, Long> after = stepMillis(run);
        return run.job().summaries().steps().stream()
                .filter(step -> !step.call().isEmpty()
                        && after.size() > 1
                        && after.keySet().equals(before.keySet()))
                .max(Comparator.comparingLong(
                        step -> after.getOrDefault(step.entry(), 0L) - before.getOrDefault(step.entry(), 0L)))
                .map(step ->
                        ": the step " + step.call() + " took " + Phrases.duration(after.getOrDefault(step.entry(), 0L))
                                + " instead of " + Phrases.duration(before.getOrDefault(step.entry(), 0L)));
    }

    private static Map<Integer, Long> stepMillis(Run of) {
        return of.job().summaries().steps().stream()
                .collect(Collectors.toMap(StepSummary::entry, StepSummary::activeMillis, Long::sum));
    }
}
