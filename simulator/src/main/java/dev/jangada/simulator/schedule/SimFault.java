package dev.jangada.simulator.schedule;

/**
 * A fault that occurs at a fixed time. The names of the kinds appear in saved schedules, so they must not change.
 *
 * @param at the start time, in microseconds
 * @param kind the kind of fault
 * @param target the number of the affected master, worker or network node
 * @param other the node at the other end of a link, if applicable
 * @param length the duration, in microseconds
 */
public record SimFault(long at, Kind kind, int target, int other, long length) {
    /** The kinds of timed faults. */
    public enum Kind {
        /** A master is killed and restarted. */
        CRASH_MASTER,
        /** A master that ran an older version is restarted with the current one. */
        UPGRADE_MASTER,
        /** All masters are killed and restarted. */
        CRASH_ALL_MASTERS,
        /** A master is paused. */
        PAUSE_MASTER,
        /** A master starts an election, even if there is a leader. */
        ELECT,
        /** A master's wall clock jumps by {@code length} microseconds. */
        JUMP_CLOCK,
        /**
         * A worker is killed and restarted. Its disk is intact if {@code other} is 0, empty if it is 1, and else loses
         * files.
         */
        CRASH_WORKER,
        /** All workers are killed at once. They restart with their disks one after another, within {@code length}. */
        CRASH_ALL_WORKERS,
        /**
         * A firewall makes a worker look dead. Its data port refuses probes, and its connections to the masters break
         * every second and stay down for half of it.
         */
        REJECT_WORKER,
        /** A worker loses its memory but keeps its incarnation, like a restored virtual machine. */
        FORGET_WORKER,
        /** A worker is killed and not restarted. */
        KILL_WORKER,
        /** A worker is paused. */
        PAUSE_WORKER,
        /**
         * A worker with outputs is paused until {@code length} after a job has given them up. If {@code other} is not
         * 0, it is killed and restarted with its disk instead.
         */
        OVERSTAY_WORKER,
        /** A worker is paused and fenced, as after ten minutes of suspicion. Only saved schedules have this fault. */
        FENCE_WORKER,
        /** A second process starts with the id of an existing worker. */
        DOUBLE_WORKER,
        /** A worker drains and exits. */
        DRAIN_WORKER,
        /** An operator drains a worker and resumes it later. Both operations are recorded in the journal. */
        REST_WORKER,
        /** A job is paused, and later resumed from step {@code other}, or with all of its results if that is 0. */
        PAUSE_JOB,
        /**
         * A job has a bug in its last step. It is held, and resumed from step {@code other} with a wrong and a fixed
         * jar.
         */
        BUG_IN_JOB,
        /**
         * Each map and reduce attempt of a job takes {@code length}. If {@code other} is 1, so do its other attempts.
         */
        LONG_JOB,
        /**
         * The first task of a job's step {@code other}, counted from 0, kills each worker that runs it. The worker
         * restarts after {@code length}. In a step after the first, it has lost its disk, so the job may roll back.
         */
        KILLER_TASK,
        /** A job gets the priority with the ordinal {@code other}. */
        SET_PRIORITY,
        /** All messages from one node to another are lost. */
        CUT,
        /** A node is cut off from all other nodes, in both directions. */
        ISOLATE,
        /** The masters with numbers below {@code target} are partitioned from the rest. */
        SPLIT_MASTERS,
        /** The link between two nodes repeatedly fails and recovers. */
        FLAP,
        /** The leader's process is paused permanently. */
        FREEZE_LEADER,
        /** The leader's host is disconnected permanently. */
        UNPLUG_LEADER,
        /** The leader is permanently cut off from all workers, but still reaches the other masters. */
        CUT_LEADER_FROM_WORKERS,
        /** A worker is paused permanently. */
        FREEZE_WORKER,
        /** The workers on hosts with numbers below {@code target} are permanently partitioned from the rest. */
        SPLIT_WORKERS;

        /** Returns whether this only makes jobs compete for slots, and breaks nothing. */
        public boolean isContention() {
            return this == LONG_JOB || this == SET_PRIORITY;
        }

        /** Returns whether the fault is never healed. Jobs must still end. */
        boolean isLasting() {
            return compareTo(FREEZE_LEADER) >= 0;
        }
    }
}
