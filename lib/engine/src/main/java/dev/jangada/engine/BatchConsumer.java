package dev.jangada.engine;

import dev.jangada.common.type.RecordBatch;

/** Passes the records of batches to the first operator of a map task. Owned by the task's thread. */
interface BatchConsumer {
    /**
     * Takes the good rows of a batch, up to the first one that has no record, or until the task's latch is set.
     *
     * @param number the number of the batch's next record among those of the task
     * @throws Exception if user code throws it for the last row that was taken
     */
    void consume(RecordBatch batch, long number) throws Exception;
}
