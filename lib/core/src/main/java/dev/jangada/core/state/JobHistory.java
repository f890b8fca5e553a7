package dev.jangada.core.state;

import dev.jangada.core.Limits;
import dev.jangada.core.event.HistoryEntry;
import dev.jangada.core.event.JobHistoryEvent;
import dev.jangada.core.value.StableHash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A job's bounded history: its first entries, its last entries, and the number dropped in between. Owned by its
 * {@link Job}.
 */
final class JobHistory {
    private final ArrayList<HistoryEntry> head = new ArrayList<>();
    private final ArrayDeque<HistoryEntry> tail = new ArrayDeque<>();
    private long dropped;

    static JobHistory of(List<HistoryEntry> entries, long dropped) {
        JobHistory history = new JobHistory();
        entries.forEach(history::add);
        history.dropped = dropped;
        return history;
    }

    void add(HistoryEntry entry) {
        if (head.size() < Limits.HISTORY_HEAD) {
            head.add(entry);
            return;
        }
        if (tail.size() == Limits.HISTORY_TAIL) {
            tail.removeFirst();
            dropped++;
        }
        tail.addLast(entry);
    }

    List<HistoryEntry> entries() {
        List<HistoryEntry> all = new ArrayList<>(head);
        all.addAll(tail);
        return all;
    }

    long dropped() {
        return dropped;
    }

    void addTo(StableHash hash) {
        hash.add(dropped).add(head.size()).add(tail.size());
        EventHasher hasher = new EventHasher(hash);
        for (HistoryEntry entry : head) {
            addTo(hash, entry, hasher);
        }
        for (HistoryEntry entry : tail) {
            addTo(hash, entry, hasher);
        }
    }

    private static void addTo(StableHash hash, HistoryEntry entry, EventHasher hasher) {
        hash.add(entry.timeMillis()).add(entry.term()).add(entry.index());
        entry.event().accept(hasher);
    }

    private record EventHasher(StableHash hash) implements JobHistoryEvent.Visitor<StableHash> {
        @Override
        public StableHash jobStateChanged(JobHistoryEvent.JobStateChanged event) {
            return hash.add(1).add(event.to()).add(event.reason());
        }

        @Override
        public StableHash leaderChanged(JobHistoryEvent.LeaderChanged event) {
            return hash.add(2).add(event.leader()).add(event.outageMillis());
        }

        @Override
        public StableHash speculationStarted(JobHistoryEvent.SpeculationStarted event) {
            return hash.add(7)
                    .add(event.attempt().toString())
                    .add(event.worker().toString())
                    .add(event.reason());
        }

        @Override
        public StableHash attemptEnded(JobHistoryEvent.AttemptEnded event) {
            return hash.add(3)
                    .add(event.attempt().toString())
                    .add(event.worker().worker().value())
                    .add(event.worker().epoch())
                    .add(event.state())
                    .add(event.failure().map(Enum::name).orElse(""))
                    .add(event.reason());
        }

        @Override
        public StableHash outputsLost(JobHistoryEvent.OutputsLost event) {
            hash.add(4)
                    .add(event.holder().worker().value())
                    .add(event.holder().epoch())
                    .add(event.count())
                    .add(event.maps().size());
            event.maps().forEach(hash::add);
            event.step().ifPresent(step -> hash.add(step.value()));
            return hash.add(event.cause());
        }

        @Override
        public StableHash taskRequeued(JobHistoryEvent.TaskRequeued event) {
            return hash.add(5).add(event.task().toString()).add(event.reason());
        }

        @Override
        public StableHash recordSkipped(JobHistoryEvent.RecordSkipped event) {
            return hash.add(7).add(event.task().toString()).add(event.where());
        }

        @Override
        public StableHash suspensionChanged(JobHistoryEvent.SuspensionChanged event) {
            return hash.add(60).add(event.text());
        }

        @Override
        public StableHash cleanupSkipped(JobHistoryEvent.CleanupSkipped event) {
            return hash.add(6).add(event.reason());
        }

        @Override
        public StableHash stepBegan(JobHistoryEvent.StepBegan event) {
            hash.add(8).add(event.step().value());
            event.done().ifPresent(hash::add);
            return hash;
        }

        @Override
        public StableHash stepsUndone(JobHistoryEvent.StepsUndone event) {
            hash.add(9).add(event.cause());
            event.rollback()
                    .ifPresent(to -> hash.add(to.steps()).add(to.iteration()).add(to.undoneSteps()));
            return hash;
        }

        @Override
        public StableHash uploadFailed(JobHistoryEvent.UploadFailed event) {
            return hash.add(50)
                    .add(event.output().toString())
                    .add(event.worker().toString())
                    .add(event.cause());
        }

        @Override
        public StableHash checkpointWritten(JobHistoryEvent.CheckpointWritten event) {
            return hash.add(10).add(event.steps()).add(event.iteration()).add(event.tookMillis());
        }

        @Override
        public StableHash joinSplit(JobHistoryEvent.JoinSplit event) {
            return hash.add(70).add(event.step().value()).add(event.ranges()).add(event.tasks());
        }

        @Override
        public StableHash checkpointAbandoned(JobHistoryEvent.CheckpointAbandoned event) {
            return hash.add(11).add(event.reason());
        }
    }
}
