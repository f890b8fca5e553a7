package dev.jangada.storage.fs;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Sends a growing file to the disk while more of it is made, so that the sync at its end has little left to wait for. At
 * most one sync runs at a time, in a thread of its own. Owned by one thread.
 */
public final class WriteBehind {

    /** What a disk takes in some ten milliseconds: it rests until the first sync, and the writer during the last. A small file has none. */
    static final long STEP_BYTES = 8L << 20;

    private final FileChannel channel;
    private FutureTask<Void> sync = new FutureTask<>(() -> null);
    private long begun;

    public WriteBehind(FileChannel channel) {
        this.channel = channel;
        sync.run();
    }

    /**
     * Called as the file grows.
     *
     * @throws IOException if the sync before failed
     */
    public void grown(long bytes) throws IOException {
        if (bytes - begun >= STEP_BYTES && sync.isDone()) {
            await();
            begun = bytes;
            sync = new FutureTask<>(() -> {
                channel.force(false);
                return null;
            });
            Thread thread = new Thread(sync, "write-behind");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /**
     * Waits for the sync that runs, if one does.
     *
     * @throws IOException if it failed. The kernel tells of a failed write once, so a sync after it would succeed though
     *     data are lost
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
