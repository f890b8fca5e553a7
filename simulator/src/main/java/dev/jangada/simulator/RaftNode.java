package dev.jangada.simulator;

import com.google.protobuf.ByteString;
import dev.jangada.simulator.check.Coverage;
import dev.jangada.simulator.event.EventQueue;
import dev.jangada.simulator.model.RaftDisk;
import dev.jangada.simulator.model.RaftEntry;
import dev.jangada.simulator.model.SimNetwork;
import java.util.Arrays;
import java.util.List;

/**
 * A minimal Raft implementation (Ongaro and Ousterhout, ATC 2014) that replaces Ratis in the simulation. It has
 * elections, log replication, commitment by a majority of synced copies, and snapshot installation. Messages are
 * datagrams of the {@link SimNetwork}.
 */
final class RaftNode {
    private static final long TICK = 100 * EventQueue.MILLI;
    private static final long MIN_ELECTION_TIMEOUT_MILLIS = 400;
    private static final long MAX_ELECTION_TIMEOUT_MILLIS = 900;
    private static final long LEADER_TIMEOUT = 1_000 * EventQueue.MILLI;
    private static final long SYNC = 400;
    private static final int MAX_ENTRIES_PER_MESSAGE = 20;

    private final SimMaster self;
    private final Simulation sim;
    private final RaftDisk disk;
    private final EventQueue events;
    private final long[] nextIndex;
    private final long[] matchIndex;
    /** For each peer, the send time of the latest message that it has answered. */
    private final long[] heardFrom;

    private Role role = Role.FOLLOWER;
    private int leader = -1;
    private long commit;
    private long heard;
    private long electionTimeout;
    private long voters;
    private long elections;
    private long beganTermAt;

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    RaftNode(SimMaster self, Simulation sim, RaftDisk disk) {
        this.self = self;
        this.sim = sim;
        this.disk = disk;
        this.events = sim.events();
        int masters = sim.masters().size();
        this.nextIndex = new long[masters];
        this.matchIndex = new long[masters];
        this.heardFrom = new long[masters];
        this.commit = disk.base();
        resetElectionTimer(events.now());
        events.schedule(TICK, self, "raft tick", this::tick);
    }

    boolean leads() {
        return role == Role.LEADER;
    }

    long term() {
        return disk.term;
    }

    /** When this node last heard from a leader, or restarted its election timer. */
    long heardAt() {
        return heard;
    }

    long commit() {
        return commit;
    }

    /** Returns the node number of the known leader, or -1 if there is none. */
    int leader() {
        return leader;
    }

    /**
     * Returns whether a majority has confirmed this node's leadership since {@code moment}. Linearizable reads require
     * this.
     */
    boolean isConfirmedSince(long moment) {
        if (role != Role.LEADER) {
            return false;
        }
        int confirmed = 1;
        for (int i = 0; i < heardFrom.length; i++) {
            confirmed += i != self.node() && heardFrom[i] >= moment ? 1 : 0;
        }
        return confirmed >= majority();
    }

    private int majority() {
        return sim.masters().size() / 2 + 1;
    }

    private void resetElectionTimer(long from) {
        heard = from;
        electionTimeout = EventQueue.MILLI
                * sim.random()
                        .between(
                                MIN_ELECTION_TIMEOUT_MILLIS,
                                MAX_ELECTION_TIMEOUT_MILLIS,
                                self.node(),
                                7_000 + elections++);
    }

    private void tick() {
        events.schedule(TICK, self, "raft tick", this::tick);
        self.advanceClock();
        if (role == Role.LEADER) {
            if (sim.masters().size() > 1
                    && !isConfirmedSince(events.now() - LEADER_TIMEOUT)
                    && events.now() - beganTermAt > LEADER_TIMEOUT) {
                stepDown("no majority answers");
                return;
            }
            broadcast();
        } else if (events.now() - heard > electionTimeout) {
            startElection();
        }
    }

