package dev.jangada.engine.input;

import java.util.List;

/**
 * The input of one map task: ranges of files in input order, or a number of a generated source. Travels as bytes that only
 * this class understands.
 *
 * @param number the number of the split among those of its source, from 0; the record of a generated source
 * @param source which of the job's branches reads it
 * @param ranges the ranges, empty for a generated source
 * @param data instead of ranges: the same partition of each named data set that is read
 */
public record Split(int number, int source, List<FileRange> ranges, List<DataRange> data) {

    /** Copies the list. */
    public Split {
        ranges = List.copyOf(ranges);
        data = List.copyOf(data);
    }

    /** A split that reads no named data set. */
    public Split(int number, int source, List<FileRange> ranges) {
        this(number, source, ranges, List.of());
    }

    /** A split of the first source, which most jobs have alone. */
    public Split(int number, List<FileRange> ranges) {
        this(number, 0, ranges);
    }

    /** The bytes of all ranges. */
    public long bytes() {
        long sum = 0;
        for (DataRange range : data) {
            sum += range.bytes();
        }
        for (FileRange range : ranges) {
            sum += range.length();
        }
        return sum;
    }

    /** The split as bytes; paths that begin alike are stored once. */
    public byte[] encode() {
        return SplitCodec.encode(this);
    }

    /**
     * The split that bytes hold.
     *
     * @throws IllegalArgumentException when they are no split of a known version
     */
    public static Split decode(byte[] bytes) {
        return SplitCodec.decode(bytes);
    }
}
