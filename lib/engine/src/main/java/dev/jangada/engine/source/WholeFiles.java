package dev.jangada.engine.source;

import dev.jangada.api.format.ReadFormat;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.physical.LimitWindow;
import dev.jangada.storage.InputFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Groups the files of a format that is not splittable into splits. Empty files are included. */
final class WholeFiles extends InputFiles {
    /** Allows for the decompression of a file and for copies of it in a reader. */
    private static final int EXPANSION = 64;

    WholeFiles(int source, List<InputFile> files, ReadFormat<?> format, TaskEnvironment environment)
            throws IOException, TaskException {
        super(source, files, format, environment);
    }

    @Override
    public List<Split> splits(long splitBytes, LimitWindow window) {
        List<InputFile> inside = new ArrayList<>();
        long start = 0;
        for (InputFile file : files) {
            long offset = Math.max(0, Math.min(start, bytes() - 1)); // Empty files may follow the last byte.
            if (offset >= window.start() && offset < window.end()) {
                inside.add(file);
            }
            start += file.length();
        }
        return cut(inside, splitBytes);
    }

    @Override
    public List<Split> cut(long splitBytes) {
        return cut(files, splitBytes);
    }

    private List<Split> cut(List<InputFile> chosen, long splitBytes) {
        return pack(chosen.stream().map(this::whole).toList(), splitBytes);
    }

    @Override
    public boolean isSampleRepresentative() {
        return false;
    }

    /** A file may have only one key, so more files are sampled if they are small. */
    @Override
    public void sample(int partitions, Probe.Visitor visitor) throws IOException, TaskException {
        int filesPerPartition =
                (int) Math.min(Probe.KEYS_PER_PARTITION, Probe.MAX_BYTES * files() / Math.max(1, bytes()));
        List<InputFile> chosen = sampleFiles(Math.max(Probe.places(partitions), filesPerPartition * partitions));
        List<Probe> probes = new ArrayList<>();
        long largest = 0;
        for (InputFile file : chosen) {
            Split whole = new Split(probes.size(), source, List.of(whole(file)));
            probes.add(new Probe(whole, (double) files() / chosen.size(), 1.0 / chosen.size(), Probe.MAX_BYTES));
            largest = Math.max(largest, file.length());
        }
        visit(probes, Math.max(SMALL_READER_BYTES, EXPANSION * largest), visitor);
    }
}