    /** Becomes a candidate in the next term. */
    void startElection() {
        if (role == Role.LEADER) {
            stepDown("it stands again");
        }
        role = Role.CANDIDATE;
        disk.term++;
        disk.votedFor = self.node();
        leader = -1;
        voters = 1L << self.node();
        resetElectionTimer(events.now());
        if (Long.bitCount(voters) >= majority()) {
            becomeLeader();
            return;
        }
        long term = disk.term;
        long lastIndex = disk.lastIndex();
        long lastTerm = disk.lastTerm();
        for (SimMaster other : sim.masters()) {
            if (other != self) {
                sim.network()
                        .datagram(
                                self.node(),
                                other,
                                "vote?",
                                () -> other.raft().onRequestVote(self, term, lastIndex, lastTerm));
            }
        }
    }

    private void onRequestVote(SimMaster candidate, long term, long lastIndex, long lastTerm) {
        updateTerm(term);
        boolean isUpToDate =
                lastTerm > disk.lastTerm() || (lastTerm == disk.lastTerm() && lastIndex >= disk.lastIndex());
        boolean isGiven = term == disk.term
                && isUpToDate
                && (disk.votedFor < 0 || disk.votedFor == candidate.node())
                && role == Role.FOLLOWER;
        if (isGiven) {
            disk.votedFor = candidate.node();
            resetElectionTimer(events.now());
        }
        long answer = disk.term;
        sim.network()
                .datagram(self.node(), candidate, "vote", () -> candidate.raft().onVote(self, answer, isGiven));
    }

    private void onVote(SimMaster voter, long term, boolean isGiven) {
        updateTerm(term);
        if (role == Role.CANDIDATE && term == disk.term && isGiven) {
            voters |= 1L << voter.node(); // A bit set, because a vote may arrive twice.
            if (Long.bitCount(voters) >= majority()) {
                becomeLeader();
            }
        }
    }

    private void updateTerm(long term) {
        if (term > disk.term) {
            disk.term = term;
            disk.votedFor = -1;
            if (role == Role.LEADER) {
                stepDown("there is a later term");
            }
            role = Role.FOLLOWER;
        }
    }

    private void stepDown(String why) {
        role = Role.FOLLOWER;
        leader = -1;
        resetElectionTimer(events.now());
        events.addToTrace("steps down", self.node());
        self.lostLeadership(why);
    }

    private void becomeLeader() {
        role = Role.LEADER;
        leader = self.node();
        beganTermAt = events.now();
        events.addToTrace("leads term", disk.term);
        Arrays.fill(nextIndex, disk.lastIndex() + 1);
        Arrays.fill(matchIndex, 0);
        sim.checker().elected(disk.term, self.node());
        append(RaftEntry.LIBRARY);
    }

    /** Appends an entry as the leader. */
    void append(RaftEntry.Batch batch) {
        RaftEntry entry = new RaftEntry(disk.lastIndex() + 1, disk.term, batch);
        disk.append(entry);
        syncSoon();
        broadcast();
    }

    private void syncSoon() {
        long index = disk.lastIndex();
        long term = disk.term;
        events.schedule(SYNC, self, "sync", () -> {
            if (role == Role.LEADER && disk.term == term) {
                disk.sync(index);
                matchIndex[self.node()] = Math.max(matchIndex[self.node()], disk.synced());
                advanceCommitIndex();
            }
        });
    }

    private void broadcast() {
        for (SimMaster other : sim.masters()) {
            if (other != self) {
                send(other);
            }
        }
    }

    private void send(SimMaster other) {
        int to = other.node();
        long term = disk.term;
        long committed = commit;
        if (nextIndex[to] <= disk.base()) {
            long index = disk.base();
            long entryTerm = disk.baseTerm();
            ByteString state = disk.snapshot();
            nextIndex[to] = index + 1;
            long sentAt = events.now();
            sim.network()
                    .datagram(
                            self.node(),
                            other,
                            "snapshot",
                            () -> other.raft()
                                    .onInstallSnapshot(self, new Install(term, sentAt, index, entryTerm, state)));
            return;
        }
        long previous = nextIndex[to] - 1;
        long previousTerm = disk.termAt(previous);
        List<RaftEntry> entries = disk.from(nextIndex[to], MAX_ENTRIES_PER_MESSAGE);
        nextIndex[to] += entries.size(); // Pipelined: a rejection resets the index.
        Append message = new Append(term, events.now(), previous, previousTerm, entries, committed);
        sim.network().datagram(self.node(), other, "append", () -> other.raft().onAppendEntries(self, message));
    }

    private record Append(
            long term, long sentAt, long previous, long previousTerm, List<RaftEntry> entries, long commit) {}

