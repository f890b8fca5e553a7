package dev.jangada.core.policy;

import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.cause.ReleaseReason;
import dev.jangada.core.command.Command;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.policy.link.LinkSpeeds;
import dev.jangada.core.progress.FinishedWork;
import dev.jangada.core.report.FetchErrorKind;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.HeldOutputs;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.StepResult;
import dev.jangada.core.state.Worker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a job from waiting for a worker with a slow link. It gives up the outputs there if the other workers can
 * compute them in less than half the time of their transfer, and restarts the reduce attempts that fetch across the
 * link. It never exhausts a budget. An instance serves one job in one call.
 */
public final class SlowLinkRecovery {
    /** A smaller gain is not worth the repeated work. */
    private static final long MIN_GAIN_MILLIS = 5_000;

    private final ClusterState state;
    private final Job job;
    private final Map<WorkerId, Integer> slow;
    private final AttemptActivity.Source activity;
    private final List<Attempt> live = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private int fastSlots;

    private SlowLinkRecovery(ClusterState state, Job job, Exclusion exclusion, AttemptActivity.Source activity) {
        this.state = state;
        this.job = job;
        this.slow = exclusion.availability().slowLinks();
        this.activity = activity;
        for (Worker worker : state.workers()) {
            worker.liveById().stream()
                    .filter(attempt -> attempt.id().task().job().equals(job.id()))
                    .forEach(live::add);
            boolean isFast = exclusion.availability().getsTasks(worker)
                    && !slow.containsKey(worker.id())
                    && exclusion.from(job.id(), worker.id()).isEmpty();
            fastSlots += isFast ? worker.profile().slots() : 0;
        }
    }

    /** Returns the commands to propose, in order. */
    public static List<Command> commands(ClusterState state, Exclusion exclusion, AttemptActivity.Source activity) {
        return exclusion.availability().slowLinks().isEmpty()
                ? List.of()
                : state.liveJobs().stream()
                        .filter(job -> job.counts().live() > 0)
                        .flatMap(job -> new SlowLinkRecovery(state, job, exclusion, activity).decide().stream())
                        .toList();
    }

    private List<Command> decide() {
        if (fastSlots == 0) {
            return commands;
        }
        slow.keySet().stream()
                .flatMap(id -> state.worker(id).stream())
                .forEach(holder -> job.steps().forEach(step -> giveUpOutputs(holder, step)));
        // An attempt finishes the fetches that it has begun, even if the outputs are lost.
        boolean restartsAll = !commands.isEmpty();
        live.stream()
                .filter(attempt ->
                        restartsAll || (slow.containsKey(attempt.worker().worker()) && !Availability.isQueued(attempt)))
                .filter(attempt -> isFetching(attempt) && Availability.isWithinLossBudget(state, attempt))
                .forEach(attempt -> commands.add(new Command.ReleaseAttempt(
                        attempt.id(), attempt.worker(), new ReleaseReason.InputBehindSlowLink())));
        return commands;
    }

    private void giveUpOutputs(Worker holder, Step step) {
        boolean isResult =
                step.isResultNeeded() && job.currentStep().spec().reads().contains(step.id());
        HeldOutputs outputs = holder.outputs(step.id(), isResult ? StepResult.producerKind(step) : TaskKind.MAP);
        Optional<Attempt> reader = live.stream()
                .filter(attempt -> isResult ? attempt.task().kind() == TaskKind.MAP : isFetching(attempt))
                .findFirst();
        if (outputs.size() == 0 || reader.isEmpty() || !(isResult || step.equals(job.currentStep()))) {
            return;
        }
        double bytes = outputs.bytes() * (isResult ? unread(step) : unfetched(step));
        double fetchMillis = bytes * Byte.SIZE / slow.getOrDefault(holder.id(), LinkSpeeds.FAST);
        // A lost result rolls the job back, at worst to its beginning.
        double computeMillis =
                isResult ? job.currentStep().beganMillis() - job.startedMillis() : computeMillis(step, outputs);
        if (fetchMillis <= 2 * computeMillis + MIN_GAIN_MILLIS) {
            return;
        }
        int losses = isResult
                ? job.taken().undone()
                : outputs.stream()
                        .mapToInt(output -> output.task().losses())
                        .max()
                        .orElse(0);
        if (losses + 1 < job.spec().options().lossBudget()) {
            commands.add(new Command.ReportOutputLost(
                    reader.get().id(),
                    reader.get().worker(),
                    outputs.stream()
                            .map(Attempt::id)
                            .min(Comparator.naturalOrder())
                            .orElseThrow(),
                    FetchErrorKind.SLOW_LINK,
                    "",
                    Math.round(fetchMillis)));
        }
    }

    private boolean isFetching(Attempt attempt) {
        return attempt.task().kind() == TaskKind.REDUCE
                && !attempt.holdsCommitRight()
                && activity.of(attempt.id())
                        .filter(AttemptActivity::isInFetchPhase)
                        .isPresent();
    }

    /** Returns the share of a step's map outputs that its reduce tasks have not fetched yet. */
    private double unfetched(Step step) {
        Stage reduces = step.stage(TaskKind.REDUCE).orElseThrow();
        long fetching = live.stream()
                .filter(this::isFetching)
                .map(Attempt::task)
                .distinct()
                .count();
        return (double) (fetching + reduces.count(TaskState.READY) + reduces.count(TaskState.BLOCKED)) / reduces.size();
    }

    /** Returns the share of an earlier step's result that is still to be read. */
    private double unread(Step result) {
        Step current = job.currentStep();
        Stage maps = current.stage(TaskKind.MAP).orElseThrow();
        boolean isKept = current.next()
                .filter(next -> next.keeps().contains(result.id()))
                .isPresent();
        return isKept ? 1 : 1 - (double) maps.count(TaskState.COMMITTED) / maps.size();
    }

    /** Estimates the time to compute map outputs again. The slow link may have lengthened their own run times. */
    private double computeMillis(Step step, HeldOutputs outputs) {
        double own = (double) outputs.runMillis() / outputs.size();
        FinishedWork others = fastWork(step, TaskKind.MAP);
        double maps = Math.min(own, others.tasks() > 0 ? (double) others.runMillis() / others.tasks() : own)
                * Math.ceil((double) outputs.size() / fastSlots);
        // If the maps may write other data the second time, the finished reduce tasks run again too.
        return maps
                + (step.isDeterministic()
                        ? 0
                        : (double) fastWork(step, TaskKind.REDUCE).runMillis() / fastSlots);
    }

    /** Returns the tasks that workers with a fast link have committed. */
    private FinishedWork fastWork(Step step, TaskKind kind) {
        return step.stage(kind).orElseThrow().totals().committedOn(worker -> !slow.containsKey(worker.worker()));
    }
}
