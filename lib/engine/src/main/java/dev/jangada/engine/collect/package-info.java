/**
 * The map side of the shuffle: partitions, aggregates, sorts, combines and spills emitted pairs, and produces one run
 * file.
 */
@NullMarked
package dev.jangada.engine.collect;

import org.jspecify.annotations.NullMarked;
