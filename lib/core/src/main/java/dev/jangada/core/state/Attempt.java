package dev.jangada.core.state;

import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.command.AttemptResult;
import dev.jangada.core.command.AttemptStatistics;
import dev.jangada.core.command.Failure;
import dev.jangada.core.command.PartMetadata;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.value.StableHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One try at a task. Mutable, owned by its {@link Task}; changes only in {@link EventApplier}. */
public final class Attempt {
    private static final long[] NO_COUNTERS = {};

    private final Task task;
    private final int number;
    private final WorkerRef worker;
    private final long term;
    private final long assignedMillis;
    private final String reason;
    private final boolean isSpeculative;
    private AttemptState state = AttemptState.ASSIGNED;
    private long startedMillis;
    private long endedMillis;
    private Failure.@Nullable Kind failure;
    private String endReason = "";
    private long outputBytes;
    private long consumedVersion;
    private @Nullable PartMetadata part;
    private long[] counters = NO_COUNTERS;
    private AttemptStatistics statistics = AttemptStatistics.NONE;

    /** An attempt that is assigned now, as {@code assigned} says. */
    Attempt(Task task, Event.AttemptAssigned assigned, EntryPosition now) {
        this.task = task;
        this.number = assigned.attempt().number();
        this.worker = assigned.worker();
        this.reason = assigned.reason();
        this.isSpeculative = assigned.isSpeculative();
        this.term = now.term();
        this.assignedMillis = now.timeMillis();
    }

    private Attempt(Task task, ClusterImage.AttemptImage image) {
        this.task = task;
        this.number = image.number();
        this.worker = image.worker();
        this.reason = image.reason();
        this.isSpeculative = image.isSpeculative();
        this.term = image.term();
        this.assignedMillis = image.assignedMillis();
    }

    static Attempt of(Task task, ClusterImage.AttemptImage image) {
        Attempt attempt = new Attempt(task, image);
        attempt.state = image.state();
        attempt.startedMillis = image.startedMillis();
        attempt.endedMillis = image.endedMillis();
        attempt.failure = image.failure().orElse(null);
        attempt.endReason = image.endReason();
        attempt.statistics = image.statistics();
        attempt.outputBytes = image.outputBytes();
        attempt.consumedVersion = image.consumedVersion();
        attempt.part = image.part().orElse(null);
        attempt.counters = image.counters().isEmpty()
                ? NO_COUNTERS
                : image.counters().stream().mapToLong(Long::longValue).toArray();
        return attempt;
    }

    ClusterImage.AttemptImage image() {
        List<Long> values = new ArrayList<>(counters.length);
        for (long value : counters) {
            values.add(value);
        }
        return new ClusterImage.AttemptImage(
                number,
                state,
                worker,
                term,
                assignedMillis,
                startedMillis,
                endedMillis,
                reason,
                isSpeculative,
                failure(),
                endReason,
                outputBytes,
                consumedVersion,
                part(),
                values,
                statistics);
    }

    void addTo(StableHash hash) {
        hash.add(number).add(state).add(worker.worker().value()).add(worker.epoch());
        hash.add(term).add(assignedMillis).add(startedMillis).add(endedMillis);
        hash.add(reason)
                .add(isSpeculative)
                .add(failure == null ? "" : failure.name())
                .add(endReason);
        hash.add(outputBytes).add(consumedVersion).add(part != null);
        if (part != null) {
            hash.add(part.name()).add(part.records()).add(part.bytes()).add(part.crc32c());
        }
        hash.add(counters.length);
        for (long value : counters) {
            hash.add(value);
        }
        if (!statistics.equals(AttemptStatistics.NONE)) {
            hash.add(statistics.runMillis()).add(statistics.hotKey()).add(statistics.hotKeyValues());
        }
    }

    /** Its id; made anew at each call. */
    public AttemptId id() {
        return new AttemptId(task.id(), number);
    }

    /** The task that it tries. */
    public Task task() {
        return task;
    }

    /** Counted from 0 in its task. */
    public int number() {
        return number;
    }

    public AttemptState state() {
        return state;
    }

