package dev.jangada.iceberg.write;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.SnapshotAncestryValidator;
import org.apache.iceberg.Table;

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
    private final Pin pin;
    private final Table table;

    /** Each try refreshes the table, so its log belongs to the history that is checked. */
    HistoryCheck(String tag, Pin pin, Table table) {
        this.tag = tag;
        this.pin = pin;
        this.table = table;
    }

    static boolean isOf(String tag, Snapshot snapshot) {
        return snapshot.summary() != null && tag.equals(snapshot.summary().get(TAG));
    }

    /** Returns whether a history, the newest snapshot first, has all since the job's start and none of the job. */
    @Override
    public boolean validate(Iterable<Snapshot> history) {
        Set<Long> added = new HashSet<>();
        Long next = null;
        for (Snapshot snapshot : history) {
            if (Objects.equals(pin.snapshot(), snapshot.snapshotId())) {
                return hasOnlyAdvanced(added);
            } else if (isOf(tag, snapshot)) {
                return false;
            }
            added.add(snapshot.snapshotId());
            next = snapshot.parentId();
        }
        return Objects.equals(pin.snapshot(), next) && hasOnlyAdvanced(added);
    }

    /** A rollback can take back the conflict on which an abort has relied when it deleted the job's files. */
    private boolean hasOnlyAdvanced(Set<Long> added) {
        return table.history().reversed().stream()
                .takeWhile(entry -> !pin.isOf(entry))
                .allMatch(entry -> added.contains(entry.snapshotId()));
    }
}
