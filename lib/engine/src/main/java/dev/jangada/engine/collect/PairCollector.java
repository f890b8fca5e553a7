package dev.jangada.engine.collect;

import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.PairEmitter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** Collects the encoded pairs of a task into one partitioned run file. Owned by one thread. */
public interface PairCollector extends PairEmitter.PairConsumer, Closeable {

    /** Writes the remaining pairs and any spills, and returns the run file at {@code target}. */
    RunFile finish(Path target) throws IOException, TaskException;

    /** Returns the size of each partition if they are not sorted, and an empty array otherwise. Call this last. */
    default long[] partitionBytes() {
        return new long[0];
    }

    /** Releases the buffers and deletes any spills that a failed task left behind. */
    @Override
    void close() throws IOException;
}
