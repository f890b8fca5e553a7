package dev.jangada.chaos.fault;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The kinds of fault that a chaos run can inject. */
public enum FaultKind {
    /** SIGKILL of a leader, a follower, a worker, an executor, or several of them. */
    KILL("processes are killed"),
    /** A transfer of leadership to another master, as before maintenance. */
    TRANSFER("the leadership is transferred"),
    /** SIGSTOP, followed by SIGCONT when the fault ends. */
    PAUSE("processes are paused and resumed"),
    /** Links that are cut in one or both directions, discard data or are reset. */
    PARTITION("nodes cannot reach each other"),
    /** Links with high latency or low bandwidth, or connections that open slowly. */
    DELAY("links have high latency or low bandwidth"),
    /** A node gets only a small fraction of a CPU. */
    SLOW("a node is slow"),
    /** A node's disk is full. */
    DISK_FULL("a disk is full"),
    /** A sync of a master's log fails once, or every sync is slow or hangs. */
    FSYNC_ERROR("a sync to disk fails, is slow or hangs"),
    /** The system calls that write or sync a master's log fail. */
    IO_ERROR("write or sync system calls fail"),
    /** A node's wall clock is off by two days. */
    CLOCK("a clock is wrong"),
    /** A flipped bit in a map output or in the log of a stopped master. */
    CORRUPT("a bit is flipped on a disk"),
    /** A node is killed and loses all data that it had not synced. */
    POWER_CUT("a machine loses power"),
    /** A worker's machine is reclaimed, with or without notice. */
    PREEMPT("a worker is preempted");

    private final String description;

    FaultKind(String description) {
        this.description = description;
    }

    /** Returns a description for reports. */
    public String description() {
        return description;
    }

    /** Returns the name on the command line, such as {@code disk-full}. */
    public String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Parses a comma-separated list of names. */
    public static Set<FaultKind> parse(String list) {
        Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
        for (String word : list.split(",", -1)) {
            kinds.add(Arrays.stream(values())
                    .filter(kind -> kind.option().equals(word.strip()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("'" + word.strip()
                            + "' is not a kind of fault: choose from "
                            + Arrays.stream(values()).map(FaultKind::option).collect(Collectors.joining(", ")))));
        }
        return kinds;
    }
}
