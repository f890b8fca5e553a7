package dev.jangada.console.view;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.report.TaskUsage;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.master.codec.AttemptCodec;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.v1.WorkerShare;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Compares the workers of a job, to find one that is slow. A worker's tasks are compared only with other workers' tasks
 * of the same stage, and by their time for each record, so that skewed data does not count against it.
 */
final class WorkerShares {
    private static final int MAX_WORKERS = 50;
    private static final double MIN_SLOWDOWN = 2;

    /** The first tasks of a JVM can lose about this much time to loading and compiling code. */
    private static final long MIN_EXCESS_MILLIS = 2_000;

    private final Map<String, Share> shares = new TreeMap<>();

    private static final class Share {
        private int tasks;
        private int unsuccessful;
        private long runMillis;
        private TaskUsage usage = TaskUsage.NONE;

        /** The time of the attempts that could be compared, and the time that other workers would have needed. */
        private double comparedMillis;

        private double expectedMillis;

        boolean isSlow() {
            return comparedMillis >= MIN_SLOWDOWN * expectedMillis
                    && comparedMillis - expectedMillis >= MIN_EXCESS_MILLIS;
        }

        double slowdown() {
            return comparedMillis / Math.max(1, expectedMillis);
        }
    }

    WorkerShares(List<StepDetails> steps) {
        for (StepDetails step : steps) {
            for (TaskKind kind : List.of(TaskKind.MAP, TaskKind.REDUCE)) {
                addStage(step.timeline().stream()
                        .filter(span -> span.kind() == kind
                                && !span.worker().isEmpty()
                                && !span.state().isLive())
                        .toList());
            }
        }
    }

    private void addStage(List<AttemptSpan> spans) {
        Map<String, AttemptSpan> committed = new TreeMap<>();
        spans.stream()
                .filter(span -> span.state() == AttemptState.COMMITTED)
                .forEach(span -> committed.merge(span.worker(), span, AttemptSpan::plus));
        Optional<AttemptSpan> all = committed.values().stream().reduce(AttemptSpan::plus);
        committed.forEach((worker, own) -> {
            Share share = shares.computeIfAbsent(worker, first -> new Share());
            share.tasks += own.count();
            share.runMillis += own.runMillis();
            share.usage = share.usage.plus(own.statistics().usage());
            AttemptSpan total = all.orElseThrow();
            if (total.count() > own.count() && !own.hasWaitedForInput()) {
                double othersMillis = total.runMillis() - own.runMillis();
                double byTasks = (double) own.count() / (total.count() - own.count());
                double byRecords = (double) own.records() / Math.max(1, total.records() - own.records());
                share.comparedMillis += own.runMillis();
                share.expectedMillis += othersMillis * Math.max(byTasks, byRecords);
            }
        });
        spans.stream()
                .filter(span -> span.state() != AttemptState.COMMITTED)
                .forEach(span -> addUnsuccessful(span, spans));
    }

    /**
     * A map attempt that lost the race against another attempt of its task would have needed at least its time so far.
     */
    private void addUnsuccessful(AttemptSpan span, List<AttemptSpan> stage) {
        Share share = shares.computeIfAbsent(span.worker(), first -> new Share());
        share.unsuccessful += span.count();
        stage.stream()
                .filter(winner -> span.state() == AttemptState.STOPPED
                        && span.kind() == TaskKind.MAP
                        && winner.state() == AttemptState.COMMITTED
                        && winner.count() + span.count() == 2
                        && winner.task() == span.task()
                        && winner.beganMillis() < span.endedMillis()
                        && winner.runMillis() < span.runMillis()
                        && !winner.worker().equals(span.worker()))
                .findFirst()
                .ifPresent(winner -> {
                    share.comparedMillis += span.runMillis();
                    share.expectedMillis += winner.runMillis();
                });
    }

    private Stream<Map.Entry<String, Share>> slowestFirst() {
        return shares.entrySet().stream()
                .sorted(Comparator.comparingDouble(each -> -each.getValue().slowdown()));
    }

    List<WorkerShare> all() {
        return slowestFirst()
                .limit(MAX_WORKERS)
                .map(each -> {
                    Share share = each.getValue();
                    WorkerShare.Builder row = WorkerShare.newBuilder()
                            .setWorker(each.getKey())
                            .setTasks(share.tasks)
                            .setUnsuccessful(share.unsuccessful)
                            .setRunMillis(share.runMillis)
                            .setSlow(share.isSlow());
                    if (!share.usage.equals(TaskUsage.NONE)) {
                        row.setUsage(AttemptCodec.encode(share.usage));
                    }
                    return (share.expectedMillis > 0 ? row.setSlowdown(share.slowdown()) : row).build();
                })
                .toList();
    }

    /** Describes the slowest workers that stand out. The cost of each is the time that its tasks have lost. */
    List<Finding> findings() {
        return slowestFirst()
                .filter(each -> each.getValue().isSlow())
                .limit(3)
                .map(each -> new Finding(
                        Math.round(each.getValue().comparedMillis - each.getValue().expectedMillis),
                        finding(each.getKey(), each.getValue())))
                .toList();
    }

    private String finding(String worker, Share share) {
        long othersMillis =
                shares.values().stream().mapToLong(each -> each.runMillis).sum() - share.runMillis;
        long othersDisk = shares.values().stream()
                        .mapToLong(each -> each.usage.diskMillis())
                        .sum()
                - share.usage.diskMillis();
        String slow = String.format(
                Locale.ROOT,
                "Worker %s took %.1f times as long as the other workers for the same work.",
                worker,
                share.slowdown());
        double diskShare = (double) share.usage.diskMillis() / Math.max(1, share.runMillis);
        if (diskShare >= 0.25 && diskShare >= MIN_SLOWDOWN * othersDisk / Math.max(1, othersMillis)) {
            return slow + " Its disk is slow: its tasks spent "
                    + Phrases.percent(share.usage.diskMillis(), share.runMillis)
                    + " of their time writing to it, against " + Phrases.percent(othersDisk, othersMillis)
                    + " on the others.";
        }
        return share.tasks == 0
                ? slow + " Speculative attempts finished its tasks first. Its page shows its disk and CPU."
                : slow + " Its tasks spent " + Phrases.percent(share.usage.cpuMillis(), share.runMillis)
                        + " of their time on a CPU, and " + Phrases.percent(share.usage.gcMillis(), share.runMillis)
                        + " in garbage collection.";
    }
}
