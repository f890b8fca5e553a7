package dev.jangada.engine.source;

import dev.jangada.engine.input.NumberReader;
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
 * A source whose splits are just numbers. There are three kinds:
 *
 * <ul>
 *   <li>The source of {@code generate} reads no input and gives each task its number.
 *   <li>The materialized result of an earlier step has one split for each part, which the planner may join.
 *   <li>A merge join of two co-partitioned results has one split for each partition.
 * </ul>
 */
final class NumberedSource implements RecordSource {
    private final SourceKind kind;

    NumberedSource(SourceKind kind) {
        this.kind = kind;
    }

    @Override
    public List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment) {
        return List.of(
                kind instanceof SourceKind.Generated generated
                        ? new NumberedSplits(number, generated::tasks)
                        : NumberedSplits.ofParts(number, kind.steps(), environment));
    }

    @Override
    public RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch)
            throws IOException, TaskException {
        if (kind instanceof SourceKind.StepResult result) {
            return StepResultReader.open(result, split.number(), split.parts(), environment);
        } else if (kind instanceof SourceKind.MergeJoin join) {
            return MergeJoinReader.open(join, split.number(), environment, latch);
        }
        return new NumberReader(split.number());
    }
}
