package dev.jangada.engine.collect;

import dev.jangada.engine.run.RunFile;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.user.PairEmitter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** Collects the encoded pairs of a task into one partitioned and sorted run file. Owned by one thread. */
public interface PairCollector extends PairEmitter.PairConsumer, Closeable {

    /** Writes the remaining pairs, merges any spills, and returns the run file at {@code target}. */
    RunFile finish(Path target) throws IOException, TaskException;

    /** Releases the buffers and deletes any spills that a failed task left behind. */
    @Override
    void close() throws IOException;
}
