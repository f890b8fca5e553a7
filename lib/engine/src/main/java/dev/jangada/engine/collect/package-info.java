/**
 * The map side of the shuffle: partitions and spills emitted pairs, and produces one run file. It aggregates them
 * in a hash table, and sorts them only if the shuffle promises an order.
 */
@NullMarked
package dev.jangada.engine.collect;

import org.jspecify.annotations.NullMarked;
