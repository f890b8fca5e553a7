package dev.jangada.engine.source;

import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.physical.LimitWindow;
import java.io.IOException;
import java.util.List;

/** The listed input of one branch, which can be divided into splits and sampled. Owned by one thread. */
public interface SourceInput {

    /** Returns the size of the job's input that is read. Results of earlier steps count as 0. */
    long bytes();

    /** Returns the number of input files. */
    int files();

    /** Returns splits of about {@code splitBytes} each. */
    default List<Split> splits(long splitBytes) throws IOException, TaskException {
        return cut(splitBytes);
    }

    /** Returns the splits of the records that start in a window. By default, the first window has all records. */
    default List<Split> splits(long splitBytes, LimitWindow window) throws IOException, TaskException {
        return window.start() == 0 ? splits(splitBytes) : List.of();
    }

    /**
     * Returns splits of about {@code splitBytes} whose ranges are {@link Unit}s. A range depends only on its own file.
     *
     * @param unitBytes the size of a range, or 0 to choose it by the size of the file
     */
    default List<Split> units(long splitBytes, long unitBytes) throws IOException, TaskException {
        return splits(splitBytes);
    }

    /** Returns the same splits as {@link #splits}, but without details that require a scan, such as line numbers. */
    List<Split> cut(long splitBytes) throws IOException, TaskException;

    /** Returns whether the probes give a representative sample. They do not for whole documents or compressed files. */
    boolean isSampleRepresentative() throws IOException, TaskException;

    /** Passes enough probes to a visitor to divide the keys of this input into {@code partitions} even ranges. */
    void sample(int partitions, Probe.Visitor visitor) throws IOException, TaskException;

    /** Announces that tasks will need the offset of each record. Call this before the input is divided or sampled. */
    default void requireOffsets() {}
}
