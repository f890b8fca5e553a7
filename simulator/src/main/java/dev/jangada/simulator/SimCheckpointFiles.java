package dev.jangada.simulator;

import dev.jangada.simulator.DataPlane.RunFile;
import dev.jangada.worker.attempt.CheckpointPart;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The files of checkpoints in the shared storage. One that a fault has taken is empty, and so told from one that a bug has. */
final class SimCheckpointFiles {

    private final Map<String, Map<String, Optional<RunFile>>> byJob = new HashMap<>();

    private Map<String, Optional<RunFile>> of(String job) {
        return byJob.computeIfAbsent(job, first -> new TreeMap<>());
    }

    void write(String job, CheckpointPart part, Optional<RunFile> file) {
        of(job).put(part.file(), file);
    }

    Optional<RunFile> read(String job, CheckpointPart part) {
        return of(job).getOrDefault(part.file(), Optional.empty());
    }

    void delete(String job, Predicate<String> isSuperseded) {
        names(job).removeIf(isSuperseded);
    }

    /** What attempts have written and not deleted. */
    Set<String> names(String job) {
        return of(job).keySet();
    }
}
