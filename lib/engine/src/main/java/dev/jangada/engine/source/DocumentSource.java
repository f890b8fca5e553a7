package dev.jangada.engine.source;

import dev.jangada.data.HashPartition;
import dev.jangada.data.Snapshot;
import dev.jangada.engine.decode.Content;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.ObjectReader;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.RecordReaders;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.storage.InputFile;
import java.util.ArrayList;
import java.util.List;

/** Reads whole files. */
final class DocumentSource extends FileSource {
    DocumentSource() {
        super(Content.DOCUMENTS);
    }

    @Override
    SourceInput input(InputFiles files, TaskEnvironment environment) {
        return new WholeFiles(files);
    }

    @Override
    RecordReader openObjects(Snapshot dataSet, HashPartition partition) {
        return ObjectReader.documents(dataSet, partition);
    }

    @Override
    RecordReader openFiles(Split split, TaskEnvironment environment) {
        return RecordReaders.documents(split, environment.storage(), environment.cancellation());
    }

    /** Cuts between files only. */
    private static final class WholeFiles extends InputFiles {
        WholeFiles(InputFiles files) {
            super(files);
        }

        /** Closed when they have reached a size; empty files are documents too. */
        @Override
        public List<Split> cut(long splitBytes) {
            List<Split> splits = new ArrayList<>();
            List<FileRange> ranges = new ArrayList<>();
            long size = 0;
            for (InputFile file : all()) {
                if (!ranges.isEmpty() && (size + file.length() > splitBytes || ranges.size() == MAX_RANGES)) {
                    splits.add(new Split(splits.size(), source, ranges));
                    ranges = new ArrayList<>();
                    size = 0;
                }
                ranges.add(FileRange.of(file, 0, file.length()));
                size += file.length();
            }
            if (!ranges.isEmpty()) {
                splits.add(new Split(splits.size(), source, ranges));
            }
            return splits;
        }

        @Override
        public boolean isSampleRepresentative() {
            return false;
        }

        @Override
        public List<Split> probes() {
            List<Split> probes = new ArrayList<>();
            for (InputFile file : some()) {
                probes.add(new Split(probes.size(), source, List.of(FileRange.of(file, 0, file.length()))));
            }
            return probes;
        }
    }
}
