package dev.jangada.engine.collect;

import dev.jangada.engine.run.RecordCursor;
import dev.jangada.engine.run.RunWriter;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;

/** Copies sorted records into a run file, and may combine the records of each key on the way. */
public interface Combiner {

    /** Reads a cursor that has not been advanced yet to its end, and appends the combined records. */
    void copy(RecordCursor sorted, RunWriter out) throws IOException, TaskException;
}
