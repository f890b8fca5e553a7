package dev.jangada.storage.hadoop.nio;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.io.IOUtils;
import org.jspecify.annotations.Nullable;

/** Appends to a Hadoop file. One thread writes; another thread may call {@link #force}. */
final class HadoopWriteChannel extends HadoopChannel {

    /** Opens an existing file. */
    @FunctionalInterface
    interface StreamOpener {
        FSDataOutputStream open() throws IOException;
    }

    private final StreamOpener opener;
    private volatile @Nullable FSDataOutputStream out;
    private volatile long length;
    private volatile boolean hasFailed;

    /** Creates a channel for a newly created file. */
    HadoopWriteChannel(FSDataOutputStream created) {
        this(0, () -> created);
        this.out = created;
    }

    /** Creates a channel that appends to an existing file. The file is opened at the first write. */
    HadoopWriteChannel(long length, StreamOpener opener) {
        this.length = length;
        this.opener = opener;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        FSDataOutputStream to = out;
        if (to == null) {
            to = opener.open();
            out = to;
        }
        FSDataOutputStream open = to;
        long before = length;
        int count = transfer(source, (bytes, offset, many) -> {
            try {
                open.write(bytes, offset, many);
            } catch (IOException e) {
                hasFailed = true;
                throw e;
            }
            return many;
        });
        length = before + count;
        return count;
    }

    /** Syncs the file to disk on all replicas. */
    @Override
    public void force(boolean metaData) throws IOException {
        FSDataOutputStream to = out;
        if (to != null) {
            try {
                to.hsync();
            } catch (IOException e) {
                hasFailed = true;
                throw e;
            }
        }
    }

    @Override
    public long position() {
        return length;
    }

    @Override
    public long size() {
        return length;
    }

    @Override
    protected void implCloseChannel() throws IOException {
        FSDataOutputStream to = out;
        if (to == null) {
            return;
        }
        try {
            flushOrAbandon(to);
            to.close();
        } catch (IOException e) {
            // Hadoop rethrows the exception object of a failed write, and an exception cannot suppress itself.
            throw new IOException(HadoopErrors.reason(e), e);
        }
    }

    /**
     * Checks that the stream is healthy, or closes it in the background. Closing a failed stream joins Hadoop's
     * streamer thread, which can hang for minutes after a DataNode has restarted.
     */
    private void flushOrAbandon(FSDataOutputStream to) throws IOException {
        try {
            if (hasFailed) {
                throw new IOException("the file is incomplete, because an earlier write has failed");
            }
            to.hflush();
        } catch (IOException e) {
            Thread closer = new Thread(() -> IOUtils.closeStream(to), "hadoop-close");
            closer.setDaemon(true);
            closer.start();
            throw e;
        }
    }
}
