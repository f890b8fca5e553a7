package dev.jangada.core.cluster;

/**
 * The start of a leader's term.
 *
 * @param term the Raft term
 * @param leader the master's id
 * @param timeMillis when the leader became ready
 * @param outageMillis how long the cluster had no leader, as the new leader measured it
 * @param firstAssignedMillis when the first task of the term was assigned; 0 until then
 */
public record TermRecord(long term, String leader, long timeMillis, long outageMillis, long firstAssignedMillis) {
    /** Returns a copy with the time of the first assignment. */
    public TermRecord withFirstAssignment(long millis) {
        return new TermRecord(term, leader, timeMillis, outageMillis, millis);
    }
}
