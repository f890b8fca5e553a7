package dev.jangada.simulator;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.LogFormat;
import dev.jangada.core.command.PlanSummary;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.value.FailureCause;
import dev.jangada.core.value.Step;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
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

/**
 * Checks that jobs write checkpoints on time, that the files stay complete, and that rollbacks return to the latest
 * checkpoint. The {@link ShadowState} passes it every event.
 */
final class CheckpointChecker {

    private final Simulation sim;

    /** Keyed by the submitted job, while it has steps to run. */
    private final Map<JobId, JobCheckpoints> jobs = new LinkedHashMap<>();

    /** The number of parts in each step's result. */
    private final Map<JobId, Integer> parts = new HashMap<>();

    CheckpointChecker(Simulation sim) {
        this.sim = sim;
    }

    private static final class JobCheckpoints {
        private final long interval;
        private final Set<String> files = new HashSet<>();
        private @Nullable Step live;

        /** The step that wrote the latest checkpoint. */
        private @Nullable Step writer;

        private long atRiskSince;
        private long wentBackAt;
        private boolean goesBack;

        JobCheckpoints(long interval) {
            this.interval = interval;
        }
    }

    /** Processes an event with its log time. */
    void onEvent(Event event, long millis) {
        if (event instanceof Event.JobSubmitted job) {
            jobs.put(
                    job.job(),
                    new JobCheckpoints(
                            job.spec().output().isPresent()
                                    ? job.spec().options().checkpointMillis()
                                    : 0));
        } else if (event instanceof Event.JobStateChanged moved && jobs.containsKey(moved.job())) {
            stateChanged(moved, millis);
        } else if (event instanceof Event.JobPlanned planned) {
            planned(planned);
        } else if (event instanceof Event.StepBegan began) {
            began(began.step(), millis);
        } else if (event instanceof Event.CheckpointWritten written) {
            written(checkpointsOf(written.job()), millis);
        } else if (event instanceof Event.CheckpointAbandoned abandoned) {
            checkpointsOf(abandoned.job()).atRiskSince = millis;
            sim.cover(Coverage.CHECKPOINT_ABANDONED);
        } else if (event instanceof Event.CheckpointLost lost) {
            checkpointsOf(lost.job()).writer = null;
            checkpointsOf(lost.job()).files.clear();
            sim.cover(Coverage.CHECKPOINT_LOST);
        } else if (event instanceof Event.StepsUndone undone) {
            ShadowState.require(
                    checkpointsOf(undone.job()).writer == null
                            || !undone.cause().startsWith("its checkpoint can't be read"),
                    SimCheck.BACK_TO_THE_CHECKPOINT,
                    undone + " did not discard the unreadable checkpoint");
            checkpointsOf(undone.job()).atRiskSince = millis;
            checkpointsOf(undone.job()).wentBackAt = sim.checker().format() >= LogFormat.V8 ? millis : 0;
            checkpointsOf(undone.job()).goesBack = true;
        }
    }

    private JobCheckpoints checkpointsOf(JobId job) {
        return Objects.requireNonNull(jobs.get(job));
    }

    private void stateChanged(Event.JobStateChanged moved, long millis) {
        JobCheckpoints checkpoints = checkpointsOf(moved.job());
        if (moved.to() == JobState.PLANNING) {
            checkpoints.atRiskSince = millis;
        } else if (moved.to() != JobState.RUNNING && moved.to() != JobState.STEPPING) {
            jobs.remove(moved.job());
            Optional<JobId> culprit = moved.failureCause()
                    .flatMap(FailureCause::attempt)
                    .map(attempt -> attempt.task().job());
            boolean isByCopy = checkpoints.live != null
                    && checkpoints.live.writesCheckpoint()
                    && culprit.equals(Optional.of(checkpoints.live.id()));
            ShadowState.require(
                    !isByCopy,
                    SimCheck.CHECKPOINTS_FAIL_NO_JOB,
                    moved.job() + " failed because of the checkpoint task " + culprit);
        }
    }

    private void planned(Event.JobPlanned planned) {
        PlanSummary plan = planned.plan();
        parts.put(planned.job(), plan.reduces() > 0 ? plan.reduces() : plan.maps());
        JobId job = Step.first(planned.job());
        Set<String> there = sim.storage().checkpoints().names(job.value());
        ShadowState.require(
                !sim.schedule().isFaultFree() || checkpointsOf(job).files.containsAll(there),
                SimCheck.CHECKPOINTS_ARE_PRUNED,
                job + " still has the superseded checkpoint files " + there);
    }

    private void began(Step step, long millis) {
        JobCheckpoints checkpoints = checkpointsOf(step.first());
        long atRisk = millis - checkpoints.atRiskSince;
        long allowed = checkpoints.wentBackAt == 0
                ? checkpoints.interval
                : Math.min(checkpoints.interval, checkpoints.atRiskSince - checkpoints.wentBackAt);
        ShadowState.require(
                step.writesCheckpoint() == (!checkpoints.goesBack && checkpoints.interval > 0 && atRisk >= allowed),
                SimCheck.CHECKPOINTS_ARE_ON_TIME,
                step + " begins with " + atRisk + " ms at risk");
        if (checkpoints.goesBack) {
            Step writer = checkpoints.writer;
            boolean isThere = writer == null
                    ? step.from().size() == 0 && step.stored().isEmpty()
                    : step.from().equals(writer.from()) && step.stored().equals(results(writer));
            ShadowState.require(
                    isThere,
                    SimCheck.BACK_TO_THE_CHECKPOINT,
                    step + " does not resume from the checkpoint of " + writer);
            if (writer != null) {
                sim.cover(Coverage.BACK_TO_CHECKPOINT);
            }
        }
        checkpoints.goesBack = false;
        checkpoints.live = step;
    }

    private static List<JobId> results(Step step) {
        return Stream.concat(step.stored().stream(), step.reads().stream()).toList();
    }

    private void written(JobCheckpoints checkpoints, long millis) {
        sim.cover(Coverage.CHECKPOINT_WRITTEN);
        Step writer = Objects.requireNonNull(checkpoints.live);
        checkpoints.writer = writer;
        checkpoints.atRiskSince = millis;
        checkpoints.files.clear();
        for (JobId result : results(writer)) {
            for (int part = 0; part < parts.getOrDefault(result, 0); part++) {
                checkpoints.files.add(new CheckpointPart(result.value(), part).file());
            }
        }
    }

    /** Checks that all files of each job's latest checkpoint exist. */
    void checkFiles() {
        jobs.forEach((job, checkpoints) -> {
            Set<String> there = sim.storage().checkpoints().names(job.value());
            if (!there.containsAll(checkpoints.files)) {
                throw new Violation(
                        SimCheck.CHECKPOINTS_ARE_WHOLE,
                        job + " needs the checkpoint files " + checkpoints.files + ", but has " + there);
            }
        });
    }
}
