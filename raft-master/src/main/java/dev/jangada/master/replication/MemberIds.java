package dev.jangada.master.replication;

/**
 * Derives the id under which a master is a member of the Raft group. A founder uses its own id. A master that joins
 * later adds a part of its disk id, as in {@code m1+3f2a9c1e}.
 *
 * <p>A successor can therefore have the id and the addresses of a master that lost its disk. If Raft took it for that
 * master:
 *
 * <ol>
 *   <li>m1 and m2 commit entry 10, while m3 lags.
 *   <li>m1 loses its disk, and an empty m1 starts in its place.
 *   <li>m2 fails. The new m1 votes for m3, which becomes the leader without entry 10.
 * </ol>
 */
public final class MemberIds {
    private static final int DISK_CHARACTERS = 8;

    private MemberIds() {}

    /** Returns the member id of a master that joins with this random disk id. */
    public static String joining(String master, String disk) {
        return master + "+" + disk.substring(0, DISK_CHARACTERS);
    }

    /** Returns the id of the master, which operators use. */
    public static String master(String memberId) {
        int suffix = memberId.indexOf('+');
        return suffix < 0 ? memberId : memberId.substring(0, suffix);
    }
}
