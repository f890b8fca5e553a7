package dev.jangada.engine.input;

import java.util.List;

/**
 * The input of one map task: file ranges, partitions of named data sets, or just a number. Masters store a split as
 * opaque bytes.
 *
 * @param number the index of the split within its source; it is also the record of a generated source, or the first
 *     part of an earlier result
 * @param source the index of the branch that reads the split
 * @param ranges the file ranges in input order, or an empty list if the source has no files
 * @param data the same partition of each named data set that is read, or an empty list
 * @param parts the number of consecutive parts of an earlier result, or 1 for any other source
 */
public record Split(int number, int source, List<FileRange> ranges, List<DataRange> data, int parts) {

    /** Copies the lists. */
    public Split {
        ranges = List.copyOf(ranges);
        data = List.copyOf(data);
    }

    /** Creates a split that reads at most one part of an earlier result. */
    public Split(int number, int source, List<FileRange> ranges, List<DataRange> data) {
        this(number, source, ranges, data, 1);
    }

    /** Creates a split that reads no named data set. */
    public Split(int number, int source, List<FileRange> ranges) {
        this(number, source, ranges, List.of());
    }

    /** Creates a split for the first branch. */
    public Split(int number, List<FileRange> ranges) {
        this(number, 0, ranges);
    }

    /** Returns a split of consecutive parts of an earlier result. */
    public static Split ofParts(int first, int parts, int source) {
        return new Split(first, source, List.of(), List.of(), parts);
    }

    /** Returns the total size of the ranges. */
    public long bytes() {
        return data.stream().mapToLong(DataRange::bytes).sum()
                + ranges.stream().mapToLong(FileRange::length).sum();
    }

    /** Encodes this split. Common prefixes of consecutive paths are stored once. */
    public byte[] encode() {
        return SplitCodec.encode(this);
    }

    /**
     * Decodes a split.
     *
     * @throws IllegalArgumentException if the bytes are malformed or have an unknown version
     */
    public static Split decode(byte[] bytes) {
        return SplitCodec.decode(bytes);
    }
}
