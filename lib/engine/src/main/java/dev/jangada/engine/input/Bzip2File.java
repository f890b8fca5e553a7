package dev.jangada.engine.input;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;

/**
 * Finds and decompresses single blocks of a bzip2 file. Positions are in bits. Owned by one thread.
 *
 * <p>A file is a sequence of streams. A stream has a 4-byte header, blocks, and a trailer that is padded to a whole
 * byte. A block starts at any bit with a 48-bit marker and the checksum of its content. The trailer has another marker
 * and a combination of those checksums. Both markers can also occur inside a block.
 */
final class Bzip2File {
    static final long BLOCK_MARKER = 0x314159265359L;
    static final long TRAILER_MARKER = 0x177245385090L;
    static final int MARKER_BITS = 48;
    static final int HEADER_BITS = 32;
    static final int TRAILER_BITS = MARKER_BITS + Integer.SIZE;

    /** The level in a header limits the size of the blocks. This one allows all blocks. */
    static final int MAX_LEVEL = 9;

    /** The characters {@code BZh0}. A header adds its level to them. */
    private static final int HEADER = 0x425a6830;

    /** A block has at most 900,001 symbols of at most 20 bits, and its tables. */
    private static final long MAX_BLOCK_BITS = 20_000_000;

    /** A block of long runs expands to as much as 46 MB. It is decompressed twice instead of being held in memory. */
    private static final int MAX_HELD_BYTES = 2 << 20;

    private static final int PAGE_BYTES = 64 << 10;

    /** Enough for a block, so that reading forward never reads a page twice. */
    private static final int PAGES = 48;

    /** The values that the two bytes before the last byte of a marker can have. They rule out nearly all positions. */
    private static final boolean[] IS_MARKER_PART = new boolean[1 << Short.SIZE];

    static {
        for (int shift = 1; shift <= Byte.SIZE; shift++) {
            IS_MARKER_PART[(char) (BLOCK_MARKER >>> shift)] = true;
            IS_MARKER_PART[(char) (TRAILER_MARKER >>> shift)] = true;
        }
    }

    private final Source source;
    private final long length;
    private final byte[][] pages = new byte[PAGES][];
    private final long[] pageNumbers = new long[PAGES];

    /** The stored bytes of the file. */
    interface Source {
        /** Returns exactly {@code length} bytes. */
        byte[] read(long position, int length) throws IOException;

        /** Announces that a range of bytes will be read in order. */
        void expect(long from, long to) throws IOException;
    }

    /**
     * A block whose content matches its checksum.
     *
     * @param end the position of the marker that follows it
     * @param bytes the length of its content
     */
    record Block(long start, long end, int checksum, long bytes, InputStream content) {}

    Bzip2File(Source source, long length) {
        this.source = source;
        this.length = length;
        Arrays.fill(pageNumbers, -1);
    }

    /** Returns the position of the end of the file. */
    long end() {
        return length * Byte.SIZE;
    }

    /** Announces that the bits between two positions will be read in order. */
    void expect(long from, long to) throws IOException {
        source.expect(from / Byte.SIZE / PAGE_BYTES * PAGE_BYTES, Math.min(length, to / Byte.SIZE + PAGE_BYTES));
    }

    /** Returns a byte, or 0 beyond the end of the file. */
    private int byteAt(long offset) throws IOException {
        if (offset >= length) {
            return 0;
        }
        long number = offset / PAGE_BYTES;
        int slot = (int) (number % PAGES);
        if (pageNumbers[slot] != number) {
            pages[slot] = source.read(number * PAGE_BYTES, (int) Math.min(PAGE_BYTES, length - number * PAGE_BYTES));
            pageNumbers[slot] = number;
        }
        return pages[slot][(int) (offset % PAGE_BYTES)] & 0xff;
    }

    /** Returns up to 56 bits as a number. */
    long bits(long position, int count) throws IOException {
        long value = 0;
        long next = position / Byte.SIZE;
        while (next * Byte.SIZE < position + count) {
            value = (value << Byte.SIZE) | byteAt(next++);
        }
        return (value >>> (next * Byte.SIZE - position - count)) & ((1L << count) - 1);
    }

    /** Returns the checksum that follows a marker. */
    int checksumAt(long marker) throws IOException {
        return (int) bits(marker + MARKER_BITS, Integer.SIZE);
    }

    /** Returns the level of the stream header at a position, or 0 if there is no header. */
    int levelAt(long position) throws IOException {
        long level = position < 0 || position % Byte.SIZE != 0 ? 0 : bits(position, HEADER_BITS) - HEADER;
        return level >= 1 && level <= MAX_LEVEL ? (int) level : 0;
    }

