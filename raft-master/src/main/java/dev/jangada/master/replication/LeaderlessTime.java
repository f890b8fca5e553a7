package dev.jangada.master.replication;

/**
 * The last long time in which a master had no leader, or else the time from its start to its first leader.
 *
 * @param fromTerm the term of the leader before it; 0 if the master has started since
 * @param toTerm the term of the leader that ended it
 * @param millis its length; 0 if the master has started since
 */
public record LeaderlessTime(long fromTerm, long toTerm, long millis) {
    /** A shorter time without a leader is an ordinary election. */
    public static final long SHORTEST_MILLIS = 5_000;
}
