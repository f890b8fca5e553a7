package dev.jangada.storage.table;

import dev.jangada.storage.ChangePlan.Output;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.PartNames;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.TableFiles;
import dev.jangada.storage.TableFiles.StoredFile;
import dev.jangada.storage.support.ParallelRequests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads each manifest of a table at most once, and finds the one that lists a file. Thread-safe. */
final class Manifests {
    private final TableFiles table;
    private final Map<String, Optional<Indexed>> known = new ConcurrentHashMap<>();

    /** A part, and the output that lists it. */
    record Listed(Output output, PartSummary part) {}

    private record Indexed(Output output, Map<String, PartSummary> parts) {}

    Manifests(TableFiles table) {
        this.table = table;
    }

    private Optional<Indexed> indexed(String directory) throws StorageException {
        Optional<Indexed> found = known.get(directory);
        if (found == null) {
            found = table.manifest(directory)
                    .map(manifest -> new Indexed(
                            new Output(directory, manifest),
                            manifest.parts().stream().collect(Collectors.toMap(PartSummary::name, part -> part))));
            known.put(directory, found);
        }
        return found;
    }

    Optional<Output> at(String directory) throws StorageException {
        return indexed(directory).map(Indexed::output);
    }

    /** Returns the outputs whose manifests are among some files, and that are the table or partitions of it. */
    List<Output> among(List<StoredFile> files) throws StorageException {
        List<String> directories = files.stream()
                .filter(file -> TablePaths.lastLevel(file.name()).equals(OutputArea.MANIFEST))
                .map(file -> PartNames.output(file.name()))
                .filter(directory -> directory.isEmpty() || TablePaths.isPartition(directory))
                .toList();
        return ParallelRequests.each(directories, ParallelRequests.DEFAULT_PARALLELISM, this::at).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Searches the directories above a file that pass a test. The nearest manifest decides. */
    Optional<Listed> find(String file, Predicate<String> mayHaveManifest) throws StorageException {
        for (String directory : TablePaths.above(file)) {
            Indexed nearest =
                    mayHaveManifest.test(directory) ? indexed(directory).orElse(null) : null;
            if (nearest != null) {
                return Optional.ofNullable(nearest.parts().get(TablePaths.below(directory, file)))
                        .map(part -> new Listed(nearest.output(), part));
            }
        }
        return Optional.empty();
    }
}
