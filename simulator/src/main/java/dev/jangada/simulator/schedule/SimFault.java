package dev.jangada.simulator.schedule;

/**
 * One fault at a time of its own.
 *
 * @param at µs since the start
 * @param kind what happens
 * @param target to whom: a master, a worker or a client by its number, or a node of the network
 * @param other the other end, where there is one
 * @param length µs until it is undone
 */
public record SimFault(long at, Kind kind, int target, int other, long length) {
    /** Names the kind of fault. */
    public enum Kind {
        /** A master is killed and starts again. */
        CRASH_MASTER,
        /** A master, of the version before until then, is ended and starts again as this version. */
        UPGRADE_MASTER,
        /** All masters are killed and start again. */
        CRASH_ALL_MASTERS,
        /** A master stands still. */
        PAUSE_MASTER,
        /** Another master is made to stand for election, whoever leads. */
        ELECT,
        /** The wall clock of a master jumps, by as many µs as the length says. */
        JUMP_CLOCK,
        /** A worker is killed and another process starts in its place. */
        CRASH_WORKER,
        /** A worker loses its memory and goes on under the same incarnation, such as a restored machine. */
        FORGET_WORKER,
        /** A worker is killed for good. */
        KILL_WORKER,
        /** A worker stands still. */
        PAUSE_WORKER,
        /** A second process starts under the id of a worker. */
        DOUBLE_WORKER,
        /** A worker is drained. */
        DRAIN_WORKER,
        /** An operator drains a worker, whose process goes on, and resumes it later; both are recorded as events. */
        REST_WORKER,
        /** Nothing that one node sends reaches another. */
        CUT,
        /** Nothing that a node sends reaches anybody, and nothing reaches it. */
        ISOLATE,
        /** The masters before the target are cut off from those after it. */
        SPLIT_MASTERS,
        /** The link between two nodes comes and goes. */
        FLAP,
        /** The leader's process stands still for good. */
        FREEZE_LEADER,
        /** The leader's host is unplugged for good. */
        UNPLUG_LEADER,
        /** The leader is cut off from all workers for good, and still reaches the other masters. */
        CUT_LEADER_FROM_WORKERS,
        /** A worker stands still for good. */
        FREEZE_WORKER,
        /** The workers of the machines before the target are cut off from the other workers for good. */
        SPLIT_WORKERS;

        /** Returns whether the fault is never undone. Jobs must end all the same. */
        boolean isLasting() {
            return compareTo(FREEZE_LEADER) >= 0;
        }
    }
}
