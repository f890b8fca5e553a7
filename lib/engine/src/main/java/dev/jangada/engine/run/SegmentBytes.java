package dev.jangada.engine.run;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Reads the bytes of a segment sequentially, from memory or from a file. Owned by one thread. */
abstract class SegmentBytes implements Closeable {

    /** Returns the number of unread bytes. */
    abstract long remaining();

    /** Reads {@code count} bytes and returns their offset in {@link #array()}. They are valid until the next call. */
    abstract int take(int count) throws IOException;

    /** Skips bytes, of which at least {@code count} must remain. */
    abstract void skip(int count);

    /** Returns the array that holds the bytes of the last read. */
    abstract byte[] array();

    static SegmentBytes inMemory(byte[] bytes, int offset, int length) {
        return new InMemory(bytes, offset, length);
    }

    static SegmentBytes inFile(Path file, long offset, long length) throws IOException {
        return new InFile(FileChannel.open(file, StandardOpenOption.READ), offset, length);
    }

    private static final class InMemory extends SegmentBytes {
        private final byte[] bytes;
        private final int end;
        private int at;

        InMemory(byte[] bytes, int offset, int length) {
            this.bytes = bytes;
            this.at = offset;
            this.end = offset + length;
        }

        @Override
        void skip(int count) {
            at += count;
        }

        @Override
        long remaining() {
            return (long) end - at;
        }

        @Override
        int take(int count) throws IOException {
            if (count > end - at) {
                throw new EOFException();
            }
            at += count;
            return at - count;
        }

        @Override
        byte[] array() {
            return bytes;
        }

        @Override
        public void close() {}
    }

    private static final class InFile extends SegmentBytes {
        private static final byte[] NONE = {};

        /** The buffer of the last reader that a thread has closed. A reduce task reads thousands of short pieces. */
        private static final ThreadLocal<byte[]> IDLE = ThreadLocal.withInitial(() -> NONE);

        private final FileChannel channel;
        private final long end;
        private long position;
        private byte[] buffer = IDLE.get();

        InFile(FileChannel channel, long offset, long length) {
            this.channel = channel;
            this.position = offset;
            this.end = offset + length;
            IDLE.set(NONE);
        }

        @Override
        long remaining() {
            return end - position;
        }

        @Override
        void skip(int count) {
            position += count;
        }

        @Override
        int take(int count) throws IOException {
            if (count > end - position) {
                throw new EOFException();
            }
            if (count > buffer.length) {
                buffer = new byte[Math.max(count, (int) Math.min(Block.TARGET_BYTES, end - position))];
            }
            for (int done = 0; done < count; ) {
                int chunk = Math.min(Block.CHUNK_BYTES, count - done);
                int read = channel.read(ByteBuffer.wrap(buffer, done, chunk), position);
                if (read < 0) {
                    throw new EOFException();
                }
                done += read;
                position += read;
            }
            return 0;
        }

        @Override
        byte[] array() {
            return buffer;
        }

        @Override
        public void close() throws IOException {
            if (buffer.length > IDLE.get().length && buffer.length <= Block.TARGET_BYTES) {
                IDLE.set(buffer);
            }
            buffer = NONE;
            channel.close();
        }
    }
}
