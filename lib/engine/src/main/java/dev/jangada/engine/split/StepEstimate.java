package dev.jangada.engine.split;

import java.util.Optional;

/**
 * Foretells a step.
 *
 * @param maps how many map tasks it has
 * @param inputBytes how much they read of the job's inputs
 * @param shuffle what they send to its reduces; empty if they merge it before, or if only running the job would tell
 */
public record StepEstimate(int maps, long inputBytes, Optional<ShuffleEstimate> shuffle) {}
