package dev.jangada.chaos.check;

import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.report.Failure;
import dev.jangada.master.codec.Codecs;
import dev.jangada.master.codec.MalformedMessageException;
import dev.jangada.protocol.v1.EventInfo;
import dev.jangada.protocol.v1.HistoryEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fence, or work that must be repeated, as recorded in the cluster's journal or a job's history.
 *
 * @param kind the kind of loss
 * @param count the number of fences, tasks or rollbacks
 * @param workers the workers that the record names, as holder or as reporter; may be empty
 * @param isGivenUp whether a job stopped waiting for a worker that may still have the work
 * @param text the record's message, for the report
 */
public record Loss(Kind kind, int count, Set<String> workers, boolean isGivenUp, String text) {

    /** The kind of loss. */
    public enum Kind {
        /** A worker was suspected or fenced. */
        FENCE,
        /** A running attempt was interrupted. This is reported, but needs no explanation. */
        ATTEMPT,
        /** Finished tasks of the current step have to run again. */
        TASKS,
        /** A job was rolled back, so whole steps run again. */
        ROLLBACK
    }

    /** Copies the set. */
    public Loss {
        workers = Set.copyOf(workers);
    }

    /** Reads an event of the kind {@code WORKER_LOST}. */
    static Loss of(EventInfo fence) {
        return new Loss(Kind.FENCE, 1, Set.of(fence.getFact().getWorkerLost().getWorker()), false, fence.getText());
    }

    /** Reads an entry of a job's history; empty if it is not about repeated work. */
    static Optional<Loss> of(String job, HistoryEntry entry) {
        String text = job + ": " + entry.getText();
        JobHistoryEvent event = decode(entry);
        if (event instanceof JobHistoryEvent.OutputsLost lost) {
            return Optional.of(of(Kind.TASKS, lost.count(), List.of(lost.holder()), lost.cause(), text));
        } else if (event instanceof JobHistoryEvent.ReduceOutputLost lost) {
            return Optional.of(of(Kind.TASKS, 1, List.of(lost.holder()), lost.cause(), text));
        } else if (event instanceof JobHistoryEvent.StepsUndone undone) {
            return Optional.of(of(Kind.ROLLBACK, 1, List.of(), undone.cause(), text));
        } else if (event instanceof JobHistoryEvent.AttemptEnded ended && wasInterrupted(ended)) {
            return Optional.of(of(Kind.ATTEMPT, 1, List.of(ended.worker()), ended.cause(), text));
        }
        return Optional.empty();
    }

    static JobHistoryEvent decode(HistoryEntry entry) {
        try {
            return Codecs.HISTORY_EVENT.decode(entry.getFact());
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("the masters sent a history entry that this version cannot read", e);
        }
    }

    private static boolean wasInterrupted(JobHistoryEvent.AttemptEnded ended) {
        return ended.state() == AttemptState.STOPPED
                ? ended.cause() instanceof Cause.Released
                : !ended.failure().equals(Optional.of(Failure.Kind.USER_CODE));
    }

    private static Loss of(Kind kind, int count, List<WorkerRef> holders, Cause cause, String text) {
        Set<String> workers = Stream.concat(holders.stream(), workersIn(cause).stream())
                .map(worker -> worker.worker().value())
                .collect(Collectors.toSet());
        boolean isGivenUp = cause instanceof Cause.WorkerLost lost && lost.handling() == Cause.Handling.GIVEN_UP;
        return new Loss(kind, count, workers, isGivenUp, text);
    }

    /** Returns the holders and the reporters that a cause of lost work names. */
    private static List<WorkerRef> workersIn(Cause cause) {
        if (cause instanceof Cause.WorkerLost lost) {
            return List.of(lost.worker());
        } else if (cause instanceof Cause.RestartedWithoutOutput restarted) {
            return List.of(restarted.worker());
        } else if (cause instanceof Cause.FetchFailed fetch) {
            return List.of(fetch.holder(), fetch.worker());
        } else if (cause instanceof Cause.HolderCutOff cut) {
            return List.of(cut.holder(), cut.worker());
        } else if (cause instanceof Cause.HolderUnreachable unreachable) {
            return Stream.concat(Stream.of(unreachable.holder()), unreachable.workers().stream())
                    .toList();
        } else if (cause instanceof Cause.HolderLinkSlow slow) {
            return List.of(slow.holder());
        } else if (cause instanceof Cause.OutputUnreadable unreadable) {
            return List.of(unreadable.holder());
        } else if (cause instanceof Cause.CheckpointUnreadable unreadable) {
            return List.of(unreadable.worker());
        }
        return List.of();
    }
}
