package dev.jangada.engine.split;

import java.util.Optional;

/**
 * An estimate for a step that has not run.
 *
 * @param maps the number of map tasks
 * @param inputBytes the size of the job's input that the step reads
 * @param shuffle the estimated shuffle, or empty if map tasks combine their output or sampling cannot predict it
 */
public record StepEstimate(int maps, long inputBytes, Optional<ShuffleEstimate> shuffle) {}
