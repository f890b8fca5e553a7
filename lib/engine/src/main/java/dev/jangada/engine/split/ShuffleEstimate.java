package dev.jangada.engine.split;

/**
 * An estimate of a step's shuffle, based on a sample of its input.
 *
 * @param bytes the estimated total size of the shuffled pairs
 * @param commonKey the most frequent key of the sample, quoted for display
 * @param commonShare the fraction of pairs with that key, from 0 to 1
 */
public record ShuffleEstimate(long bytes, String commonKey, double commonShare) {}
