package dev.jangada.engine.source;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.engine.input.FileRange;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.input.StorageRange;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.storage.InputFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** The files that one branch of a step reads, in input order. A subclass divides them into splits. */
abstract class InputFiles implements SourceInput {

    /** The maximum number of files in a split. Each file must be opened, and its name is sent with the split. */
    static final int MAX_RANGES = 4096;

    /** The heap for each reader that is opened in advance. It leaves room for a bzip2 decoder and for other tasks. */
    static final long SMALL_READER_BYTES = 16 << 20;

    /** The same for a reader that may hold a page of each column, or the window of a decompressor. */
    static final long LARGE_READER_BYTES = 256 << 20;

    /** The number of the branch that reads the files. */
    final int source;

    final List<InputFile> files;
    final ReadFormat<?> format;
    final TaskEnvironment environment;
    private final long bytes;
    private final String survey;

    InputFiles(int source, List<InputFile> files, ReadFormat<?> format, TaskEnvironment environment)
            throws IOException, TaskException {
        this.format = format;
        this.environment = environment;
        this.source = source;
        this.files = List.copyOf(files);
        this.bytes = files.stream().mapToLong(InputFile::length).sum();
        this.survey = survey();
    }

    private String survey() throws IOException, TaskException {
        Map<ListedFile, InputFile> listed = new LinkedHashMap<>();
        files.forEach(file -> listed.put(file.listed(), file));
        try {
            ReadFormat.Survey each = format.survey(List.copyOf(listed.keySet())).orElse(null);
            if (each == null) {
                return "";
            }
            for (Optional<ListedFile> next = each.next(); next.isPresent(); next = each.next()) {
                InputFile file = Objects.requireNonNull(listed.get(next.get()), "the file was not selected");
                try (StorageRange range = new StorageRange(
                        FileRange.of(file, 0, file.length()),
                        environment.storage().open(file.path()),
                        environment.cancellation())) {
                    range.prepare(format, Probe.MAX_BYTES);
                    each.read(range);
                    range.verify();
                }
            }
            return each.result();
        } catch (FormatException e) {
            throw new InputException(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            throw UserCodeException.of("the format '" + format.id() + "' failed to survey its files", e);
        }
    }

    /** Returns the range with which a task reads a whole file. */
    final FileRange whole(InputFile file) {
        return FileRange.of(file, 0, file.length()).withSurvey(survey);
    }

    @Override
    public final long bytes() {
        return bytes;
    }

    @Override
    public final int files() {
        return files.size();
    }

    /** Groups consecutive ranges into splits of at most {@code splitBytes}. A larger range gets a split of its own. */
    final List<Split> pack(List<FileRange> all, long splitBytes) {
        List<Split> splits = new ArrayList<>();
        List<FileRange> ranges = new ArrayList<>();
        long size = 0;
        for (FileRange range : all) {
            if (!ranges.isEmpty() && (size + range.length() > splitBytes || ranges.size() == MAX_RANGES)) {
                splits.add(new Split(splits.size(), source, ranges));
                ranges = new ArrayList<>();
                size = 0;
            }
            ranges.add(range);
            size += range.length();
        }
        if (!ranges.isEmpty()) {
            splits.add(new Split(splits.size(), source, ranges));
        }
        return splits;
    }

    /** Returns at most {@code limit} files, spread evenly over the input. */
    final List<InputFile> sampleFiles(int limit) {
        int count = Math.min(limit, files.size());
        return IntStream.range(0, count)
                .mapToObj(i -> files.get((int) ((long) i * files.size() / count)))
                .toList();
    }

    /** Opens the probes in parallel, which hides the latency of the storage, and passes them to a visitor in order. */
    final void visit(List<Probe> probes, long heapBytesPerReader, Probe.Visitor visitor)
            throws IOException, TaskException {
        try (Prefetcher<Probe, RecordReader> readers = new Prefetcher<>(
                probes,
                heapBytesPerReader,
                probe -> FormatReader.ofProbe(format, probe.split(), environment, probe.bytes()))) {
            for (int i = 0; i < probes.size() && !visitor.isDone(); i++) {
                visitor.visit(probes.get(i), (kind, task, latch) -> readers.next());
            }
        }
    }
}
