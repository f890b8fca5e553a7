package dev.jangada.console.view;

import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.progress.ResumeState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.StepSampler;
import dev.jangada.core.summary.AttemptSpan;
import dev.jangada.core.summary.SlowLine;
import dev.jangada.core.summary.StageSummary;
import dev.jangada.core.summary.StepDetails;
import dev.jangada.core.summary.StepSummary;
import dev.jangada.master.codec.SummaryCodec;
import dev.jangada.master.text.Phrases;
import dev.jangada.master.view.StepGraph;
import dev.jangada.master.view.StepViews;
import dev.jangada.protocol.v1.ListStepsResponse;
import dev.jangada.protocol.v1.StepJoin;
import dev.jangada.protocol.v1.StepTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the steps of a job from their summaries, and says where the job's time went. */
public final class StepsView {
    /** The first tasks of a JVM can lose about this much time to loading and compiling code. */
    private static final long MIN_MILLIS = 2_000;

    private static final double MIN_SHARE = 0.2;
    private static final double MIN_LINE_SHARE = 0.4;

    private final Job job;
    private final long nowMillis;
    private final Optional<StepSummary> current;

    /** The details that are kept, and then those of the current step. */
    private final List<StepDetails> details;

    public StepsView(Job job, long nowMillis) {
        this.job = job;
        this.nowMillis = nowMillis;
        this.current = StepViews.currentSummary(job, nowMillis);
        this.details = new ArrayList<>(job.summaries().details());
        current.ifPresent(step -> details.add(StepSampler.details(job.currentStep(), step.activeMillis(), nowMillis)));
    }

    private boolean isSampled() {
        return current.isPresent() && StepSampler.isSampled(job.currentStep());
    }

    private List<StepSummary> summaries() {
        return Stream.concat(job.summaries().steps().stream(), current.stream()).toList();
    }

    /** Returns the details of the step with this number in its id, if they are kept. */
    public Optional<StepDetails> details(int number) {
        return details.stream().filter(step -> step.number() == number).findFirst();
    }

