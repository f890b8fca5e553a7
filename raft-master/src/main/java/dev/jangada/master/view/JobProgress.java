package dev.jangada.master.view;

import dev.jangada.core.TaskKind;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.StepLoop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The progress of a whole job, and the remaining time of its loop or stage.
 *
 * <p>Progress counts steps, and each expected step has the same share. Time is estimated only for work like that which
 * was measured: further iterations of a loop, or further tasks of a stage. Nothing tells how long a later stage or step
 * takes, or when a stop condition will hold.
 */
final class JobProgress {
    /** Only a job that has succeeded is complete. */
    private static final double MAX_FRACTION = 0.99;

    /** The rate of a stage is measured over at least this time and this number of tasks. */
    private static final long MIN_WINDOW_MILLIS = 4_000;

    private static final int MIN_TASKS = 4;

    /** The tasks of a larger stage are sampled, because every status request computes an estimate. */
    private static final int MAX_TASKS = 2_000;

    private static final int MAX_ITERATIONS = 9;

    private JobProgress() {}

    /**
     * Sets the progress, the outputs at risk and the remaining time of a job.
     *
     * @param ofStep the progress of the current step, from 0 to 1
     */
    static void addTo(JobInfo.Builder info, Job job, ClusterState state, double ofStep, long nowMillis) {
        info.setProgress(ofStep);
        if (job.state() == JobState.SUCCEEDED) {
            return;
        }
        OutputsAtRisk atRisk = OutputsAtRisk.of(job, state);
        info.setOutputsAtRisk(atRisk.total());
        // No rate tells what a rollback costs.
        boolean isRunning = job.currentStep().state().isWorking() && !job.isSuspended() && atRisk.ofEarlierSteps() == 0;
        Stream.of(TaskKind.MAP, TaskKind.REDUCE)
                .flatMap(kind -> job.currentStep().stage(kind).stream())
                .filter(stage -> isRunning && tasksLeft(stage, state) > 0)
                .findFirst()
                .ifPresent(stage -> ofStage(stage, state, nowMillis)
                        .ifPresent(millis -> info.setRemainingMillis(millis)
                                .setRemainingIn(stage.kind().name().toLowerCase(Locale.ROOT) + " stage")));
        StepGraph graph = StepGraph.of(job);
        if (graph.nodes().size() <= 1 || graph.runsInOneTask()) {
            return;
        }
        double done = 0;
        double left = 0;
        for (StepGraph.Node node : graph.nodes()) {
            long later = laterIterations(graph, node);
            done += node.ended.stream()
                            .filter(step -> step.outcome() == StepSummary.Outcome.FINISHED)
                            .mapToInt(StepSummary::iterations)
                            .sum()
                    + (node.isCurrent ? ofStep : 0);
            left += later + (node.isCurrent ? 1 - ofStep : node.isUpcoming ? 1 : 0);
            if (later > 0 && node.step.getLoop().getMayConverge()) {
                info.setMayEndEarly(true);
            } else if (later > 0 && isRunning && atRisk.total() == 0) {
                ofLoop(node, nowMillis)
                        .ifPresent(millis -> info.setRemainingMillis(millis).setRemainingIn("loop"));
            }
        }
        info.setProgress(Math.min(MAX_FRACTION, done / Math.max(1, done + left)));
    }

    /** Returns how often a step runs after the current iteration of its loop. */
    private static long laterIterations(StepGraph graph, StepGraph.Node node) {
        StepLoop loop = node.step.getLoop();
        if (!node.step.hasLoop() || graph.hasLeftLoop(node)) {
            return 0;
        }
        int iteration = Math.max(1, graph.iteration(loop.getId()));
        boolean runsOnce = node.iteration() == 1 && iteration > 2; // It prepares data for all iterations.
        return runsOnce ? 0 : Math.max(0L, (long) loop.getMaxIterations() - iteration);
    }

    /**
     * Estimates from the median time between the latest iterations of one step, which one disturbance does not change.
     */
    private static OptionalLong ofLoop(StepGraph.Node node, long nowMillis) {
        List<Long> periods = new ArrayList<>();
        for (int i = Math.max(1, node.ended.size() - MAX_ITERATIONS); i < node.ended.size(); i++) {
            StepSummary step = node.ended.get(i);
            periods.add((step.endedMillis() - node.ended.get(i - 1).endedMillis()) / step.iterations());
        }
        if (periods.size() < 3) {
            return OptionalLong.empty();
        }
        Collections.sort(periods);
        long period = periods.get(periods.size() / 2);
        StepSummary last = node.ended.get(node.ended.size() - 1);
        long iterations = node.step.getLoop().getMaxIterations() - (last.iteration() + last.iterations() - 1L);
        long since = nowMillis - last.endedMillis();
        boolean isSteady = since <= 2 * period + MIN_WINDOW_MILLIS && since < (iterations - 1) * period;
        return isSteady ? OptionalLong.of(iterations * period - since) : OptionalLong.empty();
    }

    /** Returns the tasks that are not committed, and those whose outputs are at risk. */
    private static int tasksLeft(Stage stage, ClusterState state) {
        return stage.size() - stage.count(TaskState.COMMITTED) + OutputsAtRisk.in(stage, state);
    }

    /**
     * Estimates from the number of tasks that finished lately on the workers that are left. The window is twice as long
     * as a task, so that tasks which finish in waves give a steady rate. Once all tasks have started, no rate predicts
     * how long the slowest one takes.
     */
    private static OptionalLong ofStage(Stage stage, ClusterState state, long nowMillis) {
        double left = tasksLeft(stage, state);
        if (left == stage.count(TaskState.RUNNING) || stage.count(TaskState.RUNNING) == 0) {
            return OptionalLong.empty();
        }
        int stride = 1 + stage.size() / MAX_TASKS;
        List<Attempt> finished = new ArrayList<>();
        for (int i = 0; i < stage.size(); i += stride) {
            stage.task(i).ifPresent(task -> finished.addAll(task.attempts()));
        }
        finished.removeIf(each -> each.state() != AttemptState.COMMITTED && each.state() != AttemptState.OUTPUT_LOST);
        finished.removeIf(each -> state.trusted(each.worker()).isEmpty());
        double taskMillis = finished.stream()
                .mapToLong(each -> each.statistics().runMillis())
                .average()
                .orElse(0);
        long window = Math.max(MIN_WINDOW_MILLIS, Math.round(2 * taskMillis));
        long recent = endedAfter(finished, nowMillis - window);
        long latest = endedAfter(finished, nowMillis - window / 2);
        boolean isSteady = recent >= MIN_TASKS
                && 4 * Math.min(latest, recent - latest) >= recent
                && finished.stream().anyMatch(each -> each.slotSinceMillis() <= nowMillis - window);
        return isSteady ? OptionalLong.of(Math.round(left * window / (recent * stride))) : OptionalLong.empty();
    }

    private static long endedAfter(List<Attempt> attempts, long millis) {
        return attempts.stream()
                .filter(attempt -> attempt.endedMillis() > millis)
                .count();
    }
}
