package dev.jangada.simulator.model;

import dev.jangada.simulator.model.DataPlane.RunFile;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The stored outputs in the simulated storage. A file that a fault destroyed keeps its name and has empty content,
 * which distinguishes it from a file that a bug deleted.
 */
public final class SimStoredFiles {

    private final Map<String, Map<String, Optional<RunFile>>> byJob = new HashMap<>();

    private Map<String, Optional<RunFile>> of(String job) {
        return byJob.computeIfAbsent(job, first -> new TreeMap<>());
    }

    public void write(String job, String name, Optional<RunFile> file) {
        of(job).put(name, file);
    }

    public Optional<RunFile> read(String job, String name) {
        return of(job).getOrDefault(name, Optional.empty());
    }

    public void delete(String job, Predicate<String> isSuperseded) {
        names(job).removeIf(isSuperseded);
    }

    /** Returns the names of the files that attempts have written and not deleted. */
    public Set<String> names(String job) {
        return of(job).keySet();
    }
}
