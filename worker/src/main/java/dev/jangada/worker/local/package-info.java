/**
 * The worker's local resources: its directory, logs, memory file system, sandbox directories and host id. This package
 * also has the file operations that are safe in directories that jobs can write to.
 *
 * <p>{@code docs/internals/worker.md} describes the directory layout. Invariant: files under {@code epochs} do not
 * outlive their epoch, so a path that contains an epoch never leads to the output of another epoch.
 */
@NullMarked
package dev.jangada.worker.local;

import org.jspecify.annotations.NullMarked;
