package dev.jangada.simulator;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.spec.ResumeRequest;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkChange;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.check.SimCheck;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks paused, held and resumed jobs. The {@link ShadowState} passes it every event. */
final class ResumeChecker {
    /** The jar of a job whose last step fails. */
    static final List<String> BUGGY_JAR = List.of("b".repeat(64));
    /** A jar that builds a different graph. */
    static final List<String> WRONG_JAR = List.of("d".repeat(64));

    private final Simulation sim;
    private final ShadowState shadow;
    private final Set<JobId> suspended = new HashSet<>();
    private final Set<JobId> everHeld = new HashSet<>();
    private final Set<StepId> revisedSteps = new LinkedHashSet<>();
    private final Map<JobId, ResumeRequest> requests = new HashMap<>();
    private final Map<JobId, List<String>> jars = new HashMap<>();
    /** The position of each job's current step in its definition. */
    private final Map<JobId, Integer> positions = new HashMap<>();

    /** The position to which each job may roll forward. */
    private final Map<JobId, Integer> keptPositions = new HashMap<>();

    /** The bounds of the position at which the job that is being resumed must continue; otherwise 0. */
    private int earliestPosition;

    private int latestPosition;
    /** The change whose results the job that is being resumed must not keep. */
    private Optional<WorkChange> heeded = Optional.empty();

    ResumeChecker(Simulation sim, ShadowState shadow) {
        this.sim = sim;
        this.shadow = shadow;
    }

    /**
     * Returns a jar without the bug.
     *
     * @param step the step whose code it changes; 0 for none
     * @param kind 0 for a function of its maps, 1 for one of its reduces, 2 for a key function
     */
    static List<String> fixedJar(int step, int kind) {
        return List.of("f".repeat(59) + "%04x%x".formatted(step, kind));
    }

    /** Returns what a check finds if a job at a position changes its jars. */
    static Optional<WorkChange> change(List<String> before, List<String> now, int position) {
        return now.stream()
                .filter(jar -> jar.startsWith("f") && !now.equals(before))
                .map(jar -> WorkChange.newBuilder()
                        .setStep(Integer.parseInt(jar, 59, 63, 16))
                        .setOfReduces(jar.endsWith("1") && Integer.parseInt(jar, 59, 63, 16) == position)
                        .setIncompatible(jar.endsWith("2"))
                        .setReason("the code has changed")
                        .build())
                .filter(change -> change.getStep() > 0 && change.getStep() <= position)
                .findFirst();
    }

    boolean wasHeld(JobId job) {
        return everHeld.contains(job);
    }

    void onEvent(Event event) {
        if (event instanceof Event.JobSubmitted submitted) {
            jars.put(submitted.job(), submitted.spec().artifacts());
        } else if (event instanceof Event.StepBegan began) {
            positions.put(began.step().id().job(), StepChecker.position(began.step()));
        } else if (event instanceof Event.UndoneStepsKept kept) {
            keptPositions.put(kept.job(), positions.getOrDefault(kept.job(), 1));
        } else if (event instanceof Event.RolledForward forward) {
            positions.put(forward.job(), keptPositions.getOrDefault(forward.job(), 1));
        } else if (event instanceof Event.JobStateChanged moved && moved.to().isStopping()) {
            suspended.remove(moved.job());
        } else if (event instanceof Event.AttemptAssigned assigned) {
            checkMayRun(assigned.attempt());
        } else if (event instanceof Event.AttemptCommitted committed) {
            checkMayRun(committed.attempt());
        } else if (event instanceof Event.OfSuspension change) {
            onSuspension(change, change.job());
        }
    }

    private void checkMayRun(AttemptId attempt) {
        SimCheck.SUSPENDED_RUNS_NOTHING.require(
                attempt.task().kind() == TaskKind.CHECK
                        || !suspended.contains(attempt.task().job()),
                attempt + " runs although its job is suspended");
    }

