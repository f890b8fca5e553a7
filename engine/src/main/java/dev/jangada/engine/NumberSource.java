package dev.jangada.engine;

import dev.jangada.api.plan.Branch;
import dev.jangada.api.plan.SourceKind;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.RecordReaders;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import java.util.List;

/** Gives a number to each task, and reads nothing. */
final class NumberSource implements RecordSource {
    private final SourceKind.Generated kind;

    NumberSource(SourceKind.Generated kind) {
        this.kind = kind;
    }

    @Override
    public List<SourceInput> find(int number, Branch branch, PlanRequest request, TaskEnvironment environment) {
        return List.of(new NumberedSplits(number, kind::tasks));
    }

    @Override
    public RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch) {
        return RecordReaders.number(split);
    }
}
