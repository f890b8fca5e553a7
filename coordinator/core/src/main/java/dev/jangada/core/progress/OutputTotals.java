package dev.jangada.core.progress;

/** The sums over the parts that a job has published. A summarized job keeps them instead of the parts. */
public record OutputTotals(int parts, long records, long bytes) {}
