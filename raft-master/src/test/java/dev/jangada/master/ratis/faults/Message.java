package dev.jangada.master.ratis.faults;

/**
 * One request or reply between two masters.
 *
 * @param stream identifies the direction of a call. Its messages arrive in order, unless a rule reorders them.
 * @param deliver passes the message on
 */
record Message(String from, String to, Kind kind, boolean isReply, Object stream, Runnable deliver) {
    /** What a request, or the request of a reply, is for. */
    enum Kind {
        HEARTBEAT,
        ENTRIES,
        PRE_VOTE,
        VOTE,
        TESTIMONY,
        SNAPSHOT,
        START_ELECTION,
        /** The end of a stream. It is never dropped, and never overtakes a message. */
        END
    }

    boolean touches(String master) {
        return from.equals(master) || to.equals(master);
    }
}
