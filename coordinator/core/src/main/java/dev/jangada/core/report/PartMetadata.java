package dev.jangada.core.report;

/**
 * Describes an output file that an attempt has written to the job's staging directory.
 *
 * @param name the file name, such as {@code part-r-00000}
 * @param records the number of records
 * @param bytes the file length
 * @param crc32c the CRC-32C of the whole file
 */
public record PartMetadata(String name, long records, long bytes, int crc32c) {}
