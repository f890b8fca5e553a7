/**
 * The shuffle: a server for the run files that this worker holds, and a client that supplies the engine with segments.
 * The client reads local files directly and fetches all others.
 *
 * <p>Invariants:
 * <ul>
 * <li>Paths are built only from validated names.
 * <li>The server returns the output of exactly the requested attempt, worker and epoch.
 * <li>Bytes are sent as they are stored, and the reader verifies them.
 * </ul>
 */
@NullMarked
package dev.jangada.worker.shuffle;

import org.jspecify.annotations.NullMarked;
