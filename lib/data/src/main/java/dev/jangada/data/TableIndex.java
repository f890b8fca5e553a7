package dev.jangada.data;

import dev.jangada.api.text.Utf8;
import dev.jangada.common.Checksums;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The block index of a table.
 *
 * @param blocks the blocks in key order
 */
record TableIndex(List<Block> blocks) {
    /** The first bytes of a table. */
    static final String HEADER = "JGDTAB\0\1";

    static final int TRAILER_BYTES = Integer.BYTES;

    /** The size limit of an index, which a reader holds in memory. With typical keys it covers a few hundred GB. */
    static final int MAX_BYTES = 64 << 20;

    /**
     * The location of a block.
     *
     * @param separator a key that is greater than all keys before the block, and not greater than the block's first key
     */
    record Block(long offset, int length, int crc32c, Utf8 separator) {
        int entryBytes() {
            return 3 * Integer.BYTES + separator.length();
        }
    }

    /**
     * Encodes the index and the trailer. They start with the little-endian checksum of all preceding bytes, which
     * leaves a CRC in the same state as four zero bytes do. The checksum of the whole table, which the version stores,
     * can therefore be computed from the index and trailer alone.
     */
    byte[] encode(int checksumSoFar) {
        int length = Integer.BYTES + blocks.stream().mapToInt(Block::entryBytes).sum();
        ByteBuffer out = ByteBuffer.allocate(length + TRAILER_BYTES).putInt(Integer.reverseBytes(checksumSoFar));
        for (Block block : blocks) {
            out.putInt(block.length()).putInt(block.crc32c());
            out.putInt(block.separator().length()).put(block.separator().toByteArray());
        }
        return out.putInt(length).array();
    }

    /**
     * Returns how many trailing bytes of a table {@link #decode} needs. The result is arbitrary if the trailer is
     * corrupt.
     */
    static long tailBytes(byte[] tail) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(tail).getInt(tail.length - TRAILER_BYTES)) + TRAILER_BYTES;
    }

    /**
     * Decodes the index from the trailing bytes of a table. Returns empty if they do not match the table's checksum.
     */
    static Optional<TableIndex> decode(byte[] tail, int crc32c) {
        long length = tailBytes(tail) - TRAILER_BYTES;
        long start = tail.length - TRAILER_BYTES - length;
        if (start < 0 || length < Integer.BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(tail, (int) start, (int) length).putInt(0);
        if (Checksums.crc32c(tail, (int) start, (int) length + TRAILER_BYTES) != crc32c) {
            return Optional.empty();
        }
        List<Block> blocks = new ArrayList<>();
        for (long offset = HEADER.length(); in.hasRemaining(); ) {
            Block block = new Block(offset, in.getInt(), in.getInt(), take(in, in.getInt()));
            blocks.add(block);
            offset += block.length();
        }
        return Optional.of(new TableIndex(blocks));
    }

    /** Returns a view of the next bytes of a buffer, and advances the buffer. */
    static Utf8 take(ByteBuffer in, int length) {
        Utf8 view = Utf8.wrap(in.array(), in.arrayOffset() + in.position(), length);
        in.position(in.position() + length);
        return view;
    }

    /** Returns the number of the only block that can contain a key, or -1 if there are no blocks. */
    int find(Utf8 key) {
        int found = Collections.binarySearch(blocks, new Block(0, 0, 0, key), Comparator.comparing(Block::separator));
        return found >= 0 ? found : -found - 2;
    }
}
