package dev.jangada.core.decide;

import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.cause.InputNotice;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.PartMetadata;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.Stage;
import dev.jangada.core.state.Step;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Checks that an attempt's result matches its task and its step's plan. If it does not, the commit is refused, and the
 * worker must fail the attempt with the refusal's message.
 *
 * <p>A reduce of a nondeterministic step must have read the current version of the map outputs. Otherwise it could
 * commit pairs from a map output that has since been lost, while other reduces read the different pairs of the rerun.
 */
final class AttemptResultValidator {
    private static final int NAME_LENGTH = 200;

    private final Step step;
    private final AttemptId attempt;
    private final TaskKind kind;
    private final boolean isRuntimeJob;

    private AttemptResultValidator(Step step, AttemptId attempt) {
        this.step = step;
        this.attempt = attempt;
        this.kind = attempt.task().kind();
        this.isRuntimeJob = step.job().spec().isRuntimeJob();
    }

    /** Returns the first problem, or empty if the result is valid. */
    static Optional<String> validate(Step step, AttemptId attempt, AttemptResult result) {
        AttemptResultValidator validator = new AttemptResultValidator(step, attempt);
        Optional<String> problem = switch (result) {
            case AttemptResult.Planned it -> validator.planned(it);
            case AttemptResult.Mapped it -> validator.mapped(it);
            case AttemptResult.Reduced it -> validator.reduced(it);
            case AttemptResult.Intermediate it -> validator.kept(it);
            case AttemptResult.Cleaned _ -> validator.cleaned();
            case AttemptResult.Checked it -> validator.checked(it);
            case AttemptResult.Done _ -> validator.done();
        };
        return problem.isPresent() ? problem : validate(step, result.counters());
    }

    private static Optional<String> validate(Step step, CounterSet counters) {
        if (counters.values().size() > Limits.COUNTERS_PER_ATTEMPT) {
            return Optional.of("an attempt may have at most " + Limits.COUNTERS_PER_ATTEMPT
                    + " counters: use fewer counter names");
        }
        int fresh = 0;
        for (String name : counters.values().keySet()) {
            if (name.isEmpty() || name.length() > NAME_LENGTH) {
                return Optional.of("a counter name must have 1 to " + NAME_LENGTH + " characters");
            }
            if (step.wouldOverflow(name, LongStream.of(counters.values().getOrDefault(name, 0L)))) {
                return Optional.of("the counter '" + name
                        + "' overflows a long in the sum over all tasks: count in larger units, or use sum()");
            }
            fresh += step.hasCounter(name) ? 0 : 1;
        }
        return step.counterNames() + fresh > Limits.COUNTERS_PER_JOB
                ? Optional.of("a job may have at most " + Limits.COUNTERS_PER_JOB
                        + " different counters: do not derive their names from the data")
                : Optional.empty();
    }

    private Optional<String> planned(AttemptResult.Planned result) {
        PlanSummary plan = result.plan();
        if (kind != TaskKind.PLAN) {
            return wrongKind("a plan");
        }
        if (plan.maps() != step.splits().size()) {
            return Optional.of("the plan has " + plan.maps() + " maps, but "
                    + step.splits().size() + " splits were added");
        }
        if (plan.reduces() < 0 || plan.maxReduces() > Limits.REDUCES_PER_JOB) {
            return Optional.of("the plan has " + plan.maxReduces() + " reduces: the number must be 0 to "
                    + Limits.REDUCES_PER_JOB + "; set --reduce-tasks");
        }
        if (plan.maps() + plan.maxReduces() > Limits.TASKS_PER_JOB) {
            return Optional.of("the plan has more than " + Limits.TASKS_PER_JOB
                    + " tasks: raise --split-size, lower --reduce-tasks, or generate fewer tasks");
        }
        if (isRuntimeJob && (result.next().isPresent() || plan.isTentative())) {
            return Optional.of("the plan allows a next step, but a runtime job has only one step");
        }
        if (plan.publishes() && step.job().spec().output().isEmpty() && !isRuntimeJob) {
            return Optional.of("the plan publishes an output, but the job has none");
        }
        if (plan.shared().size() > Limits.SHARED_BYTES) {
            return Optional.of("the plan shares " + plan.shared().size() + " bytes with every task, but the limit is "
                    + Limits.SHARED_BYTES + ": lower --reduce-tasks, because each one adds a key range");
        }
        if (plan.listing().size() > PlanSummary.MAX_LISTING_BYTES) {
            return Optional.of("the plan's listing of the inputs is too large");
        }
        return plan.inputFiles() < 0 || plan.inputBytes() < 0
                ? Optional.of("the plan has a negative input size")
                : Optional.empty();
    }

    private Optional<String> mapped(AttemptResult.Mapped result) {
        if (kind != TaskKind.MAP) {
            return wrongKind("a map output");
        }
        if (result.outputBytes() < 0) {
            return Optional.of("the map output has a negative length");
        }
        if (isChangedTooLate(result)) {
            return Optional.of(
                    "the map task ran again after its output was lost, and gave another output. The job's own"
                            + " committer cannot take back the reduce tasks that have read the first one: delete"
                            + " what they wrote,"
                            + " and make the mapper, the partitioner and the combiner deterministic");
        }
        PlanSummary plan = step.plan().orElseThrow();
        boolean makesPart = plan.reduces() == 0 && plan.publishes() && !hasNextStep();
        boolean allowsSideFile = isRuntimeJob
                && plan.reduces() > 0
                && plan.publishes()
                && step.job().spec().output().isPresent();
        if (result.part().isPresent() != makesPart && !allowsSideFile) {
            return Optional.of(
                    makesPart
                            ? "a map of a map-only job must write an output part"
                            : "a map of this job must not write an output part");
        }
        return result.part().flatMap(part -> validate("part-m", part));
    }

