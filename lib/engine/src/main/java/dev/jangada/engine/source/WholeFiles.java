package dev.jangada.engine.source;

import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.Split;
import dev.jangada.storage.InputFile;
import java.util.ArrayList;
import java.util.List;

/** Groups the files of a format that is not splittable into splits. Empty files are included. */
final class WholeFiles extends InputFiles {

    WholeFiles(int source, List<InputFile> files) {
        super(source, files);
    }

    @Override
    public List<Split> cut(long splitBytes) {
        List<Split> splits = new ArrayList<>();
        List<FileRange> ranges = new ArrayList<>();
        long size = 0;
        for (InputFile file : files) {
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
        for (InputFile file : sampleFiles()) {
            probes.add(new Split(probes.size(), source, List.of(FileRange.of(file, 0, file.length()))));
        }
        return probes;
    }
}
