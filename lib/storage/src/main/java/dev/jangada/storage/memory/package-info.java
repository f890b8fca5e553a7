/** A storage in memory, for warming up executors and for tests. No URI scheme selects it. */
@NullMarked
package dev.jangada.storage.memory;

import org.jspecify.annotations.NullMarked;