    /**
     * The reduces of a runtime job without an output commit outside the cluster. If they started again:
     *
     * <ol>
     *   <li>Reduce 0 inserts a record into a table, and commits.
     *   <li>Map 0 runs again, and sends the record to partition 1. Reduce 1 inserts it too.
     * </ol>
     */
    private boolean isChangedTooLate(AttemptResult.Mapped result) {
        if (!isRuntimeJob || step.job().spec().output().isPresent() || !step.needsMapOutputs()) {
            return false;
        }
        Stage reduces = step.stage(TaskKind.REDUCE).orElseThrow();
        return step.job().attempt(attempt).orElseThrow().task().isChangedBy(result)
                && IntStream.range(0, reduces.size())
                        .mapToObj(reduces::task)
                        .flatMap(Optional::stream)
                        .anyMatch(task -> task.committed().isPresent()
                                || task.liveAttempts().stream().anyMatch(Attempt::holdsCommitRight));
    }

    private Optional<String> reduced(AttemptResult.Reduced result) {
        if (kind != TaskKind.REDUCE || hasNextStep()) {
            return wrongKind("a reduce output");
        }
        Optional<String> problem = validateVersion(result.consumedVersion());
        boolean publishes = step.plan().orElseThrow().publishes();
        return publishes && problem.isEmpty() ? validate("part-r", result.part()) : problem;
    }

    private Optional<String> kept(AttemptResult.Intermediate result) {
        if (kind != TaskKind.REDUCE
                || !(hasNextStep() || step.plan().orElseThrow().isTentative())) {
            return wrongKind("a result for the next step");
        }
        return result.outputBytes() < 0
                ? Optional.of("the result has a negative length")
                : validateVersion(result.consumedVersion());
    }

    private boolean hasNextStep() {
        return step.next().isPresent();
    }

    private Optional<String> validateVersion(long consumed) {
        long version = step.mapOutputsVersion();
        if (consumed < 0 || consumed > version) {
            return Optional.of("the attempt read version " + consumed
                    + " of the map outputs, but the current version is " + version);
        }
        return !step.isDeterministic() && consumed != version
                ? Optional.of("the attempt read version " + consumed
                        + " of nondeterministic map outputs, but the current version is " + version)
                : Optional.empty();
    }

    private Optional<String> cleaned() {
        return kind == TaskKind.ABORT ? Optional.empty() : wrongKind("the result of a cleanup");
    }

    private Optional<String> checked(AttemptResult.Checked result) {
        if (kind != TaskKind.CHECK) {
            return wrongKind("the result of a check");
        }
        if (result.changes().size() > AttemptResult.Checked.MAX_CHANGES
                || result.changes().stream().anyMatch(change -> change.step() < 1)) {
            return Optional.of("the check reports too many changes, or one before the first step");
        }
        if (result.notice().newerFiles() < 0 || result.notice().change().length() > InputNotice.MAX_CHANGE_LENGTH) {
            return Optional.of("the check reports a negative number of files, or too long a change");
        }
        if (result.caveat().length() > InputNotice.MAX_CHANGE_LENGTH) {
            return Optional.of("the check reports too long a caveat");
        }
        return Math.max(result.inputs().size(), result.freshInputs().size()) > Limits.CHECKED_INPUTS_BYTES
                ? Optional.of("the description of the inputs is too large: run the job again")
                : ResumeDecisions.validate(step.job(), result);
    }

    private Optional<String> done() {
        return kind == TaskKind.PUBLISH || kind == TaskKind.ABORT ? Optional.empty() : wrongKind("nothing");
    }

    /**
     * A part is named after its task, so that two tasks never write the same file. A suffix such as {@code .gz} may
     * follow.
     */
    private Optional<String> validate(String prefix, PartMetadata part) {
        String name =
                String.format(Locale.ROOT, "%s-%05d", prefix, attempt.task().index());
        boolean named = part.name().equals(name)
                || (part.name().startsWith(name + ".")
                        && isPlain(part.name())
                        && part.name().length() <= NAME_LENGTH);
        if (!named) {
            return Optional.of(
                    "the part is named '" + Limits.truncate(part.name(), NAME_LENGTH) + "': it must be " + name);
        }
        return part.records() < 0 || part.bytes() < 0
                ? Optional.of("the part " + name + " has a negative size")
                : Optional.empty();
    }

    private static boolean isPlain(String name) {
        return name.indexOf('/') < 0 && name.indexOf('\\') < 0 && name.indexOf('\0') < 0;
    }

    private Optional<String> wrongKind(String what) {
        String which = hasNextStep() ? " attempt of an intermediate step" : " attempt";
        return Optional.of(attempt + " commits " + what + ", but is a " + kind + which);
    }
}
