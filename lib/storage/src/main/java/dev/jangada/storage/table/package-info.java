/**
 * Replaces and removes partitions of a table, in any storage. {@code docs/internals/formats/table.md} describes the
 * protocol.
 *
 * <p>Invariants: a table changes only as an entry of its {@link dev.jangada.storage.table.ChangeLog} says; an entry is
 * created only after the one before it has been carried out; and any process can carry one out. How a storage moves
 * files does not belong here.
 */
@NullMarked
package dev.jangada.storage.table;

import org.jspecify.annotations.NullMarked;