    public ListStepsResponse.Builder list() {
        ListStepsResponse.Builder list =
                ListStepsResponse.newBuilder().setDropped(job.summaries().dropped());
        Set<Integer> undone = StepViews.undoneSteps(job);
        for (StepSummary step : summaries()) {
            list.addSteps(SummaryCodec.encode(step).setOutcome(outcome(step, undone)));
        }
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
                                .addAllJoins(StepGraph.parse(step.node()).getJoinsList().stream()
                                        .map(StepJoin::getReason)
                                        .toList())
                                .build())
                        .toList();
    }

    /** Returns the time from the submission of the job to its end, or to now. */
    private long elapsedMillis() {
        return (job.isEnded() ? job.endedMillis() : nowMillis) - job.submittedMillis();
    }

    /** Leaves out the current suspension, so that a job does not lose its findings while it is held. */
    private long unsuspendedMillis() {
        long until = job.isEnded()
                ? job.endedMillis()
                : job.resume()
                        .suspension()
                        .map(suspension -> suspension.sinceMillis())
                        .orElse(nowMillis);
        return until - job.submittedMillis();
    }

    /** Returns the time in which no task of the job ran, or empty if the times of some tasks are not known. */
    public Optional<Long> waitingMillis() {
        long steps = summaries().stream().mapToLong(StepSummary::activeMillis).sum();
        long others = job.stages().stream()
                .filter(stage -> stage.kind().belongsToJob())
                .flatMap(AttemptsView::attempts)
                .filter(attempt -> attempt.slotSinceMillis() > 0)
                .mapToLong(
                        attempt -> (attempt.isLive() ? nowMillis : attempt.endedMillis()) - attempt.slotSinceMillis())
                .sum();
        return Optional.of(Math.max(0, elapsedMillis() - steps - others))
                .filter(millis -> job.summaries().dropped() == 0 && !job.isSummarized() && !isSampled());
    }

    /**
     * Converts the time of tasks to the time of the job, which is shorter by the mean number of tasks that ran at once.
     */
    public long delay(long taskMillis) {
        long active = details.stream().mapToLong(StepDetails::activeMillis).sum();
        long all = details.stream()
                .flatMap(step -> step.timeline().stream())
                .mapToLong(AttemptSpan::runMillis)
                .sum();
        if (isSampled()) { // The current step has no timeline.
            all += total(List.of(details.get(details.size() - 1)), StageSummary.Measure.RUN_MILLIS);
        }
        return all <= active ? taskMillis : Math.round((double) taskMillis * active / all);
    }

    /** Returns the delay by the attempts that satisfy a condition. */
    public long delay(BiPredicate<TaskId, AttemptSpan> isWasted) {
        return delay(details.stream()
                .flatMap(step -> step.timeline().stream()
                        .filter(span -> isWasted.test(
                                new TaskId(new StepId(job.id(), step.number()), span.kind(), span.task()), span)))
                .mapToLong(AttemptSpan::runMillis)
                .sum());
    }

    /** Returns the time of the finished steps that had to run again. */
    public long undoneMillis() {
        Set<Integer> undone = StepViews.undoneSteps(job);
        return summaries().stream()
                .filter(step -> undone.contains(step.number()))
                .mapToLong(StepSummary::activeMillis)
                .sum();
    }

    /** Returns whether a delay is long enough to mention, both by itself and for this job. */
    public boolean isNotable(long millis) {
        return millis >= MIN_MILLIS && millis >= MIN_SHARE * unsuspendedMillis();
    }

    /** Returns findings on waiting, the slowest step, slow workers and garbage collection. */
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        boolean isCalm =
                job.counts().failed() + job.counts().lost() + job.taken().undone() == 0
                        && job.resume().equals(ResumeState.NONE);
        waitingMillis()
                .filter(this::isNotable)
                .ifPresent(millis -> findings.add(new Finding(
                        millis,
                        "No task ran for " + Phrases.duration(millis) + " of the job's "
                                + Phrases.duration(elapsedMillis()) + ": it waited for slots, JVMs or the masters"
                                + (isCalm ? "." : ", or after a failure or a pause."))));
        // A step is named after its main operator, which need not be its slow function.
        slowestLine().or(this::slowestStep).ifPresent(findings::add);
        new WorkerShares(details)
                .findings()
                .forEach(slow -> findings.add(new Finding(delay(slow.costMillis()), slow.text())));
        long runMillis = total(details, StageSummary.Measure.RUN_MILLIS);
        long gcMillis = total(details, StageSummary.Measure.GC_MILLIS);
        if (runMillis >= 2 * MIN_MILLIS && gcMillis >= MIN_SHARE * runMillis) {
            findings.add(new Finding(
                    delay(gcMillis),
                    "Garbage collection took " + Phrases.percent(gcMillis, runMillis)
                            + " of the time of the tasks. Keep less data in the job's functions, or give"
                            + " the executors more memory."));
        }
        return findings;
    }

    private static long total(List<StepDetails> details, StageSummary.Measure measure) {
        return details.stream()
                .flatMap(step -> step.stages().stream())
                .mapToLong(stage -> stage.of(measure).sum())
                .sum();
    }

    /** Returns the time of the finished tasks, of which that of the job's slow lines is a part. */
    public long taskMillis() {
        return Math.max(
                Math.max(job.taken().work().runMillis(), total(details, StageSummary.Measure.RUN_MILLIS)),
                job.slowLines().stream().mapToLong(SlowLine::millis).sum());
    }

    private Optional<Finding> slowestLine() {
        long all = taskMillis();
        return job.slowLines().stream()
                .findFirst()
                .filter(line -> line.millis() >= MIN_LINE_SHARE * all && isNotable(delay(line.millis())))
                .map(line -> new Finding(
                        delay(line.millis()),
                        "The slowest line is " + line.line() + ": tasks ran or waited there for "
                                + Phrases.duration(line.millis()) + ", which is " + Phrases.percent(line.millis(), all)
                                + " of their time."));
    }

    private Optional<Finding> slowestStep() {
        Set<Integer> undone = StepViews.undoneSteps(job);
        Collection<List<StepSummary>> byEntry = summaries().stream()
                .filter(step -> step.entry() > 0 && !undone.contains(step.number()))
                .collect(Collectors.groupingBy(StepSummary::entry, TreeMap::new, Collectors.toList()))
                .values();
        ToLongFunction<List<StepSummary>> millis = iterations ->
                iterations.stream().mapToLong(StepSummary::activeMillis).sum();
        long all = byEntry.stream().mapToLong(millis).sum();
        if (byEntry.size() < 2) {
            return Optional.empty();
        }
        List<StepSummary> slowest = Collections.max(byEntry, Comparator.comparingLong(millis));
        long own = millis.applyAsLong(slowest);
        long excess = own - (all - own) / (byEntry.size() - 1);
        int iterations = slowest.stream().mapToInt(StepSummary::iterations).sum();
        return Optional.of(new Finding(
                        excess,
                        "The slowest step" + (job.isEnded() ? "" : " so far") + " is "
                                + slowest.get(0).call()
                                + ": its tasks ran for " + Phrases.duration(own)
                                + (iterations > 1 ? " in " + iterations + " iterations" : "") + ", which is "
                                + Phrases.percent(own, elapsedMillis()) + " of the job's time."))
                .filter(finding -> isNotable(excess));
    }
}
