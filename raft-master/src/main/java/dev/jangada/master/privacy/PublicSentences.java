package dev.jangada.master.privacy;

import com.google.protobuf.Message;
import dev.jangada.core.InvariantViolation;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.master.text.CauseText;
import dev.jangada.master.text.HistoryText;
import dev.jangada.master.text.JournalText;
import dev.jangada.master.text.Phrases;
import dev.jangada.master.text.ResumeText;
import dev.jangada.protocol.v1.AttemptInfo;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.ExplainJobResponse;
import dev.jangada.protocol.v1.HistoryEntry;
import dev.jangada.protocol.v1.JobInfo;
import dev.jangada.protocol.v1.Problem;
import dev.jangada.protocol.v1.ResumeOutcome;
import dev.jangada.protocol.v1.StageDistribution;
import java.util.Locale;
import java.util.Set;

/** Writes the sentences of a message again, from the fields that {@link Redaction} has left in it. */
final class PublicSentences {
    /** The problems of a job that quote nothing of it. An empty kind is the report that there is no problem. */
    private static final Set<String> PUBLIC_PROBLEMS = Set.of("", "JOB_WAITING", "TASK_SUSPECTED");

    private PublicSentences() {}

    static void addTo(Message.Builder message) {
        try {
            switch (message) {
                case JobInfo.Builder job when job.hasFailure() -> addFailure(job);
                case ResumeOutcome.Builder it ->
                    it.setMessage(ResumeText.of(Codecs.RESUME_ANSWER.decode(it.getAnswer())));
                case AttemptInfo.Builder it
                when it.hasEndCause() -> it.setEndReason(CauseText.DETAILED.of(Codecs.CAUSE.decode(it.getEndCause())));
                case HistoryEntry.Builder it -> it.setText(history(it));
                case EventInfo.Builder it -> it.setText(event(it));
                case StageDistribution.Builder it -> it.setMessage(it.getSkewed() ? skew(it) : "");
                case ExplainJobResponse.Builder it -> addFindings(it);
                default -> {}
            }
        } catch (MalformedMessageException e) {
            throw new InvariantViolation("a fact lacks a public field: " + e.getMessage());
        }
    }

    private static void addFailure(JobInfo.Builder job) throws MalformedMessageException {
        var cause = Codecs.FAILURE_CAUSE.decode(job.getFailure());
        job.setReason(CauseText.reason(cause));
    }

    private static String history(HistoryEntry.Builder entry) throws MalformedMessageException {
        var event = Codecs.HISTORY_EVENT.decode(entry.getFact());
        return HistoryText.of(new dev.jangada.core.event.HistoryEntry(0, 0, 0, event))
                .getText();
    }

    private static String event(EventInfo.Builder event) throws MalformedMessageException {
        return event.getFact().getObserved().hasProblemBegan()
                ? problem(event.getKind(), event.getSubject())
                : JournalText.of(Codecs.CLUSTER_EVENT.decode(event.getFact()));
    }

    private static String skew(StageDistribution.Builder stage) {
        return "The " + stage.getStage().name().toLowerCase(Locale.ROOT) + " stage of step " + stage.getStep()
                + " is skewed: its longest task took " + Phrases.duration(stage.getLongestMillis())
                + ", and its largest read " + Phrases.count(stage.getMaxRecords(), "record") + ".";
    }

    private static void addFindings(ExplainJobResponse.Builder explanation) {
        explanation.getDistributionsList().stream()
                .filter(StageDistribution::getSkewed)
                .limit(3)
                .forEach(stage -> explanation.addFindings(stage.getMessage()));
        if (explanation.getSummary().getKind().equals("JOB_FAILED")) {
            JobInfo job = explanation.getJob();
            explanation
                    .getSummaryBuilder()
                    .setMessage(job.getId() + " failed: " + Phrases.sentence(job.getReason()))
                    .clearRemedy()
                    .clearCommand();
        }
    }

    /** Returns whether the text of a problem may quote a job. */
    static boolean mayQuoteJob(String kind, String subject) {
        return subject.startsWith("job/") ? !PUBLIC_PROBLEMS.contains(kind) : kind.equals("WORKER_EXCLUDED");
    }

    /** Returns a problem without what it quotes. */
    static Problem of(Problem problem) {
        Problem.Builder shown = problem.toBuilder().setMessage(problem(problem.getKind(), problem.getSubject()));
        String[] subject = problem.getSubject().split("/", 2);
        return (subject[0].equals("job")
                        ? shown.setRemedy("To see in which step:").setCommand("jangada jobs explain " + subject[1])
                        : shown)
                .build();
    }

    private static String problem(String kind, String subject) {
        String id = subject.substring(subject.indexOf('/') + 1);
        return switch (kind) {
            case "JOB_FAILED" -> id + " has failed.";
            case "JOB_SKEWED" -> id + " has a hot key.";
            case "JOB_STALLED" -> id + " makes no progress, because its attempts fail or are lost.";
            case "WORKER_EXCLUDED" -> "Worker " + id + " is excluded, because tasks fail on it and succeed elsewhere.";
            default -> id + " has a problem, which is shown only to its submitter and to operators.";
        };
    }
}
