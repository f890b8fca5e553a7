package dev.jangada.core.state;

import dev.jangada.core.AttemptId;
import dev.jangada.core.CounterSet;
import dev.jangada.core.EntryPosition;
import dev.jangada.core.Limits;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerRef;
import dev.jangada.core.cause.AssignmentReason;
import dev.jangada.core.cause.Cause;
import dev.jangada.core.event.Event;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.report.AttemptStatistics;
import dev.jangada.core.report.Failure;
import dev.jangada.core.report.PartMetadata;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One execution of a task on a worker. Mutable and owned by its {@link Task}. Only {@link EventApplier} changes it. */
public final class Attempt {
    private static final long[] NO_COUNTERS = {};

    private final Task task;
    private final int number;
    private final WorkerRef worker;
    private final long term;
    private final long assignedMillis;
    private final AssignmentReason reason;
    private final boolean isSpeculative;
    private AttemptState state = AttemptState.ASSIGNED;
    private long startedMillis;
    private long endedMillis;
    private Failure.@Nullable Kind failure;
    private @Nullable Cause endCause;
    private long outputBytes;
    private boolean isStored;
    private int uploadFailures;
    private boolean holdsCommitRight;
    private boolean isRecoverable;
    private long consumedVersion;
    private @Nullable PartMetadata part;
    private long[] counters = NO_COUNTERS;
    private AttemptStatistics statistics = AttemptStatistics.NONE;

    /** Creates a newly assigned attempt. */
    Attempt(Task task, Event.AttemptAssigned assigned, EntryPosition now) {
        this.task = task;
        this.number = assigned.attempt().number();
        this.worker = task.stage().shared(WorkerRef.class, assigned.worker());
        this.reason = shared(task.stage(), assigned.reason());
        this.isSpeculative = assigned.isSpeculative();
        this.term = now.term();
        this.assignedMillis = now.timeMillis();
    }

    private Attempt(Task task, ClusterImage.AttemptImage image) {
        this.task = task;
        this.number = image.number();
        this.worker = task.stage().shared(WorkerRef.class, image.worker());
        this.reason = shared(task.stage(), image.reason());
        this.isSpeculative = image.isSpeculative();
        this.term = image.term();
        this.assignedMillis = image.assignedMillis();
    }

    private static AssignmentReason shared(Stage stage, AssignmentReason reason) {
        return reason instanceof AssignmentReason.Placed ? stage.shared(AssignmentReason.class, reason) : reason;
    }

    static Attempt of(Task task, ClusterImage.AttemptImage image) {
        Attempt attempt = new Attempt(task, image);
        attempt.state = image.state();
        attempt.startedMillis = image.startedMillis();
        attempt.endedMillis = image.endedMillis();
        attempt.failure = image.failure().orElse(null);
        attempt.endCause = image.endCause().orElse(null);
        attempt.statistics = image.statistics();
        attempt.outputBytes = image.outputBytes();
        attempt.isStored = image.isStored();
        attempt.uploadFailures = image.uploadFailures();
        attempt.holdsCommitRight = image.holdsCommitRight();
        attempt.isRecoverable = image.isRecoverable();
        attempt.consumedVersion = image.consumedVersion();
        attempt.part = image.part().orElse(null);
        attempt.counters = image.counters().isEmpty()
                ? NO_COUNTERS
                : image.counters().stream().mapToLong(Long::longValue).toArray();
        return attempt;
    }

