/**
 * Describes a shuffle: partitioning, key and value encodings, combiners and reductions, including the built-in
 * aggregates. The engine executes these descriptions.
 */
@NullMarked
package dev.jangada.planner.shuffle;

import org.jspecify.annotations.NullMarked;
