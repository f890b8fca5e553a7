package dev.jangada.core.summary;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.report.TaskUsage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the workers of a job, to find one that is slow. A worker's tasks are compared only with other workers' tasks
 * of the same stage, and by their time for each record, so that skewed data does not count against it.
 */
public final class WorkerSpeeds {

    public static final double MIN_SLOWDOWN = 2;

    /** The first tasks of a JVM can lose about this much time to loading and compiling code. */
    private static final long MIN_EXCESS_MILLIS = 2_000;

    private final Map<String, Share> shares = new TreeMap<>();

    /** What one worker has done. */
    public static final class Share {
        private int tasks;
        private int unsuccessful;
        private long runMillis;
        private long longestMillis;
        private TaskUsage usage = TaskUsage.NONE;

        /** The time of the attempts that could be compared, and the time that other workers would have needed. */
        private double comparedMillis;

        private double expectedMillis;

        public int tasks() {
            return tasks;
        }

        public int unsuccessful() {
            return unsuccessful;
        }

        public long runMillis() {
            return runMillis;
        }

        public TaskUsage usage() {
            return usage;
        }

        public boolean isCompared() {
            return expectedMillis > 0;
        }

        public long excessMillis() {
            return Math.round(comparedMillis - expectedMillis);
        }

        /** One slow task among quick ones says nothing about their worker. */
        public boolean isSlow() {
            return comparedMillis >= MIN_SLOWDOWN * expectedMillis
                    && excessMillis() >= MIN_EXCESS_MILLIS
                    && (tasks < 2
                            || comparedMillis - longestMillis
                                    >= MIN_SLOWDOWN * expectedMillis * (tasks - 1) / (tasks + 1));
        }

        public double slowdown() {
            return comparedMillis / Math.max(1, expectedMillis);
        }
    }

    public WorkerSpeeds(List<StepDetails> steps) {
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
        spans.stream().filter(span -> span.state() == AttemptState.COMMITTED).forEach(span -> {
            committed.merge(span.worker(), span, AttemptSpan::plus);
            Share share = shares.computeIfAbsent(span.worker(), first -> new Share());
            share.longestMillis = Math.max(share.longestMillis, span.runMillis() / span.count());
        });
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

    /** Returns the shares by the ids of their workers. */
    public Map<String, Share> shares() {
        return Collections.unmodifiableMap(shares);
    }
}