    ClusterImage.AttemptImage image() {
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
                endCause(),
                outputBytes,
                consumedVersion,
                part(),
                Arrays.stream(counters).boxed().toList(),
                statistics,
                isStored,
                uploadFailures,
                holdsCommitRight,
                isRecoverable);
    }

    /** Returns the id. Each call allocates a new object. */
    public AttemptId id() {
        return new AttemptId(task.id(), number);
    }

    /** Returns the task that this attempt executes. */
    public Task task() {
        return task;
    }

    /** Returns the zero-based attempt number within the task. */
    public int number() {
        return number;
    }

    public AttemptState state() {
        return state;
    }

    /** Returns whether the attempt is assigned or running. */
    public boolean isLive() {
        return state.isLive();
    }

    /** Returns the worker to which the attempt was assigned. */
    public WorkerRef worker() {
        return worker;
    }

    /** Returns the Raft term in which the attempt was assigned. */
    public long term() {
        return term;
    }

    /** Returns why the scheduler chose this worker. */
    public AssignmentReason reason() {
        return reason;
    }

    /** Returns whether the task already had a live attempt when this one was assigned. */
    public boolean isSpeculative() {
        return isSpeculative;
    }

    public long assignedMillis() {
        return assignedMillis;
    }

    /** Returns the start time, or 0 if the worker has not reported a start. */
    public long startedMillis() {
        return startedMillis;
    }

    /** Returns the end time, or 0 while the attempt is live. */
    public long endedMillis() {
        return endedMillis;
    }

    /** Returns the worker's measurements. They are present only after a successful attempt. */
    public AttemptStatistics statistics() {
        return statistics;
    }

    /**
     * Returns when the attempt got a slot, or 0 if it has none yet. For a committed attempt this is computed from the
     * run time, because short attempts do not report their start.
     */
    public long slotSinceMillis() {
        return statistics.runMillis() > 0 ? endedMillis - statistics.runMillis() : startedMillis;
    }

    /** Returns the kind of failure that ended the attempt, if any. */
    public Optional<Failure.Kind> failure() {
        return Optional.ofNullable(failure);
    }

    /** Returns why the attempt ended or lost its output. It is empty while the attempt is live or committed. */
    public Optional<Cause> endCause() {
        return Optional.ofNullable(endCause);
    }

    /** Returns the length of a committed attempt's run file, or 0 if there is none. */
    public long outputBytes() {
        return outputBytes;
    }

    /** Returns the version of the map outputs that a committed reduce attempt read, or 0 for other attempts. */
    public long consumedVersion() {
        return consumedVersion;
    }

    /** Returns the output part of a committed attempt, if it wrote one. */
    public Optional<PartMetadata> part() {
        return Optional.ofNullable(part);
    }

    /**
     * Returns whether the attempt is committed and has a run file, on its worker or stored. A map of a runtime job can
     * have both a run file and an output part.
     */
    public boolean keepsRunFile() {
        boolean leavesOutput = task.kind() == TaskKind.MAP || task.kind() == TaskKind.REDUCE;
        return state == AttemptState.COMMITTED && (part == null || task.feedsReduces()) && leavesOutput;
    }

    /** Returns whether the run file is in the job's storage, so that it outlives its worker. */
    public boolean isStored() {
        return isStored;
    }

    /** Returns how often the run file could not be stored, up to {@link Limits#UPLOAD_FAILURES}. */
    public int uploadFailures() {
        return uploadFailures;
    }

    /** Returns whether the attempt holds the right to commit. Only a live attempt can hold it. */
    public boolean holdsCommitRight() {
        return holdsCommitRight;
    }

    /** Returns whether the output was given up on a suspected worker, and counts again if that worker returns. */
    public boolean isRecoverable() {
        return isRecoverable;
    }

    /** Marks the committed result as lost, but remembers it. */
    void giveUp(Cause why) {
        task.stage().totals().remove(this);
        state = AttemptState.OUTPUT_LOST;
        endCause = why;
        isRecoverable = true;
        task.stage().totals().add(this);
    }

    void restore() {
        task.stage().totals().remove(this);
        state = AttemptState.COMMITTED;
        endCause = null;
        isRecoverable = false;
        task.stage().totals().add(this);
    }

    /** Forgets a result that was given up. Does nothing for any other attempt. */
    void loseForGood() {
        if (isRecoverable) {
            uncommit(state, endCause().orElseThrow());
        }
    }

    void grantCommit() {
        holdsCommitRight = true;
    }

    void setUploadFailures(int failures) {
        uploadFailures = failures;
    }

    void markStored() {
        isStored = true;
    }

    /** Returns the counter values, indexed as in the step's {@link CounterTable}. */
    long[] counters() {
        return counters;
    }

    void start(long millis) {
        state = AttemptState.RUNNING;
        startedMillis = millis;
    }

    void end(AttemptState to, Cause why, Failure.@Nullable Kind kind, long millis) {
        task.stage().totals().remove(this);
        state = to;
        endCause = why;
        failure = kind;
        holdsCommitRight = false;
        endedMillis = millis;
        task.stage().totals().add(this);
    }

    void commit(Event.AttemptCommitted event, CounterTable names, long millis) {
        task.stage().totals().remove(this);
        AttemptResult result = event.result();
        statistics = event.statistics();
        state = AttemptState.COMMITTED;
        holdsCommitRight = false;
        endedMillis = millis;
        // The counters of a PUBLISH task are kept by its job.
        CounterSet set = result instanceof AttemptResult.Done ? CounterSet.EMPTY : result.counters();
        counters = set.values().isEmpty() ? NO_COUNTERS : names.indexed(set);
        switch (result) {
            case AttemptResult.Mapped it -> {
                outputBytes = it.outputBytes();
                part = it.part().orElse(null);
            }
            case AttemptResult.Reduced it -> {
                part = it.part();
                consumedVersion = it.consumedVersion();
            }
            case AttemptResult.Intermediate it -> {
                outputBytes = it.outputBytes();
                consumedVersion = it.consumedVersion();
            }
            case AttemptResult.Planned _ -> {}
            case AttemptResult.Cleaned _ -> {}
            case AttemptResult.Checked _ -> {}
            case AttemptResult.Done _ -> {}
        }
        task.stage().totals().add(this);
    }

    /** Discards the committed result. */
    void uncommit(AttemptState to, Cause why) {
        task.stage().totals().remove(this);
        state = to;
        endCause = why;
        part = null;
        outputBytes = 0;
        isStored = false;
        isRecoverable = false;
        consumedVersion = 0;
        counters = NO_COUNTERS;
        task.stage().totals().add(this);
    }

    @Override
    public String toString() {
        return id().toString();
    }
}
