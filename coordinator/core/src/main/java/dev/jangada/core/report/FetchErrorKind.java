package dev.jangada.core.report;

/** The reason why a map output could not be fetched. The holder is the worker that stores the output. */
public enum FetchErrorKind {
    /** The holder does not have the output or cannot read it. The output is lost. */
    MISSING,
    /** The data does not match its checksum. The output is lost. */
    CORRUPT,
    /**
     * The holder could not be reached. Either side may be at fault, so another worker tries before the output counts as
     * lost.
     */
    UNREACHABLE,
    /**
     * The holder could not be reached, and the leader knows that the link to it is down. All of its outputs for the job
     * are lost.
     */
    CUT_OFF,
    /** The holder's link is so slow that the leader gives up all of its outputs for the step. */
    SLOW_LINK
}
