package dev.jangada.worker.shuffle;

import com.google.protobuf.MessageLite;
import dev.jangada.common.Checksums;
import java.nio.ByteBuffer;

/**
 * The header of each data port message (see {@code docs/internals/formats/data-port.md}). It has a checksum because a
 * request with a flipped bit could fetch the wrong partition, whose own checksums would be valid.
 *
 * @param length the length of the message in bytes
 * @param crc32c the checksum of the message
 */
record FrameHeader(int length, int crc32c) {

    /** The size of a header. */
    static final int BYTES = 12;

    /** The size limit of a message, far above any valid one. */
    static final int MAX_MESSAGE_BYTES = 4 << 10;

    private static final int MAGIC = 0x4a47_4631; // "JGF1"

    /** Returns a message's bytes, preceded by its header. */
    static byte[] frame(MessageLite message) {
        byte[] content = message.toByteArray();
        return ByteBuffer.allocate(BYTES + content.length)
                .putInt(MAGIC)
                .putInt(content.length)
                .putInt(Checksums.crc32c(content))
                .put(content)
                .array();
    }

    /**
     * Reads a header.
     *
     * @throws FetchException if the bytes are not a valid header
     */
    static FrameHeader decode(ByteBuffer bytes) throws FetchException {
        int magic = bytes.getInt();
        int length = bytes.getInt();
        if (magic != MAGIC || length < 0 || length > MAX_MESSAGE_BYTES) {
            throw FetchException.broken("received data that is not a data port message", null);
        }
        return new FrameHeader(length, bytes.getInt());
    }

    /**
     * Verifies the checksum of the message that follows this header, and returns the message.
     *
     * @throws FetchException if the checksum does not match
     */
    byte[] verify(byte[] message) throws FetchException {
        if (Checksums.crc32c(message) != crc32c) {
            throw FetchException.broken("a message was damaged in transit", null);
        }
        return message;
    }
}