    private void onAppendEntries(SimMaster from, Append message) {
        if (!accepts(from, message.term)) {
            answer(from, message.sentAt, false, 0);
            return;
        }
        if (message.previous < disk.base()) {
            answer(
                    from,
                    message.sentAt,
                    true,
                    commit); // A stale message. All entries up to the commit index are present.
            return;
        }
        if (disk.termAt(message.previous) != message.previousTerm) {
            answer(from, message.sentAt, false, Math.min(disk.lastIndex(), message.previous - 1));
            return;
        }
        for (RaftEntry entry : message.entries) {
            if (disk.termAt(entry.index()) != entry.term()) {
                if (entry.index() <= disk.lastIndex()) {
                    sim.checker().truncated(self.node(), entry.index() - 1, commit);
                    disk.truncate(entry.index() - 1);
                }
                disk.append(entry);
            }
        }
        long known = message.previous + message.entries.size();
        long committed = Math.min(message.commit, known);
        if (disk.synced() >= known) {
            answer(from, message.sentAt, true, known);
        } else {
            long term = message.term;
            events.schedule(SYNC, self, "sync", () -> {
                if (disk.term == term && role == Role.FOLLOWER) {
                    disk.sync(known);
                    answer(from, message.sentAt, true, known);
                }
            });
        }
        commitUpTo(committed);
    }

    private boolean accepts(SimMaster from, long term) {
        updateTerm(term);
        if (term < disk.term) {
            return false;
        }
        role = Role.FOLLOWER;
        leader = from.node();
        resetElectionTimer(events.now());
        return true;
    }

    private record Install(long term, long sentAt, long index, long entryTerm, ByteString state) {}

    private void onInstallSnapshot(SimMaster from, Install message) {
        long index = message.index;
        if (!accepts(from, message.term)) {
            answer(from, message.sentAt, false, 0);
            return;
        }
        if (index > commit) {
            if (disk.termAt(index) == message.entryTerm) {
                commitUpTo(index); // The log has these entries, so the snapshot is not needed.
            } else {
                disk.install(index, message.entryTerm, message.state);
                commit = index;
                self.restore();
                sim.cover(Coverage.SNAPSHOT_INSTALLED);
            }
        }
        answer(from, message.sentAt, true, Math.max(index, commit));
    }

    private void answer(SimMaster to, long sentAt, boolean isMatch, long index) {
        long term = disk.term;
        sim.network()
                .datagram(
                        self.node(),
                        to,
                        "appended",
                        () -> to.raft().onAppendReply(self, new Answer(term, sentAt, isMatch, index)));
    }

    private record Answer(long term, long sentAt, boolean isMatch, long index) {}

    private void onAppendReply(SimMaster from, Answer answer) {
        updateTerm(answer.term);
        if (role != Role.LEADER || answer.term != disk.term) {
            return;
        }
        int peer = from.node();
        heardFrom[peer] = Math.max(heardFrom[peer], answer.sentAt);
        if (answer.isMatch) {
            matchIndex[peer] = Math.max(matchIndex[peer], answer.index);
            if (nextIndex[peer] <= matchIndex[peer]) {
                nextIndex[peer] = matchIndex[peer] + 1;
            }
            advanceCommitIndex();
            if (nextIndex[peer] <= disk.lastIndex()) {
                send(from);
            }
        } else {
            nextIndex[peer] = Math.max(matchIndex[peer] + 1, Math.min(nextIndex[peer] - 1, answer.index + 1));
            send(from);
        }
    }

    /** Commits the latest entry that a majority has synced, if it is from the current term. */
    private void advanceCommitIndex() {
        long[] sorted = matchIndex.clone();
        Arrays.sort(sorted);
        long agreed = sorted[sorted.length - majority()];
        if (agreed > commit && disk.termAt(agreed) == disk.term) {
            commitUpTo(agreed);
            broadcast();
        }
    }

    private void commitUpTo(long index) {
        long life = self.generation();
        while (commit < index && self.isAlive() && self.generation() == life) {
            commit++;
            RaftEntry entry = disk.entry(commit);
            self.apply(entry);
            if (role == Role.LEADER && entry.isOfLibrary() && entry.term() == disk.term) {
                self.ready(disk.term);
            }
        }
    }
}
