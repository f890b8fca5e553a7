package dev.jangada.core.state;

import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.ChangeReason;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.cause.ResumeAnswer;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptResult.Checked.Change;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.core.summary.StepDetails;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the finished work that a resumed job keeps. It is valid until the job changes.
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
    private final String caveat;
    /** The position of the job if nothing had changed. */
    private final ResumePoint wanted;
    /** The changes that affect the earliest work come first. */
    private final List<Change> changes = new ArrayList<>();

    /** The effect of a new limit on skipped records, which is one of the changes. The core finds it itself. */
    private final Optional<Skipping> skipping;

    private record Skipping(Change change, ChangeReason reason) {
        Skipping(int step, ChangeReason reason) {
            this(new Change(step, false, false, ""), reason);
        }
    }

    public ResumeChoice(Job job, ResumeRequest request, ResumePoint asked, AttemptResult.Checked found) {
        Step step = job.currentStep();
        this.job = job;
        this.keepsResults = request.keepsResults();
        // Committed reduces may have read a map output that is lost, and that may now come out different.
        this.wanted =
                step.state() == StepState.RUNNING && !step.isCommitted(TaskKind.MAP) ? asked.withoutReduces() : asked;
        this.skipping = request.skippableRecords().flatMap(limit -> ofSkipping(job, limit));
        this.caveat = found.caveat();
        changes.addAll(found.changes());
        skipping.map(Skipping::change).ifPresent(changes::add);
        changes.sort(Comparator.comparingInt(Change::step).thenComparing(Change::isOfReduces));
    }

    /** Returns the effect of a new limit on skipped records. */
    private static Optional<Skipping> ofSkipping(Job job, int limit) {
        Step step = job.currentStep();
        if (job.taken().skips() + step.skips() > limit) {
            int first = job.taken().skips() > limit ? 1 : job.position();
            return Optional.of(new Skipping(first, new ChangeReason.TooManySkips(limit)));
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
        return Optional.of(new Skipping(hasSplit ? 1 : job.position(), new ChangeReason.JoinSplitsHotKeys()))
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
    public Optional<ResumeAnswer> refusal() {
        return firstLoss(true)
                .filter(change -> keepsResults)
                .map(change -> new ResumeAnswer.Incompatible(
                        reason(change), wanted.without(job, change).keptSteps() + 1));
    }

    /** Returns the earliest change that affects finished work. */
    private Optional<Change> firstLoss(boolean mustBeIncompatible) {
        return changes.stream()
                .filter(change -> change.isIncompatible() || !mustBeIncompatible)
                .filter(change -> wanted.without(job, change).keepsLessThan(job, wanted))
                .findFirst();
    }

    /** Returns what the job keeps, what runs again and why, and what could be saved. */
    public ResumeAnswer.Accepted plan(InputNotice found) {
        ResumePoint point = point();
        Optional<Change> cause = firstLoss(false);
        InputNotice notice = found.afterResume(point.startsOver(job));
        Optional<ChangeReason> tolerated = caveat.isEmpty() || point.keptSteps() == 0
                ? Optional.empty()
                : Optional.of(new ChangeReason.Found(caveat));
        return keepsResults
                ? new ResumeAnswer.Accepted(
                        point.retainedWork(job), cause.map(this::reason).or(() -> tolerated), Optional.empty(), notice)
                : new ResumeAnswer.Accepted(
                        point.retainedWork(job), tolerated, cause.map(change -> repetition(point, change)), notice);
    }

    private ResumeAnswer.Repetition repetition(ResumePoint point, Change cause) {
        return new ResumeAnswer.Repetition(
                reason(cause),
                cause.step(),
                point.keptSteps() + 1,
                job.position(),
                point.keepsCurrentStep(),
                firstLoss(true).isPresent() ? Optional.empty() : Optional.of(wanted.retainedWork(job)),
                point.millisUntil(job, wanted));
    }

    private ChangeReason reason(Change change) {
        return skipping.filter(own -> own.change().equals(change))
                .map(Skipping::reason)
                .orElseGet(() -> new ChangeReason.Found(change.reason()));
    }
}
