package dev.jangada.tables.parquet;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;

/**
 * Checks the counts and lengths in encoded data before the library's decoders see them. Those decoders allocate whatever
 * the data claims, and read missing bytes as zeros. A failed check throws a {@link RuntimeException}.
 */
final class EncodingChecks {

    /** The limit on the values of a page that are decoded at once. Writers end a page after some 20,000 to 120,000 rows. */
    private static final int MAX_DELTA_VALUES = 1 << 22;

    private static final int MAX_DELTA_BLOCK = 1 << 16;

    /** How many groups a bit-packed run may claim beyond its bytes. Writers may truncate the padding of the last run. */
    private static final int MAX_MISSING_GROUPS = 1 << 14;

    private EncodingChecks() {}

    static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalStateException(problem);
        }
    }

    /** Returns how many values, up to about {@code wanted}, the RLE and bit-packed runs in a buffer really contain. */
    static long runValues(ByteBuffer data, int bitWidth, int wanted) {
        require(bitWidth >= 0 && bitWidth <= Integer.SIZE, "a page has an invalid bit width");
        ByteBuffer in = data.slice();
        long values = 0;
        while (values < wanted && in.hasRemaining()) {
            long header = varint(in);
            long count = header >>> 1;
            boolean isPacked = (header & 1) == 1;
            long bytes = isPacked ? count * bitWidth : (bitWidth + Byte.SIZE - 1) / Byte.SIZE;
            require(
                    !isPacked || count <= in.remaining() / Math.max(1, bitWidth) + MAX_MISSING_GROUPS,
                    "a run is too long");
            if (count == 0 || bytes > in.remaining()) {
                return values + (isPacked && count > 0 ? (long) in.remaining() * Byte.SIZE / bitWidth : 0);
            }
            values += isPacked ? count * Byte.SIZE : count;
            in.position(in.position() + (int) bytes);
        }
        return values;
    }

    /** Checks the header of delta-encoded numbers, and returns their count. */
    static int deltaValues(ByteBuffer data, int maxValues) {
        ByteBuffer in = data.slice();
        long blockSize = varint(in);
        long miniBlocks = varint(in);
        long count = varint(in);
        require(
                blockSize <= MAX_DELTA_BLOCK && miniBlocks > 0 && blockSize >= miniBlocks * Byte.SIZE,
                "invalid delta blocks");
        require(count <= Math.min(maxValues, MAX_DELTA_VALUES), "a page has too many delta-encoded values");
        return (int) count;
    }

    /** Checks the prefix lengths and the header of the suffixes of delta-encoded strings. */
    static void checkDeltaStrings(ByteBuffer data, int maxValues) throws IOException {
        int count = deltaValues(data, maxValues);
        ByteBufferInputStream in = ByteBufferInputStream.wrap(data.slice());
        DeltaBinaryPackingValuesReader prefixes = new DeltaBinaryPackingValuesReader();
        prefixes.initFromPage(count, in);
        deltaValues(in.slice(in.available()), maxValues);
        for (int i = 0; i < count; i++) {
            int prefix = prefixes.readInteger();
            require(prefix >= 0 && prefix <= data.remaining(), "a string has an invalid prefix length");
        }
    }

    /** Checks that a dictionary has all its values. {@code width} is their length in bytes, or 0 if each has its own. */
    static void checkDictionary(byte[] page, int count, int width) {
        require(count >= 0 && (long) count * Math.max(1, width) <= page.length, "a dictionary is too short");
        ByteBuffer in = ByteBuffer.wrap(page).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; width == 0 && i < count; i++) {
            int length = in.getInt();
            require(length >= 0 && length <= in.remaining(), "a dictionary is too short");
            in.position(in.position() + length);
        }
    }

    /** Reads an unsigned number of at most 31 bits. */
    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = in.get();
            value |= (next & 0x7fL) << shift;
            require(shift < Integer.SIZE && value <= Integer.MAX_VALUE, "a count is too large");
            if (next >= 0) {
                return value;
            }
        }
    }
}
