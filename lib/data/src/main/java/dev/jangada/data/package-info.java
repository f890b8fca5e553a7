/**
 * Named data sets: persistent maps from keys to values, stored in a {@link dev.jangada.data.Warehouse}. Programs use
 * {@link dev.jangada.data.NamedDataSet}. Jobs read a {@link dev.jangada.data.Snapshot} and write through a
 * {@link dev.jangada.data.Transaction}. {@code docs/internals/formats/data-set.md} describes the layout and the
 * protocol.
 *
 * <p>Invariants:
 * <ul>
 * <li>Files are never modified. The latest version defines the data set.
 * <li>Each writer commits at most one version.
 * <li>A run is deleted only when no later version can list it.
 * <li>Data is used only after its checksum has been verified.
 * </ul>
 *
 * <p>This package does not depend on tasks, masters, or any particular storage.
 */
@NullMarked
package dev.jangada.data;

import org.jspecify.annotations.NullMarked;
