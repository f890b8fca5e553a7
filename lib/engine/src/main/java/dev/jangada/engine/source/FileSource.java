package dev.jangada.engine.source;

import dev.jangada.api.format.FormatException;
import dev.jangada.api.format.ListedFile;
import dev.jangada.api.format.ReadFormat;
import dev.jangada.api.format.Splitting;
import dev.jangada.data.Snapshot;
import dev.jangada.engine.input.DataRange;
import dev.jangada.engine.input.FormatReader;
import dev.jangada.engine.input.ObjectLines;
import dev.jangada.engine.input.ObjectReader;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.InputException;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.engine.task.UserCodeException;
import dev.jangada.formats.LineFormat;
import dev.jangada.formats.WholeFileFormat;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads the job's inputs with a format. An input is usually a set of files. The line formats and the whole-file format
 * also accept a named data set.
 */
final class FileSource implements RecordSource {

    /** Reads the records of a file. */
    private final ReadFormat<?> format;

    FileSource(ReadFormat<?> format) {
        this.format = format;
    }

    @Override
    public List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<InputFile> files = select(list(branch::reads, request, environment.storage()));
        List<SourceInput> inputs = new ArrayList<>();
        inputs.add(
                format.splitting() != Splitting.NONE
                        ? new SplittableFiles(number, files, format, environment)
                        : new WholeFiles(number, files, format, environment));
        inputs.addAll(dataSets(number, branch, request, environment));
        return inputs;
    }

    /** Opens no file, and so runs no survey. */
    @Override
    public long bytes(MapBranch branch, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<InputFile> files = select(list(branch::reads, request, environment.storage()));
        return files.stream().mapToLong(InputFile::length).sum()
                + dataSets(0, branch, request, environment).stream()
                        .mapToLong(SourceInput::bytes)
                        .sum();
    }

    private static List<SourceInput> dataSets(
            int number, MapBranch branch, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<SourceInput> inputs = new ArrayList<>();
        Set<String> dataSets = new HashSet<>();
        for (InputPattern input : request.inputs()) {
            if (branch.reads(input.name()) && input.dataSet().isPresent() && dataSets.add(input.pattern())) {
                inputs.add(
                        new DataSetInput(number, List.of(DataSetInput.Found.of(input, environment)), Optional.empty()));
            }
        }
        return inputs;
    }

    private List<InputFile> select(List<InputFile> files) throws TaskException {
        IdentityHashMap<ListedFile, InputFile> byListing = new IdentityHashMap<>();
        List<ListedFile> listed = new ArrayList<>();
        for (InputFile file : files) {
            listed.add(file.listed());
            byListing.put(listed.get(listed.size() - 1), file);
        }
        try {
            return format.select(listed).stream()
                    .map(file ->
                            Objects.requireNonNull(byListing.get(file), "select returned a file that it was not given"))
                    .toList();
        } catch (FormatException e) {
            throw new InputException(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            throw UserCodeException.of("the format '" + format.id() + "' failed to select its files", e);
        }
    }

    /** Lists the files in the order of the inputs. A file that several inputs or links lead to is listed once. */
    static List<InputFile> list(Predicate<String> isRead, SplitRequest request, Storage storage) throws IOException {
        Map<String, InputFile> files = new LinkedHashMap<>();
        for (InputPattern input : request.inputs()) {
            if (isRead.test(input.name()) && input.dataSet().isEmpty()) {
                for (InputFile file : storage.list(input.pattern(), input.displayName())) {
                    files.putIfAbsent(file.identity(), file);
                }
            }
        }
        return List.copyOf(files.values());
    }

    @Override
    public RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch)
            throws IOException, TaskException {
        if (split.data().isEmpty()) {
            return FormatReader.ofTask(format, split, environment, latch);
        }
        DataRange range = split.data().get(0);
        Snapshot dataSet = range.open(environment.storage(), environment.cache());
        if (format instanceof LineFormat<?> lines) {
            return new ObjectLines(dataSet, range.partition(), lines);
        } else if (format instanceof WholeFileFormat) {
            return ObjectReader.documents(dataSet, range.partition());
        }
        throw new InputException("the format '" + format.id() + "' reads only files, and '" + dataSet.name()
                + "' is a named data set: give the job files, or read the data set with load(...)");
    }
}
