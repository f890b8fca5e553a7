package dev.jangada.engine.input;

import dev.jangada.api.text.ByteSink;
import dev.jangada.common.DataSetNames;
import dev.jangada.common.KeyBytes;
import dev.jangada.data.DataSetAddress;
import dev.jangada.data.HashPartition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The binary encoding of a {@link Split}. Numbers are varints unless stated otherwise.
 *
 * <p>A file split has the version byte 1, the split number, the branch and the range count. Each range has a path, a
 * display name, an offset, a length, a first line number, an 8-byte file version and flags. The flag 1 marks a part of
 * a bzip2 file. The flag 2 is followed by the result of a survey, which also applies to the next ranges.
 * Paths and names are front-coded: the length of the prefix shared with the previous one, then the remaining
 * bytes with their length.
 *
 * <p>A split of named data sets has the byte {@code D} in place of the version byte. Each of its ranges has a
 * warehouse, a name, a version, a partition, a partition count and a size.
 *
 * <p>A split of several parts of an earlier result has the byte {@code P}, the first part, the branch and the number
 * of parts. A worker that does not know this form refuses it.
 */
final class SplitCodec {

    private static final byte VERSION = 1;

    private static final byte DATA_SETS = 'D';
    private static final byte PARTS = 'P';

    private static final int BZIP2_PART = 1;
    private static final int NEW_SURVEY = 2;

    private final byte[] bytes;
    private int at;

    private SplitCodec(byte[] bytes) {
        this.bytes = bytes;
    }

    static byte[] encode(Split split) {
        ByteSink out = new ByteSink(256);
        boolean hasParts = split.parts() != 1;
        out.write(hasParts ? PARTS : split.data().isEmpty() ? VERSION : DATA_SETS);
        writeNumber(out, split.number());
        writeNumber(out, split.source());
        writeNumber(
                out,
                hasParts
                        ? split.parts()
                        : (long) split.ranges().size() + split.data().size());
        for (DataRange range : split.data()) {
            writeFront(out, new byte[0], range.address().warehouse());
            writeFront(out, new byte[0], range.address().name());
            writeNumber(out, range.version());
            writeNumber(out, range.partition().index());
            writeNumber(out, range.partition().count());
            writeNumber(out, range.bytes());
        }
        byte[] path = new byte[0];
        byte[] name = new byte[0];
        String survey = "";
        for (FileRange range : split.ranges()) {
            path = writeFront(out, path, range.path());
            name = writeFront(out, name, range.displayName());
            writeNumber(out, range.offset());
            writeNumber(out, range.length());
            writeNumber(out, range.firstLine());
            out.writeLong(range.version());
            boolean isNew = !range.survey().equals(survey);
            writeNumber(out, (range.isBzip2Part() ? BZIP2_PART : 0) | (isNew ? NEW_SURVEY : 0));
            if (isNew) {
                survey = range.survey();
                writeFront(out, new byte[0], survey);
            }
        }
        return Arrays.copyOf(out.bytes(), out.length());
    }

    static Split decode(byte[] bytes) {
        SplitCodec in = new SplitCodec(bytes);
        try {
            Split split = switch (bytes[0]) {
                case DATA_SETS -> in.readData();
                case PARTS -> in.readParts();
                default -> in.read();
            };
            if (in.at != bytes.length) {
                throw new IllegalArgumentException("not a split: " + (bytes.length - in.at) + " bytes too many");
            }
            return split;
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("not a split: the bytes end too early", e);
        }
    }

    private Split read() {
        byte version = bytes[at++];
        if (version != VERSION) {
            throw new IllegalArgumentException("not a split of version " + VERSION + ": the version is " + version);
        }
        int number = (int) readNumber();
        int source = (int) readNumber();
        int count = (int) readNumber();
        List<FileRange> ranges = new ArrayList<>();
        byte[] path = new byte[0];
        byte[] name = new byte[0];
        String survey = "";
        for (int i = 0; i < count; i++) {
            path = readFront(path);
            name = readFront(name);
            long offset = readNumber();
            long length = readNumber();
            long firstLine = readNumber();
            long fileVersion = readLong();
            long flags = readNumber();
            survey = (flags & NEW_SURVEY) == 0 ? survey : text(readFront(new byte[0]));
            ranges.add(new FileRange(
                    text(path), text(name), offset, length, firstLine, fileVersion, (flags & BZIP2_PART) != 0, survey));
        }

        return new Split(number, source, ranges);
    }

    private Split readParts() {
        at = 1;
        int first = (int) readNumber();
        int source = (int) readNumber();
        long parts = readNumber();
        if (parts < 2 || parts > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("not a split: it has " + parts + " parts");
        }
        return Split.ofParts(first, (int) parts, source);
    }

    private Split readData() {
        at = 1;
        int number = (int) readNumber();
        int source = (int) readNumber();
        List<DataRange> data = new ArrayList<>();
        for (long left = readNumber(); left > 0; left--) {
            String warehouse = text(readFront(new byte[0]));
            String name = text(readFront(new byte[0]));
            if (!DataSetNames.isName(name)) {
                throw new IllegalArgumentException("not a split: it names no data set");
            }
            DataSetAddress address = new DataSetAddress(warehouse, name);
            data.add(new DataRange(
                    address, readNumber(), new HashPartition((int) readNumber(), (int) readNumber()), readNumber()));
        }
        return new Split(number, source, List.of(), data);
    }

    private static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    private static byte[] writeFront(ByteSink out, byte[] before, String text) {
        byte[] now = text.getBytes(StandardCharsets.UTF_8);
        int mismatch = Arrays.mismatch(before, now);
        int shared = mismatch < 0 ? now.length : mismatch;
        writeNumber(out, shared);
        writeNumber(out, now.length - shared);
        out.write(now, shared, now.length - shared);
        return now;
    }

    private byte[] readFront(byte[] before) {
        long shared = readNumber();
        long rest = readNumber();
        if (shared < 0 || shared > before.length) {
            throw new IllegalArgumentException("not a split: it shares more of a path than there is");
        }
        if (rest < 0 || rest > bytes.length - at) {
            throw new IllegalArgumentException("not a split: the bytes end too early");
        }
        byte[] now = Arrays.copyOf(before, (int) (shared + rest));
        System.arraycopy(bytes, at, now, (int) shared, (int) rest);
        at += (int) rest;
        return now;
    }

    private static void writeNumber(ByteSink out, long number) {
        long rest = number;
        while (rest >>> 7 != 0) {
            out.write((byte) (rest | 0x80));
            rest >>>= 7;
        }
        out.write((byte) rest);
    }

    private long readLong() {
        long number = KeyBytes.fullWord(bytes, at);
        at += Long.BYTES;
        return number;
    }

    private long readNumber() {
        long number = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            byte b = bytes[at++];
            number |= (b & 0x7fL) << shift;
            if (b >= 0) {
                return number;
            }
        }
        throw new IllegalArgumentException("not a split: a number is too long");
    }
}
