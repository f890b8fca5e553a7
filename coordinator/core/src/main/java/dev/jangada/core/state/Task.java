package dev.jangada.core.state;

import dev.jangada.core.Limits;
import dev.jangada.core.TaskId;
import dev.jangada.core.TaskKind;
import dev.jangada.core.WorkerId;
import dev.jangada.core.lifecycle.AttemptState;
import dev.jangada.core.lifecycle.TaskState;
import dev.jangada.core.report.AttemptResult;
import dev.jangada.core.retry.RetryRestrictions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A task that has been assigned at least once. Before that, a task is only a state in its {@link Stage}. Mutable and
 * owned by its stage. Only {@link EventApplier} changes it.
 */
public final class Task {
    private final Stage stage;
    private final int index;
    private final ArrayList<Attempt> attempts = new ArrayList<>(1);
    private int started;
    private int failures;
    private int losses;
    private int releases;
    private long lastChange;
    private int outputChecksum;
    private RetryRestrictions restrictions = RetryRestrictions.NONE;

    Task(Stage stage, int index) {
        this.stage = stage;
        this.index = index;
    }

    static Task of(Stage stage, ClusterImage.TaskImage image) {
        Task task = new Task(stage, image.index());
        task.started = image.started();
        task.failures = image.failures();
        task.losses = image.losses();
        task.releases = image.releases();
        task.lastChange = image.lastChange();
        task.outputChecksum = image.outputChecksum();
        task.restrict(image.restrictions());
        image.attempts().forEach(attempt -> task.attempts.add(Attempt.of(task, attempt)));
        task.attempts.forEach(stage.totals()::add);
        return task;
    }

    ClusterImage.TaskImage image() {
        List<ClusterImage.AttemptImage> images = new ArrayList<>(attempts.size());
        attempts.forEach(attempt -> images.add(attempt.image()));
        return new ClusterImage.TaskImage(
                index, started, failures, losses, releases, lastChange, outputChecksum, images, restrictions);
    }

    /** Returns the id. Each call allocates a new object. */
    public TaskId id() {
        return new TaskId(stage.step(), stage.kind(), index);
    }

    public int index() {
        return index;
    }

    public TaskState state() {
        return stage.state(index);
    }

    /** Returns the kind of the task's stage. */
    public TaskKind kind() {
        return stage.kind();
    }

    public Stage stage() {
        return stage;
    }

    boolean isMap() {
        return stage.kind() == TaskKind.MAP;
    }

    /** Returns whether this is a map task of a step that has reduce tasks. */
    boolean feedsReduces() {
        return stage.feedsReduces();
    }

    /** Returns the number of attempts so far, which is also the number of the next attempt. */
    public int started() {
        return started;
    }

    /** Returns the count for the failure budget: failed attempts, except fetch failures and unshared paths. */
    public int failures() {
        return failures;
    }

    /** Returns the count for the loss budget: lost attempts, fetch failures, unshared paths and lost outputs. */
    public int losses() {
        return losses;
    }

    /** Returns the number of released attempts. */
    public int releases() {
        return releases;
    }

    /** Returns the restrictions that earlier failures put on the next attempts. */
    public RetryRestrictions restrictions() {
        return restrictions;
    }

    /** Returns the version of the step's map outputs at which this map's output last changed, or 0 if it never has. */
    public long lastChange() {
        return lastChange;
    }

    /** Returns whether a result has another map output than the last one that this task has committed. */
    public boolean isChangedBy(AttemptResult result) {
        return outputChecksum != 0 && result instanceof AttemptResult.Mapped map && map.checksum() != outputChecksum;
    }

    /** Returns the retained attempts, oldest first. Live and committed attempts are always retained. */
    public List<Attempt> attempts() {
        return Collections.unmodifiableList(attempts);
    }

