package dev.jangada.engine.column;

import dev.jangada.common.type.Selection;

/** Passes the records of selected rows to an operator. Owned by the task's thread. */
interface RecordPasser {
    /**
     * Passes the rows at some indexes, whose columns are converted. The run ends early at a row that has no record.
     *
     * @throws Exception if user code throws it for the current record
     */
    void pass(Selection selection, int from, int to) throws Exception;
}
