package dev.jangada.iceberg.write;

import java.util.Objects;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotAncestryValidator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a job may add a snapshot on top of a history. Iceberg asks for each base that it tries to commit on,
 * and the catalog accepts the commit only on that base. Owned by one thread.
 *
 * <p>It would not be enough to look for the job's tag:
 *
 * <ol>
 *   <li>A publisher is paused, and a second one commits.
 *   <li>That snapshot expires.
 *   <li>The first publisher continues, finds no tag, and adds the rows again.
 * </ol>
 */
final class HistoryCheck implements SnapshotAncestryValidator {
    /** The property of a snapshot that holds the tag of its job. */
    static final String TAG = "jangada.job";

    private final String tag;
    private final @Nullable Long pinned;

    HistoryCheck(String tag, @Nullable Long pinned) {
        this.tag = tag;
        this.pinned = pinned;
    }

    boolean isOwn(Snapshot snapshot) {
        return snapshot.summary() != null && tag.equals(snapshot.summary().get(TAG));
    }

    /** Returns whether a history, the newest snapshot first, has all since the job's start and none of the job. */
    @Override
    public boolean validate(Iterable<Snapshot> history) {
        Long next = null;
        for (Snapshot snapshot : history) {
            if (Objects.equals(pinned, snapshot.snapshotId())) {
                return true;
            } else if (isOwn(snapshot)) {
                return false;
            }
            next = snapshot.parentId();
        }
        return Objects.equals(pinned, next);
    }
}
