package dev.jangada.client;

/**
 * The part of a published output that one task wrote. This is one file, or several if the job writes named outputs.
 *
 * @param name the file name, such as {@code part-r-00000}; a name such as {@code part-r-00000.files} stands for several
 *     files that the output's manifest lists. The output omits a table's part without records, unless the table is
 *     empty.
 * @param records the number of records
 * @param bytes the size in bytes
 * @param crc32c the unsigned CRC-32C of the file, or of the file list if there are several
 */
public record OutputPart(String name, long records, long bytes, long crc32c) {}
