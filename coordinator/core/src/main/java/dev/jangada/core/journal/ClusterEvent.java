package dev.jangada.core.journal;

import dev.jangada.core.JobId;
import dev.jangada.core.WorkerId;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.access.Grant;
import dev.jangada.core.cause.WorkerLoss;

/** An entry of the cluster's event journal. */
public sealed interface ClusterEvent {

    /** Returns the kind, by which events are filtered and bounded. */
    EventKind kind();

    /** Returns {@code master/m1}, {@code worker/w1} or {@code job/job-7}, or an empty string for the whole cluster. */
    String subject();

    /** Returns whether this event ends the problem that the previous event of the same kind and subject reported. */
    default boolean isResolved() {
        return this instanceof Observed observed && observed.observation() instanceof Observation.ProblemEnded;
    }

    /**
     * A new leader is ready.
     *
     * @param previousLeader empty for the first leader of the cluster
     * @param outageMillis the time since it last heard from that leader; 0 if it has just started
     */
    record Elected(String leader, long term, String previousLeader, long outageMillis) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return EventKind.ELECTION;
        }

        @Override
        public String subject() {
            return "master/" + leader;
        }
    }

    /** The masters have switched to a newer log format. */
    record FormatRaised(int format) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return EventKind.UPGRADE;
        }

        @Override
        public String subject() {
            return "";
        }
    }

    /** An event of a job. */
    record OfJob(JobId job, String name, String submitter, JobChange change) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return change.kind();
        }

        @Override
        public String subject() {
            return "job/" + job;
        }
    }

    /** A worker has registered in a new epoch, or has returned in its old one. */
    record WorkerJoined(WorkerRef worker, boolean hasReturned) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return EventKind.WORKER_JOINED;
        }

        @Override
        public String subject() {
            return "worker/" + worker.worker();
        }
    }

    /** A worker was suspected, or was fenced without a suspicion. */
    record WorkerLost(WorkerId worker, WorkerLoss loss) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return EventKind.WORKER_LOST;
        }

        @Override
        public String subject() {
            return "worker/" + worker;
        }
    }

    /**
     * A worker has started to drain, or has finished.
     *
     * @param user who has started it; empty at the end, without certificates, and if the worker itself has asked
     */
    record WorkerDrained(WorkerId worker, boolean isFinished, String user) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return EventKind.WORKER_DRAINED;
        }

        @Override
        public String subject() {
            return "worker/" + worker;
        }
    }

    /** A draining or drained worker gets tasks again. */
    record WorkerResumed(WorkerId worker) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return EventKind.WORKER_RESUMED;
        }

        @Override
        public String subject() {
            return "worker/" + worker;
        }
    }

    /** An operator has given a right, or has taken it away. */
    record AccessChanged(String operator, Grant grant, boolean isGiven) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return EventKind.OPERATION;
        }

        @Override
        public String subject() {
            return "user/" + grant.user();
        }
    }

    /** The leader has seen something outside the replicated state. */
    record Observed(Observation observation) implements ClusterEvent {
        @Override
        public EventKind kind() {
            return observation.kind();
        }

        @Override
        public String subject() {
            return observation.subject();
        }
    }
}
