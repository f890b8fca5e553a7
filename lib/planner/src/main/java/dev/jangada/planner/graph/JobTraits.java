package dev.jangada.planner.graph;

import java.util.Optional;

/**
 * Holds what a definition says about its job as a whole.
 *
 * @param deterministic whether the functions give the same when they run again
 * @param inMemory whether what lies between tasks should stay in memory
 * @param saveTarget the data set that the definition names as its output, if it does
 */
public record JobTraits(boolean deterministic, boolean inMemory, Optional<SaveTarget> saveTarget) {}