    private void onSuspension(Event.OfSuspension event, JobId job) {
        if (event instanceof Event.JobSuspended stopped) {
            suspended.add(job);
            stopped.failure().ifPresent(cause -> everHeld.add(job));
            sim.cover(stopped.failure().isPresent() ? Coverage.JOB_HELD : Coverage.JOB_PAUSED);
        } else if (event instanceof Event.CheckQueued queued) {
            requests.put(job, queued.request());
        } else if (event instanceof Event.ResumeRefused) {
            sim.cover(Coverage.RESUME_REFUSED);
        } else if (event instanceof Event.JobRevised) {
            revised(job, Objects.requireNonNull(requests.get(job)));
        } else if (event instanceof Event.StepsDiscarded) {
            sim.cover(Coverage.STEPS_DISCARDED);
        } else if (event instanceof Event.JobResumed) {
            suspended.remove(job);
            int position = positions.getOrDefault(job, 1);
            SimCheck.RESUME_KEEPS_FINISHED_STEPS.require(
                    latestPosition == 0 || (position >= earliestPosition && position <= latestPosition),
                    job + " resumes at step " + position + " instead of " + latestPosition);
            heeded.ifPresent(change -> checkNothingIsStale(job, position, change));
            heeded = Optional.empty();
            latestPosition = 0;
        }
    }

    private void revised(JobId job, ResumeRequest request) {
        SimCheck.RESUMED_RUNS_CHECKED_CODE.require(
                !request.artifacts().equals(WRONG_JAR), job + " accepted a jar with another graph");
        SimCheck.RESUME_KEEPS_FINISHED_STEPS.require(!request.isDryRun(), job + " was changed by a dry run");
        int position = positions.getOrDefault(job, 1);
        heeded = change(Objects.requireNonNull(jars.get(job)), request.artifacts(), position)
                .filter(change -> change.getIncompatible() || !request.keepsResults());
        latestPosition = request.fromStep() == 0 ? position : request.fromStep();
        // A job goes back further than a changed step if it no longer has the results which that step reads.
        earliestPosition = heeded.filter(change -> change.getStep() < latestPosition && !request.keepsResults())
                        .isPresent()
                ? 1
                : latestPosition;
        if (!request.artifacts().isEmpty()) {
            jars.put(job, request.artifacts());
            sim.cover(Coverage.RESUMED_WITH_FIX);
        }
        revisedSteps.add(shadow.steps().last(job));
    }

    /** Checks that a job that has just been resumed has no result of the code that has changed. */
    private void checkNothingIsStale(JobId job, int position, WorkChange change) {
        StepId id = shadow.steps().last(job);
        ShadowState.ShadowStep step = Objects.requireNonNull(shadow.step(id));
        boolean isPlanned = step.state() == StepState.RUNNING;
        boolean isFresh = position < change.getStep()
                || (position == change.getStep()
                        && (!isPlanned
                                || (change.getOfReduces()
                                        && winners(
                                                        step,
                                                        id,
                                                        TaskKind.REDUCE,
                                                        step.plan().reduces())
                                                == 0)));
        SimCheck.RESUME_EQUALS_FRESH_RUN.require(isFresh, id + " continues with results of step " + change.getStep());
        sim.cover(isPlanned ? Coverage.CHANGED_REDUCES_REPEATED : Coverage.CHANGED_STEPS_REPEATED);
    }

    /** Checks that no reduce stays committed while a map that it has read may run again with other code. */
    void checkOutputs() {
        for (StepId id : revisedSteps) {
            ShadowState.ShadowStep step = shadow.step(id);
            if (step != null && step.state() == StepState.RUNNING) {
                int maps = shadow.steps().maps(id);
                SimCheck.NO_MIXED_OUTPUTS.require(
                        winners(step, id, TaskKind.MAP, maps) == maps
                                || winners(
                                                step,
                                                id,
                                                TaskKind.REDUCE,
                                                step.plan().reduces())
                                        == 0,
                        id + " keeps a reduce that read a lost output of the old code");
            }
        }
    }

    private static long winners(ShadowState.ShadowStep step, StepId id, TaskKind kind, int tasks) {
        return IntStream.range(0, tasks)
                .filter(index -> step.winner(new TaskId(id, kind, index)) != null)
                .count();
    }

    /** Checks the jars with which a worker runs an attempt, unless the attempt has been stopped. */
    void checkCode(AttemptRef ref, List<String> loaded) {
        StepId step = StepId.parse(ref.getJob());
        AttemptId attempt =
                new TaskId(step, TaskKind.valueOf(ref.getStage().name()), ref.getIndex()).attempt(ref.getNumber());
        SimCheck.RESUMED_RUNS_CHECKED_CODE.require(
                loaded.equals(jars.get(step.job()))
                        || ref.getStage() == TaskStage.CHECK
                        || shadow.holder(attempt) == null,
                attempt + " runs " + loaded);
    }
}
