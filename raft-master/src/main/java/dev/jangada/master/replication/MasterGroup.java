package dev.jangada.master.replication;

import dev.jangada.master.replication.Leadership.MasterAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Changes the membership of the Raft group on the leader, one member at a time and without downtime. Thread-safe. */
public interface MasterGroup {
    /**
     * Adds a master that was started with an empty log. It votes only after it has caught up.
     *
     * @param memberId the {@linkplain MemberIds member id} that the master has chosen
     * @return a future that completes when it is a member, or fails with {@link NotLeadingException} if the change
     *     failed or its outcome is unknown
     */
    CompletableFuture<Void> addMaster(MasterAddress master, String memberId);

    /** Returns whether the group has a member with this {@linkplain MemberIds member id}. */
    boolean hasMember(String memberId);

    /** Returns whether this master has ever met a master with this id at this API address. */
    boolean hasMet(String id, String apiAddress);

    /**
     * Removes a master, whether or not it is running. Its process then exits on its own.
     *
     * @return a future that completes when it is no longer a member, or fails as for {@link #addMaster}
     */
    CompletableFuture<Void> removeMaster(String id);

    /**
     * Returns the ids of the members that responded recently, including the leader. Returns an empty list on a
     * follower.
     */
    List<String> responding();
}
