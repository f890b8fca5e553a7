package dev.jangada.planner.graph;

import java.util.Optional;

/**
 * The options that a definition sets for the whole job.
 *
 * @param deterministic whether the functions produce the same output when they run again
 * @param inMemory whether intermediate data should stay in memory
 * @param expensiveFunctions whether the cost of the job is in its functions, which must then see each record only once
 * @param saveTarget the named data set that the definition writes, if there is one
 * @param statedCode the definition, if it states the code of its operators
 * @param secrets the secrets that the definition has named
 */
public record JobTraits(
        boolean deterministic,
        boolean inMemory,
        boolean expensiveFunctions,
        Optional<SaveTarget> saveTarget,
        Optional<StatedCode> statedCode,
        DeclaredSecrets secrets) {
    /** Returns whether estimates may call the job's functions, and rely on the results. */
    public boolean allowsExtraCalls() {
        return deterministic && !expensiveFunctions && secrets.areAvailable();
    }
}
