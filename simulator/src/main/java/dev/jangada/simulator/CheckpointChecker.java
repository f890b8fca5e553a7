package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.command.Command;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.plan.PlanSummary;
import dev.jangada.core.plan.StepSpec;
import dev.jangada.core.report.WorkerProfile;
import dev.jangada.master.codec.IdCodec;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import dev.jangada.simulator.check.Violation;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.worker.attempt.StoredNames;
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
 * Checks that stored outputs exist while they are needed, that jobs write checkpoints on time, that the files stay
 * complete, and that rollbacks return to the latest checkpoint. The {@link ShadowState} passes it every event.
 */
final class CheckpointChecker {

    /** The results of simulated steps are small. */
    private static final long LONG_STEP = EventQueue.SECOND;

    /** Without faults, this covers the leader's next tick and the uploads of a step. */
    private static final long TIME_TO_STORE = EventQueue.SECOND;

    private final Simulation sim;

    /** Has each job while it has steps to run. */
    private final Map<JobId, JobCheckpoints> jobs = new LinkedHashMap<>();

    /** The kind of task that produces each step's result. */
    private final Map<StepId, TaskKind> producers = new HashMap<>();

    private final Map<AttemptId, WorkerRef> owners = new HashMap<>();
    private final Map<WorkerId, WorkerProfile> profiles = new HashMap<>();

    /** The committed outputs that may still be read, apart from those that only a checkpoint needs. */
    private final Map<TaskId, AttemptId> outputs = new LinkedHashMap<>();

    private final Set<AttemptId> stored = new HashSet<>();
    private final Map<JobId, Undone> undone = new LinkedHashMap<>();
    private final Set<WorkerRef> suspected = new HashSet<>();

    /** The outputs and the checkpoint that a job needs to roll forward. */
    private record Undone(
            List<AttemptId> outputs,
            @Nullable StepSpec writer,
            Set<String> files,
            @Nullable Running running) {}

    /** A step that has not ended, with the log time of its start. */
    private record Running(StepSpec step, long beganMillis) {}

    CheckpointChecker(Simulation sim) {
        this.sim = sim;
    }

    private static final class JobCheckpoints {
        private final long interval;
        private final Set<String> files = new HashSet<>();

        /** The step that began at the latest checkpoint. */
        private @Nullable StepSpec writer;

        private @Nullable Running running;

        private long atRiskSince;
        private long wentBackAt;
        /** The simulated times at which the latest step was planned, and from which its inputs must be uploaded. */
        private long plannedAt;

        private long storesInputsAt;
        private boolean hasStarted;
        private boolean goesBack;
        private boolean isResumed;
        private boolean hasStaging;
        private boolean isJustWritten;
        private boolean isJustAbandoned;

        JobCheckpoints(long interval) {
            this.interval = interval;
        }
    }

