package dev.jangada.data;

import dev.jangada.api.Utf8;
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
 * @param partition which keys the table has
 * @param blocks in the order of their keys
 */
record TableIndex(Partition partition, List<Block> blocks) {
    /** The first bytes of a table. */
    static final String HEADER = "JGDTAB\0\1";

    static final int TRAILER_BYTES = 2 * Integer.BYTES;

    /** A reader holds it in memory. With keys of usual length that is enough for some hundred GB. */
    static final int MOST_BYTES = 64 << 20;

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

    /** The index and the trailer. */
    byte[] encode() {
        int length =
                2 * Integer.BYTES + blocks.stream().mapToInt(Block::entryBytes).sum();
        ByteBuffer out = ByteBuffer.allocate(length + TRAILER_BYTES)
                .putInt(partition.index())
                .putInt(partition.count());
        for (Block block : blocks) {
            out.putInt(block.length()).putInt(block.crc32c());
            out.putInt(block.separator().length()).put(block.separator().toByteArray());
        }
        return out.putInt(length).putInt(checksum(out.array(), 0, length)).array();
    }

    /** How many last bytes of a table {@link #decode} needs, by its trailer; nonsense if that is damaged. */
    static long tailBytes(byte[] tail) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(tail).getInt(tail.length - TRAILER_BYTES)) + TRAILER_BYTES;
    }

    /** The index in the last bytes of a table; empty if they are damaged. */
    static Optional<TableIndex> decode(byte[] tail) {
        long length = tailBytes(tail) - TRAILER_BYTES;
        long start = tail.length - TRAILER_BYTES - length;
        if (start < 0
                || length < 2 * Integer.BYTES
                || checksum(tail, (int) start, (int) length)
                        != ByteBuffer.wrap(tail).getInt(tail.length - Integer.BYTES)) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(tail, (int) start, (int) length);
        Partition partition = new Partition(in.getInt(), in.getInt());
        List<Block> blocks = new ArrayList<>();
        for (long offset = HEADER.length(); in.hasRemaining(); ) {
            Block block = new Block(offset, in.getInt(), in.getInt(), take(in, in.getInt()));
            blocks.add(block);
            offset += block.length();
        }
        return Optional.of(new TableIndex(partition, blocks));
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
