package dev.jangada.engine.source;

import dev.jangada.data.HashPartition;
import dev.jangada.data.Snapshot;
import dev.jangada.engine.decode.Content;
import dev.jangada.engine.input.LineNumbering;
import dev.jangada.engine.input.ObjectLines;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.RecordReaders;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.SourceKind;
import java.io.IOException;
import java.util.List;

/** Reads lines of text. */
final class LineSource extends FileSource {
    private final SourceKind.Lines kind;

    LineSource(SourceKind.Lines kind) {
        super(Content.LINES);
        this.kind = kind;
    }

    @Override
    SourceInput input(InputFiles files, TaskEnvironment environment) {
        return kind.numbered() ? new NumberedLines(files, environment) : files;
    }

    @Override
    RecordReader openObjects(Snapshot dataSet, HashPartition partition) {
        return new ObjectLines(dataSet, partition);
    }

    @Override
    RecordReader openFiles(Split split, TaskEnvironment environment) {
        return RecordReaders.lines(split, environment.storage(), environment.cancellation());
    }

    /** Tells each split the number of its first line. */
    private static final class NumberedLines extends InputFiles {
        private final TaskEnvironment environment;

        NumberedLines(InputFiles files, TaskEnvironment environment) {
            super(files);
            this.environment = environment;
        }

        @Override
        public List<Split> splits(long splitBytes) throws IOException, TaskException {
            return LineNumbering.number(cut(splitBytes), environment.storage(), environment.cancellation());
        }
    }
}
