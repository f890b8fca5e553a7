package dev.jangada.master.ratis.workaround;

import dev.jangada.common.Checksums;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the open segment of the log after a crash has interrupted a write.
 *
 * <p>A segment has a header, entries, and zeros that Ratis has preallocated. An entry is its length as a varint, a
 * {@code LogEntryProto}, and the CRC-32C of both. A write may have several entries, and a power cut keeps any subset of
 * its sectors. All masters write an entry at the same moment, so one power cut could stop a majority if they refused
 * such a log.
 *
 * <p>Dropping every invalid tail would be wrong too:
 *
 * <ol>
 *   <li>m1 and m2 commit entry 10, while m3 lags.
 *   <li>A bit of entry 10 flips on the disk of m2, which restarts and drops the entry.
 *   <li>m1 fails. m2 votes for m3, which becomes the leader without entry 10.
 * </ol>
 *
 * <p>So an invalid entry is dropped only if it is after the {@link CommitMark}, if bytes are missing from it, and if no
 * other damage explains it. Used by one thread, while the master is not running.
 */
final class TornTail {
    private static final Logger LOG = LoggerFactory.getLogger(TornTail.class);

    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

    /** The smallest unit that disks write atomically. */
    private static final int SECTOR_BYTES = 512;

    /** A varint of four bytes holds a length of up to 256 MiB, which is more than any entry has. */
    private static final int MAX_LENGTH_BYTES = 4;

    /** The first byte of every {@code LogEntryProto}. */
    private static final int TERM_TAG = 0x08;

    /** The polynomial of CRC-32C, with its bits reversed. */
    private static final int POLYNOMIAL = 0x82F63B78;

    private final Path file;
    private final byte[] bytes;

    /** The offset after the last byte that is not zero. */
    private final int written;

    private TornTail(Path file) throws IOException {
        this.file = file;
        byte[] content = Files.readAllBytes(file);
        int end = content.length;
        while (end > 0 && content[end - 1] == 0) {
            end--;
        }
        this.written = end;
        this.bytes = content;
    }

    /** The offsets of an entry's parts, as its length declares them. They may lie beyond the end of the file. */
    private record Frame(int start, int message, int checksum) {
        int end() {
            return checksum + Integer.BYTES;
        }
    }

    /**
     * Checks all entries of an open segment, and repairs its end if a write was interrupted.
     *
     * @param first the index of the segment's first entry
     * @param committed the {@link CommitMark}
     * @throws IOException if the segment is damaged in another way
     */
    static void repair(Path segment, long first, long committed) throws IOException {
        new TornTail(segment).repair(first, committed);
    }

    private void repair(long first, long committed) throws IOException {
        // The header is synced before any entry is written. Ratis would delete a segment whose header is erased.
        if (written > HEADER.length && !Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length)) {
            throw new IOException("the header of " + file.getFileName() + " is damaged");
        }
        long index = first;
        for (int start = HEADER.length; start < written; start = frameAt(start).end(), index++) {
            Frame frame = frameAt(start);
            if (isValid(frame)) {
                continue;
            }
            int flipped = flippedFramingBit(frame);
            // A byte with one bit may have been flipped to zero or lost in the crash. Keeping the entry is safe in both
            // cases.
            boolean isRestorable = flipped >= 0 && at(flipped / Byte.SIZE) == 0;
            if (index <= committed || (!isRestorable && (flipped >= 0 || !isTorn(frame)))) {
                throw new IOException("entry " + index + " is damaged, at byte " + start + " of " + file.getFileName());
            }
            try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
                if (!isRestorable) {
                    LOG.warn("dropping the log from entry {} in {}: a crash interrupted its write", index, file);
                    out.setLength(start);
                    return;
                }
                LOG.warn("restoring a missing byte of log entry {} in {}", index, file);
                flip(flipped);
                out.seek(flipped / Byte.SIZE);
                out.write(at(flipped / Byte.SIZE));
            }
        }
    }

    /** Returns whether an invalid entry is the remainder of an interrupted write. */
    private boolean isTorn(Frame frame) {
        int gap = firstMissingByte(frame.start());
        if (gap >= frame.end()) {
            return false;
        }
        // A damaged length can point into the zeros after the log, so that all later entries look like part of this
        // one.
        for (int start = frame.start() + 1; start < gap; start++) {
            Frame later = frameAt(start);
            if (at(later.message()) == TERM_TAG && isValid(later)) {
                return false;
            }
        }
        int difference = intAt(frame.checksum()) ^ checksumOf(frame);
        if (gap > frame.checksum()) { // The part of the checksum that is present must be right.
            return Integer.numberOfLeadingZeros(difference) >= Byte.SIZE * (gap - frame.checksum());
        }
        // An entry may contain a sector of zeros as its data.
        return intAt(frame.checksum()) == 0 || !isOneBit(difference, frame.checksum() - frame.start());
    }

    /**
     * Returns where the first sector of zeros begins, or the zeros after the log. Bytes before {@code start} do not
     * count.
     */
    private int firstMissingByte(int start) {
        for (int from = start, to; from < written; from = to) {
            to = (from / SECTOR_BYTES + 1) * SECTOR_BYTES;
            int zeros = from;
            while (zeros < to && at(zeros) == 0) {
                zeros++;
            }
            if (zeros == to) {
                return from;
            }
        }
        return written;
    }

    /**
     * Returns whether flipping one bit among {@code length} bytes changes their CRC by {@code difference}. A CRC is
     * linear, so the change depends only on the distance of the bit from the end.
     */
    private static boolean isOneBit(int difference, int length) {
        int change = 1;
        for (long bits = (long) Byte.SIZE * length; bits > 0; bits--) {
            change = (change >>> 1) ^ ((change & 1) == 0 ? 0 : POLYNOMIAL);
            if (change == difference) {
                return true;
            }
        }
        return false;
    }

    /** Returns the position of a bit of the length or the checksum that makes the entry valid if flipped, or -1. */
    private int flippedFramingBit(Frame frame) {
        for (int offset : new int[] {frame.start(), frame.checksum()}) {
            int end = Math.min(bytes.length, offset + Integer.BYTES);
            for (int bit = Byte.SIZE * Math.min(offset, end); bit < Byte.SIZE * end; bit++) {
                flip(bit);
                boolean isValid = isValid(frameAt(frame.start()));
                flip(bit);
                if (isValid) {
                    return bit;
                }
            }
        }
        return -1;
    }

    private void flip(int bit) {
        bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
    }

    private Frame frameAt(int start) {
        int length = 0;
        int width = 0;
        do {
            length |= (at(start + width) & 0x7f) << (7 * width);
            width++;
        } while (at(start + width - 1) >= 0x80 && width < MAX_LENGTH_BYTES);
        return new Frame(start, start + width, start + width + length);
    }

    private boolean isValid(Frame frame) {
        return at(frame.start()) != 0 && frame.end() <= bytes.length && intAt(frame.checksum()) == checksumOf(frame);
    }

    /** Returns the checksum of the part of the entry that is in the file. */
    private int checksumOf(Frame frame) {
        return Checksums.crc32c(bytes, frame.start(), Math.min(frame.checksum(), bytes.length) - frame.start());
    }

    private int intAt(int offset) {
        return at(offset) << 24 | at(offset + 1) << 16 | at(offset + 2) << 8 | at(offset + 3);
    }

    /** Returns an unsigned byte. Bytes after the end of the file count as zeros. */
    private int at(int offset) {
        return offset < bytes.length ? bytes[offset] & 0xff : 0;
    }
}
