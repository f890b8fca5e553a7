package dev.jangada.engine.source;

import dev.jangada.data.HashPartition;
import dev.jangada.data.Snapshot;
import dev.jangada.engine.decode.Content;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.RecordReaders;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.SourceKind;

/** Reads records of a fixed length. */
final class FixedSource extends FileSource {
    private final SourceKind.Fixed kind;

    FixedSource(SourceKind.Fixed kind) {
        super(Content.RECORDS);
        this.kind = kind;
    }

    @Override
    SourceInput input(InputFiles files, TaskEnvironment environment) {
        return files;
    }

    @Override
    RecordReader openObjects(Snapshot dataSet, HashPartition partition) throws TaskException {
        throw new InputException("the job reads records of a fixed length, and the data set '" + dataSet.name()
                + "' has keys and values: give it files");
    }

    @Override
    RecordReader openFiles(Split split, TaskEnvironment environment) {
        return RecordReaders.fixed(kind, split, environment.storage(), environment.cancellation());
    }
}
