package dev.jangada.api.staged;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.text.Utf8;
import java.io.IOException;

/** One attempt at a task of a stage. What it writes or emits counts only if the attempt succeeds. */
@Experimental
public interface StageTask extends StageContext {
    /**
     * Returns the number of the task within its stage, from 0. Splits are numbered in input order.
     *
     * @return the same number in every attempt
     */
    int index();

    /**
     * Opens each range of the task's split, in input order. Only a stage with a {@linkplain StagePlan#scanning scan}
     * has one.
     *
     * @param visitor receives each range
     * @throws Exception if the data cannot be read, or the visitor throws
     */
    void scan(Visitor<InputRange> visitor) throws Exception;

    /**
     * Appends a block to the result of a stage that is not the last. Partitions must be written in ascending order.
     *
     * @param partition the partition, from 0
     * @param block any bytes, which the caller may change afterwards
     * @throws IOException if the disk of the worker fails
     */
    void write(int partition, Utf8 block) throws IOException;

    /**
     * Passes a record of the last stage to the next operator.
     *
     * @param record a record of the type that was passed to {@code runStages}
     * @throws Exception if a later operator fails
     */
    void emit(Object record) throws Exception;

    /**
     * Adds to the counters of the task's input and output. The planner of the next stage sees the output.
     *
     * @param input what the task has read
     * @param output what it has written or emitted
     */
    void count(Size input, Size output);
}
