package dev.jangada.master.leader;

import dev.jangada.core.command.Command;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.Report;
import java.util.concurrent.CompletableFuture;

/** An input to the leader loop, from a client, a worker or the Raft log. */
public sealed interface LeaderEvent {
    /** A client or operator submitted a command. */
    record CommandSubmitted(Command command, CompletableFuture<CommandResult> answer) implements LeaderEvent {}

    /** A worker sent Hello on a stream. */
    record HelloReceived(WorkerChannel channel, Hello hello) implements LeaderEvent {}

    /** A worker sent a report. */
    record ReportReceived(WorkerChannel channel, Report report) implements LeaderEvent {}

    /** A worker's stream can accept messages again. */
    record Writable(WorkerChannel channel) implements LeaderEvent {}

    /** A worker's stream was closed. */
    record StreamClosed(WorkerChannel channel) implements LeaderEvent {}

    /** A batch was applied. */
    record BatchApplied(CommandBatcher.Batch batch, AppliedBatch applied) implements LeaderEvent {}

    /** The result of a batch is unknown, so the term must end. */
    record BatchUnknown(Throwable cause) implements LeaderEvent {}

    /** The term has ended. */
    record TermEnded(String why) implements LeaderEvent {}
}
