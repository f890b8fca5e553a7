package dev.jangada.console.view;

import dev.jangada.core.StepId;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.StepSummarizer;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.master.codec.SummaryCodec;
import dev.jangada.master.view.StepGraph;
import dev.jangada.master.view.StepViews;
import dev.jangada.protocol.v1.ListStepsResponse;
import dev.jangada.protocol.v1.StepTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the steps of a job from their summaries, and says where the job's time went. */
public final class StepsView {
    /** In a shorter job, the start of the executors decides which step is slowest. */
    private static final long MIN_JOB_MILLIS = 2_000;

    private static final double MIN_GC_SHARE = 0.2;

    private final Job job;
    private final long nowMillis;
    private final Optional<StepSummary> current;

    public StepsView(Job job, long nowMillis) {
        this.job = job;
        this.nowMillis = nowMillis;
        this.current = StepViews.currentSummary(job, nowMillis);
    }

    private List<StepSummary> summaries() {
        return Stream.concat(job.summaries().steps().stream(), current.stream()).toList();
    }

    private Optional<StepDetails> currentDetails() {
        return current.map(step -> StepSummarizer.details(job.currentStep(), step.activeMillis(), nowMillis));
    }

    private List<StepDetails> allDetails() {
        return Stream.concat(job.summaries().details().stream(), currentDetails().stream())
                .toList();
    }

    /** Returns the details of the step with this number in its id, if they are kept. */
    public Optional<StepDetails> details(int number) {
        return current.filter(step -> step.number() == number).isPresent()
                ? currentDetails()
                : job.summaries().details().stream()
                        .filter(step -> step.number() == number)
                        .findFirst();
    }

    public ListStepsResponse.Builder list() {
        ListStepsResponse.Builder list =
                ListStepsResponse.newBuilder().setDropped(job.summaries().dropped());
        Set<Integer> undone = StepViews.undoneSteps(job);
        for (StepSummary step : summaries()) {
            list.addSteps(SummaryCodec.encode(step).setOutcome(outcome(step, undone)));
        }
        List<StepDetails> details = allDetails();
        details.forEach(step -> list.addDetailed(step.number()));
        return list.addAllWorkers(new WorkerShares(details).all());
    }

    private static String outcome(StepSummary step, Set<Integer> undone) {
        return step.outcome() == StepSummary.Outcome.FINISHED && undone.contains(step.number())
                ? "UNDONE"
                : step.outcome().name();
    }

    /** Returns the times of the steps, or an empty list if the job has had only one. */
    public List<StepTime> times() {
        List<StepSummary> steps = summaries();
        Set<Integer> undone = StepViews.undoneSteps(job);
        return steps.size() < 2
                ? List.of()
                : steps.stream()
                        .map(step -> StepTime.newBuilder()
                                .setId(new StepId(job.id(), step.number()).value())
                                .setCall(step.call())
                                .setIteration(step.iteration())
                                .setIterations(step.iterations())
                                .setStartedAtMillis(step.beganMillis())
                                .setEndedAtMillis(step.endedMillis())
                                .setActiveMillis(step.activeMillis())
                                .setOutcome(outcome(step, undone))
                                .build())
                        .toList();
    }

    /** Returns sentences on the slowest step, slow workers, garbage collection and loops that converged. */
    public List<String> insights() {
        List<StepDetails> details = allDetails();
        List<String> insights = new ArrayList<>();
        slowestStep().ifPresent(insights::add);
        insights.addAll(new WorkerShares(details).findings());
        long runMillis = total(details, StageSummary.Measure.RUN_MILLIS);
        long gcMillis = total(details, StageSummary.Measure.GC_MILLIS);
        if (runMillis >= 2 * MIN_JOB_MILLIS && gcMillis >= MIN_GC_SHARE * runMillis) {
            insights.add(
                    "Garbage collection took " + Phrases.percent(gcMillis, runMillis)
                            + " of the time of the tasks. Keep less data in the job's functions, or give the executors more memory.");
        }
        StepGraph graph = StepGraph.of(job);
        graph.nodes().stream()
                .filter(node -> node.step().getLoop().getMayConverge() && graph.hasLeftLoop(node))
                .map(node -> node.step().getLoop())
                .distinct()
                .filter(loop -> graph.iteration(loop.getId()) < loop.getMaxIterations())
                .limit(3)
                .forEach(loop -> insights.add(
                        "The loop at " + loop.getLine() + " ended after iteration " + graph.iteration(loop.getId())
                                + " of at most " + loop.getMaxIterations() + ", because its stop condition held."));
        return insights;
    }

    private static long total(List<StepDetails> details, StageSummary.Measure measure) {
        return details.stream()
                .flatMap(step -> step.stages().stream())
                .mapToLong(stage -> stage.of(measure).sum())
                .sum();
    }

    private Optional<String> slowestStep() {
        Set<Integer> undone = StepViews.undoneSteps(job);
        Collection<List<StepSummary>> byEntry = summaries().stream()
                .filter(step -> step.entry() > 0 && !undone.contains(step.number()))
                .collect(Collectors.groupingBy(StepSummary::entry, TreeMap::new, Collectors.toList()))
                .values();
        ToLongFunction<List<StepSummary>> millis = iterations ->
                iterations.stream().mapToLong(StepSummary::activeMillis).sum();
        long all = byEntry.stream().mapToLong(millis).sum();
        if (byEntry.size() < 2 || all < MIN_JOB_MILLIS) {
            return Optional.empty();
        }
        List<StepSummary> slowest = Collections.max(byEntry, Comparator.comparingLong(millis));
        int iterations = slowest.stream().mapToInt(StepSummary::iterations).sum();
        return Optional.of("The slowest step" + (job.isEnded() ? "" : " so far") + " is step "
                + slowest.get(0).position()
                + ", " + slowest.get(0).call() + ": " + Phrases.duration(millis.applyAsLong(slowest))
                + (iterations > 1 ? " in " + iterations + " iterations" : "") + ", which is "
                + Phrases.percent(millis.applyAsLong(slowest), all) + " of the time of all steps"
                + (undone.isEmpty() ? "." : ", not counting those that had to run again."));
    }
}
