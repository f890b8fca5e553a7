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
 * Implements one {@link SourceKind}: lists its input for the split planner, and opens a split for a map task.
 * Immutable.
 */
public interface RecordSource {

    /** Returns the implementation of a source kind. */
    static RecordSource of(SourceKind kind) {
        if (kind instanceof SourceKind.Files files) {
            return new FileSource(files.format());
        } else if (kind instanceof SourceKind.Generated
                || kind instanceof SourceKind.StepResult
                || kind instanceof SourceKind.MergeJoin) {
            return new NumberedSource(kind);
        } else if (kind instanceof SourceKind.Stored stored) {
            return new StoredSource(List.of(stored));
        } else if (kind instanceof SourceKind.StoredJoin join) {
            return new StoredSource(List.of(join.probe(), join.build()));
        }
        throw new IllegalArgumentException("no reader exists for " + kind);
    }

    /**
     * Lists the input of a branch, in reading order.
     *
     * @param number the index of the branch
     */
    List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException;

    /**
     * Opens a split.
     *
     * @param latch the latch of the user functions that receive the records
     */
    RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch) throws IOException, TaskException;

    /** Returns the size of the job's input that a branch reads. */
    default long bytes(MapBranch branch, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        return find(0, branch, request, environment).stream()
                .mapToLong(SourceInput::bytes)
                .sum();
    }
}
