package dev.jangada.engine;

import dev.jangada.api.plan.Branch;
import dev.jangada.api.plan.SourceKind;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import java.io.IOException;
import java.util.List;

/** Reads what an earlier step has left. */
final class ResultSource implements RecordSource {
    private final SourceKind.Result kind;

    ResultSource(SourceKind.Result kind) {
        this.kind = kind;
    }

    @Override
    public List<SourceInput> find(int number, Branch branch, PlanRequest request, TaskEnvironment environment) {
        return List.of(NumberedSplits.ofParts(number, kind.steps(), environment));
    }

    @Override
    public RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch)
            throws IOException, TaskException {
        return StepInput.open(kind, split.number(), environment);
    }
}
