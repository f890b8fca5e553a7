/**
 * Low-level operations on {@code java.nio} file systems: path resolution, durable writes, recursive deletion, and error
 * messages. This package knows nothing about outputs or their commit protocol.
 */
@NullMarked
package dev.jangada.storage.fs;

import org.jspecify.annotations.NullMarked;
