package dev.jangada.master.ratis.workaround;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.jspecify.annotations.Nullable;

/**
 * Works around two races in the snapshot storage of Ratis 3.3.0. It throws a NullPointerException if the first snapshot
 * appears while another thread is looking for one. It also deletes digest files that have no snapshot yet, so cleanup
 * must not run during a write. Thread-safe.
 */
public final class SynchronizedStorage extends SimpleStateMachineStorage {
    private final BooleanSupplier isWriting;
    private @Nullable SingleFileSnapshotInfo latest;

    /** Creates a storage that deletes no files while {@code isWriting} is true. */
    public SynchronizedStorage(BooleanSupplier isWriting) {
        this.isWriting = isWriting;
    }

    @Override
    public void cleanupOldSnapshots(@Nullable SnapshotRetentionPolicy policy) throws IOException {
        if (!isWriting.getAsBoolean()) { // only this thread starts writes
            super.cleanupOldSnapshots(policy);
        }
    }

    @Override
    public synchronized @Nullable SingleFileSnapshotInfo updateLatestSnapshot(@Nullable SingleFileSnapshotInfo found) {
        if (found != null) {
            latest = super.updateLatestSnapshot(found);
        }
        return latest;
    }
}
