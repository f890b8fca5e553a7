package dev.jangada.worker.shuffle;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.jangada.protocol.v1.FetchAnswer;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Reads the responses of a data port. Each is a header message followed by the data that it announces. Used by one
 * thread.
 */
final class ResponseStream {

    private static final int BUFFER_BYTES = 32 << 10;
    /** The largest single socket read. The JVM copies through a direct buffer of this size. */
    private static final int MAX_AT_ONCE = 256 << 10;

    private final InputStream in;
    /** Holds data that arrived with a header. Large reads bypass it. */
    private final byte[] buffer = new byte[BUFFER_BYTES];

    private int position;
    private int limit;

    ResponseStream(InputStream in) {
        this.in = in;
    }

    /** Reads the next header. The previous response's data must have been consumed. */
    FetchAnswer next() throws IOException {
        FrameHeader header = FrameHeader.decode(ByteBuffer.wrap(readFully(FrameHeader.BYTES)));
        FetchAnswer answer;
        try {
            answer = FetchAnswer.parseFrom(header.verify(readFully(header.length())));
        } catch (InvalidProtocolBufferException e) {
            throw FetchException.broken("received an invalid response", e);
        }
        if (answer.getTotalBytes() < 0) {
            throw FetchException.broken("a segment cannot have " + answer.getTotalBytes() + " bytes", null);
        }
        return answer;
    }

    private byte[] readFully(int length) throws IOException {
        byte[] bytes = new byte[length];
        int count = 0;
        while (count < length) {
            count += read(bytes, count, length - count);
        }
        return bytes;
    }

    /**
     * Reads at least one byte of data.
     *
     * @throws EOFException if the connection is closed
     */
    int read(byte[] target, int offset, int length) throws IOException {
        if (position == limit) {
            if (length >= BUFFER_BYTES) {
                return arrived(in.read(target, offset, Math.min(length, MAX_AT_ONCE)));
            }
            limit = 0;
            position = 0;
            limit = arrived(in.read(buffer, 0, BUFFER_BYTES));
        }
        int count = Math.min(length, limit - position);
        System.arraycopy(buffer, position, target, offset, count);
        position += count;
        return count;
    }

    private static int arrived(int count) throws EOFException {
        if (count < 0) {
            throw new EOFException("the connection was closed");
        }
        return count;
    }
}