    /** Processes an event with its log time. */
    void onEvent(Command command, Event event, long millis) {
        trackOutputs(command, event);
        if (event instanceof Event.JobSubmitted job) {
            jobs.put(
                    job.job(),
                    new JobCheckpoints(
                            job.spec().output().isPresent()
                                    ? job.spec().options().checkpointMillis()
                                    : 0));
        } else if (event instanceof Event.JobStateChanged moved && jobs.containsKey(moved.job())) {
            stateChanged(moved);
        } else if (event instanceof Event.AttemptAssigned assigned) {
            started(jobs.get(assigned.attempt().task().job()), millis);
        } else if (event instanceof Event.StepPlanned planned) {
            planned(planned);
        } else if (event instanceof Event.StepBegan began) {
            began(began.step(), millis);
        } else if (event instanceof Event.CheckpointWritten written) {
            written(checkpointsOf(written.job()), millis);
        } else if (event instanceof Event.StepEnded ended
                && jobs.containsKey(ended.step().job())) {
            checkpointsOf(ended.step().job()).running = null;
        } else if (event instanceof Event.ResultAwaited awaited) {
            awaited(awaited.step().job(), millis);
        } else if (event instanceof Event.CheckpointAbandoned abandoned) {
            checkpointsOf(abandoned.job()).atRiskSince = millis;
            checkpointsOf(abandoned.job()).isJustAbandoned = true;
            sim.cover(Coverage.CHECKPOINT_ABANDONED);
        } else if (event instanceof Event.CheckpointLost lost) {
            checkpointsOf(lost.job()).writer = null;
            checkpointsOf(lost.job()).files.clear();
            sim.cover(Coverage.CHECKPOINT_LOST);
        } else if (event instanceof Event.OfRecovery recovery) {
            recover(recovery);
        } else if (event instanceof Event.StepsDiscarded discarded) {
            JobCheckpoints checkpoints = checkpointsOf(discarded.job());
            checkpoints.isResumed = true;
            if (discarded.keptSteps() == 0) {
                outputs.keySet().removeIf(task -> task.job().equals(discarded.job()));
                checkpoints.writer = null;
                checkpoints.files.clear();
            }
        } else if (event instanceof Event.StepsUndone rollback) {
            checkWasUnavoidable(rollback);
            SimCheck.BACK_TO_THE_CHECKPOINT.require(
                    checkpointsOf(rollback.job()).writer == null
                            || !(rollback.cause() instanceof Cause.CheckpointUnreadable),
                    rollback + " did not discard the unreadable checkpoint");
            checkpointsOf(rollback.job()).atRiskSince = millis;
            checkpointsOf(rollback.job()).wentBackAt = millis;
            checkpointsOf(rollback.job()).goesBack = true;
        }
    }

    private void checkWasUnavoidable(Event.StepsUndone rollback) {
        JobCheckpoints checkpoints = checkpointsOf(rollback.job());
        SimCheck.LONG_STEPS_ARE_KEPT.require(
                checkpoints.interval == 0 || sim.schedule().firstFaultAt() < checkpoints.storesInputsAt + TIME_TO_STORE,
                rollback + ", although the job had time to store its results");
    }

    private void recover(Event.OfRecovery event) {
        JobId job = event.job();
        if (event instanceof Event.OutputsRestored restored) {
            restored.outputs().forEach(output -> outputs.put(output.task(), output));
        } else if (event instanceof Event.UndoneStepsKept) {
            List<AttemptId> ofJob = outputs.values().stream()
                    .filter(output -> output.task().job().equals(job))
                    .toList();
            JobCheckpoints now = checkpointsOf(job);
            undone.put(job, new Undone(ofJob, now.writer, Set.copyOf(now.files), now.running));
        } else if (event instanceof Event.RolledForward) {
            Undone to = Objects.requireNonNull(undone.remove(job));
            to.outputs().forEach(output -> outputs.put(output.task(), output));
            checkpointsOf(job).writer = to.writer();
            checkpointsOf(job).running = to.running();
            checkpointsOf(job).files.clear();
            checkpointsOf(job).files.addAll(to.files());
        } else {
            undone.remove(job);
        }
    }

    private void trackOutputs(Command command, Event event) {
        if (event instanceof Event.WorkerSuspected lost) {
            suspected.add(lost.worker());
        } else if (event instanceof Event.WorkerReturned returned) {
            suspected.remove(returned.worker());
            profiles.put(returned.worker().worker(), returned.profile());
        } else if (event instanceof Event.WorkerRegistered registered) {
            profiles.put(registered.worker().worker(), registered.profile());
        } else if (event instanceof Event.WorkerProfileChanged changed) {
            profiles.put(changed.worker(), changed.profile());
        } else if (event instanceof Event.AttemptAssigned assigned) {
            owners.put(assigned.attempt(), assigned.worker());
        } else if (event instanceof Event.AttemptCommitted committed) {
            outputs.put(committed.attempt().task(), committed.attempt());
        } else if (event instanceof Event.OutputStored output) {
            stored.add(output.output());
        } else if (event instanceof Event.MapOutputsLost lost) {
            lost.maps().forEach(map -> lose(command, new TaskId(lost.step(), TaskKind.MAP, map)));
        } else if (event instanceof Event.ReduceOutputsLost lost) {
            lost.reduces().forEach(reduce -> lose(command, new TaskId(lost.step(), TaskKind.REDUCE, reduce)));
        } else if (event instanceof Event.ReduceVoided voided) {
            outputs.remove(voided.attempt().task());
        } else if (event instanceof Event.ResultReleased released) {
            outputs.keySet().removeIf(task -> task.step().equals(released.step()));
        } else if (event instanceof Event.StepEnded ended) {
            outputs.keySet()
                    .removeIf(task ->
                            task.step().equals(ended.step()) && !(ended.state() == StepState.FINISHED && isPart(task)));
        } else if (event instanceof Event.JobStateChanged moved && !moved.to().isWorking()) {
            outputs.keySet().removeIf(task -> task.job().equals(moved.job()));
        }
    }

