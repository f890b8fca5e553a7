package dev.jangada.master.text;

import dev.jangada.core.Limits;
import dev.jangada.core.cause.ChangeReason;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.cause.RetainedWork;
import dev.jangada.core.cause.SuspensionChange;
import dev.jangada.core.state.Job;
import dev.jangada.core.state.ResumePoint;
import java.util.ArrayList;
import java.util.List;

/** Describes what a suspended job keeps, and the answers to requests to resume it. Thread-safe. */
public final class ResumeText {

    private ResumeText() {}

    /** Describes all the finished work of a job, as in "the results of steps 1 to 3". */
    public static String finishedWork(Job job) {
        return of(ResumePoint.finishedWork(job));
    }

    /** Describes why a request was refused, or else which results the job keeps and what runs again. */
    public static String of(ResumeAnswer answer) {
        return switch (answer) {
            case ResumeAnswer.Accepted it -> accepted(it);
            case ResumeAnswer.Withdrawn _ -> "the request was withdrawn by pausing the job";
            case ResumeAnswer.CheckFailed it -> CauseText.DETAILED.of(it.cause());
            case ResumeAnswer.Incompatible it ->
                of(it.change())
                        + ", so old and new results do not fit together: omit --keep-results, or add --from-step "
                        + it.fromStep();
            case ResumeAnswer.StepNotKept it ->
                "the results that step " + it.step() + " reads are no longer kept: use --from-step " + it.fromStep();
            case ResumeAnswer.InputChanged it ->
                it.change() + ", but a job reads the files that existed at its start:"
                        + " add --from-step 1 to start again with the current files";
            case ResumeAnswer.TooManyChecks _ ->
                "a job may be resumed at most " + Limits.CHECKS_PER_JOB + " times: run it again";
        };
    }

    /** Continues a sentence that starts with the job. */
    static String of(SuspensionChange change, CauseText causes) {
        return switch (change) {
            case SuspensionChange.Paused _ -> "was paused";
            case SuspensionChange.Held it -> "failed and is held: " + causes.of(it.cause());
            case SuspensionChange.ResumeAnswered it ->
                (it.answer().isRefused() ? "was not resumed: " : "was resumed and keeps ") + of(it.answer());
            case SuspensionChange.JarsChanged it -> "changed its jars from " + it.from() + " to " + it.to();
        };
    }

    private static String of(ChangeReason change) {
        return switch (change) {
            case ChangeReason.Found it -> it.description();
            case ChangeReason.TooManySkips it -> "more than " + it.limit() + " records have been skipped";
            case ChangeReason.JoinSplitsHotKeys _ ->
                "a join splits hot keys, which a job that skips records does not do";
        };
    }

    private static String of(RetainedWork work) {
        List<String> kept = new ArrayList<>();
        if (work.steps() > 0) {
            kept.add(work.steps() == 1 ? "step 1" : "steps 1 to " + work.steps());
        }
        if (work.keptMaps() + work.keptReduces() > 0) {
            List<String> stages = new ArrayList<>();
            if (work.maps() > 0) {
                stages.add(work.keptMaps() + " of " + work.maps() + " map tasks");
            }
            if (work.reduces() > 0) {
                stages.add(work.keptReduces() + " of " + work.reduces() + " reduce tasks");
            }
            kept.add(String.join(" and ", stages) + " of step " + work.currentStep());
        }
        return kept.isEmpty() ? "no results" : "the results of " + String.join(", and of ", kept);
    }

    private static String accepted(ResumeAnswer.Accepted answer) {
        return of(answer.kept())
                + answer.ignoredChange()
                        .map(change -> ", although " + of(change) + ". The output may differ from that of a fresh run")
                        .orElse("")
                + answer.repetition().map(ResumeText::repetition).orElse("")
                + notice(answer.notice());
    }

    private static String notice(InputNotice notice) {
        if (!notice.change().isEmpty()) {
            return ". It lists its inputs again, because " + notice.change();
        }
        return notice.newerFiles() == 0
                ? ""
                : ". It leaves out " + notice.newerFiles() + (notice.newerFiles() == 1 ? " input file" : " input files")
                        + " that appeared after its start: --from-step 1 lists the inputs again";
    }

    private static String repetition(ResumeAnswer.Repetition again) {
        int first = again.firstStep();
        String steps = first == again.lastStep()
                ? "Step " + first + " runs"
                : "Steps " + first + " to " + again.lastStep() + " run";
        String gap = again.changedStep() > first
                ? ", and the results that step " + again.changedStep() + " reads are no longer kept"
                : "";
        long seconds = Math.max(1, again.repeatedMillis() / 1_000);
        String alternative = again.alternative()
                .map(kept -> "--keep-results would keep " + of(kept) + ", and save about "
                        + (seconds < 120 ? seconds + " s" : seconds / 60 + " min"))
                .orElse("Old and new results do not fit together, so --keep-results would be refused");
        return ". " + (again.isOfReduces() ? "The reduce tasks of step " + first + " run" : steps) + " again, because "
                + of(again.change()) + gap + ". " + alternative;
    }
}
