package dev.jangada.simulator.model;

import dev.jangada.simulator.model.DataPlane.RunFile;
import dev.jangada.worker.attempt.CheckpointPart;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The files of checkpoints in the shared storage. One that a fault has taken is empty, and so told from one that a bug has. */
public final class SimCheckpointFiles {

    private final Map<String, Map<String, Optional<RunFile>>> byJob = new HashMap<>();

    private Map<String, Optional<RunFile>> of(String job) {
        return byJob.computeIfAbsent(job, first -> new TreeMap<>());
    }

    public void write(String job, CheckpointPart part, Optional<RunFile> file) {
        of(job).put(part.file(), file);
    }

    public Optional<RunFile> read(String job, CheckpointPart part) {
        return of(job).getOrDefault(part.file(), Optional.empty());
    }

    public void delete(String job, Predicate<String> isSuperseded) {
        names(job).removeIf(isSuperseded);
    }

    /** What attempts have written and not deleted. */
    public Set<String> names(String job) {
        return of(job).keySet();
    }
}
