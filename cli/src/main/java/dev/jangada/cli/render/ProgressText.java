package dev.jangada.cli.render;

import dev.jangada.client.JobState;
import dev.jangada.client.JobStatus;
import dev.jangada.client.Stage;
import dev.jangada.client.StageProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats the progress of a job. */
final class ProgressText {
    private static final int BAR_CELLS = 20;

    private ProgressText() {}

    /** Returns a line with a bar, the estimated remaining time and stage counts, truncated to {@code width}. */
    static String bar(JobStatus job, Duration elapsed, int width) {
        int full = (int) Math.floor(BAR_CELLS * Math.max(0, Math.min(1, job.progress())));
        String bar = " [" + "#".repeat(full) + "-".repeat(BAR_CELLS - full) + "] " + Format.percent(job.progress());
        String line = job.id() + (hasPercentage(job) ? bar : "") + "  " + Format.duration(elapsed) + remaining(job)
                + "  " + position(job) + details(job);
        return line.length() < width ? line : line.substring(0, width - 1);
    }

    /** Returns a progress line without a bar, for logs. */
    static String line(JobStatus job) {
        return job.id() + " " + brief(job) + "  " + details(job) + remaining(job);
    }

    /** Returns the step and its task counts, as a session reports them. */
    static Map<String, Object> members(JobStatus job) {
        String step = job.steps()
                .filter(steps -> !steps.areInOneTask())
                .map(at -> at.number()
                        + (at.total().isPresent() ? " of " + at.total().getAsInt() : "") + ": " + at.call())
                .orElse("1 of 1: " + job.name());
        int done = working(job).mapToInt(StageProgress::committed).sum();
        return Map.of(
                "step",
                step,
                "done",
                done,
                "total",
                working(job).mapToInt(StageProgress::tasks).sum());
    }

    /** Returns the map and reduce stages that have begun. Until then, the number of reduce tasks can change. */
    static Stream<StageProgress> working(JobStatus job) {
        return job.stages().stream()
                .filter(stage -> stage.tasks() > stage.blocked()
                        && (stage.stage() == Stage.MAP || stage.stage() == Stage.REDUCE));
    }

    private static String remaining(JobStatus job) {
        return job.remaining()
                .map(left -> ", about "
                        + Format.duration(Duration.ofSeconds(left.time().toSeconds() + 1))
                                .replace(".0 s", " s") + " left in the " + left.part())
                .orElse("");
    }

    /** Returns a short form, such as {@code 40%} or {@code step 9, iteration 3 of at most 50, 40%}. */
    static String brief(JobStatus job) {
        return hasPercentage(job)
                ? position(job) + Format.percent(job.progress())
                : position(job).replaceFirst(", $", "");
    }

    /** Nothing tells how much of a job is done while a stop condition can still end its loop. */
    static boolean hasPercentage(JobStatus job) {
        return job.steps().filter(JobStatus.Steps::mayEndEarly).isEmpty();
    }

    /** Returns the step and the iteration, followed by a comma, or an empty string if the job has one step. */
    private static String position(JobStatus job) {
        JobStatus.Steps steps = job.steps().orElse(null);
        if (job.state() != JobState.RUNNING || steps == null || steps.areInOneTask()) {
            return "";
        }
        StringBuilder text = new StringBuilder("step ").append(steps.number());
        steps.total().ifPresent(all -> text.append(" of ").append(all));
        steps.iteration()
                .ifPresent(iteration -> text.append(", iteration ")
                        .append(iteration.number())
                        .append(" of at most ")
                        .append(iteration.limit()));
        if (steps.checkpoints() > 0) {
            text.append(", ").append(Format.count(steps.checkpoints(), "checkpoint"));
        }
        restarts(job).ifPresent(again -> text.append(", ").append(again));
        return text.append(", ").toString();
    }

    /** Describes how often the job restarted and from where. Empty if it never restarted. */
    static Optional<String> restarts(JobStatus job) {
        return job.steps().filter(steps -> steps.restarts() > 0).map(ProgressText::restarts);
    }

    private static String restarts(JobStatus.Steps steps) {
        if (steps.checkpoints() == 0) {
            return "restarted " + (steps.restarts() == 1 ? "once" : steps.restarts() + " times");
        }
        String position = steps.restartIteration() > 0
                ? "iteration " + steps.restartIteration()
                : "step " + (steps.restartSteps() + 1);
        return "rolled back " + (steps.restarts() == 1 ? "" : steps.restarts() + " times, last ") + "to " + position;
    }

    /** Describes the current activity, such as {@code map 27/27, reduce 1/4, 2 running}. */
    static String details(JobStatus job) {
        List<String> parts = new ArrayList<>();
        if (job.state() == JobState.RUNNING) {
            working(job)
                    .forEach(stage -> parts.add(stage.stage().name().toLowerCase(Locale.ROOT) + " " + stage.committed()
                            + "/" + stage.tasks()));
        }
        if (parts.isEmpty()) {
            boolean isPlanning = job.state() == JobState.RUNNING && job.steps().isPresent();
            parts.add(isPlanning ? "planning" : job.state().name().toLowerCase(Locale.ROOT));
        }
        int atRisk = job.stages().stream().mapToInt(StageProgress::atRisk).sum();
        if (atRisk > 0) {
            parts.add(atRisk + " at risk");
        }
        if (job.attempts().live() > 0) {
            parts.add(job.attempts().live() + " running");
        }
        int unsuccessful = job.attempts().failed() + job.attempts().lost();
        if (unsuccessful > 0) {
            parts.add(unsuccessful + " failed or lost");
        }
        if (job.failovers() > 0) {
            parts.add(Format.count(job.failovers(), "failover"));
        }
        return String.join(", ", parts);
    }
}
