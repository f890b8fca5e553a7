package dev.jangada.engine.source;

import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.MapBranch;
import java.io.IOException;
import java.util.List;

/**
 * Supplies the records of one kind of source: finds what a planner can cut into splits, and opens a split for a map task. A new kind is a
 * class of its own, and a line in {@link #of}. Immutable.
 */
public interface RecordSource {

    /** The source of a kind. */
    static RecordSource of(SourceKind kind) {
        if (kind instanceof SourceKind.Files files) {
            return new FileSource(files.format());
        } else if (kind instanceof SourceKind.Generated generated) {
            return new GeneratedSource(generated);
        } else if (kind instanceof SourceKind.StepResult result) {
            return new StepResultSource(result);
        } else if (kind instanceof SourceKind.MergeJoin joined) {
            return new MergeJoinSource(joined);
        } else if (kind instanceof SourceKind.Stored stored) {
            return new StoredSource(List.of(stored));
        } else if (kind instanceof SourceKind.StoredJoin join) {
            return new StoredSource(List.of(join.probe(), join.build()));
        }
        throw new IllegalArgumentException("no reader exists for " + kind);
    }

    /**
     * Finds what there is to be read, in its order.
     *
     * @param number of the branch
     */
    List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException;

    /**
     * Opens a split.
     *
     * @param latch of the functions that are given the records
     */
    RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch) throws IOException, TaskException;
}
