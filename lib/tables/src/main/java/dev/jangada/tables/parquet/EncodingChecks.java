package dev.jangada.tables.parquet;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;
import org.apache.parquet.format.Encoding;

/**
 * Checks the counts and lengths in encoded data before the library's decoders see them. Those decoders allocate
 * whatever the data claims, and read missing bytes as zeros. A failed check throws a {@link RuntimeException}.
 */
final class EncodingChecks {

    /**
     * The limit on the values of a page that are decoded at once. Writers end a page after some 20,000 to 120,000 rows.
     */
    private static final int MAX_DELTA_VALUES = 1 << 22;

    private static final int MAX_DELTA_BLOCK = 1 << 16;

    private EncodingChecks() {}

    static void require(boolean holds, String problem) {
        if (!holds) {
            throw new IllegalStateException(problem);
        }
    }

    /** Checks the values of a page, and returns a limit on their number. */
    static int values(ByteBuffer data, Encoding encoding, int maxValues) throws IOException {
        return switch (encoding) {
            case DELTA_BINARY_PACKED, DELTA_LENGTH_BYTE_ARRAY -> deltaValues(data, maxValues);
            case DELTA_BYTE_ARRAY -> deltaStrings(data, maxValues);
            case BYTE_STREAM_SPLIT -> data.remaining();
            default -> throw new IllegalStateException("a page has an invalid encoding of values");
        };
    }

    /** Checks the header of delta-encoded numbers, and returns their count. */
    private static int deltaValues(ByteBuffer data, int maxValues) {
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

    /** Checks the prefix lengths and the header of the suffixes of delta-encoded strings, and returns their count. */
    private static int deltaStrings(ByteBuffer data, int maxValues) throws IOException {
        int count = deltaValues(data, maxValues);
        ByteBufferInputStream in = ByteBufferInputStream.wrap(data.slice());
        DeltaBinaryPackingValuesReader prefixes = new DeltaBinaryPackingValuesReader();
        prefixes.initFromPage(count, in);
        deltaValues(in.slice(in.available()), maxValues);
        for (int i = 0; i < count; i++) {
            int prefix = prefixes.readInteger();
            require(prefix >= 0 && prefix <= data.remaining(), "a string has an invalid prefix length");
        }
        return count;
    }

    /** Reads an unsigned number of at most 31 bits. */
    static long varint(ByteBuffer in) {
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