    /** Returns the first position from {@code from} on and before {@code to} at which either marker starts, or -1. */
    long findMarker(long from, long to) throws IOException {
        long window = 0;
        long last = Math.min(length - 1, (to + MARKER_BITS) / Byte.SIZE);
        for (long offset = from / Byte.SIZE; offset <= last; offset++) {
            window = (window << Byte.SIZE) | byteAt(offset);
            for (int shift = Byte.SIZE - 1; shift >= 0 && IS_MARKER_PART[(char) (window >>> Byte.SIZE)]; shift--) {
                long value = (window >>> shift) & ((1L << MARKER_BITS) - 1);
                long position = (offset + 1) * Byte.SIZE - shift - MARKER_BITS;
                if ((value == BLOCK_MARKER || value == TRAILER_MARKER) && position >= from && position < to) {
                    return position;
                }
            }
        }
        return -1;
    }

    /** Returns the first valid block that starts from {@code from} on and before {@code to}. */
    Optional<Block> findBlock(long from, long to) throws IOException {
        for (long at = findMarker(from, to); at >= 0; at = findMarker(at + 1, to)) {
            Optional<Block> block = blockAt(at, MAX_LEVEL);
            if (block.isPresent()) {
                return block;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the block at a position, or empty if the bits there are not a valid block that is followed by a marker.
     */
    Optional<Block> blockAt(long start, int level) throws IOException {
        if (bits(start, MARKER_BITS) != BLOCK_MARKER) {
            return Optional.empty();
        }
        int checksum = checksumAt(start);
        long limit = start + MAX_BLOCK_BITS;
        for (long end = findMarker(start + TRAILER_BITS, limit); end >= 0; end = findMarker(end + 1, limit)) {
            byte[] stream = asStream(start, end, level, checksum);
            ByteArrayInputStream in = new ByteArrayInputStream(stream);
            try (InputStream decoder = new BZip2CompressorInputStream(in)) {
                byte[] held = decoder.readNBytes(MAX_HELD_BYTES);
                long more = decoder.transferTo(OutputStream.nullOutputStream());
                InputStream content = more == 0
                        ? new ByteArrayInputStream(held)
                        : new BZip2CompressorInputStream(new ByteArrayInputStream(stream));
                return Optional.of(new Block(start, end, checksum, held.length + more, content));
            } catch (IOException | RuntimeException invalid) {
                if (in.available() > TRAILER_BITS / Byte.SIZE + 1) {
                    break; // The decoder failed before it reached this marker, so a later one cannot help.
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a stream with the given bits as its only block. It is valid only if the block ends exactly at
     * {@code end}.
     */
    private byte[] asStream(long start, long end, int level, int checksum) throws IOException {
        int wholeBytes = (int) ((end - start) / Byte.SIZE);
        int rest = (int) ((end - start) % Byte.SIZE);
        ByteBuffer out = ByteBuffer.allocate(wholeBytes + (HEADER_BITS + TRAILER_BITS) / Byte.SIZE + 1)
                .putInt(HEADER + level);
        for (long at = start; at < end - rest; at += Byte.SIZE) {
            out.put((byte) bits(at, Byte.SIZE));
        }
        long previous = bits(end - rest, rest);
        byte[] trailer = ByteBuffer.allocate(out.remaining())
                .putShort((short) (TRAILER_MARKER >>> Integer.SIZE))
                .putInt((int) TRAILER_MARKER)
                .putInt(checksum)
                .array();
        for (byte next : trailer) {
            previous = (previous << Byte.SIZE) | (next & 0xff);
            out.put((byte) (previous >>> rest));
        }
        return out.array();
    }

    /**
     * Combines the checksums of the blocks between the start of a stream and a position, without decompressing them.
     * The result is wrong if a marker occurs inside one of these blocks.
     */
    int checksumBefore(long position) throws IOException {
        int combined = 0;
        int laterBlocks = 0;
        boolean hasStart = levelAt(position - HEADER_BITS) > 0;
        for (long to = position, span = MAX_BLOCK_BITS; to > 0 && !hasStart; to -= span, span *= 2) {
            long from = Math.max(0, to - span);
            expect(from, to);
            int ofSpan = 0;
            int blocks = 0;
            for (long at = findMarker(from, to); at >= 0; at = findMarker(at + 1, to)) {
                if (levelAt(at - HEADER_BITS) > 0) {
                    hasStart = true;
                    ofSpan = 0;
                }
                ofSpan = Integer.rotateLeft(ofSpan, 1) ^ checksumAt(at);
                blocks++;
            }
            combined ^= Integer.rotateLeft(ofSpan, laterBlocks);
            laterBlocks += blocks;
        }
        return combined;
    }
}
