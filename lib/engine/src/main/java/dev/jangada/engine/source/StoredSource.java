package dev.jangada.engine.source;

import dev.jangada.api.error.JobDefinitionException;
import dev.jangada.data.Schemas;
import dev.jangada.engine.input.DataRange;
import dev.jangada.engine.input.JoinedObjects;
import dev.jangada.engine.input.ObjectReader;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.planner.physical.MapBranch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The source that reads the named data sets that a definition loads. */
final class StoredSource implements RecordSource {

    /** One data set, or the probe side and the build side of a merge join. */
    private final List<SourceKind.Stored> kinds;

    StoredSource(List<SourceKind.Stored> kinds) {
        this.kinds = kinds;
    }

    @Override
    public List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment)
            throws IOException {
        List<DataSetInput.Found> dataSets = new ArrayList<>();
        for (SourceKind.Stored kind : kinds) {
            InputPattern input = request.inputs().stream()
                    .filter(each -> each.name().equals(kind.input()))
                    .findFirst()
                    .orElseThrow(() -> new JobDefinitionException("the job loads '" + kind.name()
                            + "' on the worker but did not when it was submitted:"
                            + " define must depend only on its arguments"));
            DataSetInput.Found found = DataSetInput.Found.of(input, environment);
            dataSets.add(
                    new DataSetInput.Found(found.address(), found.snapshot().as(Schemas.of(kind.types()))));
        }
        return List.of(new DataSetInput(number, dataSets, kinds.get(0).keys()));
    }

    @Override
    public RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch) throws IOException {
        List<ObjectReader> readers = new ArrayList<>();
        for (DataRange range : split.data()) {
            SourceKind.Stored kind = kinds.get(readers.size());
            readers.add(ObjectReader.pairs(
                    range.open(environment.storage(), environment.cache()).as(Schemas.of(kind.types())),
                    range.partition(),
                    kind));
        }
        return readers.size() == 1 ? readers.get(0) : new JoinedObjects(readers.get(0), readers.get(1));
    }
}
