package dev.jangada.master.codec;

import dev.jangada.core.AttemptId;
import dev.jangada.core.JobId;
import dev.jangada.core.StepId;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.protocol.v1.AttemptRef;
import dev.jangada.protocol.v1.TaskStage;
import dev.jangada.protocol.v1.WorkerToken;
import java.util.ArrayList;
import java.util.List;

/** Converts ids and fencing tokens to and from protobuf. */
public final class IdCodec {
    private IdCodec() {}

    public static TaskStage encode(TaskKind kind) {
        return switch (kind) {
            case PLAN -> TaskStage.PLAN;
            case MAP -> TaskStage.MAP;
            case REDUCE -> TaskStage.REDUCE;
            case PUBLISH -> TaskStage.PUBLISH;
            case ABORT -> TaskStage.ABORT;
            case CHECK -> TaskStage.CHECK;
        };
    }

    public static TaskKind decode(TaskStage stage) throws MalformedMessageException {
        return switch (stage) {
            case PLAN -> TaskKind.PLAN;
            case MAP -> TaskKind.MAP;
            case REDUCE -> TaskKind.REDUCE;
            case PUBLISH -> TaskKind.PUBLISH;
            case ABORT -> TaskKind.ABORT;
            case CHECK -> TaskKind.CHECK;
            case TASK_STAGE_UNSPECIFIED, UNRECOGNIZED -> throw new MalformedMessageException("a task names no stage");
        };
    }

    public static AttemptRef encode(AttemptId attempt) {
        return AttemptRef.newBuilder()
                .setJob(attempt.task().step().value())
                .setStage(encode(attempt.task().kind()))
                .setIndex(attempt.task().index())
                .setNumber(attempt.number())
                .build();
    }

    public static AttemptId decode(AttemptRef ref) throws MalformedMessageException {
        StepId step = step(ref.getJob());
        TaskKind kind = decode(ref.getStage());
        return MalformedMessageException.checked(
                "attempt id", () -> new TaskId(step, kind, ref.getIndex()).attempt(ref.getNumber()));
    }

    public static List<AttemptId> decode(List<AttemptRef> refs) throws MalformedMessageException {
        List<AttemptId> attempts = new ArrayList<>(refs.size());
        for (AttemptRef ref : refs) {
            attempts.add(decode(ref));
        }
        return attempts;
    }

    public static WorkerToken encode(WorkerRef worker) {
        return WorkerToken.newBuilder()
                .setWorker(worker.worker().value())
                .setEpoch(worker.epoch())
                .build();
    }

    public static WorkerRef decode(WorkerToken token) throws MalformedMessageException {
        return new WorkerRef(worker(token.getWorker()), token.getEpoch());
    }

    /** Parses a job id. */
    public static JobId job(String value) throws MalformedMessageException {
        return MalformedMessageException.checked("job id", () -> new JobId(value));
    }

    /** Parses a step id. */
    public static StepId step(String value) throws MalformedMessageException {
        return MalformedMessageException.checked("step id", () -> StepId.parse(value));
    }

    /** Parses a worker id. */
    public static WorkerId worker(String value) throws MalformedMessageException {
        return MalformedMessageException.checked("worker id", () -> new WorkerId(value));
    }
}
