/**
 * The storage for file systems with atomic renames: local disks, shared mounts and, through an adapter, HDFS.
 * {@code docs/internals/formats/output.md} describes its commit protocol.
 *
 * <p>Invariants:
 * <ul>
 * <li>An output appears by one rename, with all of its files.
 * <li>No step holds a lock, and every step may be repeated.
 * <li>Only the unchanged output of a job is ever overwritten.
 * </ul>
 */
@NullMarked
package dev.jangada.storage.local;

import org.jspecify.annotations.NullMarked;
