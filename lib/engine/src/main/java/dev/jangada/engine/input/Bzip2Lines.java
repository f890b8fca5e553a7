package dev.jangada.engine.input;

import dev.jangada.api.format.FormatException;
import dev.jangada.engine.input.Bzip2File.Block;
import dev.jangada.formats.BulkInputStream;
import dev.jangada.formats.Compression;
import dev.jangada.formats.Newlines;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The lines of a byte range of a bzip2 file: the content of the blocks that start in the range, continued through the
 * next line feed. The reader of each range but the first skips through the first line feed. Owned by one thread.
 *
 * <p>A range searches for its first block, and then follows the blocks as a reader of the whole file would. At its end
 * it checks that a search from there finds the block that really follows. The first range starts at the header. By
 * induction, if all ranges succeed, they have read each block exactly once.
 */
final class Bzip2Lines extends BulkInputStream {
    private final Bzip2File file;
    private final FileRange range;
    private final UnaryOperator<IOException> onFailure;
    private final long end;
    private final Cursor cursor;

    /** The position from which offsets count. */
    private final long first;

    private @Nullable Block block;

    /** Whether a line starts in the content so far. If none does, the range has no line to complete. */
    private boolean hasLine;

    private long contentOffset = -1;

    /** The function {@code onFailure} receives each report of corrupt data and returns the exception to throw. */
    Bzip2Lines(Bzip2File file, FileRange range, UnaryOperator<IOException> onFailure) throws IOException {
        this.onFailure = onFailure;
        this.file = file;
        this.range = range;
        this.end = range.end() * Byte.SIZE;
        this.cursor = new Cursor();
        this.hasLine = range.offset() == 0;
        file.expect(range.offset() * Byte.SIZE, end);
        if (range.offset() == 0) {
            first = 0;
            advance();
        } else {
            block = file.findBlock(range.offset() * Byte.SIZE, end).orElse(null);
            first = block == null ? 0 : block.start();
            if (block != null) {
                cursor.startAfter(block);
            }
        }
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        while (block != null && (hasLine || block.start() < end)) {
            int count = block.content().read(buffer, offset, length);
            if (count >= 0) {
                int newline = Newlines.find(buffer, offset, offset + count);
                hasLine |= newline >= 0;
                if (newline >= 0 && block.start() >= end) {
                    block = null;
                    return newline + 1 - offset;
                }
                return count;
            }
            advance();
        }
        return -1;
    }

    private void advance() throws IOException {
        boolean wasInRange = block == null || block.start() < end;
        block = cursor.next();
        long next = block == null ? file.end() : block.start();
        if (wasInRange && next > end && file.findBlock(end, next).isPresent()) {
            throw onFailure.apply(new FormatException("file " + range.displayName()
                    + " has a bzip2 block inside another block, so it cannot be split: set"
                    + " --split-size to the size of the whole input"));
        }
    }

    /** Returns words to append to an offset in this stream, which say from where it counts. */
    String origin() {
        return first == 0 ? "" : " (counted from the bzip2 block at byte " + first / Byte.SIZE + " of the file)";
    }

    /** Returns the offset of this stream in the decompressed file. The first call decompresses all earlier blocks. */
    long contentOffset() throws IOException {
        if (contentOffset < 0) {
            contentOffset = first == 0 ? 0 : readUpTo(first).bytes;
        }
        return contentOffset;
    }

    /** Decompresses the file from its start, and returns a cursor at the given block. */
    private Cursor readUpTo(long position) throws IOException {
        file.expect(0, end);
        Cursor whole = new Cursor();
        while (whole.skipToBlock() && whole.position < position) {
            whole.next();
        }
        return whole;
    }

    /** Follows the blocks and streams of the file, and verifies headers and trailers. */
    private final class Cursor {
        private long position;

        /** The level of the current stream, or 0 between streams. */
        private int level;

        /** The block at which this cursor entered the current stream, or 0 if it has read the header. */
        private long entry;

        /** The number and the combined checksum of the blocks that it has read in the current stream. */
        private int blocks;

        private int checksum;
        private long bytes;

        void startAfter(Block found) {
            level = Bzip2File.MAX_LEVEL;
            entry = found.start();
            pass(found);
        }

        /** Returns the next block, or null at the end of the file. */
        @Nullable
        Block next() throws IOException {
            if (!skipToBlock()) {
                return null;
            }
            Block next = file.blockAt(position, level).orElseThrow(() -> corrupt("no complete and valid block"));
            pass(next);
            return next;
        }

        private void pass(Block passed) {
            position = passed.end();
            checksum = Integer.rotateLeft(checksum, 1) ^ passed.checksum();
            blocks++;
            bytes += passed.bytes();
        }

        /** Moves past trailers and headers; returns false at the end of the file. */
        boolean skipToBlock() throws IOException {
            while (level == 0 || file.bits(position, Bzip2File.MARKER_BITS) == Bzip2File.TRAILER_MARKER) {
                if (level > 0) {
                    passTrailer();
                }
                if (position == file.end()) {
                    return false;
                }
                level = file.levelAt(position);
                if (level == 0) {
                    throw corrupt("no stream header");
                }
                position += Bzip2File.HEADER_BITS;
            }
            return true;
        }

        private void passTrailer() throws IOException {
            if (position + Bzip2File.TRAILER_BITS > file.end()) {
                throw corrupt("an incomplete trailer");
            }
            // Only this checksum reveals a block that is missing as a whole.
            int beforeEntry = Integer.rotateRight(file.checksumAt(position) ^ checksum, blocks);
            boolean matches = entry == 0
                    ? beforeEntry == 0
                    : (beforeEntry == file.checksumBefore(entry) || beforeEntry == readUpTo(entry).checksum);
            if (!matches) {
                throw corrupt("a wrong stream checksum");
            }
            position = (position + Bzip2File.TRAILER_BITS + Byte.SIZE - 1) / Byte.SIZE * Byte.SIZE;
            if (entry != 0) {
                file.expect(position, Math.max(position, end));
            }
            level = 0;
            entry = 0;
            blocks = 0;
            checksum = 0;
        }

        private IOException corrupt(String found) {
            return onFailure.apply(DecompressingStream.corrupt(
                    range.displayName(), Compression.BZIP2, "it has " + found + " at byte " + position / Byte.SIZE));
        }
    }
}
