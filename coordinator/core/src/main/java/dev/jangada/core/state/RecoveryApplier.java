package dev.jangada.core.state;

import dev.jangada.core.AttemptId;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.event.Event;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.TransitionListener;
import dev.jangada.core.lifecycle.Transitions;

/** Applies one event that restores finished work, or that keeps it for that purpose, for {@link EventApplier}. */
record RecoveryApplier(ClusterState cluster, Job job, EntryPosition now, TransitionListener listener) {
    void apply(Event.OfRecovery event) {
        if (event instanceof Event.OutputsRestored restored) {
            restored.outputs().forEach(this::restore);
            StepResult.recoverable(job.currentStep(), restored.holder()).forEach(Attempt::loseForGood);
            if (!restored.outputs().isEmpty()) {
                job.remember(
                        now,
                        new JobHistoryEvent.OutputsRestored(
                                restored.holder(), restored.outputs().size(), 0));
            }
        } else if (event instanceof Event.UndoneStepsKept) {
            job.setUndone(UndoneSteps.copyOf(job));
        } else if (event instanceof Event.UndoneStepsReleased) {
            job.setUndone(null);
        } else if (event instanceof Event.RolledForward forward) {
            UndoneSteps to = job.undone().orElseThrow(() -> new InvariantViolation(job + " has kept no steps"));
            job.rollForward(to);
            to.steps().forEach(step -> step.stages().forEach(cluster::index));
            job.remember(now, new JobHistoryEvent.OutputsRestored(forward.holder(), 0, job.position()));
        } else {
            throw new InvariantViolation("no code applies " + event);
        }
    }

    private void restore(AttemptId id) {
        Attempt output = job.attempt(id)
                .filter(Attempt::isRecoverable)
                .orElseThrow(() -> new InvariantViolation(id + " has no output to restore"));
        Step step = job.currentStep();
        Task task = output.task();
        listener.onTransition(Transitions.ATTEMPT.edge(output.state(), AttemptState.COMMITTED, output));
        output.restore();
        step.counterTable().add(output.counters());
        step.stage(task.kind()).orElseThrow().move(task.index(), TaskState.COMMITTED, listener);
        if (task.isMap()) {
            step.mapOutputChanged(task);
        }
        if (StepResult.isOutputNeeded(step, task.kind())) {
            cluster.trusted(output.worker()).orElseThrow().addOutput(step.id(), output);
        }
    }
}
