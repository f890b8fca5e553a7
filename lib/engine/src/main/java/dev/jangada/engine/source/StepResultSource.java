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

/** The source that reads the materialized result of an earlier step. Each part becomes one split. */
final class StepResultSource implements RecordSource {
    private final SourceKind.StepResult kind;

    StepResultSource(SourceKind.StepResult kind) {
        this.kind = kind;
    }

    @Override
    public List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment) {
        return List.of(NumberedSplits.ofParts(number, kind.steps(), environment));
    }

    @Override
    public RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch)
            throws IOException, TaskException {
        return StepResultReader.open(kind, split.number(), environment);
    }
}
