package dev.jangada.simulator;

import dev.jangada.api.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.PlanSummary;
import dev.jangada.core.state.Event;
import dev.jangada.core.state.FailureCause;
import dev.jangada.core.state.JobState;
import dev.jangada.core.state.Step;
import dev.jangada.worker.attempt.CheckpointPart;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records for the {@link Ledger} when jobs write checkpoints, which files these have, and how far jobs go back. */
final class CheckpointBook {

    private final Simulation sim;

    /** By the job that was submitted, as long as it has steps to take. */
    private final Map<JobId, Page> pages = new LinkedHashMap<>();

    /** How many parts the result of each step has. */
    private final Map<JobId, Integer> parts = new HashMap<>();

    CheckpointBook(Simulation sim) {
        this.sim = sim;
    }

    private static final class Page {
        private final long interval;
        private final Set<String> files = new HashSet<>();
        private @Nullable Step live;

        /** The step that has written the latest checkpoint. */
        private @Nullable Step writer;

        private long atRiskSince;
        private long wentBackAt;
        private boolean goesBack;

        Page(long interval) {
            this.interval = interval;
        }
    }

    /** Takes in an event that happened at a time of the log. */
    void take(Event event, long millis) {
        if (event instanceof Event.JobSubmitted job) {
            pages.put(
                    job.job(),
                    new Page(
                            job.spec().output().isPresent()
                                    ? job.spec().options().checkpointMillis()
                                    : 0));
        } else if (event instanceof Event.JobMoved moved && pages.containsKey(moved.job())) {
            moved(moved, millis);
        } else if (event instanceof Event.JobPlanned planned) {
            planned(planned);
        } else if (event instanceof Event.StepBegan began) {
            began(began.step(), millis);
        } else if (event instanceof Event.CheckpointWritten written) {
            written(page(written.job()), millis);
        } else if (event instanceof Event.CheckpointAbandoned abandoned) {
            page(abandoned.job()).atRiskSince = millis;
            sim.reach(Coverage.CHECKPOINT_ABANDONED);
        } else if (event instanceof Event.CheckpointLost lost) {
            page(lost.job()).writer = null;
            page(lost.job()).files.clear();
            sim.reach(Coverage.CHECKPOINT_LOST);
        } else if (event instanceof Event.StepsUndone undone) {
            Ledger.require(
                    page(undone.job()).writer == null || !undone.cause().startsWith("its checkpoint can't be read"),
                    SimCheck.BACK_TO_THE_CHECKPOINT,
                    undone + " leaves the job its checkpoint");
            page(undone.job()).atRiskSince = millis;
            page(undone.job()).wentBackAt = sim.checks().format() >= LogFormat.V8 ? millis : 0;
            page(undone.job()).goesBack = true;
        }
    }

    private Page page(JobId job) {
        return Objects.requireNonNull(pages.get(job));
    }

    private void moved(Event.JobMoved moved, long millis) {
        Page page = page(moved.job());
        if (moved.to() == JobState.PLANNING) {
            page.atRiskSince = millis;
        } else if (moved.to() != JobState.RUNNING && moved.to() != JobState.STEPPING) {
            pages.remove(moved.job());
            Optional<JobId> culprit = moved.verdict()
                    .flatMap(FailureCause::attempt)
                    .map(attempt -> attempt.task().job());
            boolean isByCopy =
                    page.live != null && page.live.writesCheckpoint() && culprit.equals(Optional.of(page.live.id()));
            Ledger.require(!isByCopy, SimCheck.CHECKPOINTS_FAIL_NO_JOB, moved.job() + " fails by " + culprit);
        }
    }

    private void planned(Event.JobPlanned planned) {
        PlanSummary plan = planned.plan();
        parts.put(planned.job(), plan.reduces() > 0 ? plan.reduces() : plan.maps());
        JobId job = Step.first(planned.job());
        Set<String> there = sim.storage().checkpoints().names(job.value());
        Ledger.require(
                !sim.schedule().isCalm() || page(job).files.containsAll(there),
                SimCheck.CHECKPOINTS_ARE_PRUNED,
                job + " still has " + there);
    }

    private void began(Step step, long millis) {
        Page page = page(step.first());
        long atRisk = millis - page.atRiskSince;
        long allowed =
                page.wentBackAt == 0 ? page.interval : Math.min(page.interval, page.atRiskSince - page.wentBackAt);
        Ledger.require(
                step.writesCheckpoint() == (!page.goesBack && page.interval > 0 && atRisk >= allowed),
                SimCheck.CHECKPOINTS_ARE_ON_TIME,
                step + " begins with " + atRisk + " ms at risk");
        if (page.goesBack) {
            Step writer = page.writer;
            boolean isThere = writer == null
                    ? step.from().size() == 0 && step.stored().isEmpty()
                    : step.from().equals(writer.from()) && step.stored().equals(results(writer));
            Ledger.require(isThere, SimCheck.BACK_TO_THE_CHECKPOINT, step + " follows the checkpoint of " + writer);
            if (writer != null) {
                sim.reach(Coverage.BACK_TO_CHECKPOINT);
            }
        }
        page.goesBack = false;
        page.live = step;
    }

    private static List<JobId> results(Step step) {
        return Stream.concat(step.stored().stream(), step.reads().stream()).toList();
    }

    private void written(Page page, long millis) {
        sim.reach(Coverage.CHECKPOINT_WRITTEN);
        Step writer = Objects.requireNonNull(page.live);
        page.writer = writer;
        page.atRiskSince = millis;
        page.files.clear();
        for (JobId result : results(writer)) {
            for (int part = 0; part < parts.getOrDefault(result, 0); part++) {
                page.files.add(new CheckpointPart(result.value(), part).file());
            }
        }
    }

    /** All files are there to which a job may go back. */
    void checkFiles() {
        pages.forEach((job, page) -> {
            Set<String> there = sim.storage().checkpoints().names(job.value());
            if (!there.containsAll(page.files)) {
                throw new Violation(
                        SimCheck.CHECKPOINTS_ARE_WHOLE, job + " needs " + page.files + ", and has " + there);
            }
        });
    }
}