    private void lose(Command command, TaskId task) {
        if (stored.remove(outputs.remove(task))) {
            sim.cover(Coverage.STORED_OUTPUT_LOST);
            SimCheck.STORED_OUTLIVES_WORKER.require(
                    command instanceof Command.ReportOutputLost,
                    "the stored output of " + task + " is lost by " + command);
        }
    }

    private boolean isPart(TaskId task) {
        return task.kind() == producers.get(task.step());
    }

    private Stream<AttemptId> partsOf(JobId job) {
        return outputs.values().stream()
                .filter(output -> isPart(output.task()) && output.task().job().equals(job));
    }

    /** Returns the profiles of the workers that hold the only copy of a part of a job's results. */
    private Stream<WorkerProfile> soleHolders(JobId job) {
        return partsOf(job)
                .filter(part -> !stored.contains(part))
                .map(part -> Objects.requireNonNull(profiles.get(owner(part).worker())));
    }

    private WorkerRef owner(AttemptId output) {
        return Objects.requireNonNull(owners.get(output));
    }

    private String file(AttemptId output) {
        return StoredNames.of(IdCodec.encode(output), owner(output).epoch());
    }

    private void awaited(JobId job, long millis) {
        SimCheck.CHECKPOINTS_ARE_ON_TIME.require(
                isDue(checkpointsOf(job), millis)
                        || soleHolders(job).anyMatch(WorkerProfile::isPreemptible)
                        || partsOf(job).map(this::owner).anyMatch(suspected::contains),
                job + " waits for a checkpoint that is not due");
    }

    private static boolean isDue(JobCheckpoints checkpoints, long millis) {
        long allowed = checkpoints.wentBackAt == 0
                ? checkpoints.interval
                : Math.min(checkpoints.interval, checkpoints.atRiskSince - checkpoints.wentBackAt);
        return checkpoints.interval > 0 && millis - checkpoints.atRiskSince >= allowed;
    }

    private JobCheckpoints checkpointsOf(JobId job) {
        return Objects.requireNonNull(jobs.get(job));
    }

    /** A job starts with its first attempt. That is a check task if the job was paused before it was planned. */
    private static void started(@Nullable JobCheckpoints checkpoints, long millis) {
        if (checkpoints != null && !checkpoints.hasStarted) {
            checkpoints.hasStarted = true;
            checkpoints.atRiskSince = millis;
        }
    }

    private void stateChanged(Event.JobStateChanged moved) {
        JobCheckpoints checkpoints = checkpointsOf(moved.job());
        if (!moved.to().isWorking()) {
            jobs.remove(moved.job());
            Optional<StepId> culprit = moved.failureCause()
                    .flatMap(FailureCause::attempt)
                    .map(attempt -> attempt.task().step());
            SimCheck.CHECKPOINTS_FAIL_NO_JOB.require(
                    !checkpoints.isJustAbandoned, moved.job() + " failed because of a checkpoint: " + culprit);
        }
    }

    private void planned(Event.StepPlanned planned) {
        PlanSummary plan = planned.plan();
        producers.put(planned.step(), plan.reduces() > 0 ? TaskKind.REDUCE : TaskKind.MAP);
        ShadowState.ShadowJob account =
                sim.checker().shadow().job(planned.step().job());
        if (account != null && account.plan().publishes()) { // A runtime job can publish without a staging directory.
            checkpointsOf(planned.step().job()).hasStaging = true;
        }
        JobId job = planned.step().job();
        checkpointsOf(job).plannedAt = sim.events().now();
        Set<String> there = new HashSet<>(sim.storage().storedFiles().names(job.value()));
        partsOf(job).map(this::file).forEach(there::remove);
        SimCheck.CHECKPOINTS_ARE_PRUNED.require(
                !sim.schedule().isFaultFree() || checkpointsOf(job).files.containsAll(there),
                job + " still has the superseded checkpoint files " + there);
    }

