/**
 * Brings the records of each key together in the task that consumes them, by a hash table or by a sort.
 *
 * <p>The records of a key keep their order. The order of the keys depends only on the records, and never on the memory
 * of the worker. Fetching the records and calling user code do not belong here.
 */
@NullMarked
package dev.jangada.engine.group;

import org.jspecify.annotations.NullMarked;
