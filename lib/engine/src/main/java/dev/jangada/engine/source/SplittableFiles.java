package dev.jangada.engine.source;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.LineNumbering;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.input.SplitMethod;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.formats.FixedLengthFormat;
import dev.jangada.planner.physical.LimitWindow;
import dev.jangada.storage.InputFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * Divides the files of a splittable format into splits of equal size, as if the files were concatenated. A file that
 * cannot be split, such as a gzip file, belongs to the split in which it starts. Empty files are skipped. Owned by one
 * thread.
 */
final class SplittableFiles extends InputFiles {

    /** The least that is read at each place of a sample. */
    private static final long PROBE_BYTES = 16 << 10;

    /** The least that is read at all places together. */
    private static final long SAMPLE_BYTES = 8 << 20;

    /** The range of a probe in a columnar file. It has records only if a row group starts in it. */
    private static final long COLUMNAR_PROBE_BYTES = 16 << 20;

    /**
     * If neighboring records have similar keys, each place counts as one key. With this many places for each partition,
     * about 4 partitions in a million are still larger than twice the mean.
     */
    private static final int CLUSTERED_PLACES = 32;

    private static final int MAX_CLUSTERED_PLACES = 1 << 15;

    /** Each unit costs a file in the cache, and a new start of its operators. */
    private static final long MIN_UNIT_BYTES = 1 << 20;

    /** A failure repeats at most one unit for each task. */
    private static final long MAX_UNIT_BYTES = 64 << 20;

    /** A single new file can then keep several slots busy. */
    private static final int MIN_UNITS = 4;

    /** The offset of each file in the concatenation, followed by the total size. */
    private final long[] starts;

    /** How each file can be split, by path. A file is examined only if a boundary falls inside it, or for a sample. */
    private final Map<String, SplitMethod> examined = new HashMap<>();

    private boolean needsOffsets;

    SplittableFiles(int source, List<InputFile> files, ReadFormat<?> format, TaskEnvironment environment)
            throws IOException, TaskException {
        super(source, files, format, environment);
        this.starts = new long[files.size() + 1];
        for (int i = 0; i < files.size(); i++) {
            starts[i + 1] = starts[i] + files.get(i).length();
        }
    }

    @Override
    public List<Split> splits(long splitBytes) throws IOException, TaskException {
        return numbered(cut(splitBytes));
    }

    @Override
    public List<Split> units(long splitBytes, long unitBytes) throws IOException, TaskException {
        ToLongFunction<InputFile> size = file -> unitBytes > 0
                ? unitBytes
                : Math.max(MIN_UNIT_BYTES, Math.min(MAX_UNIT_BYTES, Long.highestOneBit(file.length() / MIN_UNITS)));
        examine(files.stream()
                .filter(file -> file.length() > size.applyAsLong(file))
                .toList());
        List<FileRange> ranges = new ArrayList<>();
        for (InputFile file : files) {
            SplitMethod method = examined.getOrDefault(file.path(), SplitMethod.NONE);
            long step = method == SplitMethod.NONE ? file.length() : size.applyAsLong(file);
            for (long from = 0; from < file.length(); from += step) {
                ranges.add(
                        step >= file.length()
                                ? whole(file)
                                : whole(file).part(from, Math.min(step, file.length() - from), method));
            }
        }
        return numbered(pack(ranges, splitBytes));
    }

    private List<Split> numbered(List<Split> splits) throws IOException, TaskException {
        return format.splitting() == Splitting.NUMBERED_LINES
                ? LineNumbering.number(splits, environment.storage(), environment.cancellation())
                : splits;
    }

    @Override
    public List<Split> splits(long splitBytes, LimitWindow window) throws IOException, TaskException {
        return format.splitting() == Splitting.NUMBERED_LINES
                ? super.splits(splitBytes, window)
                : cut(splitBytes, window.start(), Math.min(window.end(), bytes()));
    }

    @Override
    public List<Split> cut(long splitBytes) throws IOException, TaskException {
        return cut(splitBytes, 0, bytes());
    }

    private List<Split> cut(long splitBytes, long from, long to) throws IOException, TaskException {
        List<Split> splits = new ArrayList<>();
        long count = to <= from ? 0 : (to - from - 1) / splitBytes + 1;
        long[] offsets =
                LongStream.range(0, count).map(i -> from + i * splitBytes).toArray();
        for (List<FileRange> ranges : slices(offsets, to)) {
            for (int first = 0; first < ranges.size(); first += MAX_RANGES) {
                int end = Math.min(ranges.size(), first + MAX_RANGES);
                splits.add(new Split(splits.size(), source, ranges.subList(first, end)));
            }
        }
        return splits;
    }

    @Override
    public void requireOffsets() {
        needsOffsets = true;
    }

    /** Returns the ranges from each of the ascending offsets in the concatenation to the next one, or to the end. */
    private List<List<FileRange>> slices(long[] offsets, long end) throws IOException, TaskException {
        examine(LongStream.concat(Arrays.stream(offsets), LongStream.of(end))
                .filter(offset -> offset < bytes() && starts[fileAt(offset)] < offset)
                .mapToObj(offset -> files.get(fileAt(offset)))
                .toList());
        List<List<FileRange>> slices = new ArrayList<>();
        for (int i = 0; i < offsets.length; i++) {
            slices.add(slice(offsets[i], i + 1 < offsets.length ? offsets[i + 1] : end));
        }
        return slices;
    }

