package dev.jangada.master.replication;

/** Receives notifications when this master gains or loses leadership. */
public interface LeadershipListener {
    /**
     * Called when this master leads {@code term} and has applied all entries of earlier terms.
     *
     * @param outageMillis the time since it last heard from the previous leader, or 0 if it never did
     */
    void leading(long term, long outageMillis);

    /** Called when this master is no longer the leader. The term's sessions must end. */
    void notLeading();
}
