package dev.jangada.tables;

/**
 * A row in the output that {@link TableFormat#rejects} names. Read that output with {@code Json.of(RejectedRow.class)}.
 *
 * @param file the file that contains the row
 * @param offset the byte offset of the row; in Parquet, its index, and in Avro, its index plus the offset of its block
 * @param reason which column is wrong and why
 * @param text the row as it is stored; empty for Parquet and Avro
 */
public record RejectedRow(String file, long offset, String reason, String text) {}
