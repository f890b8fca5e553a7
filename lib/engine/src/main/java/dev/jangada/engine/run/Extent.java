package dev.jangada.engine.run;

/**
 * The location of one partition in a run file.
 *
 * @param offset the offset of the partition's first block
 * @param length the total size of its blocks, or 0 if the partition is empty
 * @param crc32c the CRC32C of the blocks
 */
public record Extent(long offset, long length, int crc32c) {

    /** Returns the offset after the partition's last byte. */
    public long end() {
        return offset + length;
    }
}
