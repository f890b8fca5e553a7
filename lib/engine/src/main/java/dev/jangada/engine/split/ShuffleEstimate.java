package dev.jangada.engine.split;

/**
 * Estimates what the maps of a step send to its reduces, by a sample of the input.
 *
 * @param bytes of all pairs together, about
 * @param commonKey the key that most pairs of the sample have, as messages show keys
 * @param commonShare how many of them have it, from 0 to 1
 */
public record ShuffleEstimate(long bytes, String commonKey, double commonShare) {}
