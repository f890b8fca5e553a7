package dev.jangada.storage.hadoop.nio;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.jspecify.annotations.Nullable;

/** Writes to the end of a file. {@link #force} may be called by another thread than the one that writes. */
final class HadoopWriteChannel extends HadoopChannel {

    /** Opens an existing file. */
    @FunctionalInterface
    interface Opening {
        FSDataOutputStream open() throws IOException;
    }

    private final Opening opening;
    private volatile @Nullable FSDataOutputStream out;
    private volatile long length;

    /** Writes a file that was just created. */
    HadoopWriteChannel(FSDataOutputStream created) {
        this(0, () -> created);
        this.out = created;
    }

    /** Writes behind the bytes that a file has; opens it with the first of them. */
    HadoopWriteChannel(long length, Opening opening) {
        this.length = length;
        this.opening = opening;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        FSDataOutputStream to = out;
        if (to == null) {
            to = opening.open();
            out = to;
        }
        FSDataOutputStream open = to;
        long before = length;
        int count = transfer(source, (bytes, offset, many) -> {
            open.write(bytes, offset, many);
            return many;
        });
        length = before + count;
        return count;
    }

    /** Has all replicas write to their disks. */
    @Override
    public void force(boolean metaData) throws IOException {
        FSDataOutputStream to = out;
        if (to != null) {
            to.hsync();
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
        if (to != null) {
            try {
                to.close();
            } catch (IOException e) {
                // Hadoop throws the same object again that a write has thrown, which can't suppress itself.
                throw new IOException(HadoopErrors.reason(e), e);
            }
        }
    }
}
