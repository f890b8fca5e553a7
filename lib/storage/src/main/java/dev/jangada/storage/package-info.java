/**
 * The storage interfaces: listing and reading inputs, writing the parts of an output, and publishing the output
 * atomically.
 *
 * <p>{@link dev.jangada.storage.Storage}, {@link dev.jangada.storage.ReadableFile},
 * {@link dev.jangada.storage.OutputArea} and {@link dev.jangada.storage.PartWriter} define what the engine may rely on.
 * None of them requires renames, so object stores can implement them. {@code routing.Storages} selects an
 * implementation by a path's scheme.
 *
 * <p>Invariants:
 * <ul>
 * <li>The committed manifest, never a directory listing, defines an output.
 * <li>Jangada reads no output of a job until {@link dev.jangada.storage.OutputArea#publish} has committed it.
 * <li>{@code publish} and {@code abort} may be repeated after a crash at any point.
 * </ul>
 *
 * <p>Implementations, record formats, splits and shuffle data do not belong here.
 */
@NullMarked
package dev.jangada.storage;

import org.jspecify.annotations.NullMarked;
