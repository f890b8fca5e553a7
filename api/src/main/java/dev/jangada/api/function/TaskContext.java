package dev.jangada.api.function;

import dev.jangada.api.JobBuilder;

/**
 * Gives user code the place of the current record in its input, and the user's counters. A record has the place of the input record
 * that it was made from, until it is grouped or joined.
 */
public interface TaskContext {

    /**
     * The name of the input file as the user knows it.
     *
     * @throws IllegalStateException after a grouping or a join, or in a generated source
     */
    String file();

    /**
     * The byte offset of the record in its file; in a generated source, its number.
     *
     * @throws IllegalStateException after a grouping or a join
     */
    long offset();

    /**
     * The number of the line, from 1.
     *
     * @throws IllegalStateException after a grouping or a join, or when the source is not {@link JobBuilder#readNumberedText()}
     */
    long lineNumber();

    /**
     * Adds to a counter that the job reports at its end. A job has at most 100 counters, with names of at most 100
     * characters.
     *
     * @throws IllegalArgumentException beyond these limits
     */
    void count(String name, long n);
}