    private int fileAt(long offset) {
        int index = Arrays.binarySearch(starts, offset);
        return index < 0 ? -index - 2 : index;
    }

    private List<FileRange> slice(long from, long to) {
        List<FileRange> ranges = new ArrayList<>();
        for (int index = fileAt(from); index < files.size() && starts[index] < to; index++) {
            InputFile file = files.get(index);
            long start = Math.max(0, from - starts[index]);
            long end = Math.min(file.length(), to - starts[index]);
            if (end <= start) {
                continue;
            }
            SplitMethod splitting =
                    end - start == file.length() ? SplitMethod.NONE : Objects.requireNonNull(examined.get(file.path()));
            FileRange whole = whole(file);
            if (splitting != SplitMethod.NONE) {
                ranges.add(whole.part(start, end - start, splitting));
            } else if (start == 0) {
                ranges.add(whole);
            }
        }
        return ranges;
    }

    /** Reads the first bytes of the files that have not been examined, in parallel. */
    private void examine(List<InputFile> wanted) throws IOException, TaskException {
        List<InputFile> unknown = wanted.stream()
                .filter(file -> file.length() > 0 && !examined.containsKey(file.path()))
                .distinct()
                .toList();
        try (Prefetcher<InputFile, SplitMethod> results =
                new Prefetcher<>(unknown, SMALL_READER_BYTES, this::splitting)) {
            for (InputFile file : unknown) {
                environment.cancellation().check();
                examined.put(file.path(), results.next());
            }
        }
    }

    private SplitMethod splitting(InputFile file) throws IOException, TaskException {
        try (StorageRange whole =
                new StorageRange(whole(file), environment.storage().open(file.path()), environment.cancellation())) {
            if (whole.canSplit(format)) {
                return SplitMethod.BYTES;
            }
            return !needsOffsets && whole.canSplitAtBlocks(format) ? SplitMethod.BZIP2_BLOCKS : SplitMethod.NONE;
        }
    }

    /**
     * Divides the input into slices and samples the start of each. The boundaries are pseudorandom, because even
     * ones would fall at the same few offsets in files of equal size.
     */
    @Override
    public void sample(int partitions, Probe.Visitor visitor) throws IOException, TaskException {
        boolean isPlain = isSampleRepresentative()
                && files.stream().allMatch(file -> format.readsSequentially(file.displayName()));
        long places = Probe.places(partitions);
        if (isPlain
                && (format.splitting() == Splitting.LINES
                        || format instanceof FixedLengthFormat)) { // Other formats read much more at each place.
            places = Math.max(places, Math.min(MAX_CLUSTERED_PLACES, CLUSTERED_PLACES * partitions));
        }
        long[] offsets = new long[(int) Math.min(places, 1 + 2 * bytes() / PROBE_BYTES)];
        Random random = new Random(1);
        for (int i = 1; i < offsets.length; i++) {
            offsets[i] = (long) ((i - 0.5 + random.nextDouble()) * bytes() / offsets.length);
        }
        List<Probe> probes = new ArrayList<>();
        for (List<FileRange> slice : slices(offsets, bytes())) {
            if (!slice.isEmpty()) {
                Split head = new Split(probes.size(), source, head(slice));
                double sliceBytes =
                        (double) slice.stream().mapToLong(FileRange::length).sum();
                double share = sliceBytes / bytes();
                long wanted = (long) (share * Math.max(SAMPLE_BYTES, offsets.length * PROBE_BYTES));
                probes.add(new Probe(head, sliceBytes / head.bytes(), share, Math.max(PROBE_BYTES, wanted)));
            }
        }
        visit(probes, isPlain ? SMALL_READER_BYTES : LARGE_READER_BYTES, visitor);
    }

    /** Shortens a slice, because a reader that filters its records might otherwise read all of it to find the first. */
    private List<FileRange> head(List<FileRange> slice) {
        long left = format.readsSequentially(slice.get(0).displayName()) ? Probe.MAX_BYTES : COLUMNAR_PROBE_BYTES;
        List<FileRange> head = new ArrayList<>();
        for (int i = 0; i < slice.size() && left > 0; i++) {
            FileRange range = slice.get(i);
            SplitMethod splitting = examined.getOrDefault(range.path(), SplitMethod.NONE);
            head.add(
                    range.length() <= left || splitting == SplitMethod.NONE
                            ? range
                            : range.part(range.offset(), left, splitting));
            left -= range.length();
        }
        return head;
    }

    /** The size of a compressed file does not tell how many records it has. */
    @Override
    public boolean isSampleRepresentative() throws IOException, TaskException {
        List<InputFile> some = sampleFiles(Probe.MIN_PLACES);
        examine(some);
        return some.stream().allMatch(file -> file.length() == 0 || examined.get(file.path()) == SplitMethod.BYTES);
    }
}
