package dev.jangada.common.type;

/**
 * How an external table wants the files of a job. The worker passes it through the planner to the writer of tables,
 * which defines its content.
 */
public interface ExternalRows {
    /** Stands for a table that this process does not look at. A job can be defined with it, but cannot run. */
    ExternalRows UNSEEN = new ExternalRows() {};

    /** Marks an output whose records are the bytes of parts, which are already as the table wants them. */
    interface Encoded {}
}
