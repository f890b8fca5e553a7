package dev.jangada.api.staged;

import dev.jangada.api.annotation.Experimental;
import dev.jangada.api.format.InputRange;
import dev.jangada.api.text.Utf8;
import java.io.IOException;

/** One attempt at a task of a stage. What it writes or emits counts only if the attempt succeeds. */
@Experimental
public interface StageTask extends StageContext {
    /** Returns the number of the task within its stage, from 0. Splits are numbered in input order. */
    int index();

    /** Opens each range of the task's split, in input order. Only a stage with a {@linkplain StagePlan#scanning scan} has one. */
    void scan(Visitor<InputRange> visitor) throws Exception;

    /** Appends a block to the result of a stage that is not the last. Partitions must be written in ascending order. */
    void write(int partition, Utf8 block) throws IOException;

    /** Passes a record of the last stage to the next operator. */
    void emit(Object record) throws Exception;

    /** Adds to the counters of the task's input and output. The planner of the next stage sees the output. */
    void count(Size input, Size output);
}
