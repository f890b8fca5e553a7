package dev.jangada.data;

import dev.jangada.api.text.Utf8;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Locates the blocks of a table.
 *
 * @param blocks in the order of their keys
 */
record TableIndex(List<Block> blocks) {
    /** The first bytes of a table. */
    static final String HEADER = "JGDTAB\0\1";

    static final int TRAILER_BYTES = Integer.BYTES;

    /** A reader holds it in memory. With keys of usual length that is enough for some hundred GB. */
    static final int MAX_BYTES = 64 << 20;

    /**
     * Locates a block.
     *
     * @param separator greater than all keys before the block, and not greater than its first one
     */
    record Block(long offset, int length, int crc32c, Utf8 separator) {
        int entryBytes() {
            return 3 * Integer.BYTES + separator.length();
        }
    }

    static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /**
     * The index and the trailer. They begin with the checksum of all bytes before them, lowest byte first, which brings a CRC into the same
     * state as four zeros do. So the checksum of the whole table, which its version has, can be computed from them alone.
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

    /** How many last bytes of a table {@link #decode} needs, by its trailer; nonsense if that is damaged. */
    static long tailBytes(byte[] tail) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(tail).getInt(tail.length - TRAILER_BYTES)) + TRAILER_BYTES;
    }

    /** The index in the last bytes of a table; empty unless they are those of a table with this checksum. */
    static Optional<TableIndex> decode(byte[] tail, int crc32c) {
        long length = tailBytes(tail) - TRAILER_BYTES;
        long start = tail.length - TRAILER_BYTES - length;
        if (start < 0 || length < Integer.BYTES) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(tail, (int) start, (int) length).putInt(0);
        if (checksum(tail, (int) start, (int) length + TRAILER_BYTES) != crc32c) {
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

    /** A view of the next bytes of a buffer. */
    static Utf8 take(ByteBuffer in, int length) {
        Utf8 view = Utf8.wrap(in.array(), in.arrayOffset() + in.position(), length);
        in.position(in.position() + length);
        return view;
    }

    /** The number of the only block that can have a key; -1 if there are none. */
    int find(Utf8 key) {
        int found = Collections.binarySearch(blocks, new Block(0, 0, 0, key), Comparator.comparing(Block::separator));
        return found >= 0 ? found : -found - 2;
    }
}
