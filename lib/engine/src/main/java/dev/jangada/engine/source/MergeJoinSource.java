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

/** The source of a merge join of two co-partitioned results. Each partition becomes one split. */
final class MergeJoinSource implements RecordSource {
    private final SourceKind.MergeJoin kind;

    MergeJoinSource(SourceKind.MergeJoin kind) {
        this.kind = kind;
    }

    @Override
    public List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment) {
        return List.of(NumberedSplits.ofParts(number, kind.steps(), environment));
    }

    @Override
    public RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch)
            throws IOException, TaskException {
        return MergeJoinReader.open(kind, split.number(), environment, latch);
    }
}
