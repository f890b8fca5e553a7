package dev.jangada.core.state;

import dev.jangada.core.Blob;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.RetainedWork;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.report.AttemptResult.Checked.Change;
import dev.jangada.core.summary.StepSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The position from which a suspended job continues.
 *
 * @param keptSteps the number of finished steps whose work is kept
 * @param from the position in the job definition after those steps; empty for the beginning
 * @param keepsCurrentStep whether the current step continues, with its plan and its committed map tasks
 * @param keepsReduces whether it also keeps its committed reduce tasks
 */
public record ResumePoint(int keptSteps, Blob from, boolean keepsCurrentStep, boolean keepsReduces) {
    private static final ResumePoint BEGINNING = new ResumePoint(0, Blob.EMPTY, false, false);

    private static final Comparator<ResumePoint> BY_PROGRESS = Comparator.comparingInt(ResumePoint::keptSteps)
            .thenComparing(ResumePoint::keepsCurrentStep)
            .thenComparing(ResumePoint::keepsReduces);

    /** Returns the position at which a job keeps all that it has. */
    public static ResumePoint current(Job job) {
        return new ResumePoint(job.position() - 1, job.currentStep().spec().from(), true, true);
    }

    /**
     * Returns the position for a request, or empty if the results that step {@code fromStep} reads no longer exist.
     *
     * @param fromStep the first step to discard; 0 for none
     */
    public static Optional<ResumePoint> of(Job job, int fromStep) {
        if (fromStep != 0) {
            return Optional.of(before(job, fromStep)).filter(point -> point.keptSteps == fromStep - 1);
        }
        // A job without finished work is planned again, so that its inputs may change freely.
        return Optional.of(
                job.position() == 1 && current(job).keptTasks(job).isEmpty() ? before(job, 1) : current(job));
    }

    /** Returns the last position that keeps nothing of a step, and for which the job still has all needed results. */
    public static ResumePoint before(Job job, int step) {
        Step current = job.currentStep();
        if (step >= job.position()) {
            boolean isKept = step > job.position() || current.plan().isEmpty();
            return new ResumePoint(job.position() - 1, current.spec().from(), isKept, isKept);
        }
        return job.checkpoints()
                .latest()
                .filter(checkpoint -> checkpoint.steps() < step)
                .map(checkpoint -> new ResumePoint(checkpoint.steps(), checkpoint.from(), false, false))
                .orElse(BEGINNING);
    }

    /** Returns this position, or an earlier one if this one keeps results that a change affects. */
    public ResumePoint without(Job job, Change change) {
        boolean keepsMaps = change.isOfReduces()
                && change.step() == job.position()
                && job.currentStep()
                        .stage(TaskKind.REDUCE)
                        .filter(ResumePoint::canRunAgain)
                        .isPresent();
        ResumePoint valid = keepsMaps ? current(job).withoutReduces() : before(job, change.step());
        return valid.isBefore(this) ? valid : this;
    }

    /**
     * Returns whether the reduces of a step can run new code on its map outputs. Once all are committed, nothing
     * protects those outputs. No result of a reduce may wait for its worker to return. Otherwise:
     *
     * <ol>
     *   <li>Reduce 0 commits on w1. Its result is given up, because w1 is silent.
     *   <li>The job resumes with another reduce function.
     *   <li>w1 returns, and the result of the old function counts again.
     * </ol>
     */
    private static boolean canRunAgain(Stage reduces) {
        return !reduces.isCommitted()
                && IntStream.range(0, reduces.size())
                        .mapToObj(reduces::task)
                        .flatMap(Optional::stream)
                        .flatMap(task -> task.attempts().stream())
                        .noneMatch(Attempt::isRecoverable);
    }

    /** Returns this position without the committed reduce tasks of the current step. */
    public ResumePoint withoutReduces() {
        return new ResumePoint(keptSteps, from, keepsCurrentStep, false);
    }

    public boolean isBefore(ResumePoint other) {
        return BY_PROGRESS.compare(this, other) < 0;
    }

    /** Returns whether this position gives up finished work that another one keeps. */
    public boolean keepsLessThan(Job job, ResumePoint other) {
        return keptSteps < other.keptSteps
                || keptTasks(job).size() < other.keptTasks(job).size();
    }

    /** Returns whether the job is planned again from its beginning. */
    public boolean startsOver(Job job) {
        return from.size() == 0
                && (!keepsCurrentStep || job.currentStep().plan().isEmpty());
    }

    /** Estimates how long the work took that a later position keeps and this one does not. */
    public long millisUntil(Job job, ResumePoint later) {
        long millis = 0;
        int next = later.keptSteps + 1;
        List<StepSummary> ended = job.summaries().steps();
        for (int i = ended.size() - 1; i >= 0; i--) {
            int position = ended.get(i).position();
            if (position < next && position > keptSteps) { // A later step has not taken its place.
                millis += ended.get(i).activeMillis();
            }
            next = Math.min(next, position);
        }
        List<Attempt> tasks = later.keptTasks(job).stream()
                .skip(keptTasks(job).size())
                .sorted(Comparator.comparingLong(Attempt::assignedMillis))
                .toList();
        long counted = 0;
        for (Attempt task : tasks) { // Time in which several tasks ran counts once.
            millis += Math.max(0, task.endedMillis() - Math.max(counted, task.assignedMillis()));
            counted = Math.max(counted, task.endedMillis());
        }
        return millis;
    }

    /** Returns all the finished work of a job. */
    public static RetainedWork finishedWork(Job job) {
        return current(job).retainedWork(job);
    }

    /** Returns the finished work that this position keeps. */
    public RetainedWork retainedWork(Job job) {
        Optional<Stage> maps = job.currentStep().stage(TaskKind.MAP);
        Optional<Stage> reduces = job.currentStep().stage(TaskKind.REDUCE);
        return new RetainedWork(
                keptSteps,
                job.position(),
                maps.map(Stage::size).orElse(0),
                keptCount(maps),
                reduces.map(Stage::size).orElse(0),
                keptCount(reduces));
    }

    private int keptCount(Optional<Stage> stage) {
        return stage.filter(this::keeps)
                .map(kept -> kept.count(TaskState.COMMITTED))
                .orElse(0);
    }

    /** Returns the committed attempts of the current step that this position keeps, those of maps first. */
    private List<Attempt> keptTasks(Job job) {
        return stages(job)
                .filter(this::keeps)
                .flatMap(stage -> IntStream.range(0, stage.size())
                        .mapToObj(stage::task)
                        .flatMap(task -> task.flatMap(Task::committed).stream()))
                .toList();
    }

    private boolean keeps(Stage stage) {
        return stage.kind() == TaskKind.MAP ? keepsCurrentStep : keepsReduces;
    }

    private static Stream<Stage> stages(Job job) {
        return Stream.of(TaskKind.MAP, TaskKind.REDUCE).flatMap(kind -> job.currentStep().stage(kind).stream());
    }
}
