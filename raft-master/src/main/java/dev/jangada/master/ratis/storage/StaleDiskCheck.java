package dev.jangada.master.ratis.storage;

import dev.jangada.master.replication.MasterStartException;
import dev.jangada.master.replication.MasterStartException.Reason;
import dev.jangada.master.replication.MemberIds;
import dev.jangada.master.replication.PeerHandshake;
import dev.jangada.master.replication.PeerHandshake.KnownPeer;
import java.util.Optional;

/**
 * Detects that a master's disk was replaced or restored from an old copy, by comparing it with another master's record.
 *
 * <p>Raft assumes that a master never forgets a vote or an entry, and a disk cannot tell by itself that it is old:
 *
 * <ol>
 *   <li>m1 and m2 commit entry 10, while m3 lags.
 *   <li>The disk of m2 is restored from yesterday's backup, or m2 is bootstrapped again on an empty one.
 *   <li>m1 fails. m2 votes for m3, which becomes the leader without entry 10. No error appears anywhere.
 * </ol>
 *
 * <p>One reachable master with a record is enough to refuse step 2. If none answers, the master starts, because a
 * cluster could otherwise never start after a power failure.
 */
public final class StaleDiskCheck {
    private static final String REMEDY = "; " + MasterStartException.REPLACE;

    private StaleDiskCheck() {}

    /** Checks a master that is about to start. */
    static void beforeStart(PeerHandshake self, PeerHandshake other) throws MasterStartException {
        refuse(generation(self, other));
        Optional<KnownPeer> memory = other.known(self.master());
        if (memory.isPresent()) {
            refuse(disk(self, memory.get(), other));
            // This boot is not known yet, so a peer that has seen the same boot count has seen a newer copy of the
            // disk.
            if (memory.get().boot() >= self.boot() || memory.get().index() > self.index()) {
                refuse(oldCopy(self, memory.get(), other));
            }
        }
    }

    /**
     * Checks a running master. Returns empty if nothing is wrong.
     *
     * <p>This catches an old copy that passed the check at its start:
     *
     * <ol>
     *   <li>m2 runs with boot count 6, and m1 records that.
     *   <li>The disk of m2 is restored from a copy with boot count 5.
     *   <li>m2 starts while m1 is down, and has boot count 6 again.
     *   <li>m1 returns. The counts are equal, but the random start ids differ.
     * </ol>
     *
     * <p>The log index is not compared here, because the peer's record may be newer than {@code self}.
     */
    public static Optional<MasterStartException> whileRunning(PeerHandshake self, PeerHandshake other) {
        Optional<MasterStartException> generation = generation(self, other);
        Optional<KnownPeer> memory = other.known(self.master());
        if (generation.isPresent() || memory.isEmpty()) {
            return generation;
        }
        Optional<MasterStartException> disk = disk(self, memory.get(), other);
        boolean isOld = memory.get().boot() > self.boot()
                || (memory.get().boot() == self.boot() && !memory.get().start().equals(self.start()));
        return disk.isEmpty() && isOld ? oldCopy(self, memory.get(), other) : disk;
    }

    /** Checks a master whose directory is still empty. One that joins may have any id, because it is a new member. */
    static void beforeFirstStart(PeerHandshake self, boolean founds, PeerHandshake other) throws MasterStartException {
        if (founds
                && other.known().stream()
                        .anyMatch(known -> MemberIds.master(known.master()).equals(self.master()))) {
            throw new MasterStartException(
                    Reason.DISK_LOST,
                    "master " + other.master() + " knows a master " + self.master() + " of cluster " + self.cluster()
                            + " with another disk, so that disk was lost, and an empty master must not be"
                            + " bootstrapped in its place"
                            + REMEDY);
        }
        if (founds && other.generation() > 0) {
            refuse(generation(self, other));
        }
    }

    private static void refuse(Optional<MasterStartException> objection) throws MasterStartException {
        if (objection.isPresent()) {
            throw objection.get();
        }
    }

    /**
     * Stops a master that a {@link QuorumRecovery} has left behind. Two such masters would otherwise elect a leader of
     * their own, and give work to the workers that have not met the new generation.
     */
    private static Optional<MasterStartException> generation(PeerHandshake self, PeerHandshake other) {
        return other.generation() <= self.generation()
                ? Optional.empty()
                : Optional.of(new MasterStartException(
                        Reason.LEFT_BEHIND,
                        "cluster " + self.cluster() + " was recovered without master " + self.master() + " (master "
                                + other.master() + " is in generation " + other.generation() + ", this one in "
                                + self.generation()
                                + "): start it with --join on an empty directory, and run 'jangada masters add'"));
    }

    private static Optional<MasterStartException> disk(PeerHandshake self, KnownPeer memory, PeerHandshake other) {
        return memory.disk().equals(self.disk())
                ? Optional.empty()
                : Optional.of(new MasterStartException(
                        Reason.DISK_LOST,
                        "master " + other.master() + " knows master " + self.master()
                                + " with another disk than its current one" + REMEDY));
    }

    private static Optional<MasterStartException> oldCopy(PeerHandshake self, KnownPeer memory, PeerHandshake other) {
        return Optional.of(new MasterStartException(
                Reason.DISK_OLD,
                "the disk of master " + self.master() + " is an old copy (master " + other.master()
                        + " has seen it start " + memory.boot() + " times and reach log entry " + memory.index()
                        + ", but this is start " + self.boot() + " with entry " + self.index()
                        + "), so it has lost entries that it acknowledged" + REMEDY));
    }
}
