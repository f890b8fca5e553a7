package dev.jangada.core.report;

/**
 * Identifies a record on which an attempt failed.
 *
 * @param position an id that is the same in every attempt of the task: the record's index in the split for a map, a
 *     hash of the key for a reduce
 * @param where the file and offset, or the key, for messages; at most 300 characters
 */
public record PoisonRecord(long position, String where) {}