    private void began(StepSpec step, long millis) {
        JobCheckpoints checkpoints = checkpointsOf(step.id().job());
        long now = sim.events().now();
        checkpoints.running = new Running(step, millis);
        checkpoints.storesInputsAt = now - checkpoints.plannedAt > LONG_STEP ? now : now + LONG_STEP;
        boolean isSettled = checkpoints.goesBack || checkpoints.isJustWritten || checkpoints.isJustAbandoned;
        SimCheck.CHECKPOINTS_ARE_ON_TIME.require(
                isSettled || checkpoints.isResumed || !isDue(checkpoints, millis),
                step + " begins with " + (millis - checkpoints.atRiskSince) + " ms at risk");
        boolean mustBeStored = checkpoints.hasStaging && !checkpoints.isResumed && !checkpoints.isJustAbandoned;
        SimCheck.PREEMPTIBLE_RESULTS_ARE_STORED.require(
                !mustBeStored || soleHolders(step.id().job()).noneMatch(WorkerProfile::isPreemptible),
                step + " reads a part that only a preemptible worker holds");
        if (checkpoints.isJustWritten) {
            written(checkpoints, step);
        }
        checkpoints.isJustWritten = false;
        checkpoints.isJustAbandoned = false;
        if (checkpoints.goesBack) {
            StepSpec writer = checkpoints.writer;
            boolean isThere = writer == null
                    ? step.from().size() == 0 && step.stored().isEmpty()
                    : step.from().equals(writer.from()) && step.stored().equals(results(writer));
            SimCheck.BACK_TO_THE_CHECKPOINT.require(
                    isThere, step + " does not resume from the checkpoint of " + writer);
            if (writer != null) {
                sim.cover(Coverage.BACK_TO_CHECKPOINT);
            }
        }
        checkpoints.goesBack = false;
        checkpoints.isResumed = false;
    }

    private static List<StepId> results(StepSpec step) {
        return Stream.concat(step.stored().stream(), step.reads().stream()).toList();
    }

    /** A checkpoint is at the start of the running step. Between two steps, it is at the start of the next one. */
    private void written(JobCheckpoints checkpoints, long millis) {
        Running running = checkpoints.running;
        if (running == null) {
            checkpoints.isJustWritten = true;
            checkpoints.atRiskSince = millis;
        } else {
            sim.cover(Coverage.CHECKPOINT_WITHOUT_WAIT);
            written(checkpoints, running.step());
            checkpoints.atRiskSince = Math.max(checkpoints.atRiskSince, running.beganMillis());
        }
    }

    private void written(JobCheckpoints checkpoints, StepSpec next) {
        sim.cover(Coverage.CHECKPOINT_WRITTEN);
        checkpoints.writer = next;
        checkpoints.files.removeIf(file -> next.stored().stream().noneMatch(step -> file.startsWith(step + ".")));
        partsOf(next.id().job())
                .filter(part -> next.reads().contains(part.task().step()))
                .map(this::file)
                .forEach(checkpoints.files::add);
    }

    /** Checks that the needed stored outputs, and all files of each job's latest checkpoint, exist. */
    void checkFiles() {
        for (AttemptId output : outputs.values()) {
            if (stored.contains(output)
                    && !sim.storage()
                            .storedFiles()
                            .names(output.task().job().value())
                            .contains(file(output))) {
                throw new Violation(SimCheck.STORED_OUTPUTS_EXIST, output + " counts as stored, but has no file");
            }
        }
        jobs.forEach((job, checkpoints) -> {
            Set<String> there = sim.storage().storedFiles().names(job.value());
            if (!there.containsAll(checkpoints.files)) {
                throw new Violation(
                        SimCheck.CHECKPOINTS_ARE_WHOLE,
                        job + " needs the checkpoint files " + checkpoints.files + ", but has " + there);
            }
        });
    }
}
