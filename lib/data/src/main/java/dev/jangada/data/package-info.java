/**
 * Named data sets: maps of keys to values that lie below a {@link dev.jangada.data.Warehouse}. Programs use {@link
 * dev.jangada.data.NamedDataSet}; jobs read a {@link dev.jangada.data.Snapshot} and write in a {@link
 * dev.jangada.data.Transaction}. Layout and protocol are in {@code docs/internals/formats/data-set.md}.
 *
 * <p>Invariants: no file is ever changed; a data set is its latest version; each writer gets at most one version; a run is
 * deleted only when no later version can name it; no byte is used before its checksum was compared.
 *
 * <p>Does not belong here: tasks, masters, and what a storage is made of.
 */
@NullMarked
package dev.jangada.data;

import org.jspecify.annotations.NullMarked;
