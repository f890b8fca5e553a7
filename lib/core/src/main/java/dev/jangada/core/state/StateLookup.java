package dev.jangada.core.state;

import dev.jangada.api.internal.JobId;
import dev.jangada.core.AttemptId;
import dev.jangada.core.InvariantViolation;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;

/**
 * Looks up the jobs, stages, attempts and workers that events refer to. A missing one is an {@link InvariantViolation}.
 */
record StateLookup(ClusterState cluster) {
    Job job(JobId id) {
        Job job = cluster.jobOrNull(id);
        if (job == null) {
            throw new InvariantViolation("an event is about job " + id.value() + ", which does not exist");
        }
        return job;
    }

    Stage stage(JobId job, TaskKind kind) {
        Stage stage = job(job).stageOrNull(kind);
        if (stage == null) {
            throw new InvariantViolation("an event is about stage " + kind + " of " + job.value() + ", which has none");
        }
        return stage;
    }

    Attempt attempt(AttemptId id) {
        return job(id.task().job())
                .attempt(id)
                .orElseThrow(() -> new InvariantViolation("an event is about " + id + ", which does not exist"));
    }

    Worker worker(WorkerRef ref) {
        Worker worker = worker(ref.worker());
        require(worker.ref().epoch() == ref.epoch(), worker, "is meant as", ref);
        return worker;
    }

    Worker worker(WorkerId id) {
        Worker worker = cluster.workerOrNull(id);
        if (worker == null) {
            throw new InvariantViolation("an event is about worker " + id + ", which is not known");
        }
        return worker;
    }

    static void require(boolean condition, Object thing, String what) {
        if (!condition) {
            throw new InvariantViolation(thing + " " + what);
        }
    }

    /** Builds the message only on failure, because this check runs for every attempt. */
    static void require(boolean condition, Object thing, String what, Object of) {
        if (!condition) {
            throw new InvariantViolation(thing + " " + what + " " + of);
        }
    }
}
