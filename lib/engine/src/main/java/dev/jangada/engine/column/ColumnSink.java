package dev.jangada.engine.column;

import dev.jangada.common.type.Selection;

/** Takes the rows that have passed the filters of a {@link ColumnPipeline}. Owned by the task's thread. */
interface ColumnSink {
    /**
     * Takes a selection that is not empty. It may end the run early.
     *
     * @throws Exception if user code throws it for the current record
     */
    void accept(Selection selection) throws Exception;
}
