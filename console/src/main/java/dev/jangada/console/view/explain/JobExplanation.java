package dev.jangada.console.view.explain;

import dev.jangada.common.CacheReport;
import dev.jangada.console.view.Finding;
import dev.jangada.console.view.StepsView;
import dev.jangada.console.view.diagnosis.ConnectivityProblems;
import dev.jangada.console.view.diagnosis.EngineNotices;
import dev.jangada.console.view.diagnosis.JobDiagnosis;
import dev.jangada.console.view.diagnosis.Skew;
import dev.jangada.console.view.diagnosis.WaitReasons;
import dev.jangada.console.view.runs.RunHistory;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.master.leader.SoftState;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.HistoryText;
import dev.jangada.master.view.JobView;
import dev.jangada.master.view.StepViews;
import dev.jangada.protocol.v1.AttemptInfo;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.StageDistribution;
import dev.jangada.protocol.v1.TaskInfo;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the response to {@code jobs explain}: a job's history, its unfinished or retried tasks, and findings derived
 * from them.
 */
public final class JobExplanation {
    private static final int TASKS_SHOWN = 1_000;
    private static final int FINDINGS_SHOWN = 3;
    private static final int MINOR_FINDINGS_SHOWN = 50;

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
        List<String> reasons = waiting.reasons(job);

        List<Finding> findings = new ArrayList<>(new JobFindings(job, state, soft.availability(), zone, steps).all());
        ConnectivityProblems.findings(job, state, soft).forEach(text -> findings.add(Finding.urgent(text)));
        EngineNotices.of(StepViews.stages(job), state, soft).stream()
                .limit(1)
                .forEach(text -> findings.add(Finding.urgent(text)));
        if (!reasons.isEmpty()) { // It is normal that tasks wait while others run.
            String text = String.join(" ", reasons);
            findings.add(job.counts().live() == 0 ? Finding.urgent(text) : new Finding(0, text));
        }
        findings.addAll(steps.findings());
        spreads.stream().filter(StageDistribution::getSkewed).map(Skew::finding).forEach(findings::add);
        findings.sort(Comparator.comparingLong(Finding::costMillis).reversed());
        findings.stream().limit(FINDINGS_SHOWN).forEach(finding -> explanation.addFindings(finding.text()));
        cacheFinding(job.counters().values()).ifPresent(explanation::addFindings);
        findings.stream()
                .skip(FINDINGS_SHOWN)
                .limit(MINOR_FINDINGS_SHOWN)
                .forEach(finding -> explanation.addMinorFindings(finding.text()));
        steps.waitingMillis().ifPresent(explanation::setWaitingMillis);
        RunHistory.of(job, state).ifPresent(explanation::setComparison);
        return explanation
                .setSummary(JobDiagnosis.of(job, state, soft, waiting))
                .addAllDistributions(spreads)
                .addAllSteps(steps.times())
                .addAllWaiting(reasons);
    }

    /** A job with a cache always reports on it, because an unexpected miss costs time that no other finding shows. */
    private static Optional<String> cacheFinding(Map<String, Long> counters) {
        List<String> sentences = new ArrayList<>();
        CacheReport.summary(counters).ifPresent(summary -> sentences.add("The cache had " + summary + "."));
        CacheReport.warnings(counters).forEach(warning -> sentences.add("Warning: " + warning + "."));
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    private static void addTasks(Stage stage, ExplainJobResponse.Builder explanation) {
        stage.unfinishedOrRetried()
                .limit(TASKS_SHOWN - explanation.getTasksCount())
                .forEach(index -> explanation.addTasks(task(stage, index)));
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
        AttemptInfo.Builder info = AttemptInfo.newBuilder()
                .setAttempt(IdCodec.encode(attempt.id()))
                .setState(attempt.state().name())
                .setWorker(IdCodec.encode(attempt.worker()))
                .setTerm(attempt.term())
                .setAssignedAtMillis(attempt.assignedMillis())
                .setStartedAtMillis(attempt.startedMillis())
                .setEndedAtMillis(attempt.endedMillis())
                .setReason(CauseText.DETAILED.of(attempt.reason()))
                .setAssignment(Codecs.ASSIGNMENT_REASON.encode(attempt.reason()))
                .setEndReason(CauseText.DETAILED.endOf(attempt));
        attempt.endCause().map(Codecs.CAUSE::encode).ifPresent(info::setEndCause);
        return info.build();
    }
}
