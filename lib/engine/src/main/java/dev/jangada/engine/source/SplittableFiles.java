package dev.jangada.engine.source;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.LineNumbering;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.InputFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides the files of a splittable format into splits of equal size, as if the files were concatenated. A file that cannot
 * be split, such as a compressed one, belongs to the split in which it starts. Empty files are skipped. Owned by one thread.
 */
final class SplittableFiles extends InputFiles {

    /** The number of bytes that are sampled at each place. */
    private static final long PROBE_BYTES = 128 << 10;

    private final ReadFormat<?> format;
    private final TaskEnvironment environment;

    /** The offset of each file in the concatenation, followed by the total size. */
    private final long[] starts;

    /** The results of {@link #canSplit} by path. A file is examined only if a split boundary falls inside it. */
    private final Map<String, Boolean> splittable = new HashMap<>();

    SplittableFiles(int source, List<InputFile> files, ReadFormat<?> format, TaskEnvironment environment) {
        super(source, files);
        this.format = format;
        this.environment = environment;
        this.starts = new long[files.size() + 1];
        for (int i = 0; i < files.size(); i++) {
            starts[i + 1] = starts[i] + files.get(i).length();
        }
    }

    @Override
    public List<Split> splits(long splitBytes) throws IOException, TaskException {
        List<Split> splits = cut(splitBytes);
        return format.needsLineNumbers()
                ? LineNumbering.number(splits, environment.storage(), environment.cancellation())
                : splits;
    }

    @Override
    public List<Split> cut(long splitBytes) throws IOException, TaskException {
        List<Split> splits = new ArrayList<>();
        for (long from = 0; from < bytes(); from += splitBytes) {
            List<FileRange> ranges = slice(from, Math.min(bytes(), from + splitBytes));
            for (int first = 0; first < ranges.size(); first += MAX_RANGES) {
                int end = Math.min(ranges.size(), first + MAX_RANGES);
                splits.add(new Split(splits.size(), source, ranges.subList(first, end)));
            }
        }
        return splits;
    }

    /** Returns the ranges between two offsets in the concatenation. */
    private List<FileRange> slice(long from, long to) throws IOException, TaskException {
        int index = Arrays.binarySearch(starts, from);
        index = index < 0 ? -index - 2 : index;
        List<FileRange> ranges = new ArrayList<>();
        for (; index < files.size() && starts[index] < to; index++) {
            InputFile file = files.get(index);
            long start = Math.max(0, from - starts[index]);
            long end = Math.min(file.length(), to - starts[index]);
            if (end <= start) {
                continue;
            }
            if (end - start == file.length() || canSplit(file)) {
                ranges.add(FileRange.of(file, start, end - start));
            } else if (start == 0) {
                ranges.add(FileRange.of(file, 0, file.length()));
            }
        }
        return ranges;
    }

    private boolean canSplit(InputFile file) throws IOException, TaskException {
        Boolean result = splittable.get(file.path());
        if (result == null) {
            environment.cancellation().check();
            try (StorageRange whole = new StorageRange(
                    FileRange.of(file, 0, file.length()),
                    environment.storage().open(file.path()),
                    environment.cancellation())) {
                result = whole.canSplit(format);
            }
            splittable.put(file.path(), result);
        }
        return result;
    }

    @Override
    public List<Split> probes() throws IOException, TaskException {
        List<Split> probes = new ArrayList<>();
        for (int i = 0; i < PROBES; i++) {
            long from = bytes() / PROBES * i;
            long next = i == PROBES - 1 ? bytes() : bytes() / PROBES * (i + 1);
            probes.add(new Split(i, source, slice(from, Math.min(next, from + PROBE_BYTES))));
        }
        return probes;
    }

    /** A file that cannot be split is sampled only at its start, which is not representative. */
    @Override
    public boolean isSampleRepresentative() throws IOException, TaskException {
        for (InputFile file : sampleFiles()) {
            if (file.length() > 0 && !canSplit(file)) {
                return false;
            }
        }
        return true;
    }
}
