package dev.jangada.core;

import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.cause.RetainedWork;
import dev.jangada.core.cause.WorkerLoss;
import dev.jangada.core.command.Reply;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.journal.ClusterEvent;
import dev.jangada.core.plan.NextStep;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.ReduceLayout;
import dev.jangada.core.plan.ShuffleSize;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.progress.Checkpoint;
import dev.jangada.core.progress.JobCounts;
import dev.jangada.core.progress.StepsTaken;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.report.PoisonRecord;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.core.retry.RecordedFailure;
import dev.jangada.core.retry.RetryRestrictions;
import dev.jangada.core.spec.JobOrigin;
import dev.jangada.core.spec.JobSpec;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import dev.jangada.core.state.Worker;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/** Formats events, replies and job states for transcripts. */
final class TranscriptFormatter {
    private static final Set<String> FACT_PACKAGES =
            Set.of(Cause.class.getPackageName(), ClusterEvent.class.getPackageName());

    private TranscriptFormatter() {}

    /** Returns the record's name in kebab case, followed by its values. */
    static String tell(Record what) {
        StringJoiner line = new StringJoiner(" ").add(kebab(what.getClass().getSimpleName()));
        for (RecordComponent component : what.getClass().getRecordComponents()) {
            try {
                Object value = component.getAccessor().invoke(what);
                String told = value instanceof Boolean isSo ? claim(component.getName(), isSo) : value(value);
                if (!told.isEmpty() && !(component.getName().equals("checksum") && told.equals("0"))) {
                    line.add(told);
                }
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(e.getMessage(), e);
            }
        }
        return line.toString();
    }

    /** Returns the name of a flag, such as {@code speculative}, if it is set. Otherwise returns an empty string. */
    private static String claim(String name, boolean isSo) {
        return isSo ? kebab(name.replaceFirst("^is", "")) : "";
    }

    static String tell(Reply reply) {
        if (reply instanceof Reply.Refused refused) {
            return "= refused " + refused.code() + ": " + refused.message();
        }
        return "= " + tell((Record) reply);
    }

