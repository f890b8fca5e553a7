package dev.jangada.storage.hadoop.nio;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * Reads a Hadoop file. All reads share one stream, because each of Hadoop's positioned reads opens a new connection.
 * Thread-safe.
 */
final class HadoopReadChannel extends HadoopChannel {

    private final FileSystem files;
    private final Path path;
    private final FSDataInputStream in;
    /** The file's length when it was opened. */
    private final long length;

    private long position;

    HadoopReadChannel(FileSystem files, Path path) throws IOException {
        this.files = files;
        this.path = path;
        this.length = files.getFileStatus(path).getLen();
        this.in = files.open(path);
    }

    @Override
    public synchronized int read(ByteBuffer target) throws IOException {
        int count = read(target, position);
        position += Math.max(0, count);
        return count;
    }

    @Override
    public synchronized int read(ByteBuffer target, long from) throws IOException {
        try {
            if (from >= length) {
                return -1;
            }
            if (in.getPos() != from) {
                in.seek(from);
            }
            return transfer(target, in::read);
        } catch (IOException e) {
            throw HadoopErrors.translated(e, path.toString());
        }
    }

    @Override
    public synchronized long position() {
        return position;
    }

    @Override
    public synchronized FileChannel position(long newPosition) {
        position = newPosition;
        return this;
    }

    /** Returns the file's current length. */
    @Override
    public long size() throws IOException {
        try {
            return files.getFileStatus(path).getLen();
        } catch (IOException e) {
            throw HadoopErrors.translated(e, path.toString());
        }
    }

    @Override
    protected void implCloseChannel() throws IOException {
        in.close();
    }
}
