package dev.jangada.master.ratis.workaround;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the index of the last applied entry in the file {@code committed}, beside the log. Every entry up to the
 * mark is committed, so {@link TornTail} must not drop it.
 *
 * <p>The file is not synced after each entry, which would double the cost of a commit. After a power cut it may have an
 * earlier index or none, which is still a lower bound. It is never too high, because only synced entries are applied.
 * Guarded by this object's lock.
 */
public final class CommitMark {
    public static final String FILE = "committed";

    /** The mark of a log about which nothing is known. */
    static final long NONE = -1;

    private static final Logger LOG = LoggerFactory.getLogger(CommitMark.class);
    private static final int BYTES = 2 * Long.BYTES;

    /** Not a channel, because an interrupt of the apply thread would close that. */
    private @Nullable RandomAccessFile file;

    private long index = NONE;
    private boolean hasFailed;

    /** Returns the mark in a group's directory, or {@link #NONE} if it is missing or damaged. */
    public static long read(Path group) throws IOException {
        Path path = group.resolve(FILE);
        if (!Files.exists(path) || Files.size(path) != BYTES) {
            return NONE;
        }
        ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(path));
        long marked = content.getLong();
        return content.getLong() == ~marked ? marked : NONE;
    }

    /** Starts to record in a group's directory. */
    public synchronized void open(Path group) throws IOException {
        index = read(group);
        file = new RandomAccessFile(group.resolve(FILE).toFile(), "rw");
    }

    /** Records that an entry was applied. The mark does not move back while the log is replayed. */
    public synchronized void advance(long applied) {
        if (file == null || applied <= index) {
            return;
        }
        try {
            file.seek(0);
            file.write(ByteBuffer.allocate(BYTES)
                    .putLong(applied)
                    .putLong(~applied)
                    .array());
            index = applied;
        } catch (IOException e) {
            // An old mark is safe. If the disk has failed, the next write to the log stops the master.
            if (!hasFailed) {
                LOG.warn("could not record the last applied entry: {}", e.toString());
            }
            hasFailed = true;
        }
    }

    /** Stops recording. */
    public synchronized void close() throws IOException {
        try (RandomAccessFile open = file) {
            file = null;
        }
    }
}