    private static String value(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.isEmpty() ? "" : value(optional.get());
        }
        if (value instanceof AttemptStatistics ran) {
            return ran.equals(AttemptStatistics.NONE)
                    ? ""
                    : "ran " + ran.runMillis() + " ms" + (ran.hotKey().isEmpty() ? "" : ", hot key " + ran.hotKey());
        }
        if (value instanceof ClusterEvent event) {
            return (event.kind() + " " + event.subject()).strip() + ": " + tell((Record) event);
        }
        if (value instanceof JobSpec spec) {
            return "'" + spec.name() + "' to "
                    + spec.output().map(JobSpec.Output::describe).orElse("nowhere")
                    + (spec.origin().equals(JobOrigin.NONE)
                            ? ""
                            : " of " + spec.origin().submitter() + " "
                                    + spec.origin().labels())
                    + (spec.origin().principal().isEmpty()
                            ? ""
                            : " as " + spec.origin().principal())
                    + (spec.origin().isOperator() ? " (operator)" : "");
        }
        if (value instanceof ResumeRequest request) {
            return request.token();
        }
        if (value instanceof PoisonRecord record) {
            return record.position() + " '" + record.where() + "'";
        }
        if (value instanceof FailureCause failureCause) {
            return value(failureCause.reason()) + (failureCause.isOutcomeUnknown() ? " outcome-unknown" : "");
        }
        if (value instanceof RecordedFailure failure) {
            return failure.kind() + " " + value(failure.cause())
                    + failure.record().map(record -> " at " + value(record)).orElse("");
        }
        if (value instanceof Record fact
                && FACT_PACKAGES.contains(fact.getClass().getPackageName())) {
            return valueOfFact(fact);
        }
        if (value instanceof WorkerProfile profile) {
            return "slots=" + profile.slots() + " at " + profile.address()
                    + (profile.isPreemptible() ? " preemptible" : "");
        }
        return valueOfWork(value);
    }

    /** The most common facts have short forms, which keep the transcripts readable. */
    private static String valueOfFact(Record fact) {
        if (fact.equals(AssignmentReason.MAX_FREE_SLOTS)) {
            return "free";
        }
        if (fact.equals(InputNotice.NONE)) {
            return "";
        }
        if (fact instanceof WorkerLoss loss) {
            return loss.kind().name();
        }
        if (fact instanceof Cause.Failed failed) {
            return "'" + failed.error() + "'";
        }
        if (fact instanceof RetainedWork kept) {
            return "(keeps " + kept.steps() + " steps, and of step " + kept.currentStep() + " maps " + kept.keptMaps()
                    + "/" + kept.maps() + " reduces " + kept.keptReduces() + "/" + kept.reduces() + ")";
        }
        return "(" + tell(fact) + ")";
    }

    private static String valueOfWork(Object value) {
        if (value instanceof PlanSummary plan) {
            return "maps=" + plan.maps() + " reduces=" + plan.reduces()
                    + (plan.deterministic() ? "" : " not deterministic") + (plan.publishes() ? "" : " not published")
                    + (plan.sizing().isPresent() ? " adaptive" : "") + (plan.isTentative() ? " tentative" : "");
        }
        if (value instanceof ShuffleSize size) {
            return size.equals(ShuffleSize.NONE) ? "" : "measured " + (size.bytes() >> 20) + " MiB";
        }
        if (value instanceof ReduceLayout layout) {
            return layout.tasks() + " tasks for " + layout.ranges() + " ranges, split " + layout.splits();
        }
        if (value instanceof NextStep next) {
            return "then from " + next.from() + (next.keeps().isEmpty() ? "" : " keeping " + value(next.keeps()));
        }
        if (value instanceof StepSpec step) {
            String from =
                    step.from().size() == 0 ? "the beginning" : step.from().toString();
            return step.id() + " from " + from + " reading " + value(step.reads())
                    + (step.stored().isEmpty() ? "" : " and of the checkpoint " + value(step.stored()));
        }
        if (value instanceof Checkpoint to) {
            return "after " + to.steps() + " steps, from " + to.from() + " with " + value(to.ids()) + ", counters "
                    + to.counters().values() + ", of the last step "
                    + to.lastCounters().values();
        }
        if (value instanceof CounterSet set) {
            return set.values().isEmpty() ? "" : set.values().toString();
        }
        if (value instanceof PartMetadata part) {
            return part.name();
        }
        if (value instanceof List<?> list) {
            StringJoiner items = new StringJoiner(" ", "[", "]");
            list.forEach(item -> items.add(value(item)));
            return items.toString();
        }
        if (value instanceof AttemptResult.Checked checked) {
            return "(checked, " + checked.changes().size() + " changes)";
        }
        if (value instanceof AttemptResult result) {
            return "(" + tell((Record) result) + ")";
        }
        if (value instanceof String text) {
            return text.indexOf(' ') >= 0 ? "'" + text + "'" : text;
        }
        return String.valueOf(value);
    }

    private static String kebab(String name) {
        return name.replaceAll("([a-z])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
    }

    /** Formats a step in a few lines. The first step is shown together with its job. */
    static List<String> show(Step step) {
        Job job = step.job();
        boolean withJob = step.id().isFirst();
        JobCounts counts = withJob ? job.counts() : step.counts();
        List<String> lines = new ArrayList<>();
        lines.add(step + " " + (withJob ? job.state() : step.state()) + " outputs at version "
                + step.mapOutputsVersion() + ", attempts " + counts.started() + " failed " + counts.failed() + " lost "
                + counts.lost() + " live " + counts.live() + ", failovers " + job.failovers());
        job.failureCause().ifPresent(failureCause -> lines.add("  because " + value(failureCause)));
        for (Stage stage : job.allStages()) {
            if (stage.step().equals(step.id())) {
                lines.add(show(stage));
            }
        }
        CounterSet counters = withJob ? job.counters() : step.counters();
        if (!counters.values().isEmpty()) {
            lines.add("  counters " + counters.values());
        }
        StepsTaken taken = job.taken();
        if (withJob && taken.last() > 1) {
            lines.add("  counts since step " + taken.since() + ", last " + taken.last()
                    + (taken.undone() == 0 ? "" : ", undone " + taken.undone()));
        }
        if (step.isResultNeeded()) {
            lines.add("  its result is kept");
        }
        return lines;
    }

    private static String show(Stage stage) {
        StringJoiner line = new StringJoiner(" ");
        line.add("  " + stage.kind());
        for (int i = 0; i < stage.size(); i++) {
            String attempts = stage.task(i)
                    .map(task -> attempts(task.attempts()) + caution(task.restrictions()))
                    .orElse("");
            line.add(stage.state(i) + attempts);
        }
        return line.toString();
    }

    private static String caution(RetryRestrictions restrictions) {
        return (restrictions.runsAlone() ? " alone" : "")
                + (restrictions.skips().isEmpty() ? "" : " skips " + value(restrictions.skips()));
    }

    private static String attempts(List<Attempt> attempts) {
        StringJoiner told = new StringJoiner(" ", "(", ")");
        attempts.forEach(attempt -> told.add(attempt.state() + "@" + attempt.worker()));
        return told.toString();
    }

    static List<String> workers(ClusterState state) {
        List<String> lines = new ArrayList<>();
        for (Worker worker : state.workers()) {
            lines.add(worker + " " + worker.state() + " attempts "
                    + worker.live().size() + " needed outputs " + worker.neededOutputs()
                    + worker.loss().map(loss -> ": " + value(loss)).orElse(""));
        }
        return lines;
    }

    static List<String> history(Job job) {
        List<String> lines = new ArrayList<>();
        for (HistoryEntry entry : job.history()) {
            lines.add("  " + entry.timeMillis() + " term " + entry.term() + " " + tell((Record) entry.event()));
        }
        return lines;
    }

    static List<String> journal(ClusterState state) {
        return state.journal().entries().values().stream()
                .map(entry -> "  " + entry.sequence() + " at " + entry.timeMillis() + " " + value(entry.event()))
                .toList();
    }

    static List<String> usage(ClusterState state) {
        return state.usage().rows().stream()
                .map(row -> "  hour " + row.hour() + " " + tell(row.account()) + ": " + row.slotMillis() + " ms, last "
                        + row.lastJob())
                .toList();
    }
}
