package dev.jangada.worker.session;

import dev.jangada.pipe.CommandScope;
import dev.jangada.protocol.v1.Assignment;
import dev.jangada.protocol.v1.AttemptRef;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lends a worker's resources to its attempts. The leader counts them too, but it frees those of an attempt when it
 * decides to stop it, and the attempt uses them until it has ended. Owned by the {@link WorkerCore}.
 */
public final class ResourcePool {
    private final Map<String, Long> amounts;
    private final Map<String, String> variables;
    private final Map<String, AttemptRef> lastUserOfGpu = new LinkedHashMap<>();

    /** The resources of the attempts that have not ended. Removing an entry frees them. */
    final Map<AttemptRef, Map<String, Long>> loans = new HashMap<>();

    /** Creates a pool with a device name for each unit of {@code gpu}, and the variables that all attempts get. */
    public ResourcePool(Map<String, Long> amounts, List<String> gpus, Map<String, String> variables) {
        this.amounts = amounts;
        this.variables = variables;
        gpus.forEach(gpu -> lastUserOfGpu.put(gpu, AttemptRef.getDefaultInstance()));
    }

    /** Returns the assignment with its variables, or empty if it must wait for another attempt to end. */
    Optional<Assignment> take(Assignment assignment) {
        Map<String, Long> needs = assignment.getResourcesMap();
        Map<String, Long> free = new HashMap<>(amounts);
        loans.values().forEach(loan -> loan.forEach((name, amount) -> free.merge(name, -amount, Long::sum)));
        if (needs.entrySet().stream().anyMatch(need -> need.getValue() > free.getOrDefault(need.getKey(), 0L))) {
            return Optional.empty();
        }
        // A step gets its earlier devices again, because an idle process may have its model there.
        AttemptRef attempt = assignment.getAttempt();
        List<String> gpus = lastUserOfGpu.entrySet().stream()
                .filter(gpu -> !loans.containsKey(gpu.getValue()))
                .sorted(Comparator.comparing(gpu -> !gpu.getValue().getJob().equals(attempt.getJob())))
                .limit(needs.getOrDefault("gpu", 0L))
                .map(Map.Entry::getKey)
                .toList();
        gpus.forEach(gpu -> lastUserOfGpu.put(gpu, attempt));
        loans.put(attempt, needs);
        Assignment.Builder granted = assignment.toBuilder().putAllVariables(variables);
        if (!gpus.isEmpty()) {
            granted.putVariables(CommandScope.GPUS_VARIABLE, String.join(",", gpus));
        }
        granted.putVariables(CommandScope.MEMORY_VARIABLE, String.valueOf(needs.getOrDefault("memory", 0L)));
        return Optional.of(granted.build());
    }
}
