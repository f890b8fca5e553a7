package dev.jangada.engine.source;

import dev.jangada.storage.InputFile;
import java.util.List;
import java.util.stream.IntStream;

/** The files that one branch of a step reads, in input order. A subclass divides them into splits. */
abstract class InputFiles implements SourceInput {

    /** The maximum number of files in a split. Each file must be opened, and its name is sent with the split. */
    static final int MAX_RANGES = 4096;

    /** The number of places from which keys are sampled. */
    static final int PROBES = 64;

    /** The number of the branch that reads the files. */
    final int source;

    final List<InputFile> files;
    private final long bytes;

    InputFiles(int source, List<InputFile> files) {
        this.source = source;
        this.files = List.copyOf(files);
        this.bytes = files.stream().mapToLong(InputFile::length).sum();
    }

    @Override
    public final long bytes() {
        return bytes;
    }

    @Override
    public final int files() {
        return files.size();
    }

    /** Returns at most {@link #PROBES} files, spread evenly over the input. */
    final List<InputFile> sampleFiles() {
        int count = Math.min(PROBES, files.size());
        return IntStream.range(0, count)
                .mapToObj(i -> files.get((int) ((long) i * files.size() / count)))
                .toList();
    }
}
