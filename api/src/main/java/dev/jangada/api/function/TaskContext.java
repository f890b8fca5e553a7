package dev.jangada.api.function;

/**
 * Gives user code access to the counters and to the location of the current record. Use it only in the task's
 * thread.
 *
 * <p>The <i>location</i> of a record is the position of the input record from which it was derived. A record keeps
 * its location through functions, unions and loops. It loses the location in a grouping, a join or an
 * {@link Operator}.
 */
public interface TaskContext {
    /**
     * Returns the input file of the current record.
     *
     * @return the name of the file, based on the input path as the user gave it
     * @throws IllegalStateException if the record has no location, or comes from a generated source
     */
    String file();

    /**
     * Returns whether the current record has a location.
     *
     * @return false if {@link #offset()} would throw an exception
     */
    boolean hasLocation();

    /**
     * Returns the position of the current record in its file.
     *
     * @return the offset in bytes, after decompression; in a generated source or a Parquet file, the number of the
     *     record
     * @throws IllegalStateException if the record has no location
     */
    long offset();

    /**
     * Returns the line number of the current record.
     *
     * @return the line number, starting at 1
     * @throws IllegalStateException if the record has no location, or was not read with
     *     {@link dev.jangada.api.Text#numberedLines Text.numberedLines}
     */
    long lineNumber();

    /**
     * Adds to a counter. The job reports the totals when it ends; each task is counted once, however many attempts it
     * needs.
     *
     * <p>A job can have 100 counters, with names of 1 to 100 characters. The names of built-in counters and names that
     * start with {@code jangada.} are reserved. The job fails if it breaks these rules, even if it catches the
     * exception.
     *
     * @param name the name of the counter
     * @param n the amount to add, which may be negative
     */
    void count(String name, long n);

    /** {@return the GPUs of the task, such as {@code 2,3}} Only the context of an {@link Operator} knows them. */
    default String gpus() {
        return "";
    }
}
