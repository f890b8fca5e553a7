package dev.jangada.core.state;

import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.command.AttemptResult.Checked.Change;
import dev.jangada.core.command.ResumeRequest;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.summary.StepDetails;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the finished work that a resumed job keeps. It is valid until the job changes. Its texts are part of the state
 * hash.
 *
 * <p>The job keeps nothing that a change affects, so its output is that of a fresh run. Otherwise:
 *
 * <ol>
 *   <li>Five map tasks sum an amount in dollars, and the sixth fails.
 *   <li>The job is resumed with code that sums it in cents.
 *   <li>The job succeeds, and its totals mix both units.
 * </ol>
 *
 * <p>A request to keep results overrules this, unless old and new results cannot fit together.
 */
public final class ResumeChoice {
    private final Job job;
    private final boolean keepsResults;
    /** The position of the job if nothing had changed. */
    private final ResumePoint wanted;
    /** The changes that affect the earliest work come first. */
    private final List<Change> changes;

    public ResumeChoice(Job job, ResumeRequest request, ResumePoint asked, List<Change> found) {
        Step step = job.currentStep();
        this.job = job;
        this.keepsResults = request.keepsResults();
        // Committed reduces may have read a map output that is lost, and that may now come out different.
        this.wanted =
                step.state() == StepState.RUNNING && !step.isCommitted(TaskKind.MAP) ? asked.withoutReduces() : asked;
        this.changes = new ArrayList<>(found);
        request.skippableRecords().flatMap(limit -> ofSkipping(job, limit)).ifPresent(changes::add);
        changes.sort(Comparator.comparingInt(Change::step).thenComparing(Change::isOfReduces));
    }

    /** Returns the effect of a new limit on skipped records. */
    private static Optional<Change> ofSkipping(Job job, int limit) {
        Step step = job.currentStep();
        if (job.taken().skips() + step.skips() > limit) {
            int first = job.taken().skips() > limit ? 1 : job.position();
            return Optional.of(new Change(first, false, false, "more than " + limit + " records have been skipped"));
        }
        boolean hasSplit = job.summaries().details().stream().anyMatch(StepDetails::splitsHotKeys);
        boolean maySplit = step.plan()
                        .flatMap(plan -> plan.sizing())
                        .filter(sizing -> sizing.probeOutputs() > 0)
                        .isPresent()
                && step.shuffle()
                        .layout()
                        .filter(layout -> layout.splits().isEmpty())
                        .isEmpty();
        return Optional.of(new Change(
                        hasSplit ? 1 : job.position(),
                        false,
                        false,
                        "a join splits hot keys, which a job that skips records does not do"))
                .filter(change -> (hasSplit || maySplit)
                        && limit > 0
                        && job.spec().options().skippableRecords() == 0);
    }

    /** Returns the position from which the job continues. */
    public ResumePoint point() {
        ResumePoint point = wanted;
        for (Change change : changes) {
            if (change.isIncompatible() || !keepsResults) {
                point = point.without(job, change);
            }
        }
        return point;
    }

    /** Returns why the request is refused, if it asks to keep results that do not fit. */
    public Optional<String> refusal() {
        return firstLoss(true)
                .filter(change -> keepsResults)
                .map(change ->
                        reason(change) + ", so old and new results do not fit together: omit --keep-results, or add"
                                + " --from-step " + (wanted.without(job, change).keptSteps() + 1));
    }

    /** Returns the earliest change that affects finished work. */
    private Optional<Change> firstLoss(boolean mustBeIncompatible) {
        return changes.stream()
                .filter(change -> change.isIncompatible() || !mustBeIncompatible)
                .filter(change -> wanted.without(job, change).keepsLessThan(job, wanted))
                .findFirst();
    }

    /** Returns what follows the description of the kept work: what runs again and why, and what could be saved. */
    public String explain() {
        ResumePoint point = point();
        Optional<Change> cause = firstLoss(false);
        if (cause.isEmpty()) {
            return "";
        } else if (keepsResults) {
            return ", although " + reason(cause.get()) + ". The output may differ from that of a fresh run";
        }
        int first = point.keptSteps() + 1;
        String repeated = point.keepsCurrentStep()
                ? "The reduce tasks of step " + first + " run"
                : first == job.position()
                        ? "Step " + first + " runs"
                        : "Steps " + first + " to " + job.position() + " run";
        String gap = cause.get().step() > first
                ? ", and the results that step " + cause.get().step() + " reads are no longer kept"
                : "";
        long seconds = Math.max(1, point.millisUntil(job, wanted) / 1_000);
        String alternative = firstLoss(true).isPresent()
                ? "Old and new results do not fit together, so --keep-results would be refused"
                : "--keep-results would keep " + wanted.describe(job) + ", and save about "
                        + (seconds < 120 ? seconds + " s" : seconds / 60 + " min");
        return ". " + repeated + " again, because " + reason(cause.get()) + gap + ". " + alternative;
    }

    private static String reason(Change change) {
        return Limits.truncate(change.reason(), Limits.REASON_LENGTH);
    }
}
