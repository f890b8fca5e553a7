package dev.jangada.engine.source;

import dev.jangada.engine.input.NumberReader;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.MapBranch;
import java.util.List;

/** The source of {@code generate}. It reads no input and gives each task its number. */
final class GeneratedSource implements RecordSource {
    private final SourceKind.Generated kind;

    GeneratedSource(SourceKind.Generated kind) {
        this.kind = kind;
    }

    @Override
    public List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment) {
        return List.of(new NumberedSplits(number, kind::tasks));
    }

    @Override
    public RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch) {
        return new NumberReader(split.number());
    }
}