    /** Whether a worker holds it. */
    public boolean isLive() {
        return state.isLive();
    }

    /** Who tries. */
    public WorkerRef worker() {
        return worker;
    }

    /** The raft term in which it was assigned. */
    public long term() {
        return term;
    }

    /** Why it was assigned there. */
    public String reason() {
        return reason;
    }

    /** Whether another attempt of the task was live when it was assigned. */
    public boolean isSpeculative() {
        return isSpeculative;
    }

    public long assignedMillis() {
        return assignedMillis;
    }

    /** 0: its worker has not said that it runs. */
    public long startedMillis() {
        return startedMillis;
    }

    /** When it was live no more; 0: it is. */
    public long endedMillis() {
        return endedMillis;
    }

    /** What its worker has measured, if it has succeeded. */
    public AttemptStatistics statistics() {
        return statistics;
    }

    /** When it got a slot; 0 if it has none yet. Short attempts report only their end, and how long they ran. */
    public long slotSinceMillis() {
        return statistics.runMillis() > 0 ? endedMillis - statistics.runMillis() : startedMillis;
    }

    /** What kind of failure ended it. */
    public Optional<Failure.Kind> failure() {
        return Optional.ofNullable(failure);
    }

    /** Why it ended, if not with a result that still counts. */
    public String endReason() {
        return endReason;
    }

    /** Length of the run file that a committed attempt has left with its worker; 0 if it left none. */
    public long outputBytes() {
        return outputBytes;
    }

    /** The version of the map outputs that a committed reduce attempt read; 0 otherwise. */
    public long consumedVersion() {
        return consumedVersion;
    }

    /** The output part of a committed attempt. */
    public Optional<PartMetadata> part() {
        return Optional.ofNullable(part);
    }

    /** Whether its output is a run file that its worker keeps. */
    public boolean keepsRunFile() {
        boolean leavesOutput = task.kind() == TaskKind.MAP || task.kind() == TaskKind.REDUCE;
        return state == AttemptState.COMMITTED && part == null && leavesOutput;
    }

    /** The counters, by their index in the job's {@link CounterTable}. */
    long[] counters() {
        return counters;
    }

    void start(long millis) {
        state = AttemptState.RUNNING;
        startedMillis = millis;
    }

    void end(AttemptState to, String why, Failure.@Nullable Kind kind, long millis) {
        state = to;
        endReason = why;
        failure = kind;
        endedMillis = millis;
    }

    void commit(Event.AttemptCommitted event, CounterTable names, long millis) {
        AttemptResult result = event.result();
        statistics = event.statistics();
        state = AttemptState.COMMITTED;
        endedMillis = millis;
        CounterSet set = result.counters();
        counters = set.values().isEmpty() ? NO_COUNTERS : names.indexed(set);
        result.accept(new ResultRecorder());
    }

    /** What it committed counts no more. */
    void uncommit(AttemptState to, String why) {
        state = to;
        endReason = why;
        part = null;
        outputBytes = 0;
        consumedVersion = 0;
        counters = NO_COUNTERS;
    }

    @Override
    public String toString() {
        return id().toString();
    }

    /** Keeps of a result what is needed later. */
    private final class ResultRecorder implements AttemptResult.Visitor<Attempt> {
        @Override
        public Attempt planned(AttemptResult.Planned result) {
            return Attempt.this;
        }

        @Override
        public Attempt mapped(AttemptResult.Mapped result) {
            outputBytes = result.outputBytes();
            part = result.part().orElse(null);
            return Attempt.this;
        }

        @Override
        public Attempt reduced(AttemptResult.Reduced result) {
            part = result.part();
            consumedVersion = result.consumedVersion();
            return Attempt.this;
        }

        @Override
        public Attempt kept(AttemptResult.Kept result) {
            outputBytes = result.outputBytes();
            consumedVersion = result.consumedVersion();
            return Attempt.this;
        }

        @Override
        public Attempt cleaned(AttemptResult.Cleaned result) {
            return Attempt.this;
        }

        @Override
        public Attempt done(AttemptResult.Done result) {
            return Attempt.this;
        }
    }
}
