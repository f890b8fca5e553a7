package dev.jangada.master.view;

import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.core.value.ResumeState;
import dev.jangada.protocol.v1.EdgeKind;
import dev.jangada.protocol.v1.StepLoop;
import dev.jangada.protocol.v1.StepSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The progress of a whole job, and its remaining time.
 *
 * <p>Each step is weighted by time. A step that has run before, in an earlier iteration, is expected to take as long again. Any
 * other step is expected to read its bytes at the job's rate so far, and to pass half of them on. A loop is expected to run
 * all of its iterations.
 *
 * @param fraction from 0 to 1
 * @param remainingMillis empty if there is no basis for an estimate
 * @param mayEndEarly whether the estimate includes iterations that a stop condition can save
 */
record JobProgress(double fraction, OptionalLong remainingMillis, boolean mayEndEarly) {
    /** Stands for the fixed cost of a step, and makes steps that read no bytes count equally. */
    private static final double MIN_STEP_BYTES = 1 << 20;

    /** Before this time and this share of a step, its rate mostly shows the start of the executors. */
    private static final long MIN_MILLIS = 3_000;

    private static final double MIN_FRACTION = 0.1;

    /** Only a job that has succeeded is complete. */
    private static final double MAX_FRACTION = 0.99;

    /**
     * Estimates the progress of a job.
     *
     * @param ofStep the progress of the current step, from 0 to 1
     */
    static JobProgress of(Job job, double ofStep, long nowMillis) {
        if (job.state() == JobState.SUCCEEDED) {
            return new JobProgress(1, OptionalLong.empty(), false);
        }
        boolean isRunning = job.currentStep().state().isWorking() && !job.isSuspended();
        long stepMillis = hasBeenPaused(job)
                ? 0
                : Math.max(0, nowMillis - job.currentStep().startedMillis());
        boolean hasRate = job.currentStep().startedMillis() > 0 && stepMillis >= MIN_MILLIS && ofStep >= MIN_FRACTION;
        OptionalDouble stepTotal = hasRate ? OptionalDouble.of(stepMillis / ofStep) : OptionalDouble.empty();
        StepGraph graph = StepGraph.of(job);
        boolean isLast =
                job.currentStep().plan().isPresent() && job.currentStep().next().isEmpty();
        boolean mayEstimate = isRunning && !(isLast && isInLastWave(job.currentStep()));
        if (graph.nodes().size() <= 1 || graph.runsInOneTask()) {
            return new JobProgress(
                    ofStep,
                    mayEstimate && hasRate && isLast
                            ? OptionalLong.of(Math.round(stepTotal.getAsDouble() - stepMillis))
                            : OptionalLong.empty(),
                    false);
        }
        Estimate estimate = new Estimate(
                graph, job.firstStep().plan().map(PlanSummary::inputBytes).orElse(0L));
        return estimate.progress(ofStep, stepTotal, mayEstimate && !graph.hasMore());
    }

    /** The time since the start of a step that was paused says nothing about its rate. */
    private static boolean hasBeenPaused(Job job) {
        return !job.resume().equals(ResumeState.NONE)
                && job.history().stream()
                        .anyMatch(entry -> entry.event() instanceof JobHistoryEvent.SuspensionChanged
                                && entry.timeMillis() > job.currentStep().startedMillis());
    }

    /** Once all tasks have started, the earlier rate does not predict how long the slowest of them takes. */
    private static boolean isInLastWave(Step step) {
        return step.stage(StepResult.producerKind(step))
                .filter(stage -> stage.count(TaskState.BLOCKED) + stage.count(TaskState.READY) == 0)
                .isPresent();
    }

    private static final class Estimate {
        private final StepGraph graph;

        /** The bytes that one iteration of each step reads. */
        private final Map<StepGraph.Node, Double> bytes = new HashMap<>();

