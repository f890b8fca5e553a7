package dev.jangada.master.leader;

import dev.jangada.core.command.Command;
import dev.jangada.core.command.Refusal;
import dev.jangada.core.command.Reply;
import dev.jangada.core.decide.Decision;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.master.replication.NotLeadingException;
import dev.jangada.master.replication.ReplicatedCore;
import dev.jangada.protocol.v1.LoggedCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Batches commands into Raft log entries and pipelines the entries. Owned by the leader loop.
 *
 * <p>A batch is proposed immediately if none is in flight. Otherwise it waits until it is large enough or an earlier
 * batch completes. Batches therefore grow under load, and no command waits for a timer.
 */
final class CommandBatcher {
    /** Maximum number of commands in one log entry. */
    static final int BATCH_COMMANDS = 256;
    /** Maximum number of log entries in flight. */
    static final int BATCHES_IN_FLIGHT = 8;

    private static final int BATCH_BYTES = 512 * 1024;
    private static final int COMMAND_BYTES_MAX = 2 * 1024 * 1024;
    private static final int MIN_BATCH_WHILE_BUSY = 16;

    /** Receives the result of a command. */
    interface Callback {
        /** Ignores the result. */
        Callback NONE = (decision, applied) -> {};

        /** Called when the command has been applied or refused. */
        void decided(Decision decision, AppliedBatch applied);

        /** Called when leadership was lost, so the command may or may not be applied. */
        default void unknown(NotLeadingException why) {}
    }

    /** A command, its form in the log, and the callback for its result. */
    record Proposal(Command command, LoggedCommand encoded, Callback answer) {}

    /** The proposals of one log entry, and their result once it is known. */
    static final class Batch {
        private final List<Proposal> proposals;
        private @Nullable AppliedBatch applied;

        private Batch(List<Proposal> proposals) {
            this.proposals = proposals;
        }
    }

    private final long term;
    private final ReplicatedCore core;
    private final Consumer<LeaderEvent> inbox;
    private final PendingCommands pendingCommands;
    private final ArrayDeque<Proposal> waiting = new ArrayDeque<>();
    private final ArrayDeque<Batch> inFlight = new ArrayDeque<>();

    CommandBatcher(long term, ReplicatedCore core, PendingCommands pendingCommands, Consumer<LeaderEvent> inbox) {
        this.term = term;
        this.core = core;
        this.pendingCommands = pendingCommands;
        this.inbox = inbox;
    }

    /**
     * Queues a command for the next {@link #flush}. A command that is too large for a log entry is refused immediately.
     */
    void add(Command command, Callback answer) {
        LoggedCommand encoded = Codecs.COMMAND.encode(command);
        if (encoded.getSerializedSize() > COMMAND_BYTES_MAX) {
            Reply refusal = new Reply.Refused(
                    Refusal.LIMIT,
                    "the request exceeds " + COMMAND_BYTES_MAX + " bytes once encoded for the log: make it smaller");
            answer.decided(new Decision(List.of(), refusal), new AppliedBatch(term, 0, List.of()));
            return;
        }
        waiting.add(new Proposal(command, encoded, answer));
        pendingCommands.add(command);
    }

    /** Proposes the queued commands, as far as the batching rules allow. */
    void flush() {
        while (!waiting.isEmpty()
                && inFlight.size() < BATCHES_IN_FLIGHT
                && waiting.size() >= inFlight.size() * MIN_BATCH_WHILE_BUSY) {
            send();
        }
    }

    /**
     * Handles an applied batch: runs its callbacks and then {@code learn}. A batch that completes before an older one
     * is held back, so that results are delivered in log order.
     *
     * <p>In another order, a worker could keep an epoch that is no longer valid:
     *
     * <ol>
     *   <li>Batch 1 registers a worker, and batch 2 fences it.
     *   <li>The result of batch 2 comes first. There is no registered session to notify.
     *   <li>The result of batch 1 welcomes the worker, which never learns that it was fenced.
     * </ol>
     */
    void applied(Batch batch, AppliedBatch applied, Consumer<AppliedBatch> learn) {
        batch.applied = applied;
        for (Batch oldest = inFlight.peekFirst(); oldest != null; oldest = inFlight.peekFirst()) {
            AppliedBatch outcome = oldest.applied;
            if (outcome == null) {
                return;
            }
            inFlight.removeFirst();
            for (int i = 0; i < oldest.proposals.size(); i++) {
                Proposal proposal = oldest.proposals.get(i);
                pendingCommands.remove(proposal.command);
                proposal.answer.decided(outcome.decisions().get(i), outcome);
            }
            learn.accept(outcome);
        }
    }

    /** Notifies the callbacks of all queued and in-flight commands that the term has ended. */
    void abandon(NotLeadingException why) {
        inFlight.forEach(batch -> batch.proposals.forEach(proposal -> proposal.answer.unknown(why)));
        waiting.forEach(proposal -> proposal.answer.unknown(why));
        inFlight.clear();
        waiting.clear();
    }

    /** Returns the number of queued commands. */
    int waiting() {
        return waiting.size();
    }

    /** Returns the number of log entries in flight. */
    int inFlight() {
        return inFlight.size();
    }

    private void send() {
        List<Proposal> proposals = new ArrayList<>();
        List<LoggedCommand> commands = new ArrayList<>();
        int bytes = 0;
        while (!waiting.isEmpty() && proposals.size() < BATCH_COMMANDS) {
            int size = waiting.getFirst().encoded.getSerializedSize();
            if (bytes > 0 && bytes + size > BATCH_BYTES) {
                break;
            }
            bytes += size;
            Proposal proposal = waiting.removeFirst();
            proposals.add(proposal);
            commands.add(proposal.encoded);
        }
        Batch batch = new Batch(proposals);
        inFlight.addLast(batch);
        var unused = core.propose(term, commands).whenComplete((applied, error) -> {
            if (error == null) {
                inbox.accept(new LeaderEvent.BatchApplied(batch, applied));
            } else {
                inbox.accept(new LeaderEvent.BatchUnknown(error));
            }
        });
    }
}
