package dev.jangada.protocol;

import dev.jangada.common.DaemonThreads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Times a small write to a disk once per second, on its own thread. It shows a disk that is slow or hangs, even while
 * the process has nothing else to write. Thread-safe.
 */
public final class DiskProbe implements AutoCloseable {
    /** A disk that has finished no write for this long is reported as hanging. */
    public static final Duration STALLED = Duration.ofSeconds(15);

    private static final String FILE = "disk-probe";
    private static final int RECENT_WRITES = 5;

    /** A longer time between two samples means that this process was paused, which says nothing about the disk. */
    private static final long MAX_STEP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Path file;
    private final Runnable measure;
    private final ScheduledExecutorService thread = DaemonThreads.scheduler("disk-probe");
    private final long[] recentNanos = new long[RECENT_WRITES];
    private long writes;
    private boolean isWriting;
    private long sampledNanos;
    private long stalledNanos;

    /**
     * Starts to probe the disk of {@code directory}.
     *
     * @param measure other work on disks that belongs to each probe
     */
    public DiskProbe(Path directory, Runnable measure) {
        this.file = directory.resolve(FILE);
        this.measure = measure;
        var unused = thread.scheduleWithFixedDelay(this::probe, 1, 1, TimeUnit.SECONDS);
    }

    private void probe() {
        long start = began();
        try {
            measure.run();
            write();
        } catch (IOException e) {
            // A disk that refuses a write does not hang. Its real users report the error.
        } finally {
            ended(System.nanoTime() - start);
        }
    }

    /** Overwrites one byte, so that the sync does not wait for the journal of a busy file system. */
    private void write() throws IOException {
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            channel.write(ByteBuffer.allocate(1), 0);
            channel.force(false);
        }
    }

    private synchronized long began() {
        isWriting = true;
        sampledNanos = System.nanoTime();
        return sampledNanos;
    }

    private synchronized void ended(long nanos) {
        isWriting = false;
        stalledNanos = 0;
        recentNanos[(int) (writes++ % RECENT_WRITES)] = nanos;
    }

    /** Returns how long the current write has been running, or 0 if there is none. Call it at least once per second. */
    public synchronized long stalledMillis() {
        if (isWriting) {
            long now = System.nanoTime();
            stalledNanos += Math.min(now - sampledNanos, MAX_STEP_NANOS);
            sampledNanos = now;
        }
        return TimeUnit.NANOSECONDS.toMillis(stalledNanos);
    }

    /** Returns the median time of the last five writes. */
    public synchronized long typicalMillis() {
        long[] sorted = recentNanos.clone();
        Arrays.sort(sorted);
        return TimeUnit.NANOSECONDS.toMillis(sorted[RECENT_WRITES / 2]);
    }

    /** Stops probing. It does not wait for a write that hangs. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