        Estimate(StepGraph graph, long inputBytes) {
            this.graph = graph;
            List<StepSource> inputs = graph.nodes().stream()
                    .flatMap(node -> node.step.getSourcesList().stream())
                    .filter(source -> source.getKind() == EdgeKind.INPUT)
                    .toList();
            double unread = Math.max(
                    0,
                    inputBytes
                            - inputs.stream().mapToDouble(StepSource::getBytes).sum());
            double perInput = unread
                    / Math.max(
                            1,
                            inputs.stream().filter(source -> !source.hasBytes()).count());
            for (StepGraph.Node node : graph.nodes()) {
                double sum = MIN_STEP_BYTES;
                for (StepSource source : node.step.getSourcesList()) {
                    sum += source.getKind() != EdgeKind.INPUT
                            ? graph.producer(source).map(this::resultBytes).orElse(0.0)
                            : source.hasBytes() ? Math.max(0, source.getBytes()) : perInput;
                }
                bytes.put(node, sum);
            }
        }

        private double bytesOf(StepGraph.Node node) {
            return bytes.getOrDefault(node, 0.0);
        }

        private double resultBytes(StepGraph.Node node) {
            return node.lastFinished().map(step -> (double) step.resultBytes()).orElse(bytesOf(node) / 2);
        }

        JobProgress progress(double ofStep, OptionalDouble stepTotal, boolean mayEstimate) {
            double measuredMillis = 0;
            double measuredBytes = 0;
            for (StepGraph.Node node : graph.nodes()) {
                if (node.lastFinished().isPresent()) {
                    measuredMillis += iterationMillis(node);
                    measuredBytes += bytesOf(node);
                } else if (node.isCurrent && stepTotal.isPresent()) {
                    measuredMillis += stepTotal.getAsDouble() * ofStep;
                    measuredBytes += bytesOf(node) * ofStep;
                }
            }
            double rate = measuredBytes > 0 ? measuredMillis / measuredBytes : 1;
            double done = 0;
            double left = 0;
            double correction = 0;
            boolean mayEndEarly = false;
            for (StepGraph.Node node : graph.nodes()) {
                double millis = node.lastFinished().isPresent() ? iterationMillis(node) : rate * bytesOf(node);
                long laterIterations = laterIterations(node);
                done += node.endedMillis() + (node.isCurrent ? ofStep * millis : 0);
                left += millis * (laterIterations + (node.isCurrent ? 1 - ofStep : node.isUpcoming ? 1 : 0));
                correction += node.isCurrent ? (stepTotal.orElse(millis) - millis) * (1 - ofStep) : 0;
                mayEndEarly |= laterIterations > 0 && node.step.getLoop().getMayConverge();
            }
            boolean hasBasis = done >= MIN_MILLIS / 2.0 && measuredBytes > 0;
            return new JobProgress(
                    Math.min(MAX_FRACTION, done / Math.max(1e-9, done + left)),
                    mayEstimate && hasBasis ? OptionalLong.of(Math.round(left + correction)) : OptionalLong.empty(),
                    mayEndEarly);
        }

        /** Returns the mean time of the latest few iterations, which smooths the estimate and forgets the warm-up. */
        private static double iterationMillis(StepGraph.Node node) {
            List<StepSummary> recent = node.ended.subList(Math.max(0, node.ended.size() - 8), node.ended.size());
            return Math.max(
                            1,
                            recent.stream()
                                    .mapToDouble(StepSummary::activeMillis)
                                    .sum())
                    / recent.stream().mapToInt(StepSummary::iterations).sum();
        }

        /** Returns how often a step runs after the current iteration of its loop. */
        private long laterIterations(StepGraph.Node node) {
            StepLoop loop = node.step.getLoop();
            if (!node.step.hasLoop() || graph.hasLeftLoop(node)) {
                return 0;
            }
            int iteration = Math.max(1, graph.iteration(loop.getId()));
            boolean runsOnce = node.iteration() == 1 && iteration > 2; // It prepares data for all iterations.
            return runsOnce ? 0 : Math.max(0L, (long) loop.getMaxIterations() - iteration);
        }
    }
}
