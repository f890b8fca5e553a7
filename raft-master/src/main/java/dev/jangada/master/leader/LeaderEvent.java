package dev.jangada.master.leader;

import dev.jangada.core.command.Command;
import dev.jangada.master.replication.AppliedBatch;
import dev.jangada.protocol.v1.Hello;
import dev.jangada.protocol.v1.Report;
import java.util.concurrent.CompletableFuture;

/** An input to the leader loop, from a client, a worker or the Raft log. */
public sealed interface LeaderEvent {
    /** Calls the method of {@code handler} for this kind of event. */
    void accept(Handler handler);

    /** A client or operator submitted a command. */
    record CommandSubmitted(Command command, CompletableFuture<CommandResult> answer) implements LeaderEvent {
        @Override
        public void accept(Handler handler) {
            handler.commandSubmitted(this);
        }
    }

    /** A worker sent Hello on a stream. */
    record HelloReceived(WorkerChannel channel, Hello hello) implements LeaderEvent {
        @Override
        public void accept(Handler handler) {
            handler.helloReceived(this);
        }
    }

    /** A worker sent a report. */
    record ReportReceived(WorkerChannel channel, Report report) implements LeaderEvent {
        @Override
        public void accept(Handler handler) {
            handler.reportReceived(this);
        }
    }

    /** A worker's stream can accept messages again. */
    record Writable(WorkerChannel channel) implements LeaderEvent {
        @Override
        public void accept(Handler handler) {
            handler.writable(this);
        }
    }

    /** A worker's stream was closed. */
    record StreamClosed(WorkerChannel channel) implements LeaderEvent {
        @Override
        public void accept(Handler handler) {
            handler.streamClosed(this);
        }
    }

    /** A batch was applied. */
    record BatchApplied(CommandBatcher.Batch batch, AppliedBatch applied) implements LeaderEvent {
        @Override
        public void accept(Handler handler) {
            handler.batchApplied(this);
        }
    }

    /** The result of a batch is unknown, so the term must end. */
    record BatchUnknown(Throwable cause) implements LeaderEvent {
        @Override
        public void accept(Handler handler) {
            handler.batchUnknown(this);
        }
    }

    /** The term has ended. */
    record TermEnded(String why) implements LeaderEvent {
        @Override
        public void accept(Handler handler) {
            handler.termEnded(this);
        }
    }

    /** Handles each kind of event. */
    interface Handler {
        void commandSubmitted(CommandSubmitted event);

        void helloReceived(HelloReceived event);

        void reportReceived(ReportReceived event);

        void writable(Writable event);

        void streamClosed(StreamClosed event);

        void batchApplied(BatchApplied event);

        void batchUnknown(BatchUnknown event);

        void termEnded(TermEnded event);
    }
}
