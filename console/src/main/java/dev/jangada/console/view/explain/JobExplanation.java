package dev.jangada.console.view.explain;

import dev.jangada.console.view.StepsView;
import dev.jangada.console.view.diagnosis.ConnectivityProblems;
import dev.jangada.console.view.diagnosis.EngineNotices;
import dev.jangada.console.view.diagnosis.JobDiagnosis;
import dev.jangada.console.view.diagnosis.Skew;
import dev.jangada.console.view.diagnosis.WaitReasons;
import dev.jangada.core.command.StepLabel;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Task;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.StepViews;
import dev.jangada.protocol.v1.AttemptInfo;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.StageDistribution;
import dev.jangada.protocol.v1.TaskInfo;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the response to {@code jobs explain}: a job's history, its unfinished or retried tasks, and findings derived
 * from them.
 */
public final class JobExplanation {
    private static final int TASKS_SHOWN = 1_000;
    private static final int STRATEGIES_SHOWN = 20;
    private static final int JOINS_SHOWN = 3;

    private JobExplanation() {}

    /**
     * Explains {@code job}, with times of day in {@code zone}. On a follower, {@code soft} is {@link SoftState#none()}.
     */
    public static ExplainJobResponse.Builder of(
            Job job, ClusterState state, SoftState soft, ZoneId zone, long nowMillis) {
        ExplainJobResponse.Builder explanation =
                ExplainJobResponse.newBuilder().setJob(JobView.details(job, state, soft));
        job.history().forEach(entry -> explanation.addHistory(HistoryText.of(entry)));
        job.allStages().forEach(stage -> addTasks(stage, explanation));
        WaitReasons waiting = new WaitReasons(state, soft, nowMillis);
        List<StageDistribution> spreads = Skew.of(job);
        StepsView steps = new StepsView(job, nowMillis);
        return explanation
                .setSummary(JobDiagnosis.of(job, state, soft, waiting))
                .addAllDistributions(spreads)
                .addAllSteps(steps.times())
                .addAllInsights(steps.insights())
                .addAllWaiting(waiting.reasons(job))
                .addAllFindings(ConnectivityProblems.findings(job, state, soft))
                .addAllFindings(adaptations(job))
                .addAllFindings(joinStrategies(job))
                .addAllFindings(spreads.stream()
                        .filter(StageDistribution::getSkewed)
                        .map(StageDistribution::getMessage)
                        .toList())
                .addAllFindings(new JobFindings(job, state, soft.availability(), zone).all())
                .addAllFindings(EngineNotices.of(StepViews.stages(job), soft))
                .addAllFindings(waiting.reasons(job));
    }

    /** Returns the changes that the job made to its plan because of the size of its data. */
    private static List<String> adaptations(Job job) {
        List<String> findings = new ArrayList<>();
        if (job.hasOutgrownOneTask()) {
            findings.add("The job began in one task because its input is small. Its data grew, so it started again"
                    + " with separate tasks for each step.");
        }
        job.history().stream()
                .filter(entry -> entry.event() instanceof JobHistoryEvent.JoinSplit)
                .limit(JOINS_SHOWN)
                .forEach(entry -> findings.add(HistoryText.of(entry).getText()));
        return findings;
    }

    /** Returns how each join was run and why. A join in a loop appears once, as it ran in the first iteration. */
    private static List<String> joinStrategies(Job job) {
        List<StepLabel> labels = new ArrayList<>();
        for (var entry : job.history()) {
            if (entry.event() instanceof JobHistoryEvent.StepBegan began) {
                began.done().ifPresent(labels::add);
            }
        }
        job.currentStep().label().ifPresent(labels::add);
        return labels.stream()
                .filter(label -> label.iteration() <= 1)
                .flatMap(label -> label.joins().stream())
                .distinct()
                .limit(STRATEGIES_SHOWN)
                .toList();
    }

    private static void addTasks(Stage stage, ExplainJobResponse.Builder explanation) {
        for (int i = 0; i < stage.size() && explanation.getTasksCount() < TASKS_SHOWN; i++) {
            boolean isPlain = stage.state(i) == TaskState.COMMITTED
                    && stage.task(i).map(Task::started).orElse(0) <= 1;
            if (!isPlain) {
                explanation.addTasks(task(stage, i));
            }
        }
    }

    private static TaskInfo task(Stage stage, int index) {
        TaskInfo.Builder info = TaskInfo.newBuilder()
                .setStage(IdCodec.encode(stage.kind()))
                .setIndex(index)
                .setState(stage.state(index).name())
                .setStep(stage.step().value());
        stage.task(index).ifPresent(task -> task.attempts().forEach(attempt -> info.addAttempts(attempt(attempt))));
        return info.build();
    }

    private static AttemptInfo attempt(Attempt attempt) {
        return AttemptInfo.newBuilder()
                .setAttempt(IdCodec.encode(attempt.id()))
                .setState(attempt.state().name())
                .setWorker(IdCodec.encode(attempt.worker()))
                .setTerm(attempt.term())
                .setAssignedAtMillis(attempt.assignedMillis())
                .setStartedAtMillis(attempt.startedMillis())
                .setEndedAtMillis(attempt.endedMillis())
                .setReason(attempt.reason())
                .setEndReason(attempt.endReason())
                .build();
    }
}
