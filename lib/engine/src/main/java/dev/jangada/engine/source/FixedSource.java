package dev.jangada.engine.source;

import dev.jangada.api.text.Utf8;
import dev.jangada.data.HashPartition;
import dev.jangada.data.Snapshot;
import dev.jangada.engine.decode.Content;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.RecordReaders;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.graph.SourceKind;
import dev.jangada.storage.InputFile;
import java.io.IOException;
import java.util.List;

/** Reads records of a fixed length. */
final class FixedSource extends FileSource {
    private final SourceKind.Fixed kind;

    FixedSource(SourceKind.Fixed kind) {
        super(Content.RECORDS);
        this.kind = kind;
    }

    @Override
    SourceInput input(InputFiles files, TaskEnvironment environment) throws IOException, TaskException {
        if (files.files() > 1) {
            checkAlike(files.all(), environment);
        }
        return files;
    }

    /**
     * Checks that a newline follows each record in all files or in none, by the first record of each: a mixture would make an output
     * that nobody can take apart.
     */
    private void checkAlike(List<InputFile> files, TaskEnvironment environment) throws IOException, TaskException {
        int length = 0;
        String earlier = "";
        for (InputFile file : files) {
            Split whole = new Split(0, List.of(FileRange.of(file, 0, file.length())));
            try (RecordReader reader =
                    RecordReaders.fixed(kind.recordBytes(), whole, environment.storage(), environment.cancellation())) {
                if (!reader.next()) {
                    continue;
                }
                int now = ((Utf8) reader.record()).length();
                if (length != 0 && now != length) {
                    throw new InputException("a newline follows each record of " + kind.recordBytes()
                            + " bytes in only one of file " + earlier + " and file " + file.displayName()
                            + ": give both the same form");
                }
                length = now;
                earlier = file.displayName();
            }
        }
    }

    @Override
    RecordReader openObjects(Snapshot dataSet, HashPartition partition) throws TaskException {
        throw new InputException("the job reads records of a fixed length, and the data set '" + dataSet.name()
                + "' has keys and values: give it files");
    }

    @Override
    RecordReader openFiles(Split split, TaskEnvironment environment) {
        return RecordReaders.fixed(kind.recordBytes(), split, environment.storage(), environment.cancellation());
    }
}
