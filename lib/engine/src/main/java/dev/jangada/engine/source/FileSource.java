package dev.jangada.engine.source;

import dev.jangada.data.HashPartition;
import dev.jangada.data.Snapshot;
import dev.jangada.engine.decode.Content;
import dev.jangada.engine.input.DataRange;
import dev.jangada.engine.input.RecordReader;
import dev.jangada.engine.input.Split;
import dev.jangada.engine.task.FailureLatch;
import dev.jangada.engine.task.TaskEnvironment;
import dev.jangada.engine.task.TaskException;
import dev.jangada.planner.physical.MapBranch;
import dev.jangada.storage.InputFile;
import dev.jangada.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds what sources read that are given inputs of the job: files, and named data sets in their place. Immutable. */
abstract class FileSource implements RecordSource {
    private final Content content;

    FileSource(Content content) {
        this.content = content;
    }

    @Override
    public final List<SourceInput> find(int number, MapBranch branch, SplitRequest request, TaskEnvironment environment)
            throws IOException, TaskException {
        List<InputFile> files = list(branch, request, environment.storage());
        FileProbe probe = new FileProbe(content, environment.storage(), environment.cancellation());
        List<SourceInput> inputs = new ArrayList<>(List.of(input(new InputFiles(number, files, probe), environment)));
        Set<String> dataSets = new HashSet<>();
        for (InputPattern input : request.inputs()) {
            if (branch.reads(input.name()) && input.dataSet().isPresent() && dataSets.add(input.pattern())) {
                inputs.add(
                        new DataSetInput(number, List.of(DataSetInput.Found.of(input, environment)), Optional.empty()));
            }
        }
        return inputs;
    }

    @Override
    public final RecordReader open(Split split, TaskEnvironment environment, FailureLatch latch)
            throws IOException, TaskException {
        if (split.data().isEmpty()) {
            return openFiles(split, environment);
        }
        DataRange range = split.data().get(0);
        return openObjects(range.open(environment.storage(), environment.cache()), range.partition());
    }

    abstract RecordReader openFiles(Split split, TaskEnvironment environment);

    abstract RecordReader openObjects(Snapshot dataSet, HashPartition partition) throws TaskException;

    /** The files in the order of the inputs, each once, however many of them lead to it. */
    private static List<InputFile> list(MapBranch branch, SplitRequest request, Storage storage) throws IOException {
        Map<String, InputFile> files = new LinkedHashMap<>();
        for (InputPattern input : request.inputs()) {
            if (branch.reads(input.name()) && input.dataSet().isEmpty()) {
                for (InputFile file : storage.list(input.pattern(), input.displayName())) {
                    files.putIfAbsent(file.identity(), file);
                }
            }
        }
        return List.copyOf(files.values());
    }

    /** How the files are cut; checks them. */
    abstract SourceInput input(InputFiles files, TaskEnvironment environment) throws IOException, TaskException;
}
