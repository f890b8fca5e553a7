package dev.jangada.engine.source;

import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskException;
import dev.jangada.storage.InputFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Cuts the files of a source, in order, as one long row of bytes that can be cut anywhere but in files that are packed. */
public class InputFiles implements SourceInput {

    /** The most files in a split: each costs an open, and its name travels with the split. */
    public static final int MAX_RANGES = 4096;
    /** From how many places keys are sampled. */
    static final int PROBES = 64;
    /** How much is read at each of them. */
    static final long PROBE_BYTES = 128 << 10;

    /** Which of the job's branches reads them. */
    final int source;

    private final List<InputFile> files;
    private final FileProbe probe;
    /** Where each file starts in the row; one more for the end of all. */
    private final long[] starts;

    /** Leaves out empty files in cuts, but counts them. */
    InputFiles(int source, List<InputFile> files, FileProbe probe) {
        this.source = source;
        this.files = List.copyOf(files);
        this.probe = probe;
        this.starts = new long[files.size() + 1];
        for (int i = 0; i < files.size(); i++) {
            starts[i + 1] = starts[i] + files.get(i).length();
        }
    }

    /** The same files. */
    InputFiles(InputFiles same) {
        this(same.source, same.files, same.probe);
    }

    @Override
    public final long bytes() {
        return starts[files.size()];
    }

    @Override
    public final int files() {
        return files.size();
    }

    final List<InputFile> all() {
        return files;
    }

    @Override
    public List<Split> cut(long splitBytes) throws IOException, TaskException {
        List<Split> splits = new ArrayList<>();
        for (long from = 0; from < bytes(); from += splitBytes) {
            addSplits(splits, slice(from, Math.min(bytes(), from + splitBytes)));
        }
        return splits;
    }

    private void addSplits(List<Split> splits, List<FileRange> ranges) {
        for (int from = 0; from < ranges.size(); from += MAX_RANGES) {
            int to = Math.min(ranges.size(), from + MAX_RANGES);
            splits.add(new Split(splits.size(), source, ranges.subList(from, to)));
        }
    }

    /** The ranges between two places of the row. A file that must not be cut belongs to where it starts. */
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
            if (end - start == file.length() || probe.isPlain(file)) {
                ranges.add(FileRange.of(file, start, end - start));
            } else if (start == 0) {
                ranges.add(FileRange.of(file, 0, file.length()));
            }
        }
        return ranges;
    }

    /** Spread evenly over the input. */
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

    /** If none of some files is packed. */
    @Override
    public boolean isSampleRepresentative() throws IOException, TaskException {
        for (InputFile file : some()) {
            if (!probe.isPlain(file)) {
                return false;
            }
        }
        return true;
    }

    /** Some files, spread evenly over the input. */
    final List<InputFile> some() {
        int wanted = Math.min(PROBES, files.size());
        return IntStream.range(0, wanted)
                .mapToObj(i -> files.get((int) ((long) i * files.size() / wanted)))
                .toList();
    }
}
