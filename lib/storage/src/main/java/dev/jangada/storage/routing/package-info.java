/**
 * Selects a storage by the scheme of a path. {@link dev.jangada.storage.routing.Storages} is the entry point for code
 * that uses storage.
 */
@NullMarked
package dev.jangada.storage.routing;

import org.jspecify.annotations.NullMarked;
