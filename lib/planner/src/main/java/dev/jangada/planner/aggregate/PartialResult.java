package dev.jangada.planner.aggregate;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.KeyBytes;
import java.util.Arrays;

/** Reads an encoded partial result from start to end. It is a view, which is valid as long as its bytes are. */
final class PartialResult {
    private final byte[] bytes;
    private final int end;
    private int at;

    PartialResult(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.at = offset;
        this.end = offset + length;
    }

    /** Appends a signed number in groups of 7 bits, the lowest first. Small magnitudes take one byte. */
    static void writeNumber(long value, ByteSink out) {
        long rest = (value << 1) ^ (value >> (Long.SIZE - 1));
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            out.write((byte) (rest | 0x80));
        }
        out.write((byte) rest);
    }

    static void writeBytes(byte[] value, ByteSink out) {
        writeNumber(value.length, out);
        out.write(value, 0, value.length);
    }

    long readNumber() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[at++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (value >>> 1) ^ -(value & 1);
            }
        }
    }

    /** Reads what {@link ByteSink#writeLong} has written. */
    long readWord() {
        at += Long.BYTES;
        return KeyBytes.fullWord(bytes, at - Long.BYTES);
    }

    byte[] readBytes() {
        int length = (int) readNumber();
        at += length;
        return Arrays.copyOfRange(bytes, at - length, at);
    }

    /** Appends what {@link #readBytes()} would return. */
    void readBytes(ByteSink out) {
        int length = (int) readNumber();
        out.write(bytes, at, length);
        at += length;
    }

    /** Appends the bytes that have not been read. */
    void copyTo(ByteSink out) {
        out.write(bytes, at, end - at);
    }
}
