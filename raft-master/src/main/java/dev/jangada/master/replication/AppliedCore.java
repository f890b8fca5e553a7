package dev.jangada.master.replication;

import dev.jangada.core.EntryPosition;
import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.state.ClusterState;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.LogEntryCodec;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.protocol.v1.LogEntry;
import dev.jangada.protocol.v1.LoggedCommand;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies log entries to the coordinator core, and guards the core and its log position with its monitor. Only the
 * apply thread changes it; any thread may read it. It is independent of how entries are replicated.
 */
public final class AppliedCore {
    private final String clusterId;
    private final int knownFormat;

    private Coordinator coordinator = new Coordinator(new ClusterState());
    private long appliedIndex = -1;
    private long appliedTerm;
    private boolean broken;
    private volatile long timeMillis;
    private volatile @Nullable StateDigest lastDigest;

    /** Creates an empty core that supports log formats up to {@code knownFormat}. */
    public AppliedCore(String clusterId, int knownFormat) {
        this.clusterId = clusterId;
        this.knownFormat = knownFormat;
    }

    /**
     * The position of an entry in the log.
     *
     * @param term the Raft term in which the entry was appended
     * @param index the entry's index
     */
    public record LogPosition(long term, long index) {}

    /**
     * The result of applying one entry.
     *
     * @param proposer the master that proposed it, or an empty string if the entry was unreadable
     * @param leaderTerm the term in which it was proposed
     * @param batch its number among the proposer's batches
     * @param decisions one decision per command
     */
    public record Outcome(String proposer, long leaderTerm, long batch, List<Decision> decisions) {}

    /**
     * Applies one entry. Invalid commands produce refusals, not exceptions.
     *
     * @throws RuntimeException if the core is broken or the entry has a newer format; the master must then exit
     */
    public synchronized Outcome apply(LogPosition place, ByteBuffer bytes) {
        if (broken) {
            throw new IllegalStateException("the core broke at an earlier entry");
        }
        if (place.index() <= appliedIndex) {
            throw new IllegalStateException(
                    "entry " + place.index() + " comes after entry " + appliedIndex + " was applied");
        }
        // The flag stays set if a command throws. Without it:
        //  1. A command fails after it has changed half of the state.
        //  2. Ratis takes a snapshot while the master shuts down.
        //  3. The master restarts from that snapshot, with a state that no other master has.
        broken = true;
        Outcome outcome = applyParsed(place, bytes);
        appliedIndex = place.index();
        appliedTerm = place.term();
        timeMillis = coordinator.state().timeMillis();
        broken = false;
        return outcome;
    }

    private Outcome applyParsed(LogPosition place, ByteBuffer bytes) {
        LogEntry entry;
        try {
            entry = LogEntryCodec.parse(bytes);
        } catch (MalformedMessageException e) {
            // Every master skips the same bytes. An exception would end all of them at this entry, and again at every
            // restart.
            return new Outcome("", 0, 0, List.of());
        }
        // This master must stop instead of refusing the entry. Newer masters apply it, so the states would diverge.
        if (entry.getFormat() > knownFormat) {
            throw new IllegalStateException(
                    "it has log format " + entry.getFormat() + ", but this version supports only formats up to "
                            + knownFormat + ": start a newer version on this directory");
        }
        List<Decision> decisions = new ArrayList<>(entry.getCommandsCount());
        Reply.Refused refusal = refusalOfAll(place, entry);
        for (LoggedCommand logged : entry.getCommandsList()) {
            decisions.add(refusal != null ? new Decision(List.of(), refusal) : apply(place, entry, logged));
        }
        return new Outcome(entry.getProposer(), entry.getLeaderTerm(), entry.getBatch(), decisions);
    }

    private Reply.@Nullable Refused refusalOfAll(LogPosition place, LogEntry entry) {
        if (!entry.getClusterId().equals(clusterId)) {
            return new Reply.Refused(
                    Refusal.INVALID,
                    "the entry is meant for cluster '" + entry.getClusterId() + "', and this is " + clusterId);
        }
        // Ratis appends an entry in its current term, whichever term the leader loop meant. Without this check:
        //  1. In term 5, m1 decides to fence a silent worker, and its thread stalls just before it passes the batch to
        //     Ratis.
        //  2. m2 leads term 6. The worker connects to it and keeps working.
        //  3. m1 is elected for term 7, and Ratis appends the old batch.
        //  4. A healthy worker is fenced. Earlier batches of term 5, on which this one may depend, may also be missing.
        if (entry.getLeaderTerm() != place.term()) {
            return new Reply.Refused(
                    Refusal.STALE_TERM,
                    "proposed in term " + entry.getLeaderTerm() + " and committed in term " + place.term()
                            + ": ask the leader again");
        }
        return null;
    }

    private Decision apply(LogPosition place, LogEntry entry, LoggedCommand logged) {
        Command command;
        try {
            command = Codecs.COMMAND.decode(logged);
        } catch (MalformedMessageException e) {
            String message = String.valueOf(e.getMessage());
            return new Decision(List.of(), new Reply.Refused(Refusal.INVALID, message));
        }
        EntryPosition stamp =
                new EntryPosition(place.term(), place.index(), entry.getLeaderTimeMillis(), entry.getFormat());
        return coordinator.apply(stamp, command);
    }

    /** Advances the position over one of Raft's own entries, which carry no commands. */
    public synchronized void passed(LogPosition place) {
        if (place.index() > appliedIndex) {
            appliedIndex = place.index();
            appliedTerm = place.term();
        }
    }

    /** Runs {@code reader} under the state lock. */
    public synchronized <T> T read(Function<ClusterState, T> reader) {
        return reader.apply(coordinator.state());
    }

    /** Returns an immutable copy of the state, which can be written to disk without holding the lock. */
    public synchronized StateCopy freeze() {
        if (broken) {
            throw new IllegalStateException("the core is broken and must not be written to a snapshot");
        }
        return new StateCopy(appliedIndex, coordinator.state().image());
    }

    /** An immutable copy of the state, with its log index. */
    public record StateCopy(long index, ClusterImage image) {}

    /**
     * Returns the hash of the state with its log index. Only copying the state holds the lock. Hashing a large state
     * takes seconds, so the result is reused until the index changes.
     */
    public StateDigest digest() {
        StateDigest last = lastDigest;
        if (last != null && last.index() == appliedIndex()) {
            return last;
        }
        StateCopy copy = read(state -> new StateCopy(appliedIndex, state.image()));
        StateDigest digest = new StateDigest(copy.index(), copy.image().hash());
        lastDigest = digest;
        return digest;
    }

    /** Returns the position of the last applied entry. The term is 0 before the first entry. */
    public synchronized LogPosition applied() {
        return new LogPosition(appliedTerm, appliedIndex);
    }

    /** Returns the log time of the state. It takes no lock, so it does not wait for an entry that is being applied. */
    public long timeMillis() {
        return timeMillis;
    }

    /** Returns the index of the last applied entry. */
    public synchronized long appliedIndex() {
        return appliedIndex;
    }

    /** Replaces the state with that of a snapshot. */
    public synchronized void restore(ClusterState state, LogPosition place) {
        coordinator = new Coordinator(state);
        lastDigest = null;
        timeMillis = state.timeMillis();
        appliedIndex = place.index();
        appliedTerm = place.term();
    }
}
