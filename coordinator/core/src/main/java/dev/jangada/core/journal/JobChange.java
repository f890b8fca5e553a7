package dev.jangada.core.journal;

import dev.jangada.core.cause.FailureCause;
import dev.jangada.core.cause.SuspensionChange;

/** A change of a job that matters to operators. */
public sealed interface JobChange {

    /** Returns the kind of its journal entry. */
    EventKind kind();

    /** The job was accepted. */
    record Submitted() implements JobChange {
        @Override
        public EventKind kind() {
            return EventKind.JOB_SUBMITTED;
        }
    }

    /** The job has published its output. */
    record Succeeded() implements JobChange {
        @Override
        public EventKind kind() {
            return EventKind.JOB_SUCCEEDED;
        }
    }

    /** The job has failed or was cancelled. */
    record Stopped(FailureCause cause) implements JobChange {
        @Override
        public EventKind kind() {
            return cause.isCancellation() ? EventKind.JOB_CANCELLED : EventKind.JOB_FAILED;
        }
    }

    /** The job was paused, held or resumed. */
    record SuspensionChanged(SuspensionChange change) implements JobChange {
        @Override
        public EventKind kind() {
            return change instanceof SuspensionChange.Held ? EventKind.JOB_FAILED : EventKind.OPERATION;
        }
    }
}
