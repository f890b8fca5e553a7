package dev.jangada.storage.fs;

import dev.jangada.common.DaemonThreads;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Syncs a growing file in the background, so that the final sync is short. At most one sync runs at a time, in its own
 * thread. Owned by one thread.
 */
public final class WriteBehind {

    /**
     * The growth that triggers a sync. A disk writes this much in tens of milliseconds, which bounds the final wait.
     */
    static final long STEP_BYTES = 8L << 20;

    private final FileChannel channel;
    private FutureTask<Void> sync = new FutureTask<>(() -> null);
    private long syncedBytes;

    public WriteBehind(FileChannel channel) {
        this.channel = channel;
        sync.run();
    }

    /**
     * Reports the file's new size, and starts a sync if one is due.
     *
     * @throws IOException if the previous sync failed
     */
    public void grown(long bytes) throws IOException {
        if (bytes - syncedBytes >= STEP_BYTES && sync.isDone()) {
            await();
            syncedBytes = bytes;
            sync = new FutureTask<>(() -> {
                channel.force(false);
                return null;
            });
            DaemonThreads.start("write-behind", sync);
        }
    }

    /**
     * Waits for the running sync, if there is one.
     *
     * @throws IOException if the sync failed. The kernel reports a failed write only once, so a later sync would
     *     succeed despite the lost data
     */
    public void await() throws IOException {
        try {
            sync.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        }
    }
}
