package dev.jangada.worker.shuffle;

import com.google.protobuf.MessageLite;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Encodes the header of each message of the data port (docs/internals/formats/data-port.md). The checksum is there because a
 * request with a flipped bit may ask for another partition, which no checksum of the answer would tell.
 *
 * @param length how many bytes the message has
 * @param crc32c its checksum
 */
record FrameHeader(int length, int crc32c) {

    /** How many bytes it takes. */
    static final int BYTES = 12;

    /** Far more than a message needs. */
    static final int MAX_MESSAGE_BYTES = 4 << 10;

    private static final int MAGIC = 0x4a47_4631; // "JGF1"

    /** A message with its header. */
    static byte[] frame(MessageLite message) {
        byte[] content = message.toByteArray();
        return ByteBuffer.allocate(BYTES + content.length)
                .putInt(MAGIC)
                .putInt(content.length)
                .putInt(checksum(content))
                .put(content)
                .array();
    }

    /**
     * Reads a header.
     *
     * @throws FetchException when it is none
     */
    static FrameHeader decode(ByteBuffer bytes) throws FetchException {
        int magic = bytes.getInt();
        int length = bytes.getInt();
        if (magic != MAGIC || length < 0 || length > MAX_MESSAGE_BYTES) {
            throw FetchException.broken("what came is no message of a data port", null);
        }
        return new FrameHeader(length, bytes.getInt());
    }

    /**
     * Makes sure that the message behind this header is what was sent.
     *
     * @throws FetchException when it is not
     */
    byte[] verify(byte[] message) throws FetchException {
        if (checksum(message) != crc32c) {
            throw FetchException.broken("a message was damaged on its way", null);
        }
        return message;
    }

    private static int checksum(byte[] message) {
        CRC32C crc = new CRC32C();
        crc.update(message);
        return (int) crc.getValue();
    }
}