    /** Returns whether a retained attempt failed on this worker. */
    public boolean hasFailedOn(WorkerId worker) {
        return attempts.stream()
                .anyMatch(attempt -> attempt.state() == AttemptState.FAILED
                        && attempt.worker().worker().equals(worker));
    }

    /** Returns the attempt with this number, if it is still retained. */
    public Optional<Attempt> attempt(int number) {
        for (int i = attempts.size() - 1; i >= 0; i--) {
            if (attempts.get(i).number() == number) {
                return Optional.of(attempts.get(i));
            }
        }
        return Optional.empty();
    }

    /** Returns the committed attempt, if any. */
    public Optional<Attempt> committed() {
        return inState(AttemptState.COMMITTED);
    }

    /** Returns the committed attempt or, if there is none, the last attempt whose output was lost. */
    Optional<Attempt> lastCommitted() {
        Optional<Attempt> committed = committed();
        return committed.isPresent() ? committed : inState(AttemptState.OUTPUT_LOST);
    }

    /**
     * Returns whether a retained attempt that was assigned at or after a time has committed, even if its output has
     * since been lost or voided.
     */
    boolean hasCommittedSince(long millis) {
        return attempts.stream()
                .filter(attempt -> attempt.assignedMillis() >= millis)
                .map(Attempt::state)
                .anyMatch(state -> state == AttemptState.COMMITTED
                        || state == AttemptState.OUTPUT_LOST
                        || state == AttemptState.VOIDED);
    }

    private Optional<Attempt> inState(AttemptState state) {
        for (int i = attempts.size() - 1; i >= 0; i--) {
            if (attempts.get(i).state() == state) {
                return Optional.of(attempts.get(i));
            }
        }
        return Optional.empty();
    }

    /** Returns whether the task has a live attempt. */
    public boolean hasLiveAttempt() {
        for (int i = attempts.size() - 1; i >= 0; i--) {
            if (attempts.get(i).isLive()) {
                return true;
            }
        }
        return false;
    }

    /** Returns a copy of the live attempts, oldest first. There are at most two, of which the second is speculative. */
    public List<Attempt> liveAttempts() {
        List<Attempt> live = new ArrayList<>(2);
        for (Attempt attempt : attempts) {
            if (attempt.isLive()) {
                live.add(attempt);
            }
        }
        return live;
    }

    void add(Attempt attempt) {
        started = attempt.number() + 1;
        attempts.add(attempt);
        stage.totals().add(attempt);
        if (attempts.size() > Limits.ATTEMPTS_REMEMBERED) {
            forgetOldest();
        }
    }

    private void forgetOldest() {
        long held = lastCommitted().map(Attempt::number).orElse(-1);
        for (int i = 0; i < attempts.size(); i++) {
            Attempt attempt = attempts.get(i);
            if (!attempt.isLive() && attempt.number() != held) {
                stage.totals().remove(attempts.remove(i));
                return;
            }
        }
    }

    /**
     * Resets the budgets. The code or the records may have changed, so skipped records are tried again, and outputs
     * that were given up stay lost.
     */
    void forgetFailures() {
        failures = 0;
        losses = 0;
        releases = 0;
        restrict(RetryRestrictions.NONE);
        attempts.forEach(Attempt::loseForGood);
    }

    void countFailure() {
        failures++;
    }

    /** Stops counting failures that were resolved by skipping a record. */
    void forgiveFailures(int number) {
        failures -= number;
    }

    void restrict(RetryRestrictions now) {
        // Nearly all tasks share one object.
        restrictions = now.equals(RetryRestrictions.NONE) ? RetryRestrictions.NONE : now;
    }

    void countLoss() {
        losses++;
    }

    void countRelease() {
        releases++;
    }

    void rememberOutput(AttemptResult result) {
        outputChecksum = result instanceof AttemptResult.Mapped map ? map.checksum() : 0;
    }

    void changedAt(long version) {
        lastChange = version;
    }

    @Override
    public String toString() {
        return id().toString();
    }
}
