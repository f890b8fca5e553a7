package dev.jangada.master.codec;

import dev.jangada.core.event.RetryReason;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.JobState;
import dev.jangada.core.lifecycle.StepState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.lifecycle.WorkerState;
import dev.jangada.core.value.FailureCause;
import dev.jangada.protocol.v1.SavedAttemptState;
import dev.jangada.protocol.v1.SavedFailureCauseKind;
import dev.jangada.protocol.v1.SavedJobState;
import dev.jangada.protocol.v1.SavedRetryReason;
import dev.jangada.protocol.v1.SavedStepState;
import dev.jangada.protocol.v1.SavedTaskState;
import dev.jangada.protocol.v1.SavedWorkerState;

/** The codecs for the enums in snapshots. */
final class StateEnums {
    static final EnumCodec<JobState, SavedJobState> JOB = new EnumCodec<>(JobState.class, SavedJobState.class, "JOB_");
    static final EnumCodec<StepState, SavedStepState> STEP =
            new EnumCodec<>(StepState.class, SavedStepState.class, "STEP_");
    static final EnumCodec<TaskState, SavedTaskState> TASK =
            new EnumCodec<>(TaskState.class, SavedTaskState.class, "TASK_");
    static final EnumCodec<AttemptState, SavedAttemptState> ATTEMPT =
            new EnumCodec<>(AttemptState.class, SavedAttemptState.class, "ATTEMPT_");
    static final EnumCodec<WorkerState, SavedWorkerState> WORKER =
            new EnumCodec<>(WorkerState.class, SavedWorkerState.class, "WORKER_");
    static final EnumCodec<FailureCause.Kind, SavedFailureCauseKind> FAILURE_CAUSE =
            new EnumCodec<>(FailureCause.Kind.class, SavedFailureCauseKind.class, "FAILURE_CAUSE_");
    static final EnumCodec<RetryReason, SavedRetryReason> RETRY_REASON =
            new EnumCodec<>(RetryReason.class, SavedRetryReason.class, "RETRY_");

    private StateEnums() {}
}
