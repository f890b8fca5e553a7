package dev.jangada.core.command;

/** Classifies the error of reading a map output, and so whose fault it may be. */
public enum FetchErrorKind {
    /** Its holder says that it does not have it, or can't read it: the output is lost. */
    MISSING,
    /** Its bytes are not what was written: the output is lost. */
    CORRUPT,
    /** Its holder could not be reached: the fault may be on either side, so others are asked first. */
    UNREACHABLE,
    /**
     * Its holder could not be reached, and the leader knows that it is on the other side of a cut: all its outputs for the
     * job are lost. Before log format 8 this counts as {@link #MISSING}, which is how older masters decode it.
     */
    CUT_OFF
}
